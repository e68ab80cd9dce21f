/** Forms that save through {@link act}, and their fields. */
import { t } from '../i18n/translate.js';
import { act, problemText } from './action.js';
import { h, say } from './dom.js';
import { saving } from './unsaved.js';

/** Creates a checkbox or a radio button with its label. @param {Record<string, unknown>} attributes @param {unknown[]} label */
export const choice = (attributes, ...label) =>
  h('label', { class: 'choice' }, h('input', attributes), h('span', {}, label));

/** @param {string} name @param {any[][]} options values and labels @param {unknown} [chosen] */
export const select = (name, options, chosen) =>
  h('select', { name }, ...options.map(([value, label]) => h('option', { value, selected: value === chosen }, label)));

/** Creates an error about a field of a {@link form}. @param {string} field @param {string | undefined} message */
export const wrong = (field, message) => Object.assign(new Error(message), { field });

/**
 * Creates a labelled field. A password gets a checkbox that shows it.
 *
 * @param {unknown} label
 * @param {HTMLInputElement} input
 * @param {unknown} [hint]
 * @param {string} [showLabel] labels that checkbox for a secret that is not a password
 */
export function field(label, input, hint, showLabel) {
  const id = `hint-${input.name}`;
  if (hint) {
    input.setAttribute('aria-describedby', id);
  }
  const element = h('label', { class: 'field' }, h('span', {}, label), input, hint && h('small', { id }, hint));
  return input.type === 'password'
    ? h('div', { class: 'password' }, element, passwordToggle(input, showLabel))
    : element;
}

/** Creates the field for the reader's present password. @param {string} label @param {string} name @param {unknown} [hint] */
export const passwordField = (label, name, hint) =>
  field(label, h('input', { name, type: 'password', autocomplete: 'current-password' }), hint);

/** @param {HTMLInputElement} input */
function passwordToggle(input, label = t('Show password')) {
  // Browsers would correct a visible password, and may send it to a spelling service.
  Object.assign(input, { spellcheck: false, autocapitalize: 'none', autocorrect: false });
  const onchange = (/** @type {{target: HTMLInputElement}} */ { target }) => {
    input.type = target.checked ? 'text' : 'password';
  };
  return choice({ type: 'checkbox', 'data-action': 'show-password', onchange }, label);
}

/**
 * Returns the values that the reader has changed. Sending the others, too, would undo changes from another device.
 *
 * @template {object} T
 * @param {T} values
 * @param {Record<string, any>} shown what the form has shown. False and '' may be absent
 */
export const changesOf = (values, shown) =>
  /** @type {Partial<T>} */ (
    Object.fromEntries(
      Object.entries(values).filter(([name, value]) => String(value || '') !== String(shown[name] || '')),
    )
  );

/**
 * Creates a form. After an error, it moves to the wrong field, and shows the message below it.
 *
 * @param {unknown[]} fields
 * @param {unknown} button the label
 * @param {(values: any) => unknown} action gets the fields' values by name, and returns false if it has saved nothing
 * @param {Record<string, unknown>} [attributes] of the button
 * @param {Element} [before] another button
 */
export function form(fields, button, action, attributes, before) {
  const problem = h('p', { class: 'problem', role: 'alert' });
  const submit = h('button', { class: 'primary', ...attributes }, button);

  function save() {
    problem.replaceChildren();
    for (const input of element.elements) {
      input.removeAttribute('aria-invalid');
    }
    return saving(element, () => action(Object.fromEntries(new FormData(element))));
  }

  /** @param {{field?: string}} error */
  function showError(error) {
    if (!element.isConnected) {
      return say(problemText(error)); // the reader has left while it was saving
    }
    const input = [...element.elements].find(({ name }) => name && name === error.field);
    const above = input?.closest('.field') ? input : input?.closest('fieldset, .choice');
    if (above) {
      above.after(problem);
    } else {
      submit.parentElement.before(problem);
    }
    problem.textContent = problemText(error);
    input?.setAttribute('aria-invalid', 'true');
    input?.focus();
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    act(submit, save, showError);
  }

  const buttons = h('div', { class: 'buttons' }, before, submit);
  const element = h(
    'form',
    { novalidate: true, 'data-saves': true, onsubmit },
    ...fields.filter(Boolean),
    problem,
    buttons,
  );
  return element;
}

/**
 * Creates a form that leads to the view at `action`, with the words as `q`.
 *
 * @param {string | undefined} words
 * @param {string} label
 * @param {unknown} [more] further fields
 */
export function searchForm(words, label, more, action = '/search') {
  return h(
    'form',
    { class: 'search', role: 'search', action, method: 'get' },
    h('input', {
      type: 'search',
      name: 'q',
      value: words,
      'aria-label': label,
      placeholder: label,
      autocomplete: 'off',
    }),
    more,
    h('button', { class: 'primary' }, t('verb|Search')),
  );
}
