/** Shows the sign-up sheet of a post. Counts change in place, so a refresh keeps the focus and the selection. */

import { reportFault } from '../../base/async.js';
import { tell } from '../../base/events.js';
import { changed, follow } from '../../base/follow.js';
import { formatNumber, until } from '../../base/text.js';
import { list, t } from '../../i18n/translate.js';
import { stateOf } from '../../store/ballot.js';
import { postOf } from '../../store/posts.js';
import { getSeries } from '../../store/series.js';
import { SheetState } from '../../store/sheet.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';
import { act, actionButton } from '../../widgets/action.js';
import { h, icon, say, setText, showing } from '../../widgets/dom.js';
import { save } from '../../widgets/download.js';
import { groupAddress } from '../../widgets/group.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { startDraft } from '../compose/composer.js';
import { failureText, keepResultsFresh, optionControls } from '../poll/view.js';
import { nextDraft } from './again.js';
import { answer, guardAnswer } from './answer.js';
import { postedAway } from './away.js';
import { answerButtons, enteredText, noticeText, waitingText } from './buttons.js';
import { changeList } from './changes.js';
import { correct } from './correction.js';
import { cancel, endEarly, remindUnnamed, showAnswers, showUnanswered } from './dialogs.js';
import { eventLines } from './event.js';
import * as series from './series.js';

export { SheetFields } from './fields.js';
export { createSeries } from './repeat.js';
export { cancel, correct, series };

/** @typedef {import('../post/parts.js').Content} Post */

/** Resolves when the styles have loaded or failed. A sheet also works without them. */
export const styled = new Promise(resolve => {
  const href = new URL('./sheet.css', import.meta.url);
  document.head.append(h('link', { rel: 'stylesheet', href, onload: resolve, onerror: resolve }));
});

/** @param {number} count @param {number} [places] */
const countText = (count, places) => (places ? t('seats|{count} of {places}', { count, places }) : formatNumber(count));

/** @param {SheetState} state */
function statusText({ poll }) {
  const end = poll.ended ? t('Answers are closed.') : t('Open until {time}.', { time: until(poll.endTime) });
  return `${t('{count, plural, one {# answer.} other {# answers.}}', { count: poll.voterCount })} ${poll.sheet.cancelled ? t('Cancelled') : end}`;
}

/** Names the stored answer, which stays after a refused change. @param {SheetState} state */
function hintText({ poll, isOpen }) {
  if (isOpen && me() && !token()) {
    return t('Only accounts with a password can answer.');
  }
  const choices = list((poll.ownChoices ?? []).map(position => poll.options[position].text)).join('');
  const own = choices && !poll.sheet.severalPeople && t('Your answer: {choices}', { choices });
  return [own, enteredText(poll.sheet.ownAnswerBy)].filter(Boolean).join(' · ');
}

/** @param {string} index */
async function saveEvent(index) {
  const read = (/** @type {Response} */ response) => response.blob();
  const content = await call('GET', path`/v1/posts/${index}/event.ics`, { read });
  save(new File([content], 'event.ics', { type: 'text/calendar' }));
}

/** @param {Record<string, any>} sheet */
const eventCard = ({ event, cancelled }) => [
  cancelled && h('strong', { class: 'sheet-cancelled' }, icon('block'), t('Cancelled')),
  event && h('div', {}, eventLines(event)),
];

/** @param {Post} post */
export const useAgain = post => startDraft(nextDraft(post));

/** @param {SheetState} state @param {number} position @param {string} [lang] */
function optionRow(state, position, lang) {
  const { input, own } = optionControls(state.poll, position);
  const note = h('small');
  const count = h('b');
  const text = h('bdi', { lang, translate: 'yes' });
  const result = h('span', { class: 'poll-result' }, count);
  const element = h('label', { class: 'poll-option' }, input, h('span', {}, text, note), own, result);
  function draw() {
    const { voteCount = 0, places, waitingCount } = state.poll.options[position];
    const { severalPeople, waitingList } = state.poll.sheet;
    setText(text, state.poll.options[position].text);
    const isFull = state.isFull(position);
    const isHeld = state.held.includes(position);
    const waiting = !severalPeople && state.people[0]?.waiting?.find(({ option = 0 }) => option === position);
    input.checked = state.selected.includes(position);
    input.hidden = Boolean(severalPeople) || !(state.mayToggle(position) && token());
    const mayWait = isFull && !isHeld && !input.hidden && waitingList && state.isOpen;
    input.disabled = input.hidden || (isFull && !isHeld && !input.checked && !mayWait);
    element.classList.toggle('unsaved', input.checked !== isHeld);
    own.hidden = !isHeld || Boolean(waiting || severalPeople);
    const notes = [
      isFull && !(waitingCount || mayWait) && t('seats|Full'),
      waitingCount && t('{count} waiting', { count: waitingCount }),
      mayWait && t('Join the waiting list'),
    ];
    setText(note, waiting ? waitingText(waiting.position) : notes.filter(Boolean).join(' · '));
    setText(count, countText(voteCount, places));
    element.style.setProperty('--share', voteCount / (places || state.poll.voterCount || 1));
  }
  return { element, input, draw };
}

/** @param {SheetState} state @param {() => Post} post @param {() => Promise<unknown>} withdraw */
function toolRow(state, post, withdraw) {
  const { author, group } = post();
  const isAuthor = author === me();
  const sheet = () => state.poll.sheet;
  // A live post does not name the reader's rights.
  const organizes = () => isAuthor || Boolean(sheet().organizes);
  const managesAnswers = () => isAuthor || Boolean(sheet().managesAnswers);
  const mayChange = () => organizes() && !(sheet().isFinal || sheet().cancelled);
  const mayWrite = () => mayChange() && !(post().threadClosed || (isAuthor && element.closest('[data-no-replies]')));
  const mayRemind = () => mayWrite() && state.isOpen;
  const rights = () => ({
    maySave: managesAnswers(),
    mayRemove: mayWrite() && managesAnswers(),
    mayAnswer: mayWrite() && Boolean(hasMembers()),
    mayRemind: mayRemind(),
  });
  const date = () => sheet().series;
  const showDates = () => tell('open', `${groupAddress(group)}?show=events`);
  const hasTime = () => sheet().event?.startTime && !sheet().cancelled;
  const hasMembers = () => managesAnswers() && group && !sheet().cancelled;
  const remindsUnnamed = () => mayRemind() && !managesAnswers();
  /** @type {import('../../store/series.js').Series | undefined} a sheet does not say whether its series still exists */
  let plan;
  async function loadPlan() {
    plan = date() && token() ? await unlessGone(getSeries(date().id)) : undefined;
    changed();
  }
  const plans = () => plan?.organizes && plan.dates?.some(it => it.index === state.index && !it.skipped);
  /** @type {[string, string, string, () => unknown, () => unknown][]} the action, icon, label, effect and condition */
  const tools = [
    ['withdraw-answer', 'close', t('Withdraw answer'), withdraw, () => state.mayWithdraw],
    ['calendar', 'download', t('Add to calendar'), () => saveEvent(state.index), hasTime],
    ['unanswered', 'people', t('Who hasn’t answered?'), () => showUnanswered(state, rights()), hasMembers],
    ['remind-unnamed', 'bell', t('Send a reminder'), () => remindUnnamed(state), remindsUnnamed],
    ['correct-sheet', 'write', t('Edit sign-up'), () => correct(state, post()), mayWrite],
    ['end-sheet', 'lock', t('Close answers'), () => endEarly(state), () => organizes() && state.isOpen],
    ['cancel-sheet', 'block', t('Cancel event'), () => cancel(state), mayChange],
    ['use-again', 'boost', t('Use again'), () => useAgain(post()), organizes],
    ['all-dates', 'list', t('All dates'), showDates, date],
    // These come last, because they appear while the menu is open.
    ['series-table', 'people', t('Table of answers'), () => tell('open', path`/series/${date().id}`), () => plan],
    ['change-following', 'calendar', t('Change this and all following'), () => series.change(date(), true), plans],
  ];
  const items = tools.map(([action, picture, label, work]) =>
    menuItem(action, picture, label, work, { type: 'button' }),
  );
  const names = actionButton('names', t('Show names'), () => showAnswers(state, rights()), {
    type: 'button',
    class: 'link',
  });
  const menu = actionMenu(...items);
  // A word tells this menu from that of the post.
  const opener = h('button', { type: 'button', class: 'link', 'data-menu': true, 'aria-expanded': 'false' });
  opener.addEventListener('click', () => loadPlan().catch(reportFault)); // the page's header shows connection problems
  menu.firstChild?.replaceWith(opener);
  const element = h('div', { class: 'sheet-tools' }, names, menu);
  const offered = () =>
    tools.map(([action, , , , isOffered]) => Boolean((token() || action === 'calendar') && isOffered()));
  function draw() {
    offered().forEach((isOffered, i) => {
      items[i].hidden = !isOffered;
    });
    const seesNames = token() && (managesAnswers() || sheet().names === 'READERS');
    names.hidden = !(seesNames && state.poll.voterCount);
    menu.hidden = items.every(item => item.hidden);
    setText(opener, organizes() ? t('Organize') : t('More'));
  }
  return { element, offered, draw };
}

/** @param {SheetState} state @param {() => Post} post */
function answerForm(state, post) {
  /** @type {ReturnType<typeof optionRow>[]} */
  const rows = [];
  const options = h('fieldset', {}, h('legend', {}, noticeText(state.poll.sheet)));
  /** @param {() => import('../../store/sheet.js').Person[]} plan */
  function sendFromTool(plan) {
    footer.before(saveBar);
    return answer(state, plan);
  }
  const tools = toolRow(state, post, () => sendFromTool(() => []));
  const buttons = state.poll.sheet.severalPeople && token() ? answerButtons(state) : undefined;
  const sendAgain = () => sendFromTool(() => state.people);
  const confirm = actionButton('confirm-answer', t('Confirm answer'), sendAgain, { type: 'button', class: 'primary' });
  const outdated = h('div', { class: 'sheet-outdated' }, h('b', {}, t('You answered before this change.')), confirm);
  const button = h('button', { 'data-action': 'answer-sheet' }, me() ? t('Save answer') : t('Sign in to answer'));
  const hint = h('span');
  const status = h('small');
  const summary = h('p', { tabindex: '-1' }, hint, ' ', status);
  const footer = h('div', { class: 'poll-summary' }, summary, button);
  const unsaved = h('p');
  const saveBar = h('div', { class: 'sheet-save' }, unsaved);
  /** Arrow keys pass through options that the reader does not mean, so they do not answer. */
  let isBrowsing = false;

  /** The bar stands below the reader's last choice, because the end of a long sheet is off the screen. */
  function drawSaveBar() {
    const { failure, isChanged } = state;
    // A tap needs no button, unless it fails.
    saveBar.hidden = Boolean(buttons) || (state.isSending && !state.poll.multiple) || !(failure || isChanged);
    unsaved.classList.toggle('problem', Boolean(failure));
    setText(unsaved, failureText(state) || t('Not saved yet'));
    const parent = isChanged ? saveBar : footer;
    if (button.parentNode !== parent) {
      parent.append(button);
    }
  }

  function draw() {
    const focused = document.activeElement;
    while (rows.length < state.poll.options.length) {
      const row = optionRow(state, rows.length, post().language);
      rows.push(row);
      options.append(row.element);
    }
    outdated.hidden = !state.poll.sheet.ownAnswerOutdated || state.poll.sheet.cancelled || state.isChanged;
    confirm.hidden = outdated.hidden || !state.mayWithdraw;
    for (const part of [...rows, tools]) {
      part.draw();
    }
    drawSaveBar();
    button.hidden = Boolean(me() && !token()) || (!state.isChanged && Boolean(me() || !state.isOpen));
    button.classList.toggle('primary', state.isChanged);
    setText(hint, hintText(state));
    setText(status, statusText(state));
    if (form.contains(focused) && (focused !== document.activeElement || focused?.matches('[hidden], :disabled'))) {
      summary.focus({ preventScroll: true });
    }
  }

  function send() {
    const choices = state.selected;
    // She waits only for an option that she has seen as full.
    const mayWait = choices.some(position => state.isFull(position) && !state.held.includes(position));
    act(button, () => answer(state, () => [{ choices, mayWait }]));
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    if (!me()) {
      tell('login', '');
    } else if (state.isChanged) {
      send();
    } else {
      say(hintText(state) || t('Choose an option first.'));
    }
  }

  /** @param {Event} event */
  function onchange({ target }) {
    if (!state.isSending) {
      state.selected = rows.flatMap(({ input }, position) => (input.checked ? [position] : []));
      rows.find(({ input }) => input === target)?.element.after(saveBar);
      if (!(state.poll.multiple || isBrowsing) && state.isChanged) {
        send();
      }
    }
    draw();
    saveBar.scrollIntoView({ block: 'nearest' });
  }

  const facts = () => ({ event: state.poll.sheet.event, cancelled: state.poll.sheet.cancelled });
  const onkeydown = (/** @type {KeyboardEvent} */ { key }) => (isBrowsing = key.startsWith('Arrow'));
  const onpointerdown = () => (isBrowsing = false);
  const form = h(
    'form',
    { class: 'poll sign-up-sheet', onsubmit, onchange, onkeydown, onpointerdown },
    showing(h('div', { class: 'sheet-event' }), facts, eventCard),
    changeList(state),
    options,
    buttons,
    showing(h('div', { class: 'sheet-away' }), () => state.poll.sheet, postedAway),
    outdated,
    footer,
    tools.element,
  );
  form.classList.toggle('several-people', Boolean(buttons));
  follow(form, () => [state.poll, state.selected, state.isSending, failureText(state), tools.offered()], draw);
  rows[state.isChanged ? (state.selected.at(-1) ?? state.held[0]) : rows.length - 1].element.after(saveBar);
  keepResultsFresh(form, state);
  return guardAnswer(form, state);
}

/** @param {{options: (string | {text: string, places?: number})[], sheet: import('./fields.js').NewSheet}} poll */
function preview({ options, sheet }) {
  const rows = options.map((option, i) => {
    const { text, places } = typeof option === 'string' ? { text: option, places: sheet.places[i] } : option;
    const result = Boolean(places) && h('span', { class: 'poll-result' }, countText(0, places));
    return h('div', { class: 'poll-option' }, h('bdi', {}, text), result);
  });
  const card = h('div', { class: 'sheet-event' }, eventLines(sheet.event));
  return h('div', { class: 'poll sign-up-sheet' }, card, h('small', {}, noticeText(sheet)), rows);
}

/** Creates the sheet of a post. That of an unsent or scheduled post, or in a report, has no controls. @param {Post} post */
export function sheetOf(post) {
  if (!post.index || post.inReport) {
    return preview(post.poll);
  }
  return answerForm(stateOf(SheetState, post.index, post.poll), () => postOf(/** @type {any} */ (post)));
}
