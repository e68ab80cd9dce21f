/** The part of the composer in which the author writes a poll or a sign-up sheet. */
import { choice, h, icon, say, setText } from '../dom.js';
import { t } from '../i18n/translate.js';
import { load } from '../shell/modules.js';
import { formatNumber, isBlank } from '../text.js';

/** @typedef {import('../sheet/fields.js').NewSheet} NewSheet */
/** @typedef {{options: string[], durationSeconds: number, multiple?: boolean, hideTotals?: boolean, sheet?: NewSheet}} NewPoll */

const OPTIONS_MIN = 2;
const OPTIONS_MAX = 10;
const SHEET_OPTIONS_MAX = 30;
const OPTION_CHARACTERS_MAX = 100;
const DURATIONS = [
  { unit: 'minute', seconds: 60, amounts: [5, 30] },
  { unit: 'hour', seconds: 3_600, amounts: [1, 6, 12] },
  { unit: 'day', seconds: 86_400, amounts: [1, 3, 7, 14, 31] },
];
const SHEET_DURATIONS = [...DURATIONS, { unit: 'month', seconds: 30.5 * 86_400, amounts: [2, 3, 6, 12] }];
const WEEK_SECONDS = 7 * 86_400;

/** @type {NewPoll} */
const EMPTY = { options: ['', ''], durationSeconds: 86_400 };

/** @param {typeof DURATIONS} durations */
const durationOptions = durations =>
  durations.flatMap(({ unit, seconds, amounts }) =>
    amounts.map(amount =>
      h('option', { value: amount * seconds }, formatNumber(amount, { style: 'unit', unit, unitDisplay: 'long' })),
    ),
  );

/**
 * Returns why a poll cannot be posted yet, or an empty string.
 *
 * @param {NewPoll} poll
 * @param {boolean} hasQuestion
 */
function problemOf({ options, sheet }, hasQuestion) {
  if (options.length > OPTIONS_MAX && !sheet) {
    return t('Only a sign-up can have more than {limit} options.', { limit: OPTIONS_MAX });
  }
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
  /** @type {NewSheet | undefined} the sheet that the form began with. It is the draft until its fields have loaded */
  #sheet;
  /** @type {import('../sheet/fields.js').SheetFields | undefined} */
  #sheetFields;
  #isSheet = choice(
    { type: 'checkbox', name: 'sheet', onchange: () => this.#toggleSheet() },
    t('sheet|Sign-up'),
    h('small', {}, t('Answers have names, and can be changed.')),
  );
  #list = h('ol');
  #add = h(
    'button',
    { type: 'button', class: 'link', 'data-action': 'add-option', onclick: () => this.#addOption() },
    t('Add option'),
  );
  #duration = h('select', { name: 'duration' });
  #multiple = choice({ type: 'checkbox', name: 'multiple' }, t('Allow several choices'));
  #hideTotals = choice({ type: 'checkbox', name: 'hideTotals' }, t('Hide the results until the poll ends'));
  #problem = h('p', { class: 'reminder', role: 'status' });

  element = h(
    'fieldset',
    { class: 'poll-editor', 'aria-label': t('Poll'), onkeydown: this.#onKey.bind(this) },
    this.#isSheet,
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
      hideTotals: this.#hideTotals.firstChild.checked && !this.#sheet,
      sheet: this.#sheetFields?.draft ?? this.#sheet,
    };
  }

  set draft(draft) {
    const { options, durationSeconds, multiple = false, hideTotals = false, sheet } = draft ?? EMPTY;
    this.element.hidden = !draft;
    this.#list.replaceChildren(...options.map(text => this.#row(text)));
    this.#duration.replaceChildren(...durationOptions(sheet ? SHEET_DURATIONS : DURATIONS));
    this.#duration.value = durationSeconds;
    this.#multiple.firstChild.checked = multiple;
    this.#hideTotals.firstChild.checked = hideTotals;
    this.#showSheet(sheet);
    this.#draw();
  }

  /** @returns {NewPoll | undefined} the poll to send, without blank options */
  get written() {
    const { draft } = this;
    if (draft?.sheet) {
      draft.sheet = { ...draft.sheet, places: draft.sheet.places.filter((_, i) => !isBlank(draft.options[i])) };
    }
    return draft && { ...draft, options: draft.options.filter(text => !isBlank(text)).map(text => text.trim()) };
  }

  /**
   * Shows what the author must still change, and returns whether the post can be sent.
   *
   * @param {boolean} hasQuestion
   */
  validate(hasQuestion) {
    const { written } = this;
    const sheetProblem = this.#sheetFields?.problem ?? (this.#sheet ? t('Loading…') : '');
    const problem = written ? sheetProblem || problemOf(written, hasQuestion) : '';
    setText(this.#problem, problem);
    return !problem;
  }

  /** @param {NewSheet} [sheet] */
  #showSheet(sheet) {
    this.#sheetFields?.element.remove();
    this.#sheetFields = undefined;
    this.#sheet = sheet;
    // Until the fields have loaded, removing an option would shift the places of the others.
    this.#isSheet.firstChild.checked = this.#hideTotals.hidden = this.#list.inert = Boolean(sheet);
    if (sheet) {
      load('sheet').then(
        ({ SheetFields }) => {
          if (this.#sheet === sheet && !this.#sheetFields) {
            this.#sheetFields = new SheetFields(this.#list, this.#duration, sheet);
            this.#problem.before(this.#sheetFields.element);
            this.#list.inert = false;
            this.#changed();
          }
        },
        error => say(error.message),
      );
    }
  }

  #toggleSheet() {
    const { options, multiple, sheet } = this.draft ?? EMPTY;
    this.draft = {
      options: !sheet && options.every(isBlank) ? [t('Yes'), t('No'), t('Maybe')] : options,
      multiple,
      durationSeconds: sheet ? EMPTY.durationSeconds : WEEK_SECONDS,
      sheet: sheet ? undefined : { names: 'READERS', places: [] },
    };
    this.#changed();
  }

  /** @returns {HTMLInputElement[]} */
  #inputs() {
    return [...this.#list.querySelectorAll('[name=option]')];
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
    if (next === inputs.length && !this.#add.disabled && event.target.value) {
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
    rows.forEach(({ firstChild: input, lastChild: remove }, i) => {
      input.placeholder = input.ariaLabel = t('Option {number}', { number: i + 1 });
      remove.title = remove.ariaLabel = t('Remove option {number}', { number: i + 1 });
      remove.hidden = rows.length <= OPTIONS_MIN;
    });
    this.#add.disabled = rows.length >= (this.#sheet ? SHEET_OPTIONS_MAX : OPTIONS_MAX);
    this.#sheetFields?.drawPlaces();
    this.element.disabled = this.element.hidden; // an invalid field would block the form, even if hidden
    this.button.title = this.element.hidden ? t('Add a poll') : t('Remove the poll');
    this.button.setAttribute('aria-expanded', !this.element.hidden);
  }
}
