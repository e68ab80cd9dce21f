/** The buttons that answer with one tap: a row for the reader, and one for each person for whom she answers. */
import { t } from '../../i18n/translate.js';
import { choicesOf, hasId } from '../../store/sheet.js';
import { sure } from '../../widgets/dialog.js';
import { h, icon, setText } from '../../widgets/dom.js';
import { editNames, isSamePerson, knownNames, loadNames } from './names.js';

/** @typedef {import('../../store/sheet.js').SheetState} SheetState */
/** @typedef {import('../../store/sheet.js').Person} Person */

const PEOPLE_MAX = 10;

/** @param {Person} person */
export const personName = ({ id, name }) => name || (hasId({ id }) ? t('Name removed') : t('Me'));

/** @param {number} [position] none once the sheet is final */
export const waitingText = position => (position ? t('Waiting list: no. {position}', { position }) : t('Waiting list'));

/** Returns whether the reader could not simply take these options again. @param {SheetState} state @param {number[]} dropped */
export const isForGood = ({ isOpen, poll }, dropped) =>
  dropped.some(position => !isOpen || poll.options[position].waitingCount);

/** @param {SheetState} state */
export function confirmGivingUp({ isOpen }) {
  const effect = isOpen
    ? t('There is a waiting list. If you change your mind, you join it at the end.')
    : t('Answers are closed, so you can’t take it again.');
  return sure(t('Give up your place?'), effect, t('Give up place'));
}

/** Returns the people to offer, with their answers. Their order does not depend on these. @param {SheetState} state */
function offeredPeople({ people, poll, isOpen }) {
  const offered = [...(poll.sheet.severalPeople ? knownNames : []), {}];
  return [
    ...offered.map(name => people.find(person => isSamePerson(person, name)) ?? name),
    ...people.filter(person => !offered.some(name => isSamePerson(person, name))),
  ].filter(person => isOpen || people.includes(person));
}

/** @param {SheetState} state @param {Person} person @param {number} position @param {() => void} onclick */
function optionButton(state, person, position, onclick) {
  const held = choicesOf(person);
  const isHeld = held.includes(position);
  const waiting = person.waiting?.find(({ option = 0 }) => option === position);
  const isFull = !isHeld && state.isFull(position);
  const mayWait = isFull && state.poll.sheet.waitingList && state.isOpen;
  const note = waiting
    ? waitingText(waiting.position)
    : mayWait
      ? t('Join the waiting list')
      : isFull && t('seats|Full');
  const disabled = isHeld ? !state.mayWithdraw : (isFull && !mayWait) || !state.mayToggle(position, held);
  return h(
    'button',
    { type: 'button', value: position, 'aria-pressed': String(isHeld), class: waiting && 'waits', disabled, onclick },
    isHeld && icon(waiting ? 'clock' : 'check'),
    h('span', {}, h('bdi', {}, state.poll.options[position].text), note && h('small', {}, note)),
  );
}

/** @param {SheetState} state @param {() => unknown} [onanswer] called after each attempt */
export function answerButtons(state, onanswer = () => {}) {
  const { severalPeople } = state.poll.sheet;
  const rows = h('div');
  const problem = h('p', { class: 'problem', role: 'alert' });
  const onclick = () =>
    showNames()
      .then(() => editNames(() => state.reload().then(draw)))
      .then(draw);
  const add = h('button', { type: 'button', class: 'link', 'data-action': 'add-person', onclick });
  const element = h('div', { class: 'answer-buttons' }, rows, problem, severalPeople && add);
  /** A tap waits for the earlier ones, because each sends the whole answer. */
  let queue = Promise.resolve();
  let drawn = '';

  /** @param {Person} person @param {number} position @param {boolean} isWanted @param {boolean} mayWait */
  async function send(person, position, isWanted, mayWait) {
    const own = state.people.find(other => isSamePerson(other, person));
    const others = state.people.filter(other => other !== own);
    const held = own ? choicesOf(own) : [];
    const kept = state.poll.multiple ? held.filter(other => other !== position) : [];
    const choices = isWanted ? [...kept, position].sort((a, b) => a - b) : kept;
    const dropped = held.filter(other => !choices.includes(other));
    if (isWanted && others.length >= PEOPLE_MAX) {
      throw new Error(t('You can answer for up to {limit} people.', { limit: PEOPLE_MAX }));
    } else if (!isForGood(state, dropped) || (await confirmGivingUp(state))) {
      const { id, name } = own ?? person;
      await state.answerFor([...others, { id, name, choices, mayWait }]);
    }
  }

  /** @param {Person} person @param {number} position */
  function tapOf(person, position) {
    const isWanted = !choicesOf(person).includes(position);
    const mayWait = isWanted && state.isFull(position);
    const refuse = (/** @type {Error} */ { message }) => setText(problem, t('Not saved: {message}', { message }));
    return () => {
      setText(problem, '');
      queue = queue
        .then(() => send(person, position, isWanted, mayWait))
        .then(() => (person.name && !person.id ? showNames(true) : undefined), refuse)
        .then(() => void onanswer());
    };
  }

  /** @param {Person} person */
  function row(person) {
    const name = personName(person);
    const buttons = state.poll.options.map((_, i) => optionButton(state, person, i, tapOf(person, i)));
    const label = severalPeople ? name : t('sheet|Answer');
    return h('div', { role: 'group', 'aria-label': label }, severalPeople && h('bdi', {}, name), h('div', {}, buttons));
  }

  function draw() {
    const people = offeredPeople(state);
    const options = state.poll.options.map(({ text }, position) => [text, state.isFull(position)]);
    const version = JSON.stringify([people, options, state.isOpen, state.mayWithdraw]);
    element.setAttribute('aria-busy', state.isSending);
    const hasNames = people.some(({ name }) => name);
    add.hidden = !(state.isOpen || hasNames);
    setText(add, hasNames ? t('Add or remove a person') : t('Add a person'));
    if (version !== drawn) {
      drawn = version;
      const focused = [...rows.querySelectorAll('button')].indexOf(document.activeElement);
      rows.replaceChildren(...people.map(row));
      rows.querySelectorAll('button')[focused]?.focus({ preventScroll: true });
    }
  }

  /** @param {boolean} [isStale] */
  const showNames = isStale => loadNames(isStale).then(draw, error => setText(problem, error.message));
  if (severalPeople && state.isOpen) {
    showNames();
  }
  return { element, draw };
}
