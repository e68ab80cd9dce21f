/**
 * The one way to act. A control that runs its work through {@link act} takes a double tap as one, shows that it is busy,
 * and words its errors. While any write is on its way, the page says "Saving…", and asks before it is left.
 */
import { isFault } from '../base/async.js';
import { observe } from '../base/follow.js';
import { t } from '../i18n/translate.js';
import { writes } from '../transport/call.js';
import { h, say } from './dom.js';

const DOUBLE_TAP_MS = 500;
const DOUBLE_TAP_PX = 24;
/** A quick write needs no notice. */
const NOTICE_MS = 400;

/** @type {MouseEvent | undefined} */
let lastTap;
/** @type {MouseEvent | undefined} */
let heldTap;

/** Ignores the second half of a double tap, whatever the first one has put under the finger. */
export function holdTap() {
  heldTap = lastTap;
}

/** @param {MouseEvent} tap */
function onTap(tap) {
  if (!tap.detail) {
    return; // a key or a script
  }
  const isSecond =
    heldTap &&
    tap.timeStamp - heldTap.timeStamp < DOUBLE_TAP_MS &&
    Math.hypot(tap.clientX - heldTap.clientX, tap.clientY - heldTap.clientY) < DOUBLE_TAP_PX;
  if (isSecond) {
    tap.preventDefault();
    tap.stopImmediatePropagation();
  } else {
    lastTap = tap;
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

/** @param {Event} event */
const askBeforeLeaving = event => event.preventDefault();

observe(
  () => writes.running > 0,
  isSaving => {
    (isSaving ? addEventListener : removeEventListener)('beforeunload', askBeforeLeaving);
    clearTimeout(noticeTimer);
    notice.replaceChildren();
    if (isSaving) {
      // A modal dialog covers the rest of the page, and hides it from screen readers.
      ([...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body).append(notice);
      noticeTimer = setTimeout(() => notice.append(t('Saving…')), NOTICE_MS);
    }
  },
);
addEventListener('click', onTap, { capture: true });
