/** Shows the sign-up sheet of a post. Counts change in place, so a refresh keeps the focus and the selection. */
import { save } from '../document/download.js';
import { h, icon, say, setText } from '../dom.js';
import { list, t } from '../i18n/translate.js';
import { followPoll } from '../poll/refresh.js';
import { me, tell, token } from '../session.js';
import { formatNumber, until } from '../text.js';
import { changeEvent, endEarly, showAnswers, showUnanswered } from './dialogs.js';
import { eventLines } from './event.js';
import { calendarOf } from './files.js';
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

/** @param {Event} event */
function warnOfUnsaved(event) {
  if (document.querySelector('.sign-up-sheet .unsaved')) {
    event.preventDefault();
  }
}

/** @param {Error & {reason?: string}} error */
const failureText = error => (error.reason === 'POLL_ENDED' ? t('The sign-up has ended.') : error.message);

/** The host's own sentence is in the language of the post. @param {{names: string}} sheet */
const noticeText = ({ names }) =>
  names === 'AUTHOR'
    ? t('Not anonymous: the author of this post sees your name and your answer.')
    : t('Not anonymous: signed-in readers of this post see your name and your answer.');

/** @param {number} count @param {number} [places] */
const countText = (count, places) => (places ? t('seats|{count} of {places}', { count, places }) : formatNumber(count));

/** @param {SheetState} state */
function statusText({ poll, isGone }) {
  if (isGone) {
    return t('This post is no longer available.');
  }
  const end = poll.ended ? t('The sign-up has ended.') : t('Open until {time}.', { time: until(poll.endTime) });
  return `${t('{count, plural, one {# answer.} other {# answers.}}', { count: poll.voterCount })} ${end}`;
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

/** @param {SheetState} state @param {Post} post */
function eventCard(state, post) {
  const lines = h('div');
  const calendar = link('calendar', t('Add to calendar'), async () =>
    save(new File([calendarOf(post, state.poll.sheet)], 'event.ics', { type: 'text/calendar' })),
  );
  const element = h('div', { class: 'sheet-event' }, lines, calendar);
  let drawnRevision = -1;
  function draw() {
    const { event, revision = 0 } = state.poll.sheet;
    if (revision !== drawnRevision) {
      drawnRevision = revision;
      lines.replaceChildren(...eventLines(event));
    }
    element.hidden = !event;
    calendar.hidden = !event?.startTime || state.isGone;
  }
  return { element, draw };
}

/** @param {SheetState} state @param {number} position @param {string} [lang] */
function optionRow(state, position, lang) {
  const input = h('input', { type: state.poll.multiple ? 'checkbox' : 'radio', name: 'choice', value: position });
  const own = h('span', { role: 'img', 'aria-label': t('Your choice'), title: t('Your choice') }, icon('check'));
  const full = h('small', {}, t('seats|Full'));
  const count = h('b');
  const text = h('bdi', { lang, translate: 'yes' }, state.poll.options[position].text);
  const result = h('span', { class: 'poll-result' }, full, ' ', count);
  const element = h('label', { class: 'poll-option' }, input, text, own, result);
  function draw() {
    const { voteCount = 0, places } = state.poll.options[position];
    const isFull = voteCount >= (places || Infinity);
    const isHeld = state.held.includes(position);
    input.checked = state.selected.includes(position);
    input.hidden = !(state.isOpen && token());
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
  const seesNames = isAuthor || state.poll.sheet.names === 'READERS';
  const manages = () => isAuthor && !state.poll.sheet.isFinal;
  /** @type {[HTMLElement, () => unknown][]} */
  const tools = [
    [link('names', t('Show names'), () => showAnswers(state, isAuthor)), () => seesNames && state.poll.voterCount],
    [link('withdraw-answer', t('Withdraw answer'), withdraw), () => state.isOpen && state.held.length],
    [link('unanswered', t('Who hasn’t answered?'), () => showUnanswered(state)), () => isAuthor && post.group],
    [link('change-event', t('Change time and place'), () => changeEvent(state)), manages],
    [link('end-sheet', t('End now'), () => endEarly(state)), () => isAuthor && state.isOpen],
  ];
  function draw() {
    for (const [button, isOffered] of tools) {
      button.hidden = state.isGone || !(token() && isOffered());
    }
  }
  return { element: h('div', { class: 'sheet-tools' }, ...tools.map(([button]) => button)), draw };
}

/** @param {SheetState} state @param {Post} post */
function answerForm(state, post) {
  const card = eventCard(state, post);
  const rows = state.poll.options.map((_, position) => optionRow(state, position, post.language));
  const tools = toolRow(state, post, () => {
    footer.before(saveBar);
    return send([]);
  });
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
    setText(unsaved, failure ? t('Not saved: {message}', { message: failureText(failure) }) : t('Not saved yet'));
    const parent = isChanged ? saveBar : footer;
    if (button.parentNode !== parent) {
      parent.append(button);
    }
  }

  function draw() {
    const focused = document.activeElement;
    for (const part of [card, ...rows, tools]) {
      part.draw();
    }
    drawSaveBar();
    const hasAnswered = state.held.length > 0;
    button.hidden = !state.isOpen || Boolean(me() && !token()) || (hasAnswered && !state.isChanged);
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
    if (!state.isSending) {
      const warn = (/** @type {Event} */ event) => event.preventDefault();
      addEventListener('beforeunload', warn);
      await state.answer(choices).catch(error => say(failureText(error)));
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
      addEventListener('beforeunload', warnOfUnsaved);
    }
    draw();
    saveBar.scrollIntoView({ block: 'nearest' });
  }

  const form = h(
    'form',
    { class: 'poll sign-up-sheet', onsubmit, onchange },
    card.element,
    h('fieldset', {}, h('legend', {}, noticeText(state.poll.sheet)), ...rows.map(row => row.element)),
    footer,
    tools.element,
  );
  rows[state.isChanged ? (state.selected.at(-1) ?? state.held[0]) : rows.length - 1].element.after(saveBar);
  state.onchange = draw;
  followPoll(form, state, draw);
  draw();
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
