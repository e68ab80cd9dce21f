/** The part of the composer in which the author writes a poll. */
import { choice, h, icon } from '../dom.js';
import { t } from '../i18n/translate.js';
import { formatNumber, isBlank } from '../text.js';

/** @typedef {{options: string[], durationSeconds: number, multiple?: boolean, hideTotals?: boolean}} NewPoll */

const OPTIONS_MIN = 2;
const OPTIONS_MAX = 10;
const OPTION_CHARACTERS_MAX = 100;
const DURATIONS = [
  { unit: 'minute', seconds: 60, amounts: [5, 30] },
  { unit: 'hour', seconds: 3_600, amounts: [1, 6, 12] },
  { unit: 'day', seconds: 86_400, amounts: [1, 3, 7, 14, 31] },
];

/** @type {NewPoll} */
const EMPTY = { options: ['', ''], durationSeconds: 86_400 };

const durationOptions = () =>
  DURATIONS.flatMap(({ unit, seconds, amounts }) =>
    amounts.map(amount =>
      h('option', { value: amount * seconds }, formatNumber(amount, { style: 'unit', unit, unitDisplay: 'long' })),
    ),
  );

/**
 * Returns why a poll cannot be posted yet, or an empty string.
 *
 * @param {string[]} options
 * @param {boolean} hasQuestion
 */
function problemOf(options, hasQuestion) {
  if (options.some(option => [...option].length > OPTION_CHARACTERS_MAX)) {
    return t('An option can have up to {limit} characters.', { limit: OPTION_CHARACTERS_MAX });
  }
  if (new Set(options).size < options.length) {
    return t('Two options are the same. Change one of them.');
  }
  if (options.length < OPTIONS_MIN) {
    return t('Enter at least two options.');
  }
  return hasQuestion ? '' : t('Write your question above the options.');
}

/** Reports each change to the surrounding form as an `input` event. */
export class PollEditor {
  #list = h('ol');
  #add = h(
    'button',
    { type: 'button', class: 'link', 'data-action': 'add-option', onclick: () => this.#addOption() },
    t('Add option'),
  );
  #duration = h('select', { name: 'duration' }, durationOptions());
  #multiple = choice({ type: 'checkbox', name: 'multiple' }, t('Allow several choices'));
  #hideTotals = choice({ type: 'checkbox', name: 'hideTotals' }, t('Hide the results until the poll ends'));
  #problem = h('p', { class: 'reminder', role: 'status' });

  element = h(
    'fieldset',
    { class: 'poll-editor', 'aria-label': t('Poll'), onkeydown: this.#onKey.bind(this) },
    this.#list,
    h('div', {}, this.#add, h('label', {}, t('Duration'), this.#duration)),
    this.#multiple,
    this.#hideTotals,
    this.#problem,
  );

  /** Adds the poll to the post, or removes it. */
  button = h(
    'button',
    { type: 'button', class: 'quiet', 'data-action': 'poll', 'aria-label': t('Poll'), onclick: () => this.#toggle() },
    icon('poll'),
  );

  /** @returns {NewPoll | undefined} the fields as they were typed */
  get draft() {
    if (this.element.hidden) {
      return undefined;
    }
    return {
      options: this.#inputs().map(input => input.value),
      durationSeconds: Number(this.#duration.value),
      multiple: this.#multiple.firstChild.checked,
      hideTotals: this.#hideTotals.firstChild.checked,
    };
  }

  set draft(draft) {
    const { options, durationSeconds, multiple = false, hideTotals = false } = draft ?? EMPTY;
    this.element.hidden = !draft;
    this.#list.replaceChildren(...options.map(text => this.#row(text)));
    this.#duration.value = durationSeconds;
    this.#multiple.firstChild.checked = multiple;
    this.#hideTotals.firstChild.checked = hideTotals;
    this.#draw();
  }

  /** @returns {NewPoll | undefined} the poll to send, without blank options */
  get written() {
    const { draft } = this;
    return draft && { ...draft, options: draft.options.filter(text => !isBlank(text)).map(text => text.trim()) };
  }

  /**
   * Shows what the author must still change, and returns whether the post can be sent.
   *
   * @param {boolean} hasQuestion
   */
  validate(hasQuestion) {
    const { written } = this;
    const problem = written ? problemOf(written.options, hasQuestion) : '';
    if (this.#problem.textContent !== problem) {
      this.#problem.textContent = problem; // screen readers repeat it at each assignment
    }
    return !problem;
  }

  /** @returns {HTMLInputElement[]} */
  #inputs() {
    return [...this.#list.querySelectorAll('input')];
  }

  /** @param {string} value */
  #row(value) {
    const onclick = () => {
      (row.nextElementSibling ?? row.previousElementSibling).firstChild.focus();
      row.remove();
      this.#changed();
    };
    const row = h(
      'li',
      {},
      h('input', { name: 'option', value, dir: 'auto', autocomplete: 'off', enterkeyhint: 'next' }),
      h('button', { type: 'button', class: 'quiet', 'data-action': 'remove-option', onclick }, icon('close')),
    );
    return row;
  }

  #addOption() {
    this.#list.append(this.#row(''));
    this.#changed();
    this.#inputs().at(-1)?.focus();
  }

  #toggle() {
    this.element.hidden = !this.element.hidden;
    this.#changed();
    if (!this.element.hidden) {
      this.#inputs()[0].focus();
    }
  }

  /**
   * Lets Enter move to the next option. By default it would post a half-written poll, which no edit can complete.
   *
   * @param {KeyboardEvent & {target: HTMLInputElement}} event
   */
  #onKey(event) {
    if (event.key !== 'Enter' || event.ctrlKey || event.metaKey || !event.target.matches('input')) {
      return;
    }
    event.preventDefault();
    const inputs = this.#inputs();
    const next = inputs.indexOf(event.target) + 1;
    if (next === inputs.length && next < OPTIONS_MAX && event.target.value) {
      this.#addOption();
    } else if (next > 0) {
      inputs[next]?.focus();
    }
  }

  #changed() {
    this.#draw();
    this.element.dispatchEvent(new Event('input', { bubbles: true }));
  }

  #draw() {
    const rows = [...this.#list.children];
    rows.forEach(({ children: [input, remove] }, i) => {
      input.placeholder = input.ariaLabel = t('Option {number}', { number: i + 1 });
      remove.title = remove.ariaLabel = t('Remove option {number}', { number: i + 1 });
      remove.hidden = rows.length <= OPTIONS_MIN;
    });
    this.#add.disabled = rows.length >= OPTIONS_MAX;
    this.button.title = this.element.hidden ? t('Add a poll') : t('Remove the poll');
    this.button.setAttribute('aria-expanded', !this.element.hidden);
  }
}
