/** The rules that all kinds of rows in the store share. */
import { reportFault } from '../base/async.js';
import { hear, onDocument } from '../base/events.js';
import { changed } from '../base/follow.js';
import { tick } from '../transport/call.js';
import { began } from './scheduler.js';

const ROWS_MAX = 5_000;
const BATCH_MAX = 100;

/**
 * Keeps the newest version of a bounded number of rows, for one reader. Each row has the {@link tick} up to which it
 * includes all changes, so a slow response never undoes a later one, or the reader's own action. Rows are replaced, and
 * never modified. One that was dropped is loaded again when a view needs it.
 *
 * @template Row
 */
export class Table {
  /** @type {Map<string, {row: Row, at: number}>} the least recently stored one first */
  #slots = new Map();
  /** @type {Map<string, number>} when rows were last requested */
  #asked = new Map();
  /** @type {Set<string>} */
  #wanted = new Set();
  /** Earlier responses were for another reader. */
  #since = 0;
  #load;

  /** @param {(keys: string[]) => Promise<unknown>} load requests up to 100 rows, and stores them */
  constructor(load) {
    this.#load = load;
    hear({
      session: () => {
        this.#slots.clear();
        this.#asked.clear();
        this.#wanted.clear();
        this.#since = tick();
      },
    });
    onDocument(['visibilitychange'], () => this.#loadWanted());
  }

  /** @param {string} key */
  get(key) {
    return this.#slots.get(key)?.row;
  }

  /** Returns the tick of a row, or 0 if there is none. @param {string} key */
  knownAt(key) {
    return this.#slots.get(key)?.at ?? 0;
  }

  /** The most recently stored one comes last. */
  keys() {
    return [...this.#slots.keys()];
  }

  /** Stores a row, unless a newer one is there. @param {string} key @param {Row} row */
  put(key, row, at = tick()) {
    if (at >= Math.max(this.knownAt(key), this.#since)) {
      keepNewest(this.#slots, key, { row, at }, ROWS_MAX);
      changed();
    }
  }

  /**
   * Stores some fields of a row. Its tick stays, so a response that is on its way still brings the other fields.
   *
   * @param {string} key
   * @param {Partial<Row>} fields
   */
  amend(key, fields, at = tick()) {
    if (at >= this.#since) {
      const row = /** @type {Row} */ ({ ...this.get(key), ...fields });
      this.put(key, row, Math.max(this.knownAt(key), this.#since));
    }
  }

  /**
   * Requests a row, together with all others that the present task wants. A view may call this whenever it draws: a row
   * is requested once in a round, unless it is `isOutdated` anew. A hidden tab waits until it is shown.
   *
   * @param {string} key
   */
  want(key, isOutdated = false) {
    if (isOutdated || (this.#asked.get(key) ?? -1) < began.round) {
      keepNewest(this.#asked, key, tick(), ROWS_MAX);
      if (this.#wanted.add(key).size === 1) {
        setTimeout(() => this.#loadWanted());
      }
    }
  }

  #loadWanted() {
    if (!document.hidden) {
      this.load([...this.#wanted]).catch(reportFault); // the next round asks again
      this.#wanted.clear();
    }
  }

  /** Requests rows now. @param {string[]} keys */
  async load(keys) {
    const distinct = [...new Set(keys)];
    for (const key of distinct) {
      keepNewest(this.#asked, key, tick(), ROWS_MAX);
    }
    while (distinct.length) {
      await this.#load(distinct.splice(0, BATCH_MAX));
    }
  }
}

/**
 * Sets an entry of a map, and drops the oldest one beyond a limit.
 *
 * @template Value
 * @param {Map<string, Value>} map
 * @param {string} key
 * @param {Value} value
 * @param {number} sizeMax
 */
export function keepNewest(map, key, value, sizeMax) {
  map.delete(key);
  map.set(key, value);
  if (map.size > sizeMax) {
    map.delete(map.keys().next().value ?? '');
  }
}
