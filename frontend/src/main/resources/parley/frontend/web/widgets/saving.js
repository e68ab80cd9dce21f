/** Saves each choice of the settings as soon as the reader makes it. */

import { t } from '../i18n/translate.js';
import { holdTap, problemText } from './action.js';
import { say } from './dom.js';

/** @typedef {Record<string, boolean | string | undefined>} Values by the names of the controls. False and '' may be absent */

/**
 * Shows saved values in the checkboxes and selects of an element, and saves each change. Changes take turns, so the
 * last one wins, but a double tap is one change. After that, the controls show what is saved, also after a failure.
 *
 * @param {HTMLElement} element
 * @param {Values} saved
 * @param {(change: Values) => Values | undefined | Promise<Values | undefined>} save returns all saved values, or
 *   undefined if the reader has cancelled the change
 * @param {(saved: Values) => void} [draw] updates controls that depend on others
 */
export function savingAtOnce(element, saved, save, draw) {
  let turn = Promise.resolve();
  let waiting = 0;

  function show() {
    for (const box of element.querySelectorAll('input')) {
      box.checked = Boolean(saved[box.name]);
    }
    for (const select of element.querySelectorAll('select')) {
      select.value = String(saved[select.name] ?? '');
    }
    draw?.(saved);
  }

  /** @param {Values} change */
  async function store(change) {
    try {
      const values = await save(change);
      if (values) {
        saved = values;
        say(t('Saved'));
      }
    } catch (error) {
      say(problemText(error));
    }
    if (--waiting === 0) {
      show();
    }
  }

  element.addEventListener('change', ({ target }) => {
    const { name, type, checked, value } = /** @type {HTMLInputElement} */ (target);
    holdTap();
    waiting++;
    turn = turn.then(() => store({ [name]: type === 'checkbox' ? checked : value }));
  });
  show();
  return element;
}
