/** Reloads the polls and sign-up sheets on the screen. A quiet one needs no request while its list reloads. */
import { Backoff } from '../refresh/schedule.js';
import { bus } from '../session.js';

/** @typedef {import('./ballot.js').Poll} Poll */
/** @typedef {{index: string, poll: Poll, refresh: () => Promise<void>}} State */

const REFRESH_MS = 2_000;
/** How long a quiet poll waits for its list in each round. */
const LIST_MS = 3_000;

/** @type {WeakMap<Element, {state: State, draw: () => void, backoff?: Backoff, seen?: string}>} by form */
const entries = new WeakMap();

const forms = () => document.querySelectorAll('form.poll');

/** Returns a text that changes with the poll, and when its time is up. @param {Poll} poll */
const fingerprint = poll => JSON.stringify([poll, Date.parse(poll.endTime) < Date.now()]);

/** Keeps a form up to date while it is on the screen. @param {Element} form @param {State} state @param {() => void} draw */
export function followPoll(form, state, draw) {
  entries.set(form, { state, draw });
}

/**
 * Compares the shown polls with those of a list. One that differs reloads itself, because the list may be older than the
 * reader's vote.
 *
 * @param {{index: string, poll?: Poll}[]} posts
 */
export function comparePolls(posts) {
  for (const form of forms()) {
    const entry = entries.get(form);
    const poll = posts.find(post => post.index === entry?.state.index)?.poll;
    if (poll && fingerprint(poll) === entry?.seen) {
      entry.backoff?.noteReload();
    } else if (poll) {
      refresh(form, 0);
    }
  }
}

/** @param {Element} form @param {number} delayMs how long it waits for its list */
async function refresh(form, delayMs) {
  const entry = entries.get(form);
  const { top, bottom } = form.getBoundingClientRect();
  if (entry && bottom > 0 && top < innerHeight) {
    entry.backoff ??= new Backoff();
    const { state, backoff } = entry;
    if (entry.seen !== fingerprint(state.poll)) {
      entry.seen = fingerprint(state.poll);
      backoff.noteChange();
    }
    if (backoff.isDue(delayMs)) {
      backoff.noteReload();
      await state.refresh();
    }
    entry.draw(); // the remaining time changes, too
  }
}

bus.addEventListener('edited', event => {
  for (const form of forms()) {
    const entry = entries.get(form);
    if (entry?.state.poll.sheet && entry.state.index === /** @type {CustomEvent} */ (event).detail.index) {
      entry.seen = undefined; // the next round reloads it, however quiet it was
    }
  }
});

setInterval(() => {
  for (const form of document.hidden ? [] : forms()) {
    refresh(form, LIST_MS);
  }
}, REFRESH_MS);
