/** Shows the sign-up sheet of a post. Counts change in place, so a refresh keeps the focus and the selection. */
import { startDraft } from '../composer.js';
import { save } from '../document/download.js';
import { h, icon, say, setText, sure } from '../dom.js';
import { list, t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { followPoll } from '../poll/refresh.js';
import { me, tell, token } from '../session.js';
import { guard } from '../shell/unsaved.js';
import { formatNumber, until } from '../text.js';
import { nextDraft } from './again.js';
import { changeList } from './changes.js';
import { correct } from './correction.js';
import { cancel, endEarly, remindUnnamed, showAnswers, showUnanswered } from './dialogs.js';
import { eventLines } from './event.js';
import { SheetState } from './state.js';

export { SheetFields } from './fields.js';

/** @typedef {import('../post/post.js').Content} Post */

/** Resolves when the styles have loaded or failed. A sheet also works without them. */
export const styled = new Promise(resolve => {
  const href = new URL('./sheet.css', import.meta.url);
  document.head.append(h('link', { rel: 'stylesheet', href, onload: resolve, onerror: resolve }));
});

/** @type {WeakMap<object, SheetState>} by post, because edits and scrolling replace a post's elements */
const states = new WeakMap();

/** The host's own sentence is in the language of the post. @param {{names: string}} sheet */
const noticeText = ({ names }) =>
  names === 'AUTHOR'
    ? t('Not anonymous: the author of this post sees your name and your answer.')
    : names === 'ORGANIZERS'
      ? t('Not anonymous: the author and the group’s managers see your name and your answer.')
      : t('Not anonymous: signed-in readers of this post see your name and your answer.');

/** @param {number} count @param {number} [places] */
const countText = (count, places) => (places ? t('seats|{count} of {places}', { count, places }) : formatNumber(count));

/** @param {SheetState} state */
function statusText({ poll, isGone }) {
  if (isGone) {
    return t('This post is no longer available.');
  }
  const end = poll.ended ? t('The sign-up has ended.') : t('Open until {time}.', { time: until(poll.endTime) });
  return `${t('{count, plural, one {# answer.} other {# answers.}}', { count: poll.voterCount })} ${poll.sheet.cancelled ? t('Cancelled') : end}`;
}

/** Names the stored answer, which stays after a refused change. @param {SheetState} state */
function hintText({ poll, held, isOpen }) {
  if (isOpen && me() && !token()) {
    return t('Only accounts with a password can answer.');
  }
  const choices = list(held.map(position => poll.options[position].text)).join('');
  return choices ? t('Your answer: {choices}', { choices }) : '';
}

/**
 * Creates a button that ignores clicks while its action runs.
 *
 * @param {string} action
 * @param {string} label
 * @param {() => Promise<unknown>} act
 */
function link(action, label, act) {
  let isRunning = false;
  async function onclick() {
    if (!isRunning) {
      isRunning = true;
      await act().catch(error => say(error.message));
      isRunning = false;
    }
  }
  return h('button', { type: 'button', class: 'link', 'data-action': action, onclick }, label);
}

/** @param {string} index */
async function saveEvent(index) {
  const read = (/** @type {Response} */ response) => response.blob();
  const content = await call('GET', path`/v1/posts/${index}/event.ics`, { read });
  save(new File([content], 'event.ics', { type: 'text/calendar' }));
}

/** @param {SheetState} state */
function eventCard(state) {
  const lines = h('div');
  const mark = h('strong', { class: 'sheet-cancelled' }, icon('block'), t('Cancelled'));
  const calendar = link('calendar', t('Add to calendar'), () => saveEvent(state.index));
  const element = h('div', { class: 'sheet-event' }, mark, lines, calendar);
  let drawnRevision = -1;
  function draw() {
    const { event, cancelled, revision = 0 } = state.poll.sheet;
    if (revision !== drawnRevision) {
      drawnRevision = revision;
      lines.replaceChildren(...eventLines(event));
    }
    mark.hidden = !cancelled;
    element.hidden = !(event || cancelled);
    calendar.hidden = !event?.startTime || cancelled || state.isGone;
  }
  return { element, draw };
}

/** @param {SheetState} state @param {number} position @param {string} [lang] */
function optionRow(state, position, lang) {
  const input = h('input', { type: state.poll.multiple ? 'checkbox' : 'radio', name: 'choice', value: position });
  const own = h('span', { role: 'img', 'aria-label': t('Your choice'), title: t('Your choice') }, icon('check'));
  const full = h('small', {}, t('seats|Full'));
  const count = h('b');
  const text = h('bdi', { lang, translate: 'yes' });
  const result = h('span', { class: 'poll-result' }, full, ' ', count);
  const element = h('label', { class: 'poll-option' }, input, text, own, result);
  function draw() {
    const { voteCount = 0, places } = state.poll.options[position];
    setText(text, state.poll.options[position].text);
    const isFull = state.isFull(position);
    const isHeld = state.held.includes(position);
    input.checked = state.selected.includes(position);
    input.hidden = !(state.mayToggle(position) && token());
    input.disabled = input.hidden || (isFull && !isHeld && !input.checked);
    element.classList.toggle('unsaved', input.checked !== isHeld);
    own.hidden = !isHeld;
    full.hidden = !isFull;
    setText(count, countText(voteCount, places));
    element.style.setProperty('--share', voteCount / (places || state.poll.voterCount || 1));
  }
  return { element, input, draw };
}

/** @param {SheetState} state @param {Post} post @param {() => Promise<void>} withdraw */
function toolRow(state, post, withdraw) {
  const isAuthor = post.author === me();
  const sheet = () => state.poll.sheet;
  // A live post and an older host do not name the reader's rights.
  const organizes = () => isAuthor || Boolean(sheet().organizes);
  const managesAnswers = () => isAuthor || Boolean(sheet().managesAnswers);
  const mayChange = () => organizes() && !(sheet().isFinal || sheet().cancelled);
  const mayWrite = () => mayChange() && !(post.threadClosed || (isAuthor && element.closest('[data-no-replies]')));
  const mayRemind = () => mayWrite() && state.isOpen;
  const mayRemove = () => mayWrite() && managesAnswers() && Boolean(sheet().correctable);
  const showNames = () => showAnswers(state, { maySave: managesAnswers(), mayRemove: mayRemove() });
  const edit = () => correct(state, post);
  /** @type {[HTMLElement, () => unknown][]} */
  const tools = [
    [
      link('names', t('Show names'), showNames),
      () => (managesAnswers() || sheet().names === 'READERS') && state.poll.voterCount,
    ],
    [link('withdraw-answer', t('Withdraw answer'), withdraw), () => state.mayWithdraw],
    [
      link('unanswered', t('Who hasn’t answered?'), () => showUnanswered(state, mayRemind())),
      () => managesAnswers() && post.group && !sheet().cancelled,
    ],
    [link('remind-unnamed', t('Send a reminder'), () => remindUnnamed(state)), () => mayRemind() && !managesAnswers()],
    [link('correct-sheet', t('Edit sign-up'), edit), () => mayWrite() && sheet().correctable],
    [link('change-event', t('Change time and place'), edit), () => mayWrite() && !sheet().correctable],
    [link('end-sheet', t('End now'), () => endEarly(state)), () => organizes() && state.isOpen],
    [link('cancel-sheet', t('Cancel event'), () => cancel(state)), () => mayChange() && sheet().correctable],
    [link('use-again', t('Use again'), () => startDraft(nextDraft(post, state.poll))), organizes],
  ];
  const element = h('div', { class: 'sheet-tools' }, ...tools.map(([button]) => button));
  function draw() {
    for (const [button, isOffered] of tools) {
      button.hidden = state.isGone || !(token() && isOffered());
    }
  }
  return { element, draw };
}

/** @param {SheetState} state @param {Post} post */
function answerForm(state, post) {
  const card = eventCard(state);
  const changes = changeList(state);
  /** @type {ReturnType<typeof optionRow>[]} */
  const rows = [];
  const options = h('fieldset', {}, h('legend', {}, noticeText(state.poll.sheet)));
  /** @param {number[]} choices */
  function sendFromTool(choices) {
    footer.before(saveBar);
    return send(choices);
  }
  const tools = toolRow(state, post, () => sendFromTool([]));
  const confirm = link('confirm-answer', t('Confirm answer'), () => sendFromTool(state.held));
  confirm.className = 'primary';
  const outdated = h('div', { class: 'sheet-outdated' }, h('b', {}, t('You answered before this change.')), confirm);
  const button = h('button', { 'data-action': 'answer-sheet' });
  const hint = h('span');
  const status = h('small');
  const summary = h('p', { tabindex: '-1' }, hint, ' ', status);
  const footer = h('div', { class: 'poll-summary' }, summary, button);
  const unsaved = h('p');
  const saveBar = h('div', { class: 'sheet-save' }, unsaved);

  /** The bar stands below the reader's last choice, because the end of a long sheet is off the screen. */
  function drawSaveBar() {
    const { failure, isChanged } = state;
    saveBar.hidden = !(failure || isChanged);
    unsaved.classList.toggle('problem', Boolean(failure));
    setText(unsaved, failure ? t('Not saved: {message}', { message: failure.message }) : t('Not saved yet'));
    const parent = isChanged ? saveBar : footer;
    if (button.parentNode !== parent) {
      parent.append(button);
    }
  }

  function draw() {
    const focused = document.activeElement;
    while (rows.length < state.poll.options.length) {
      const row = optionRow(state, rows.length, post.language);
      rows.push(row);
      options.append(row.element);
    }
    outdated.hidden = !state.poll.sheet.ownAnswerOutdated || state.poll.sheet.cancelled || state.isChanged;
    confirm.hidden = outdated.hidden || !state.mayWithdraw;
    for (const part of [card, changes, ...rows, tools]) {
      part.draw();
    }
    drawSaveBar();
    const hasAnswered = state.held.length > 0;
    button.hidden = Boolean(me() && !token()) || (!state.isChanged && (hasAnswered || !state.isOpen));
    button.classList.toggle('primary', state.isChanged);
    button.setAttribute('aria-disabled', state.isSending); // a disabled button would lose the focus
    setText(button, state.isSending ? t('Saving…') : me() ? t('Save answer') : t('Sign in to answer'));
    setText(hint, hintText(state));
    setText(status, statusText(state));
    if (form.contains(focused) && (focused !== document.activeElement || focused?.matches('[hidden], :disabled'))) {
      summary.focus({ preventScroll: true });
    }
  }

  /** @param {number[]} choices */
  async function send(choices) {
    const isForGood = !state.isOpen && state.held.some(position => !choices.includes(position));
    const effect = t('The sign-up has ended, so you can’t take it again.');
    if (!state.isSending && (!isForGood || (await sure(t('Give up your place?'), effect, t('Give up place'))))) {
      const warn = (/** @type {Event} */ event) => event.preventDefault();
      addEventListener('beforeunload', warn);
      await state.answer(choices).catch(error => say(error.message));
      removeEventListener('beforeunload', warn);
    }
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    if (!me()) {
      tell('login', '');
    } else if (state.isChanged) {
      send(state.selected);
    } else {
      say(hintText(state) || t('Choose an option first.'));
    }
  }

  /** @param {Event} event */
  function onchange({ target }) {
    if (!state.isSending) {
      state.selected = rows.flatMap(({ input }, position) => (input.checked ? [position] : []));
      rows.find(({ input }) => input === target)?.element.after(saveBar);
    }
    draw();
    saveBar.scrollIntoView({ block: 'nearest' });
  }

  const form = h(
    'form',
    { class: 'poll sign-up-sheet', onsubmit, onchange },
    card.element,
    changes.element,
    options,
    outdated,
    footer,
    tools.element,
  );
  function discard() {
    state.selected = state.held;
    draw();
  }
  guard(form, () => state.isChanged && !state.isSending, discard);
  draw();
  rows[state.isChanged ? (state.selected.at(-1) ?? state.held[0]) : rows.length - 1].element.after(saveBar);
  state.onchange = draw;
  followPoll(form, state, draw);
  return form;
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
  const state = states.get(post) ?? new SheetState(post.index, post.poll);
  states.set(post, state);
  return answerForm(state, post);
}
