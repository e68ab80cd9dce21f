/**
 * Lets elements follow the page's state. An owner of state calls {@link changed}, and says no more. Each follower
 * selects what it shows, and is drawn again if that differs as JSON.
 *
 * Only elements in the page follow, so none has to unsubscribe. One that enters the page catches up before the next paint.
 */
import { confined } from './async.js';

/** @typedef {{select: () => any, react: (value: any) => unknown, json?: string, version: number}} Follower */

/** @type {WeakMap<Element, Follower[]>} */
const followers = new WeakMap();
/** @type {Follower[]} */
const observers = [];
let version = 0;
let isScheduled = false;

/**
 * Calls `react` after each later change of the selected value, while an element is in the page.
 *
 * @template T
 * @param {Element} element
 * @param {() => T} select runs after every change, so it must be quick
 * @param {(value: T) => unknown} react
 * @returns {T} the present value
 */
export function onChange(element, select, react) {
  const value = select();
  followers.set(element, [...(followers.get(element) ?? []), { select, react, json: JSON.stringify(value), version }]);
  element.setAttribute('data-follows', '');
  return value;
}

/**
 * Draws an element now, and again whenever the selected value changes.
 *
 * @template {Element} E
 * @template T
 * @param {E} element
 * @param {() => T} select
 * @param {(value: T) => unknown} draw
 */
export function follow(element, select, draw) {
  draw(onChange(element, select, draw));
  return element;
}

/**
 * Like {@link onChange}, as long as the page is open.
 *
 * @template T
 * @param {() => T} select
 * @param {(value: T) => unknown} react
 */
export function observe(select, react) {
  observers.push({ select, react, json: JSON.stringify(select()), version });
}

/** Reports that some state has changed. Followers react once the present task's own code has run. */
export function changed() {
  version++;
  if (!isScheduled) {
    isScheduled = true;
    queueMicrotask(catchUp);
  }
}

/** @param {Follower} follower */
function update(follower) {
  if (follower.version !== version) {
    follower.version = version;
    confined(() => {
      const value = follower.select();
      const json = JSON.stringify(value);
      if (json !== follower.json) {
        follower.json = json;
        follower.react(value);
      }
    });
  }
}

/** Updates all followers at once, for code that goes on to measure the page. */
export function catchUp() {
  isScheduled = false;
  observers.forEach(update);
  for (const element of document.querySelectorAll('[data-follows]')) {
    if (element.isConnected) {
      followers.get(element)?.forEach(update);
    }
  }
}

new MutationObserver(catchUp).observe(document.body, { childList: true, subtree: true });
