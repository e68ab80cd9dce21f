/**
 * The dialog in which an organizer corrects a sign-up sheet. It sends only what she has changed.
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
export function optionFields(options) {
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

/** @param {import('../../store/sheet.js').SheetState} state @param {import('../post/parts.js').Content} post */
export function correct(state, post) {
  const shown = state.poll;
  const { endedEarly } = shown.sheet;
  const text = h('textarea', { name: 'text', rows: '3', dir: 'auto' }, textOf(post));
  const event = eventFields(shown.sheet.event);
  const end = endedEarly ? undefined : endField(event.start, shown.endTime);
  const options = optionFields(shown.options);
  const reminder = reminderSwitch(Boolean(shown.sheet.reminds));
  const read = () => ({ text: text.value, endTime: end?.read(), reminds: reminder.firstChild.checked });
  const before = { ...read(), event: event.read() };
  let replaced = shown;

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
    Object.assign(change, options.changes(replaced.options.length));
    if (!Object.keys({ ...change, ...moved }).length) {
      return;
    }
    try {
      await state.update({
        // Without an end, the host could move it along with the event, although the form shows otherwise.
        endTime: end && 'startTime' in moved ? replaced.endTime : undefined,
        ...change,
        event: Object.keys(moved).length ? { ...replaced.sheet.event, ...moved } : undefined,
        replaces: replaced.sheet.revision ?? 0,
      });
    } catch (/** @type {any} */ error) {
      if (error.reason === 'PLACES_TAKEN') {
        options.markTaken(state.poll.options, error.message);
        throw refusal(error.message);
      } else if (error.reason !== 'EDIT_CONFLICT') {
        // In this form, endTime is the end of the event.
        throw error.field === 'endTime' ? wrong('openUntil', error.message) : error;
      }
      replaced = state.poll;
      throw new Error(t('This sign-up was changed in the meantime. Save again to apply your changes to it.'));
    }
  }

  const fields = [
    post.author === me() && field(t('Text'), text),
    event.element,
    options.element,
    end?.element,
    post.group && shown.sheet.waitingList && !endedEarly && reminder,
    h('p', { class: 'muted' }, t('A change notifies everyone who has answered.')),
  ];
  return ask(t('Edit sign-up'), fields, t('Save'), send, 'primary');
}
