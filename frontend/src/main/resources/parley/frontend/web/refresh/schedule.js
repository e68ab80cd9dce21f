/**
 * Decides when the page reloads what the stream does not bring. Example, for a poll (`idle.test.js`):
 *
 * 1. The poll comes into view, and reloads every 2 s.
 * 2. Nobody votes for a minute. It now reloads only once in each round, which lasts 30 s.
 * 3. Nobody writes anything, so the stream's cursor stands still. No round begins for 10 minutes.
 * 4. Bob votes, which moves the cursor. The next round finds his vote, and the poll reloads every 2 s again.
 *
 * The stream only permits requests. Each tab's own timers send them, so tabs that get the same event do not ask together.
 *
 * Views choose their shortest pause: 2 s for polls and sheets, 10 s for new posts outside Home, and 20 s for likes,
 * edits and pins. The community reloads every minute. Groups and announcements reload within a minute of an `inbox`
 * event, which a host also sends when the member reads one on another device. A reconnection triggers no reload at
 * once, except of the list of conversations while it is shown.
 */
import { hear } from '../session.js';

const MINUTE_MS = 60_000;
const ACTIVE_MS = 60_000;
const ROUND_MS = 30_000;
/** A working stream sends a cursor at least every 10 s. */
const SILENCE_MS = 12_000;
/** Limits the age of what changes without a write, such as a mute that expires. */
const AGE_MAX_MS = 10 * MINUTE_MS;
const TICK_MS = 1_000;

let cursor = '';
let cursorTime = 0;
/** Grows whenever earlier responses may have become outdated. */
let version = 0;
let round = 0;
let roundTime = 0;

/** Takes each cursor of the stream. Every write in the community changes it. @param {string} next */
export function noteCursor(next) {
  version += Number(next !== cursor);
  cursor = next;
  cursorTime = Date.now();
}

hear({
  connection: () => version++, // a reload may have failed
  inbox: () => version++, // it may come after the cursor of its write
});

/**
 * Creates a test for whether anything may have changed since it last returned true.
 *
 * @param {() => boolean} isAffected whether a write may matter, although the stream works
 */
function changeDetector(isAffected = () => true) {
  let seen = { version, time: Date.now() };
  return () => {
    const time = Date.now();
    const isUnknown = time - cursorTime > SILENCE_MS || time - seen.time >= AGE_MAX_MS;
    const mayHaveChanged = isUnknown || (version !== seen.version && isAffected());
    if (mayHaveChanged) {
      seen = { version, time };
    }
    return mayHaveChanged;
  };
}

const needsRound = changeDetector();
let isMidRound = true;

// A skipped round is reconsidered after half its time, because the cursor may come 10 s after a write.
setInterval(() => {
  isMidRound = !isMidRound && needsRound();
  if (isMidRound) {
    round++;
    roundTime = Date.now();
  }
}, ROUND_MS / 2);

/** Says when one thing on the screen reloads: at any time while it is new or changing, and otherwise once in a round. */
export class Backoff {
  #changeTime = Date.now();
  #round = round;

  noteChange() {
    this.#changeTime = Date.now();
  }

  noteReload() {
    this.#round = round;
  }

  /** @param {number} delayMs how long to wait in each round, because another request may bring the same data */
  isDue(delayMs = 0) {
    const now = Date.now();
    const dueRound = now - roundTime < delayMs ? round - 1 : round;
    return now - this.#changeTime < ACTIVE_MS || this.#round < dueRound;
  }
}

/**
 * Repeats an action while a view is on the screen, never twice at once. Returns a function that ends it.
 *
 * @param {{element: Element}} view
 * @param {number} pauseMs
 * @param {() => unknown} action
 */
export function whileSeen(view, pauseMs, action) {
  let busy = false;
  const timer = setInterval(async () => {
    if (busy || document.hidden || !view.element.isConnected) {
      return;
    }
    busy = true;
    try {
      await action();
    } finally {
      busy = false;
    }
  }, pauseMs);
  return () => clearInterval(timer);
}

/**
 * Reloads a view with a {@link Backoff} while it is on the screen. Returns a function that ends it.
 *
 * @param {{element: Element}} view
 * @param {() => number} pauseMs returns the shortest pause
 * @param {() => Promise<unknown>} reload resolves with true after a change that others are likely to follow
 */
export function keepFresh(view, pauseMs, reload) {
  const backoff = new Backoff();
  let ticks = 0;
  return whileSeen(view, TICK_MS, async () => {
    if (++ticks * TICK_MS >= pauseMs() && backoff.isDue()) {
      ticks = 0;
      backoff.noteReload();
      if (await reload()) {
        backoff.noteChange();
      }
    }
  });
}

/**
 * Reloads what all views share: each minute if it may have changed, and when the reader returns to the page.
 *
 * @param {() => unknown} reload
 * @param {() => boolean} [isAffected] see {@link changeDetector}
 */
export function everyMinute(reload, isAffected) {
  const mayHaveChanged = changeDetector(isAffected);
  document.addEventListener('visibilitychange', () => document.hidden || reload());
  setInterval(() => !document.hidden && mayHaveChanged() && reload(), MINUTE_MS);
}
