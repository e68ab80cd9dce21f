/** The dialog in which an organizer answers for a member, for example after a phone call. */
import { t } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { choicesOf, hasId } from '../../store/sheet.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { fullText, personName } from './buttons.js';
import { nameField } from './names.js';

/** @typedef {import('../../store/sheet.js').SheetState} SheetState */
/** @typedef {import('../../store/sheet.js').Person} Person */

/** @param {SheetState} state @param {Person} person @param {string} legend @param {string} name of the inputs */
function personFields(state, person, legend, name) {
  const { options, multiple, sheet } = state.poll;
  const held = choicesOf(person);
  const type = multiple ? 'checkbox' : 'radio';
  const full = options.map((_, position) => state.isFull(position) && !held.includes(position));
  const boxes = options.map(({ text }, value) =>
    choice(
      { type, name, value, checked: held.includes(value), disabled: full[value] && !sheet.waitingList },
      h('bdi', {}, text),
      full[value] && h('small', {}, fullText(sheet.waitingList)),
    ),
  );
  const none = sheet.severalPeople && !multiple && choice({ type, name, checked: !held.length }, t('No answer'));
  function read() {
    const choices = boxes.flatMap((box, position) => (box.firstChild.checked ? [position] : []));
    return { id: person.id, choices, mayWait: choices.some(position => full[position]) };
  }
  return {
    element: h('fieldset', { class: 'member-answer' }, h('legend', {}, h('bdi', {}, legend)), boxes, none),
    read,
  };
}

/** Resolves with whether the member's answer is no longer this one. @param {SheetState} state @param {import('../../store/sheet.js').Answer} answer */
export async function answerFor(state, { user, index, away = [], people = away }) {
  const name = displayName(user);
  const known = [people.find(person => !hasId(person)) ?? {}, ...people.filter(hasId)];
  const rows = known.map((it, i) => personFields(state, it, hasId(it) ? personName(it) : name, `choice${i}`));
  const other = state.poll.sheet.severalPeople ? personFields(state, {}, t('Another person'), 'other') : undefined;
  const otherName = nameField(t('Name'));
  other?.element.firstChild.after(otherName.element);
  let isOutdated = false;

  async function send() {
    const all = rows.map(row => row.read());
    const added = other ? other.read() : { choices: [] };
    const newName = otherName.read(added.choices.length > 0);
    if (newName ? !added.choices.length : !all.some(({ choices }) => choices.length)) {
      throw new Error(t('Choose an option first.'));
    }
    await state.answerFor(user, [...all, { ...added, name: newName }], index).catch(error => {
      isOutdated = error.reason === 'ANSWER_CONFLICT';
      throw isOutdated
        ? new Error(t('This member has answered in the meantime. Close this to see the answer.'))
        : error;
    });
  }

  const note = h('p', { class: 'muted' }, t('The answer shows your name. The member is notified, and can change it.'));
  const fields = [...rows.map(row => row.element), other?.element, note];
  return (await ask(t('Answer for {name}', { name }), fields, t('Save answer'), send, 'primary')) || isOutdated;
}
