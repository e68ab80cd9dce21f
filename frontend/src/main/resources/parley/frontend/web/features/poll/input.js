/** Cleans and marks the one-line fields of polls and sign-up sheets. */
import { t } from '../../i18n/translate.js';
import { h } from '../../widgets/dom.js';

/** A row of a spreadsheet has tabs. Hosts refuse these, like all control characters. */
const BREAKS = /[\p{Cc}\u2028\u2029]+/gu;

/** @param {string} text */
export const oneLine = text => text.replace(BREAKS, ' ').trim();

/** Shows pasted text as it will be sent, and keeps the caret. @param {{target: HTMLInputElement}} event */
export function cleanInput({ target }) {
  const clean = target.value.replace(BREAKS, ' ');
  if (clean !== target.value) {
    const caret = target.value.slice(0, target.selectionEnd ?? 0).replace(BREAKS, ' ').length;
    target.value = clean;
    target.selectionStart = target.selectionEnd = caret;
  }
}

/**
 * Marks each field that has a problem, and no other. Returns the first problem, or an empty string.
 *
 * @param {HTMLInputElement[]} inputs
 * @param {(input: HTMLInputElement, position: number) => string | false} problemOf
 */
export function markProblems(inputs, problemOf) {
  const problems = inputs.map(problemOf);
  inputs.forEach((input, i) => {
    if (problems[i]) {
      input.setAttribute('aria-invalid', 'true');
    } else {
      input.removeAttribute('aria-invalid');
    }
  });
  return problems.find(Boolean) || '';
}

/** Creates the field for the text of an option. @param {string} value @param {Record<string, unknown>} attributes */
export const optionInput = (value, attributes) =>
  h('input', { name: 'option', value, dir: 'auto', autocomplete: 'off', oninput: cleanInput, ...attributes });

/** @param {() => unknown} onclick */
export const addOptionButton = onclick =>
  h('button', { type: 'button', class: 'link', 'data-action': 'add-option', onclick }, t('Add option'));
