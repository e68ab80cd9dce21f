/** The part of the composer in which the author writes a poll or a sign-up sheet. */
import { formatNumber, isBlank } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { h, icon, say, setText } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { addOptionButton, markProblems, oneLine, optionInput } from './input.js';

/** `features/sheet/register.js` supplies the module that writes sheets. @type {{load: () => Promise<any>}} */
export const sheetSupport = { load: () => Promise.reject(new Error('No sheets are registered.')) };

/** @typedef {import('../sheet/fields.js').NewSheet} NewSheet */
/** @typedef {{options: string[], durationSeconds: number, multiple?: boolean, hideTotals?: boolean, sheet?: NewSheet}} NewPoll */

const OPTIONS_MIN = 2;
const OPTIONS_MAX = 10;
export const SHEET_OPTIONS_MAX = 30;
const OPTION_CHARACTERS_MAX = 100;
const DURATIONS = [
  { unit: 'minute', seconds: 60, amounts: [5, 30] },
  { unit: 'hour', seconds: 3_600, amounts: [1, 6, 12] },
  { unit: 'day', seconds: 86_400, amounts: [1, 3, 7, 14, 31] },
];
const SUGGESTED = [t('Yes'), t('No'), t('Maybe')];
const ROWS_MAX = 100;

/** @type {NewPoll} */
const EMPTY = { options: ['', ''], durationSeconds: 86_400 };

const durationOptions = () =>
  DURATIONS.flatMap(({ unit, seconds, amounts }) =>
    amounts.map(amount =>
      h('option', { value: amount * seconds }, formatNumber(amount, { style: 'unit', unit, unitDisplay: 'long' })),
    ),
  );

/**
 * Marks the options whose wording is wrong, and returns the first problem, or an empty string.
 *
 * @param {HTMLInputElement[]} inputs
 * @param {number} published how many of them the post already has
 */
export function optionsProblem(inputs, published = 0) {
  const options = inputs.map(input => oneLine(input.value));
  return markProblems(inputs, (_, i) => {
    if (isBlank(options[i])) {
      return i < published && t('An option can be reworded, but not removed.');
    } else if ([...options[i]].length > OPTION_CHARACTERS_MAX) {
      return t('An option can have up to {limit} characters.', { limit: OPTION_CHARACTERS_MAX });
    }
    return options.indexOf(options[i]) < i && t('Two options are the same. Change one of them.');
  });
}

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
  if (options.length > SHEET_OPTIONS_MAX) {
    return t('A sign-up can have up to {limit} options.', { limit: SHEET_OPTIONS_MAX });
  }
  if (options.length < (sheet ? 1 : OPTIONS_MIN)) {
    return sheet ? t('Enter at least one option.') : t('Enter at least two options.');
  }
  return hasQuestion ? '' : t('Write your question above the options.');
}

/** Reports each change to the surrounding form as an `input` event. */
export class PollEditor {
  /** @type {NewSheet | undefined} the sheet that the form began with. It is the draft until its fields have loaded */
  #sheet;
  /** @type {import('../sheet/fields.js').SheetFields | undefined} */
  #sheetFields;
  #isInGroup = false;
  #mayRepeat = false;
  #sheetTitle = h(
    'p',
    {},
    h('b', {}, t('Event or sign-up')),
    h('small', {}, t('Answers have names, and can be changed.')),
  );
  #list = h('ol');
  #add = addOptionButton(() => this.#addOption());
  #duration = h('select', { name: 'duration' }, durationOptions());
  #multiple = choice({ type: 'checkbox', name: 'multiple' }, t('Allow several choices'));
  #hideTotals = choice({ type: 'checkbox', name: 'hideTotals' }, t('Hide the results until the poll ends'));
  #problem = h('p', { class: 'reminder', role: 'status' });

  element = h(
    'fieldset',
    { class: 'poll-editor', onkeydown: this.#onKey.bind(this) },
    this.#sheetTitle,
    this.#list,
    h('div', {}, this.#add, h('label', {}, t('Duration'), this.#duration)),
    this.#multiple,
    this.#hideTotals,
    this.#problem,
  );

  /** Adds the poll to the post, or removes it. */
  button = this.#kindButton('poll', { class: 'quiet', 'aria-label': t('Poll') }, icon('poll'));

  /** Adds the sign-up sheet to the post, or removes it. */
  sheetButton = this.#kindButton('sheet', {}, icon('calendar'), h('span', {}, t('Event')));

  /** @param {'poll' | 'sheet'} kind @param {Record<string, unknown>} attributes @param {unknown[]} label */
  #kindButton(kind, attributes, ...label) {
    const onclick = () => this.#toggle(kind === 'sheet');
    return h('button', { type: 'button', 'data-action': kind, onclick, ...attributes }, label);
  }

  /** Shows the fields that only a group has. @param {boolean} isInGroup @param {boolean} isReply */
  setAudience(isInGroup, isReply) {
    const isChanged = isInGroup !== this.#isInGroup;
    this.#isInGroup = isInGroup;
    this.#mayRepeat = isInGroup && !isReply;
    this.element.classList.toggle('in-group', isInGroup);
    this.element.classList.toggle('may-repeat', this.#mayRepeat);
    if (isChanged && this.#sheetFields) {
      this.#changed();
    }
  }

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
    this.#duration.value = sheet ? EMPTY.durationSeconds : durationSeconds;
    this.#multiple.firstChild.checked = multiple;
    this.#hideTotals.firstChild.checked = hideTotals;
    this.#showSheet(sheet);
    this.#draw();
  }

  /** @returns {NewPoll | undefined} the poll to send, without blank options */
  get written() {
    const { draft } = this;
    if (draft?.sheet) {
      const { endTime, durationSeconds = draft.durationSeconds } = this.#sheetFields?.end ?? {};
      draft.durationSeconds = durationSeconds;
      draft.sheet = {
        ...draft.sheet,
        endTime,
        noReminder: (this.#isInGroup && draft.sheet.noReminder) || undefined,
        repeat: this.#mayRepeat ? draft.sheet.repeat : undefined,
        places: draft.sheet.places.filter((_, i) => !isBlank(draft.options[i])),
      };
    }
    return draft && { ...draft, options: draft.options.filter(text => !isBlank(text)).map(oneLine) };
  }

  /**
   * Shows what the author must still change, and returns whether the post can be sent.
   *
   * @param {boolean} hasQuestion
   */
  validate(hasQuestion) {
    const { written } = this;
    const sheetProblem = this.#sheetFields?.problem(this.#mayRepeat) ?? (this.#sheet ? t('Loading…') : '');
    const wordingProblem = optionsProblem(this.#inputs());
    const problem = written ? sheetProblem || wordingProblem || problemOf(written, hasQuestion) : '';
    setText(this.#problem, problem);
    return !problem;
  }

  /** @param {NewSheet} [sheet] */
  #showSheet(sheet) {
    this.#sheetFields?.first.remove();
    this.#sheetFields?.element.remove();
    this.#sheetFields = undefined;
    this.#sheet = sheet;
    this.#sheetTitle.hidden = !sheet;
    this.element.ariaLabel = sheet ? t('sheet|Sign-up') : t('Poll');
    // Until the fields have loaded, removing an option would shift the places of the others.
    this.#duration.parentNode.hidden = this.#hideTotals.hidden = this.#list.inert = Boolean(sheet);
    if (sheet) {
      sheetSupport.load().then(
        ({ SheetFields }) => {
          if (this.#sheet === sheet && !this.#sheetFields) {
            const fields = new SheetFields(this.#list, sheet);
            this.#sheetFields = fields;
            this.#list.before(fields.first);
            this.#problem.before(fields.element);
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
      options: !sheet && options.every(isBlank) ? SUGGESTED : [options[0], options[1] ?? '', ...options.slice(2)],
      multiple,
      durationSeconds: EMPTY.durationSeconds,
      sheet: sheet ? undefined : { names: 'READERS', places: [] },
    };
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
      optionInput(value, { enterkeyhint: 'next', onpaste: this.#onPaste.bind(this) }),
      h('button', { type: 'button', class: 'quiet', 'data-action': 'remove-option', onclick }, icon('close')),
    );
    return row;
  }

  #addOption() {
    this.#list.append(this.#row(''));
    this.#changed();
    this.#inputs().at(-1)?.focus();
  }

  /**
   * Makes an option of each pasted line. They replace the suggested options, unless the author has changed these.
   *
   * @param {ClipboardEvent & {target: HTMLInputElement}} event
   */
  #onPaste(event) {
    const { target, clipboardData } = event;
    const lines = (clipboardData?.getData('text/plain') ?? '').split(/[\r\n]/).filter(line => !isBlank(line));
    if (lines.length < 2) {
      return;
    }
    event.preventDefault();
    const row = /** @type {HTMLElement} */ (target.parentNode);
    const inputs = this.#inputs();
    const isSuggested =
      this.#sheet &&
      inputs.every(
        ({ value }, i) => value === SUGGESTED[i] || (inputs[i] === target && i < SUGGESTED.length && !value),
      );
    const isReplaced = isBlank(
      target.value.slice(0, target.selectionStart ?? 0) + target.value.slice(target.selectionEnd ?? 0),
    );
    const rows = lines.slice(0, ROWS_MAX).map(line => this.#row(oneLine(line)));
    row.after(...rows);
    this.#draw(); // the new rows inherit their places before the old one goes
    for (const input of isSuggested ? inputs : isReplaced ? [target] : []) {
      input.parentElement?.remove();
    }
    rows.at(-1).firstChild.focus();
    this.#changed();
  }

  /** @param {boolean} wantsSheet */
  #toggle(wantsSheet) {
    const isOtherKind = wantsSheet !== Boolean(this.#sheet);
    this.element.hidden = !(isOtherKind || this.element.hidden);
    if (isOtherKind) {
      this.#toggleSheet();
    }
    this.#changed();
    if (!(this.element.hidden || wantsSheet)) {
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
      remove.hidden = rows.length <= (this.#sheet ? 1 : OPTIONS_MIN);
    });
    this.#add.disabled = rows.length >= (this.#sheet ? SHEET_OPTIONS_MAX : OPTIONS_MAX);
    this.#sheetFields?.drawPlaces();
    this.element.disabled = this.element.hidden; // an invalid field would block the form, even if hidden
    const hasSheet = Boolean(this.#sheet) && !this.element.hidden;
    this.sheetButton.title = hasSheet ? t('Remove the sign-up') : t('Add an event or a sign-up');
    this.sheetButton.setAttribute('aria-expanded', hasSheet);
    this.sheetButton.lastChild.classList.toggle('unseen', hasSheet); // the buttons then fit in one row
    this.button.hidden = hasSheet;
    this.button.title = this.element.hidden ? t('Add a poll') : t('Remove the poll');
    this.button.setAttribute('aria-expanded', !this.element.hidden);
  }
}
