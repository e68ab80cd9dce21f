/**
 * Calls the cluster, at any host that answers. Every call of the interface may be repeated, at any host.
 *
 * A late read, or a late write with a key, is *hedged*: it also goes to another host, and the first answer wins. Other
 * writes are not, because the loser could arrive later and undo the next write. That includes those with a `requestId`
 * in their body: the cluster forgets the id of a list or a filter when that is deleted. A write with a `subject` is
 * repeated as soon as the tab finds its host gone.
 *
 * Requests keep the default `credentials`, although the API reads no cookie: "omit" would open a second connection.
 */
import { sleep } from '../base/async.js';
import { tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { explain } from '../i18n/errors.js';
import { t } from '../i18n/translate.js';
import { holdMs, holdUntil } from './abandoned.js';
import {
  ANSWER_MS,
  checkHost,
  hostCount,
  hostInUse,
  LATE_MS,
  learnHosts,
  leaveHost,
  lifeOf,
  noteAnswer,
  noteFailures,
  noteLife,
  onGone,
  pause,
  SILENCE_MS,
  useHost,
  whileReady,
} from './hosts.js';
import { hasEnded, isExposed, token } from './session.js';

/**
 * @typedef {object} Options
 * @property {object} [body]
 * @property {string} [key] lets the cluster recognize a repetition
 * @property {string} [subject] what a write without a key sets. All writes that it could undo must have the same one
 * @property {string} [bearer] a token to send in place of the session's
 * @property {number} [patience] how many milliseconds the call goes on while no host answers
 * @property {boolean} [proving] whether the call checks a password, so that status 401 does not end the session
 * @property {boolean} [limited] whether the cluster limits how many of such things there are. Status 429 is then a
 *   refusal, and does not mean that a host is busy
 * @property {boolean} [inBackground] whether the page sends this write by itself, so that nobody waits for it
 * @property {() => boolean} [isWanted] asked before each attempt. If it returns false, the call ends with an error
 * @property {(base: string) => void} [onAnswer] learns which host has answered
 * @property {(response: any, keepAlive: () => void) => Promise<any>} [read] reads a response that is not JSON. It
 *   may take any time while it keeps calling `keepAlive`
 */

/** An attempt that can be aborted. It is no longer late once its response has begun. @typedef {AbortController & {hasBegun?: boolean}} Attempt */

/** The fields of requests that give access to an account or the community, as in `Secrets.java`. */
const SECRET_FIELD = /^(password|oldPassword|newPassword|ticket|passkey|secret|code|invitation)$/;

/** A tab may hedge five calls in a row, and then one for every ten answers. So hedges cannot feed an overload. */
const HEDGE_COST = 10;
const BUDGET_MAX = 5 * HEDGE_COST;
/** For so long after a host has said that it is busy, the tab hedges nothing. */
const BUSY_MS = 10_000;

/** The member's own writes: how many are on their way, and the {@link tick} at which the last one ended. */
export const writes = { running: 0, ended: 0 };

/** @type {{token?: string, bodies: Map<string, Promise<string | undefined>>} | undefined} what `boot.js` has requested */
const prefetch = Reflect.get(globalThis, 'parleyPrefetch');
/** @type {Map<string, Promise<any>>} the reads that are on their way, and that an equal one may join */
const reads = new Map();
/** @type {WeakMap<object, number>} */
const moments = new WeakMap();
let clock = 0;
let budget = BUDGET_MAX;
let busyUntil = 0;

/** Returns a number that is greater than all earlier ones. It orders what this tab learns, whatever the clocks say. */
export const tick = () => ++clock;

/**
 * Returns the {@link tick} up to which a response surely includes all changes: the start of a read, or the end of a write.
 *
 * @param {object} response
 */
export const knownAt = response => moments.get(response) ?? tick();

/** Keeps later reads from joining earlier ones, because something may have changed since those began. */
export function forgetReads() {
  reads.clear();
  prefetch?.bodies.clear();
}

/**
 * The cluster has understood a call, but refuses it. The message is translated. Code branches on `reason`, an
 * ErrorReason of parley.proto, whose values are in `metadata`.
 */
export class Refused extends Error {
  /** Whether an earlier attempt may have succeeded. */
  unsure = false;

  /** @param {number} status @param {Record<string, any>} [answer] */
  constructor(status, { error, code, field, reason, metadata = {} } = {}) {
    super(explain(reason, metadata) ?? (error || t('Something went wrong (status {status}).', { status })));
    this.status = status;
    this.code = code;
    this.field = field?.replace(/_\w/g, (/** @type {string} */ pair) => pair[1].toUpperCase());
    this.reason = reason;
    this.metadata = metadata;
  }

  /** During a rolling upgrade, another host may know a call that this one does not. */
  get needsNewerHost() {
    return this.reason === 'UNKNOWN_FIELD' || this.reason === 'UNKNOWN_PATH';
  }

  /** @param {Response} response */
  static async of(response) {
    return new Refused(response.status, await response.json().catch(() => undefined));
  }
}

/**
 * Throws what the host would answer, before a secret leaves on a connection that exposes it.
 *
 * @param {string} address
 * @param {object} [body]
 * @param {string} [bearer]
 */
export function refuseExposedSecrets(address, body, bearer) {
  if (isExposed()) {
    const fields = [...new URLSearchParams(address.split('?')[1]), ...Object.entries(body ?? {})];
    if (bearer || fields.some(([name, value]) => value && SECRET_FIELD.test(name))) {
      throw new Refused(403, { reason: 'INSECURE_CONNECTION' });
    }
  }
}

/** Adds the session's headers. @param {Record<string, string>} more @returns {Record<string, string>} */
export const withSession = more => ({
  ...(token() && { Authorization: `Bearer ${token()}`, 'Parley-Features': 'groups' }),
  ...more,
});

/**
 * Returns whether a call waits for its turn in a host's `PasswordQueue`, which takes long if a school signs in at once.
 * A repetition would start at the end of that queue, and could leave a second session whose token nobody has.
 *
 * @param {object} [body]
 */
const hasPassword = (body = {}) => Object.entries(body).some(([name, value]) => value && /password$/i.test(name));

/**
 * Makes one attempt.
 *
 * @param {string} base
 * @param {string} method
 * @param {string} address
 * @param {Options} options
 * @param {Attempt} controller
 */
async function attemptAt(base, method, address, { body, key, bearer, read }, controller = new AbortController()) {
  let timer = 0;
  const keepAlive = () => {
    clearTimeout(timer);
    timer = setTimeout(() => controller.abort(), read ? SILENCE_MS : ANSWER_MS);
  };
  keepAlive();
  const stopAsking = hasPassword(body) ? whileReady(base, keepAlive) : undefined;
  try {
    const response = await fetch(base + address, {
      method,
      headers: withSession({
        ...(body && { 'Content-Type': 'application/json' }),
        ...(bearer && { Authorization: `Bearer ${bearer}` }),
        ...(key && { 'Idempotency-Key': key }),
      }),
      body: body && JSON.stringify(body),
      // With 'no-store', Chrome repeats the CORS preflight for each call. The responses forbid caching anyway.
      cache: base === location.origin || read ? 'no-store' : 'default',
      signal: controller.signal,
    });
    controller.hasBegun = true;
    noteLife(base);
    if (!response.ok) {
      throw await Refused.of(response);
    }
    return await (read ? read(response, keepAlive) : response.json());
  } finally {
    clearTimeout(timer);
    stopAsking?.();
  }
}

/** Returns whether every host would refuse likewise. @param {unknown} error @param {Options} options */
const isFinal = (error, { limited }) =>
  error instanceof Refused &&
  (error.status !== 429 || Boolean(limited)) &&
  (error.status < 500 || error.status === 501) &&
  !error.needsNewerHost;

/**
 * Makes an attempt, and hedges it if it is late. Ends with the first answer or final refusal, or when both have failed.
 *
 * @param {string} base
 * @param {(base: string, controller: Attempt) => Promise<any>} attempt
 * @param {() => boolean} startHedge returns whether the hedge may be sent
 * @param {Options} options
 */
function hedged(base, attempt, startHedge, options) {
  /** @type {Attempt} */
  const first = new AbortController();
  const second = new AbortController();
  const stopListening = onGone(base, () => first.abort());
  let timer = 0;
  return new Promise((resolve, reject) => {
    let running = 0;
    /** @param {string} host @param {Attempt} controller */
    const run = (host, controller) => {
      running++;
      attempt(host, controller).then(resolve, error => (--running === 0 || isFinal(error, options)) && reject(error));
    };
    run(base, first);
    timer = setTimeout(async () => {
      if (!first.hasBegun && budget >= HEDGE_COST && Date.now() >= busyUntil) {
        budget -= HEDGE_COST;
        const other = await checkHost(base);
        if (other && !first.hasBegun && !first.signal.aborted && startHedge()) {
          run(other, second);
        }
      }
    }, LATE_MS);
  }).finally(() => {
    clearTimeout(timer);
    stopListening();
    first.abort();
    second.abort();
  });
}

/**
 * Makes an attempt at a write, and abandons it if the tab finds the host gone.
 *
 * @param {string} base
 * @param {(base: string, controller: Attempt) => Promise<any>} attempt
 * @param {string} subject
 */
function untilGone(base, attempt, subject) {
  const controller = new AbortController();
  const deadline = Date.now() + ANSWER_MS;
  const stopListening = onGone(base, () => holdUntil(subject, deadline) && controller.abort());
  return attempt(base, controller).finally(stopListening);
}

/** Tries one host after the other. @param {string} method @param {string} address @param {Options} options */
async function send(method, address, options) {
  const { patience = 30_000, proving, key, subject, read, isWanted = () => true } = options;
  const waitMs = subject && holdMs(subject);
  if (waitMs) {
    await sleep(waitMs);
  }
  const end = Date.now() + patience;
  let sent = 0;
  let mayHedge = true;
  let mayHaveWorked = false;
  let skipped = 0; // hosts that this call passes over, although the tab stays

  /** @param {string} base @param {Attempt} [controller] */
  async function attempt(base, controller) {
    const early = sent++ === 0 && prefetch?.token === token() && prefetch?.bodies.get(address);
    const json = early && (await early);
    try {
      const answer = json ? JSON.parse(json) : await attemptAt(base, method, address, options, controller);
      options.onAnswer?.(base);
      return answer;
    } catch (error) {
      if (error instanceof Refused && !isFinal(error, options) && !error.needsNewerHost) {
        mayHedge = false;
        busyUntil = Date.now() + BUSY_MS;
        mayHaveWorked ||= method !== 'GET' && error.reason === 'TIMED_OUT';
      }
      throw error;
    }
  }

  for (let round = 0; ; round++) {
    if (!isWanted()) {
      throw new Error('The call is no longer wanted.');
    }
    const base = hostInUse(skipped);
    const used = token();
    const began = Date.now();
    const isAlive = lifeOf(base);
    const startHedge = () => {
      const may = mayHedge && isWanted() && token() === used;
      mayHedge = false;
      return may;
    };
    try {
      const isHedgeable = mayHedge && !read && (method === 'GET' || key);
      const answer = await (isHedgeable
        ? hedged(base, attempt, startHedge, options)
        : subject
          ? untilGone(base, attempt, subject)
          : attempt(base));
      budget = Math.min(BUDGET_MAX, budget + 1);
      if (skipped && Date.now() - began < LATE_MS) {
        useHost(base); // neither the link nor the cluster is slow, so the tab's host is cut off from the others
      }
      noteAnswer();
      return answer;
    } catch (error) {
      if (error instanceof Refused && isFinal(error, options)) {
        error.unsure = sent > 1;
        if (error.status === 401 && !proving && (await hasEnded(used))) {
          tell('unproven');
        } else if (error.status === 403) {
          tell('denied');
        }
        throw error;
      }
    }
    if (skipped || (base === hostInUse() && Date.now() - began >= LATE_MS && isAlive())) {
      skipped = (skipped + 1) % hostCount();
      noteFailures(round + 1);
    } else {
      leaveHost(base);
    }
    if (Date.now() > end) {
      throw new Error(
        mayHaveWorked
          ? t('The server didn’t answer in time. Check whether it worked before you try again.')
          : t('Can’t reach Parley right now. Please try again.'),
      );
    }
    await pause(round);
  }
}

/** Joins an equal read that is on its way. Each caller gets its own copy. @param {string} address @param {Options} options */
async function share(address, options) {
  const key = [address, token(), options.patience].join(' ');
  let read = reads.get(key);
  if (!read) {
    const began = tick();
    read = send('GET', address, options)
      .then(answer => ({ json: JSON.stringify(answer), began }))
      .finally(() => reads.get(key) === read && reads.delete(key));
    reads.set(key, read);
  }
  const { json, began } = await read;
  const answer = JSON.parse(json);
  moments.set(answer, began);
  return answer;
}

/** @param {string} method @param {string} address @param {Options} options */
async function write(method, address, options) {
  const isAwaited = !options.inBackground;
  forgetReads();
  if (isAwaited) {
    writes.running++;
    changed();
  }
  try {
    return await send(method, address, options);
  } finally {
    forgetReads();
    if (isAwaited) {
      writes.running--;
      writes.ended = tick();
      changed();
    }
  }
}

/**
 * Throws {@link Refused} if the cluster refuses the call, and another error if no host has answered in time.
 *
 * @param {string} method
 * @param {string} address
 * @param {Options} [options]
 * @returns {Promise<any>}
 */
export async function call(method, address, options = {}) {
  refuseExposedSecrets(address, options.body, options.bearer);
  const isPlain = !(options.read || options.bearer || options.isWanted || options.onAnswer);
  return method !== 'GET'
    ? write(method, address, options)
    : (isPlain ? share : send.bind(null, method))(address, options);
}

/** Returns a value by which the cluster recognizes a repeated creation. */
export const newRequestId = () => crypto.getRandomValues(new Uint32Array(4)).join('-');

/** Resolves with nothing if a call finds nothing, which an earlier attempt may have removed. @param {Promise<any>} answer */
export const unlessGone = answer => answer.catch(error => (error.status === 404 ? undefined : Promise.reject(error)));

/** Yields all pages of a list. A size of 0 is not sent. @param {string} address @param {Record<string, unknown>} [parameters] */
export async function* pages(address, parameters, pageSize = 1_000) {
  let pageToken = '';
  do {
    const page = await call('GET', address + query({ ...parameters, pageSize, pageToken }));
    yield page;
    pageToken = page.nextPageToken;
  } while (pageToken);
}

/** Builds a path from any values: path`/v1/users/${name}`. @param {TemplateStringsArray} strings @param {any[]} values */
export const path = (strings, ...values) =>
  strings.reduce((all, string, i) => all + encodeURIComponent(values[i - 1]) + string);

/** Builds a query string. Leaves out absent values. @param {Record<string, any>} values */
export function query(values) {
  const pairs = Object.entries(values).flatMap(([name, value]) => [value || []].flat().map(one => [name, one]));
  return pairs.length ? `?${new URLSearchParams(pairs)}` : '';
}

/** Returns the state of the cluster. Also learns the addresses of its frontends. */
export async function cluster() {
  const answer = await call('GET', '/v1/cluster');
  learnHosts(answer.hosts ?? []);
  return answer;
}
