/** The buttons that answer with one tap: a row for the reader, and one for each person for whom she answers. */
import { follow } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { keepFresh } from '../../store/scheduler.js';
import { answerNames, choicesOf, hasId, isSamePerson, knownNames } from '../../store/sheet.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, icon, setText, showing } from '../../widgets/dom.js';
import { failureText } from '../poll/view.js';
import { answer, guardAnswer } from './answer.js';
import { editNames } from './names.js';

/** @typedef {import('../../store/sheet.js').SheetState} SheetState */
/** @typedef {import('../../store/sheet.js').Person} Person */

const PEOPLE_MAX = 10;

/** @param {Person} person */
export const personName = ({ id, name }) => name || (hasId({ id }) ? t('Name removed') : t('Me'));

/** @param {number} [position] none once the sheet is final */
export const waitingText = position => (position ? t('Waiting list: no. {position}', { position }) : t('Waiting list'));

/** @param {boolean} mayWait */
export const fullText = mayWait => (mayWait ? t('Join the waiting list') : t('seats|Full'));

/** @param {string} [by] the organizer who has given an answer */
export const enteredText = by => (by ? t('Entered by {name}', { name: `@${by}` }) : '');

/** The host's own sentence is longer, and in the language of the post. @param {{names: string}} sheet */
export const noticeText = ({ names }) =>
  names === 'AUTHOR'
    ? t('The author sees your name.')
    : names === 'ORGANIZERS'
      ? t('The organizers see your name.')
      : t('Signed-in readers see your name.');

/** Returns the people to offer, with their answers. Their order does not depend on these. @param {SheetState} state */
function offeredPeople({ people, poll, isOpen }) {
  const offered = [...(poll.sheet.severalPeople ? knownNames() : []), {}];
  return [
    ...offered.map(name => people.find(person => isSamePerson(person, name)) ?? name),
    ...people.filter(person => !offered.some(name => isSamePerson(person, name))),
  ].filter(person => isOpen || people.includes(person));
}

/** Returns the whole answer in which a person takes an option, or gives it up. @param {SheetState} state @param {Person} person @param {number} position @param {{isWanted: boolean, mayWait: boolean}} tap */
function answerWith(state, person, position, { isWanted, mayWait }) {
  const own = state.people.find(other => isSamePerson(other, person));
  const others = state.people.filter(other => other !== own);
  if (isWanted && others.length >= PEOPLE_MAX) {
    throw new Error(t('You can answer for up to {limit} people.', { limit: PEOPLE_MAX }));
  }
  const kept = state.poll.multiple ? choicesOf(own ?? {}).filter(other => other !== position) : [];
  const { id, name } = own ?? person;
  return [...others, { id, name, choices: isWanted ? [...kept, position] : kept, mayWait }];
}

/** @param {SheetState} state @param {Person} person @param {number} position */
function optionButton(state, person, position) {
  const held = choicesOf(person);
  const isHeld = held.includes(position);
  const waiting = person.waiting?.find(({ option = 0 }) => option === position);
  const isFull = !isHeld && state.isFull(position);
  const mayWait = isFull && state.poll.sheet.waitingList && state.isOpen;
  const note = waiting ? waitingText(waiting.position) : isFull && fullText(mayWait);
  const disabled = isHeld ? !state.mayWithdraw : (isFull && !mayWait) || !state.mayToggle(position, held);
  const text = h('span', {}, h('bdi', {}, state.poll.options[position].text), note && h('small', {}, note));
  return actionButton(
    'choose-option',
    isHeld ? [icon(waiting ? 'clock' : 'check'), text] : text,
    () => answer(state, () => answerWith(state, person, position, { isWanted: !isHeld, mayWait })),
    { type: 'button', value: position, 'aria-pressed': String(isHeld), class: waiting && 'waits', disabled },
  );
}

/** @param {SheetState} state @param {Person} person */
function personRow(state, person) {
  const name = state.poll.sheet.severalPeople && personName(person);
  const buttons = state.poll.options.map((_, position) => optionButton(state, person, position));
  return h(
    'div',
    { role: 'group', 'aria-label': name || t('sheet|Answer') },
    name && h('bdi', {}, name),
    h('div', {}, buttons),
  );
}

/** @param {SheetState} state */
export function answerButtons(state) {
  const { severalPeople } = state.poll.sheet;
  const rows = h('div');
  const problem = showing(
    h('p', { class: 'problem' }),
    () => failureText(state),
    text => text || undefined,
  );
  const add = actionButton('add-person', '', editNames, { type: 'button', class: 'link' });
  const element = h('div', { class: 'answer-buttons' }, rows, problem, severalPeople && add);
  function select() {
    const options = state.poll.options.map(({ text }, position) => [text, state.isFull(position)]);
    return { people: offeredPeople(state), options, isOpen: state.isOpen, mayWithdraw: state.mayWithdraw };
  }
  if (severalPeople && state.isOpen) {
    answerNames.want(me());
    keepFresh(element, () => answerNames.load([me()]), { after: 'write' });
  }
  return follow(guardAnswer(element, state), select, ({ people, isOpen }) => {
    const hasNames = people.some(({ name }) => name);
    add.hidden = !(isOpen || hasNames);
    setText(add, hasNames ? t('Add or remove a person') : t('Add a person'));
    const focused = [...rows.querySelectorAll('button')].indexOf(document.activeElement);
    rows.replaceChildren(...people.map(person => personRow(state, person)));
    rows.querySelectorAll('button')[focused]?.focus({ preventScroll: true });
  });
}
