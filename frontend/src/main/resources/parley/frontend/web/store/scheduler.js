/**
 * Decides when the page reloads what the stream does not bring. Only what is on the screen reloads, and a hidden tab
 * rests. Example, for a poll (`idle.test.js`):
 *
 * 1. The poll comes into view. It is *active*, and reloads every 2 s, unless the stream brings its changes.
 * 2. Nobody votes for a minute. It now reloads only once in each *round*.
 * 3. Nobody writes anything, so the stream's cursor stands still. No round begins for 10 minutes.
 * 4. Bob votes, which moves the cursor. The next round finds his vote, and the poll is active again.
 *
 * The stream only permits rounds. Each tab's own timer begins them, so tabs that get the same event do not ask together.
 * The reader's own write begins one at once, in all her tabs. So no action has to know which views show its effects.
 */
import { confined, reportFault } from '../base/async.js';
import { hear, onDocument } from '../base/events.js';
import { observe } from '../base/follow.js';
import { onElsewhere, tellTabs } from '../base/storage.js';
import { forgetReads, tick, writes } from '../transport/call.js';
import { connection } from '../transport/hosts.js';

/**
 * @typedef {object} Timing
 * @property {number | (() => number)} [pauseMs] between two reloads while it is active. Without it, it never is
 * @property {'round' | 'write' | 'nothing'} [after] what else makes it reload: each round, or only the reader's writes
 */
/** @typedef {Timing & {reload: () => unknown, at: number, time: number, activeUntil?: number, dueTime?: number, isBusy?: boolean}} Job */

const TICK_MS = 1_000;
/** Leaves a second for the response, so that a change shows within 30 s. */
const ROUND_TICKS = 29;
/** A skipped round is reconsidered sooner, because the cursor may come 10 s after a write. */
const RECONSIDER_TICKS = 14;
const SHARED_MS = 65_000;
const ACTIVE_MS = 60_000;
const SPREAD_MS = 5_000;
/** A working stream sends a cursor at least every 10 s. */
const SILENCE_MS = 12_000;
/** Limits the age of what changes without a write, such as a mute that expires. */
const AGE_MAX_MS = 10 * 60_000;

/** The {@link tick}s at which the last round began, and the last one that followed a write of the reader. */
export const began = { round: 0, write: 0, nothing: 0 };

/** @type {WeakMap<Element, Job[]>} */
const jobs = new WeakMap();
/** @type {(() => void)[]} */
const sweeps = [];
let cursor = '';
let cursorTime = 0;
/** Grows whenever earlier responses may have become outdated. */
let version = 0;
let ticksLeft = ROUND_TICKS;

/** Takes each cursor of the stream. Every write in the community changes it. @param {string} next */
export function noteCursor(next) {
  version += Number(next !== cursor);
  cursor = next;
  cursorTime = Date.now();
}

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

/** Returns whether some of an element is within so many pixels of the window. @param {Element} element */
export function isInWindow(element, margin = 0) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom >= -margin && top < innerHeight + margin;
}

/** @param {Job} job */
function isDue({ pauseMs = Infinity, after = 'round', at, time, activeUntil = 0, dueTime = Infinity }) {
  const now = Date.now();
  const pause = typeof pauseMs === 'function' ? pauseMs() : pauseMs;
  return at < began[after] || now >= dueTime || (now < activeUntil && now - time > pause - TICK_MS / 2);
}

/** @param {Job} job */
function activate(job) {
  job.activeUntil = Math.max(job.activeUntil ?? 0, Date.now() + ACTIVE_MS);
}

/** @param {Job} job */
async function attend(job) {
  job.activeUntil ??= Date.now() + ACTIVE_MS;
  if (!job.isBusy && isDue(job)) {
    Object.assign(job, { isBusy: true, at: tick(), time: Date.now(), dueTime: undefined });
    try {
      if ((await job.reload()) === true) {
        activate(job);
      }
    } catch (error) {
      reportFault(error); // the next round asks again, and the page's header shows connection problems
    }
    job.isBusy = false;
    if (job.at < began.write) {
      setTimeout(run); // the reader has written meanwhile
    }
  }
}

async function run() {
  if (!document.hidden) {
    const elements = [...document.querySelectorAll('[data-fresh]')].filter(element => isInWindow(element));
    const seen = elements.flatMap(element => jobs.get(element) ?? []);
    await Promise.all(seen.map(attend));
    if (!seen.some(job => job.isBusy)) {
      sweeps.forEach(confined);
    }
  }
}

/**
 * Reloads what an element shows, while it is on the screen, and never twice at once. Nothing has to end this.
 *
 * @param {Element} element
 * @param {() => unknown} reload resolves with true after a change that others are likely to follow
 * @param {Timing} [timing]
 */
export function keepFresh(element, reload, timing) {
  /** @type {Job} */
  const job = { ...timing, reload, at: tick(), time: Date.now() };
  jobs.set(element, [...(jobs.get(element) ?? []), job]);
  element.setAttribute('data-fresh', '');
  return {
    /** Makes it active, as a change does. */
    activate: () => activate(job),
    /** Reloads it once within some seconds. For news that many tabs get at the same moment. */
    soon() {
      job.dueTime ??= Date.now() + SPREAD_MS * Math.random();
    },
  };
}

/** Repeats an action while an element is on the screen. @param {Element} element @param {number} pauseMs @param {() => unknown} action */
export function whileSeen(element, pauseMs, action) {
  keepFresh(element, action, { pauseMs, after: 'nothing' });
  Object.assign(jobs.get(element)?.at(-1) ?? {}, { activeUntil: Infinity });
}

/** Runs work each second, after the views have reloaded. It can load what they have left stale. @param {() => void} sweep */
export const afterViews = sweep => sweeps.push(sweep);

/**
 * Reloads what all views share: about each minute if it may have changed, and when the reader returns to the page.
 *
 * @param {() => unknown} reload
 * @param {() => boolean} [isAffected] see {@link changeDetector}
 */
export function everyMinute(reload, isAffected) {
  const mayHaveChanged = changeDetector(isAffected);
  onDocument(['visibilitychange'], () => document.hidden || reload());
  setInterval(() => !document.hidden && mayHaveChanged() && reload(), SHARED_MS);
}

/** Reloads all that is on the screen, because the reader has changed something. */
export function beginRound() {
  began.round = began.write = tick();
  ticksLeft = ROUND_TICKS;
  // The action itself may still replace the view.
  setTimeout(run);
}

const needsRound = changeDetector();

setInterval(() => {
  if (--ticksLeft === 0) {
    const isNeeded = needsRound();
    ticksLeft = isNeeded ? ROUND_TICKS : RECONSIDER_TICKS;
    began.round = isNeeded ? tick() : began.round;
  }
  run();
}, TICK_MS);

observe(
  () => connection.state,
  () => version++, // a reload may have failed
);
observe(
  () => writes.ended,
  () => {
    beginRound();
    tellTabs('write', true);
  },
);
onElsewhere('write', (/** @type {unknown} */ isWritten) => {
  if (isWritten) {
    forgetReads();
    beginRound();
  }
});
hear({ live: ({ detail }) => detail.inbox && version++ }); // it may come after the cursor of its write
