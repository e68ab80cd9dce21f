/**
 * The one way to act. A control that runs its work through {@link act} takes a double tap as one, shows that it is busy,
 * and words its errors. While any write is on its way, the page says "Saving…", and asks before it is left.
 */
import { isFault } from '../base/async.js';
import { observe } from '../base/follow.js';
import { t } from '../i18n/translate.js';
import { writes } from '../transport/call.js';
import { h, say, topDialog } from './dom.js';

const DOUBLE_TAP_MS = 500;
const DOUBLE_TAP_PX = 24;
/** A quick write needs no notice. */
const NOTICE_MS = 400;

/** @type {Event | undefined} the last click, or press of a key */
let lastTap;
/** @type {{tap: any, focused: Element | null} | undefined} */
let held;

/** Ignores the second half of a double tap, whatever the first one has put under the finger or the focus. */
export function holdTap() {
  held = lastTap && { tap: lastTap, focused: document.activeElement };
}

/** @param {any} tap a click, or a press of a key. A key that stays down is one press, however long */
function isSecondHalf(tap) {
  if (!held || tap.key !== held.tap.key) {
    return false;
  }
  const isQuick = tap.timeStamp - held.tap.timeStamp < DOUBLE_TAP_MS;
  return tap.key
    ? ['Enter', ' '].includes(tap.key) && (tap.repeat || (isQuick && tap.target === held.focused))
    : isQuick && Math.hypot(tap.clientX - held.tap.clientX, tap.clientY - held.tap.clientY) < DOUBLE_TAP_PX;
}

/** @param {Event} tap */
function onTap(tap) {
  if (isSecondHalf(tap)) {
    tap.preventDefault();
    tap.stopImmediatePropagation();
  } else {
    lastTap = tap;
    held = undefined;
  }
}

/** Returns the words for an error. A fault of the page itself goes to the console. @param {any} error @returns {string} */
export function problemText(error) {
  if (isFault(error)) {
    reportError(error);
    return t('Something went wrong');
  }
  return error.message;
}

/**
 * Runs the work of a control, unless its earlier work is still running. The control stays enabled, and so keeps the focus.
 *
 * @param {Element} control
 * @param {() => unknown} work starts at once, because phones show their keyboard only during a tap
 * @param {(error: any) => void} [showError]
 */
export async function act(control, work, showError = error => say(problemText(error))) {
  if (control.hasAttribute('aria-busy')) {
    return;
  }
  holdTap();
  control.setAttribute('aria-busy', 'true');
  try {
    await work();
  } catch (error) {
    showError(error);
  } finally {
    control.removeAttribute('aria-busy');
  }
}

/**
 * Creates a button that {@link act}s.
 *
 * @param {string} action names it for styles, keys and tests
 * @param {unknown} label
 * @param {() => unknown} work
 * @param {Record<string, unknown>} [attributes]
 */
export function actionButton(action, label, work, attributes) {
  const button = h('button', { 'data-action': action, onclick: () => act(button, work), ...attributes }, label);
  return button;
}

const notice = h('p', { id: 'saving', role: 'status' });
let noticeTimer = 0;

/** Keeps "Saving…" in sight. Call it when a dialog has opened or closed. */
export function placeNotice() {
  if (writes.running) {
    (topDialog() ?? document.body).append(notice);
  }
}

/** @param {Event} event */
const askBeforeLeaving = event => event.preventDefault();

observe(
  () => writes.running > 0,
  isSaving => {
    (isSaving ? addEventListener : removeEventListener)('beforeunload', askBeforeLeaving);
    clearTimeout(noticeTimer);
    notice.replaceChildren();
    placeNotice();
    if (isSaving) {
      noticeTimer = setTimeout(() => notice.append(t('Saving…')), NOTICE_MS);
    }
  },
);
addEventListener('click', event => event.detail && onTap(event), { capture: true }); // not by a key or a script
addEventListener('keydown', onTap, { capture: true });
