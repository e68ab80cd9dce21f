/** The dialogs of a sign-up sheet: its names, and what its organizers can do. */
import { formatNumber, until } from '../../base/text.js';
import { list, t } from '../../i18n/translate.js';
import { displayName, introduce } from '../../store/people.js';
import { hasId } from '../../store/sheet.js';
import { call, pages, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask, openDialog } from '../../widgets/dialog.js';
import { h, icon, say } from '../../widgets/dom.js';
import { save } from '../../widgets/download.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { enteredText, personName, waitingText } from './buttons.js';
import { csvOf, holdersOf } from './files.js';
import { answerFor } from './proxy.js';

/** @typedef {import('../../store/sheet.js').SheetState} SheetState */
/** @typedef {import('../../store/sheet.js').Answer} Answer */

const PAGE_SIZE = 50;

/** @param {{answer: Answer, name?: string, waiting?: {position?: number}}[]} holders @param {(answer: Answer) => unknown[] | false} [tool] */
function people(holders, tool) {
  const rows = holders.map(({ answer, name, waiting }) => {
    const { user, outdated, by, away = [] } = answer;
    const lines = [
      name && h('bdi', { class: 'sheet-person' }, name),
      nameLink(user),
      waiting && h('small', {}, waitingText(waiting.position)),
      by && h('small', {}, enteredText(by)),
      away.map(it => h('small', {}, it.name ? t('Away: {names}', { names: it.name }) : t('Away'))),
      outdated && h('small', { class: 'outdated' }, t('Answered before a change')),
    ];
    return h('li', { 'data-user': user }, avatar(user), h('div', {}, lines), ...(tool?.(answer) || []));
  });
  return h('ul', {}, rows);
}

/** @param {SheetState} state @param {Answer} answer @param {() => unknown} onremoved */
function removeButton(state, answer, onremoved) {
  const title = t('Remove the answer of {name}', { name: displayName(answer.user) });
  const { people = [] } = answer;
  const names = list(people.map(person => (hasId(person) ? personName(person) : displayName(answer.user)))).join('');
  const words =
    people.length > 1
      ? t('This removes the member’s whole answer, for {names}, and notifies the member.', { names })
      : t('This removes all of this person’s choices, and notifies them.');
  const effect = h('p', {}, words);
  const remove = async () => (await ask(title, [effect], t('Remove'), () => state.removeAnswer(answer))) && onremoved();
  return actionButton('remove-answer', icon('remove'), remove, { class: 'quiet', title, 'aria-label': title });
}

/** @param {SheetState} state @param {Answer} answer @param {() => unknown} onchanged */
function answerForButton(state, answer, onchanged) {
  const title = t('Answer for {name}', { name: displayName(answer.user) });
  const work = async () => (await answerFor(state, answer)) && onchanged();
  const look = { class: 'quiet', title, 'aria-label': title };
  return answer.user !== me() && actionButton('answer-for', icon('write'), work, look);
}

/**
 * Loads the first page of names, and creates a list that can load the others.
 *
 * @param {SheetState} state
 * @param {boolean} unanswered
 * @param {(answers: Answer[]) => Node[]} render
 */
async function pagedNames(state, unanswered, render) {
  /** @type {Map<string, Answer>} */
  const byUser = new Map();
  const list = h('div', { class: 'sheet-names', tabindex: '-1' });
  const more = actionButton('more-names', t('Show more'), () => load().then(() => more.hidden && list.focus()));
  let pageToken = '';
  /** A changed answer replaces the earlier one. Empty pages are skipped. @returns {Promise<void>} */
  async function load() {
    const request = query({ user: state.reader, unanswered, pageSize: PAGE_SIZE, pageToken });
    const { answers = [], nextPageToken = '' } = await call('GET', `${state.address}/sheet/answers${request}`);
    pageToken = nextPageToken;
    for (const answer of answers) {
      byUser.set(answer.user, answer);
    }
    await (pageToken && !answers.length ? load() : introduce([...byUser.keys()].slice(-PAGE_SIZE)));
    list.replaceChildren(...render([...byUser.values()]));
    more.hidden = !pageToken;
  }
  await load();
  return byUser.size ? [list, more] : undefined;
}

/** @param {string} title @param {unknown} content @param {unknown} action */
function openNames(title, content, action) {
  const close = h('form', { method: 'dialog' }, h('button', { 'data-action': 'close' }, t('Close')));
  const { dialog } = openDialog(
    title,
    h('h2', {}, title),
    content,
    h('div', { class: 'buttons sheet-end' }, action, close),
  );
  dialog.addEventListener(
    'click',
    (/** @type {{target: Element}} */ { target }) => target.closest('a') && dialog.close(),
  );
  return dialog;
}

/** Returns the last answer of each member as CSV. @param {SheetState} state */
export async function loadCsv(state) {
  const all = [];
  for await (const { answers = [] } of pages(`${state.address}/sheet/answers`, { user: state.reader })) {
    all.push(...answers);
  }
  return csvOf(state.poll.options, [...new Map(all.map(answer => [answer.user, answer])).values()]);
}

/** Shows who has chosen each option. @param {SheetState} state @param {{maySave: boolean, mayRemove: boolean, mayAnswer: boolean}} rights @returns {Promise<void>} */
export async function showAnswers(state, rights) {
  // A removal spares an answer that was replaced meanwhile, so only the host knows who remains.
  function reload() {
    dialog.close();
    return showAnswers(state, rights);
  }
  const tool = (/** @type {Answer} */ answer) => [
    rights.mayAnswer && answerForButton(state, answer, reload),
    rights.mayRemove && removeButton(state, answer, reload),
  ];
  const names = await pagedNames(state, false, answers =>
    state.poll.options.flatMap(({ text, voteCount = 0 }, position) => {
      const holders = holdersOf(answers, position);
      // Names load in the order of answering, so the count shows that some are still missing.
      const count = Math.max(voteCount, holders.filter(({ waiting }) => !waiting).length);
      return count || holders.length
        ? [h('h3', {}, h('bdi', {}, text), ` · ${formatNumber(count)}`), people(holders, tool)]
        : [];
    }),
  );
  const download = async () => save(new File([await loadCsv(state)], 'answers.csv', { type: 'text/csv' }));
  const csv = rights.maySave && names && actionButton('save-csv', t('Save as CSV'), download);
  const dialog = openNames(t('sheet|Answers'), names ?? h('p', {}, t('There are no names to show.')), csv);
}

/** Shows which members of the group have not answered. @param {SheetState} state @param {{mayRemind: boolean, mayAnswer: boolean}} rights @returns {Promise<void>} */
export async function showUnanswered(state, rights) {
  function reload() {
    dialog.close();
    return showUnanswered(state, rights);
  }
  const tool = (/** @type {Answer} */ answer) => rights.mayAnswer && [answerForButton(state, answer, reload)];
  const names = await pagedNames(state, true, answers => [
    people(
      answers.map(answer => ({ answer })),
      tool,
    ),
  ]);
  async function remind() {
    await state.remind();
    dialog.close();
    say(t('Reminder sent'));
  }
  const { nextReminderTime } = state.poll.sheet;
  const action = nextReminderTime
    ? h('small', {}, t('Next possible reminder: {time}', { time: until(nextReminderTime) }))
    : actionButton('remind', t('Send a reminder'), remind);
  const content = names ?? h('p', {}, t('Everyone has answered.'));
  const dialog = openNames(t('Who hasn’t answered?'), content, names && rights.mayRemind && action);
}

/** For an organizer who does not see the names. @param {SheetState} state */
export function remindUnnamed(state) {
  const effect = h('p', {}, t('You can send one reminder a day.'));
  const send = () => state.remind().then(() => say(t('Reminder sent')));
  return ask(t('Send a reminder'), [effect], t('Send a reminder'), send, 'primary');
}

/** @param {SheetState} state */
export function endEarly(state) {
  const effect = h('p', {}, t('Nobody can sign up after that. It can’t be undone.'));
  return ask(t('Close answers'), [effect], t('Close answers'), () => state.update({ end: true }));
}

/** @param {Pick<SheetState, 'update'>} state @param {string} [reason] why the page asks */
export function cancel(state, reason) {
  const effect = t('The post stays, marked as cancelled. Everyone who has answered is notified. It can’t be undone.');
  const send = () => state.update({ cancel: true });
  return ask(
    t('Cancel event'),
    [reason && h('p', {}, reason), h('p', {}, effect)],
    t('Mark as cancelled'),
    send,
    'danger',
    t('Back'),
  );
}
