/**
 * The dialog in which an organizer corrects a sign-up sheet, or dates of a series. It sends only what she has changed.
 *
 * After a conflict, saving again keeps the other organizer's changes to other fields.
 */
import { isBlank, textOf } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { changesOf, field, wrong } from '../../widgets/form.js';
import { optionsProblem, SHEET_OPTIONS_MAX } from '../poll/editor.js';
import { addOptionButton, markProblems, oneLine, optionInput } from '../poll/input.js';
import { endField, eventFields } from './event.js';
import { drawPlaces, placesIn, placesProblem, reminderSwitch } from './fields.js';

/** @param {import('../../store/ballot.js').Option[]} options */
function optionFields(options) {
  const list = h('ol');
  const add = addOptionButton(() => addRow().focus());
  const places = options.map(option => option.places ?? 0);
  function addRow(value = '') {
    const input = optionInput(value, { 'aria-label': t('Option {number}', { number: list.children.length + 1 }) });
    list.append(h('li', {}, input));
    drawPlaces(list, places);
    add.disabled = list.children.length >= SHEET_OPTIONS_MAX;
    return input;
  }
  for (const { text } of options) {
    addRow(text);
  }
  const written = () =>
    [...list.children]
      .map(({ children: [text, places] }) => ({ text: oneLine(text.value), places: Number(places.value) }))
      .filter(({ text }, i) => i < options.length || !isBlank(text));
  const problem = () =>
    optionsProblem([...list.querySelectorAll('[name=option]')], options.length) || placesProblem(list);
  /** Marks the places that are fewer than their answers. @param {typeof options} counted @param {string} message */
  const markTaken = (counted, message) =>
    markProblems(
      placesIn(list),
      ({ value }, i) => (Number(value) || Infinity) < (counted[i]?.voteCount ?? 0) && message,
    );
  /** @param {number} count how many options the sheet has by now. New ones follow those of other organizers */
  function changes(count) {
    const all = written().flatMap((option, i) => {
      const changed = changesOf(option, options[i] ?? {});
      const position = i < options.length ? i : count + i - options.length;
      return Object.keys(changed).length ? [{ position, ...changed }] : [];
    });
    return all.length ? { options: all } : {};
  }
  return { element: h('div', { class: 'poll-editor' }, list, h('div', {}, add)), problem, markTaken, changes };
}

/** @typedef {import('./event.js').SheetEvent} SheetEvent */
/** @typedef {import('../../store/ballot.js').Option} Option */

/**
 * @typedef {object} Correction
 * @property {{text?: string, event?: SheetEvent, options: Option[], endTime?: string, reminds?: boolean}} shown
 *   without a text, an end or a reminder, the dialog lacks that field
 * @property {(start: HTMLInputElement, time: string) => ReturnType<typeof import('./event.js').deadlineField>} endField
 * @property {(string | false)[]} notes
 * @property {() => Option[]} options as they are by now
 * @property {(change: Record<string, any>, moved: SheetEvent) => Promise<void>} save gets the changed fields, and those
 *   of the event. After an EDIT_CONFLICT, it must be ready for another attempt
 */

/** @param {string} title @param {Correction} correction */
export function openCorrection(title, correction) {
  const { shown } = correction;
  const text = h('textarea', { name: 'text', rows: '3', dir: 'auto' }, shown.text);
  const event = eventFields(shown.event);
  const end = shown.endTime ? correction.endField(event.start, shown.endTime) : undefined;
  const options = optionFields(shown.options);
  const reminder = reminderSwitch(Boolean(shown.reminds));
  const read = () => ({ text: text.value, endTime: end?.read(), reminds: reminder.firstChild.checked });
  const before = { ...read(), event: event.read() };

  /** Moves to the marked field. The form cannot find it, because all rows have the same names. @param {string} message */
  function refusal(message) {
    event.element.closest('form').querySelector('[aria-invalid]')?.focus();
    return new Error(message);
  }

  async function send() {
    const change = changesOf(read(), before);
    const problem = event.problem() || ('endTime' in change && end?.problem()) || options.problem();
    if (problem) {
      throw refusal(problem);
    }
    const moved = changesOf(event.read(), before.event);
    Object.assign(change, options.changes(correction.options().length));
    if (!Object.keys({ ...change, ...moved }).length) {
      return;
    }
    try {
      await correction.save(change, moved);
    } catch (/** @type {any} */ error) {
      if (error.reason === 'PLACES_TAKEN') {
        options.markTaken(correction.options(), error.message);
        throw refusal(error.message);
      } else if (error.reason === 'EDIT_CONFLICT') {
        throw new Error(t('This sign-up was changed in the meantime. Save again to apply your changes to it.'));
      }
      // In this form, endTime is the end of the event.
      throw ['endTime', 'deadlineTime'].includes(error.field) ? wrong('openUntil', error.message) : error;
    }
  }

  const fields = [
    shown.text !== undefined && field(t('Text'), text),
    event.element,
    options.element,
    end?.element,
    shown.reminds !== undefined && reminder,
    ...correction.notes.map(note => note && h('p', { class: 'muted' }, note)),
  ];
  return ask(title, fields, t('Save'), send, 'primary');
}

/** @param {import('../../store/sheet.js').SheetState} state @param {import('../post/parts.js').Content} post */
export function correct(state, post) {
  let replaced = state.poll;
  const { event, endedEarly, waitingList, reminds = false } = replaced.sheet;
  const shown = {
    text: post.author === me() ? (textOf(post) ?? '') : undefined,
    event,
    options: replaced.options,
    endTime: endedEarly ? undefined : replaced.endTime,
    reminds: post.group && waitingList && !endedEarly ? reminds : undefined,
  };
  /** @type {Correction['save']} */
  const save = (change, moved) =>
    state
      .update({
        // Without an end, the host could move it along with the event, although the form shows otherwise.
        endTime: !endedEarly && 'startTime' in moved ? replaced.endTime : undefined,
        ...change,
        event: Object.keys(moved).length ? { ...replaced.sheet.event, ...moved } : undefined,
        replaces: replaced.sheet.revision ?? 0,
      })
      .catch(error => {
        const isCurrent = (replaced.sheet.revision ?? 0) === (state.poll.sheet.revision ?? 0);
        replaced = isCurrent || error.reason === 'EDIT_CONFLICT' ? state.poll : replaced;
        throw error;
      });
  const notes = [t('A change notifies everyone who has answered.')];
  return openCorrection(t('Edit sign-up'), { shown, endField, notes, options: () => replaced.options, save });
}
