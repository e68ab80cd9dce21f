/** Shows the poll of a post. Results change in place, so a refresh keeps the focus and the selection. */
import { h, icon, say, setText } from '../dom.js';
import { locale, t } from '../i18n/translate.js';
import { me, tell, token } from '../session.js';
import { load } from '../shell/modules.js';
import { exactly, formatNumber } from '../text.js';
import { Ballot } from './ballot.js';
import { followPoll } from './refresh.js';

/** @typedef {import('./ballot.js').Poll} Poll */

const relativeTime = new Intl.RelativeTimeFormat(locale);

/** @type {WeakMap<object, Ballot>} by post, because edits and scrolling replace a post's elements */
const ballots = new WeakMap();

/** Loaded with the first sign-up sheet. @type {typeof import('../sheet/view.js') | undefined} */
let sheets;
export const loadSheets = async () => (sheets ??= await load('sheet'));

/** @param {object} post */
function lateSheet(post) {
  const placeholder = h('p', { class: 'muted' });
  loadSheets().then(
    module => placeholder.replaceWith(module.sheetOf(post)),
    error => placeholder.append(error.message),
  );
  return placeholder;
}

/** @param {Ballot} ballot */
function endText({ poll, isGone }) {
  if (isGone || poll.ended) {
    return isGone ? t('The poll is no longer available.') : t('The poll has ended.');
  }
  const minutes = Math.round((Date.parse(poll.endTime) - Date.now()) / 60_000);
  const hours = Math.round(minutes / 60);
  /** @type {[number, Intl.RelativeTimeFormatUnit]} */
  const left = minutes < 60 ? [minutes, 'minute'] : hours < 48 ? [hours, 'hour'] : [Math.round(hours / 24), 'day'];
  return minutes < 1
    ? t('The poll ends soon.')
    : t('The poll ends {inSomeTime}.', { inSomeTime: relativeTime.format(...left) });
}

/** @param {Poll} poll */
function votersText({ voterCount = 0 }) {
  return t('{count, plural, one {# person has voted.} other {# people have voted.}}', { count: voterCount });
}

/** @param {Ballot} ballot */
function hintText({ hasVoted, acceptsVote, poll }) {
  if (!acceptsVote) {
    return hasVoted ? t('Your vote was counted.') : '';
  }
  if (me() && !token()) {
    return t('Only accounts with a password can vote.');
  }
  return poll.multiple ? t('Choose one or more. Your vote is final.') : t('Choose one. Your vote is final.');
}

/**
 * @param {Ballot} ballot
 * @param {number} position
 * @param {string} [lang]
 */
function optionRow(ballot, position, lang) {
  const { multiple, options } = ballot.poll;
  const checked = ballot.selected.includes(position);
  const input = h('input', { type: multiple ? 'checkbox' : 'radio', name: 'choice', value: position, checked });
  const own = h('span', { role: 'img', 'aria-label': t('Your choice'), title: t('Your choice') }, icon('check'));
  const votes = h('small');
  const percent = h('b');
  const element = h(
    'label',
    { class: 'poll-option' },
    input,
    own,
    h('bdi', { lang, translate: 'yes' }, options[position].text),
    h('span', { class: 'poll-result' }, votes, ' ', percent),
  );
  function draw() {
    const { options, voterCount, ownChoices = [] } = ballot.poll;
    const isHidden = !ballot.showsResults;
    const { voteCount = 0 } = options[position];
    const share = voterCount && !isHidden ? voteCount / voterCount : 0;
    input.hidden = input.disabled = !(ballot.acceptsVote && token());
    own.hidden = !ownChoices.includes(position);
    setText(votes, isHidden ? '' : t('{count, plural, one {# vote} other {# votes}}', { count: voteCount }));
    setText(percent, isHidden ? '' : formatNumber(share, { style: 'percent' }));
    element.style.setProperty('--share', share);
  }
  return { element, input, draw };
}

/**
 * @param {Ballot} ballot
 * @param {string} [language]
 */
function votingForm(ballot, language) {
  const rows = ballot.poll.options.map((_, position) => optionRow(ballot, position, language));
  const button = h('button', { 'data-action': 'vote' });
  const reveal = h(
    'button',
    { type: 'button', class: 'link', 'data-action': 'show-results', onclick: showResults },
    t('Show results'),
  );
  const hint = h('span');
  const voters = h('span');
  const end = h('span', { title: exactly(ballot.poll.endTime) });
  const withheld = h('small', {}, t('The results are hidden until the end.'));
  const problem = h('b', { class: 'problem' });
  const summary = h('p', { tabindex: '-1' }, problem, ' ', hint, ' ', h('small', {}, voters, ' ', end), ' ', withheld);
  let isSending = false;

  function draw() {
    const hadFocus = form.contains(document.activeElement);
    for (const row of rows) {
      row.draw();
    }
    button.hidden = !ballot.acceptsVote || Boolean(me() && !token());
    button.setAttribute('aria-disabled', isSending); // a disabled button would lose the focus
    setText(button, isSending ? t('Voting…') : me() ? t('verb|Vote') : t('Sign in to vote'));
    const { failure } = ballot;
    setText(problem, failure && !isSending ? t('Not saved: {message}', { message: failure.message }) : '');
    setText(hint, hintText(ballot));
    setText(voters, votersText(ballot.poll));
    setText(end, endText(ballot));
    reveal.hidden = ballot.showsResults || Boolean(ballot.poll.totalsHidden);
    withheld.hidden = !ballot.poll.totalsHidden;
    if (hadFocus && button.hidden && document.activeElement !== summary) {
      summary.focus({ preventScroll: true });
    }
  }

  /** @param {Event} event */
  async function onsubmit(event) {
    event.preventDefault();
    if (!me()) {
      tell('login', '');
    } else if (!isSending) {
      isSending = true;
      draw();
      await ballot.vote().catch(error => say(error.message));
      isSending = false;
      draw();
    }
  }

  function showResults() {
    ballot.wantsResults = true;
    summary.focus({ preventScroll: true });
    draw();
  }

  function onchange() {
    ballot.selected = rows.flatMap(({ input }, position) => (input.checked ? [position] : []));
  }

  const form = h(
    'form',
    { class: 'poll', onsubmit, onchange },
    h('fieldset', { 'aria-label': t('Poll') }, ...rows.map(row => row.element)),
    h('div', { class: 'poll-summary' }, summary, button, reveal),
  );
  followPoll(form, ballot, draw);
  draw();
  return form;
}

/**
 * Creates the poll of a post, if it has one. An unsent post and a report's copy only list the options.
 *
 * @param {{index?: string, poll?: Poll | import('./editor.js').NewPoll, language?: string, inReport?: object}} post
 */
export function pollOf(post) {
  const { index, poll, language, inReport } = post;
  if (!poll) {
    return null;
  }
  if (poll.sheet) {
    return sheets ? sheets.sheetOf(post) : lateSheet(post);
  }
  if (index && 'endTime' in poll && !inReport) {
    const ballot = ballots.get(post) ?? new Ballot(index, poll);
    ballots.set(post, ballot);
    return votingForm(ballot, language);
  }
  const rows = poll.options.map(option =>
    h('li', { class: 'poll-option', dir: 'auto' }, typeof option === 'string' ? option : option.text),
  );
  return h('ul', { class: 'poll', 'aria-label': t('Poll') }, rows);
}
