/** Shows the poll of a post. Results change in place, so a refresh keeps the focus and the selection. */
import { tell } from '../../base/events.js';
import { changed, follow, onChange } from '../../base/follow.js';
import { exactly, formatNumber } from '../../base/text.js';
import { locale, t } from '../../i18n/translate.js';
import { Ballot, stateOf } from '../../store/ballot.js';
import { keepFresh } from '../../store/scheduler.js';
import { me, token } from '../../transport/session.js';
import { act, actionButton } from '../../widgets/action.js';
import { h, icon, setText } from '../../widgets/dom.js';

/** @typedef {import('../../store/ballot.js').Poll} Poll */

const relativeTime = new Intl.RelativeTimeFormat(locale);

const REFRESH_MS = 2_000;

/**
 * Keeps a poll or a sheet up to date while it is active, unless the stream does. A quiet one needs no request of its own,
 * because its post reloads.
 *
 * @param {Element} form
 * @param {import('../../store/ballot.js').PollState} state
 */
export function keepResultsFresh(form, state) {
  const isFinal = () => (state.poll.sheet ? state.poll.sheet.isFinal : state.poll.ended);
  const job = keepFresh(form, () => (isFinal() ? undefined : state.reload()), {
    pauseMs: () => (state.isWatched ? Infinity : REFRESH_MS),
    after: 'nothing',
  });
  onChange(form, () => state.poll, job.activate);
}

/** Creates the controls that every option has. @param {Poll} poll @param {number} position */
export const optionControls = ({ multiple }, position) => ({
  input: h('input', { type: multiple ? 'checkbox' : 'radio', name: 'choice', value: position }),
  own: h('span', { role: 'img', 'aria-label': t('Your choice'), title: t('Your choice') }, icon('check')),
});

/** @param {{failure?: Error}} state */
export const failureText = ({ failure }) => (failure ? t('Not saved: {message}', { message: failure.message }) : '');

/** @param {Poll} poll */
function endText(poll) {
  if (poll.ended) {
    return t('The poll has ended.');
  }
  const minutes = Math.round((Date.parse(poll.endTime) - Date.now()) / 60_000);
  const hours = Math.round(minutes / 60);
  /** @type {[number, Intl.RelativeTimeFormatUnit]} */
  const left = minutes < 60 ? [minutes, 'minute'] : hours < 48 ? [hours, 'hour'] : [Math.round(hours / 24), 'day'];
  return minutes < 1
    ? t('The poll ends soon.')
    : t('The poll ends {inSomeTime}.', { inSomeTime: relativeTime.format(...left) });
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
  const { input, own } = optionControls(ballot.poll, position);
  const votes = h('small');
  const percent = h('b');
  const element = h(
    'label',
    { class: 'poll-option' },
    input,
    own,
    h('bdi', { lang, translate: 'yes' }, ballot.poll.options[position].text),
    h('span', { class: 'poll-result' }, votes, ' ', percent),
  );
  function draw() {
    const { options, voterCount, ownChoices = [] } = ballot.poll;
    const isHidden = !ballot.showsResults;
    const { voteCount = 0 } = options[position];
    const share = voterCount && !isHidden ? voteCount / voterCount : 0;
    input.checked = ballot.selected.includes(position);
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
  const button = h('button', { 'data-action': 'vote' }, me() ? t('verb|Vote') : t('Sign in to vote'));
  const reveal = actionButton('show-results', t('Show results'), showResults, { type: 'button', class: 'link' });
  const hint = h('span');
  const voters = h('span');
  const end = h('span', { title: exactly(ballot.poll.endTime) });
  const withheld = h('small', {}, t('The results are hidden until the end.'));
  const problem = h('b', { class: 'problem' });
  const summary = h('p', { tabindex: '-1' }, problem, ' ', hint, ' ', h('small', {}, voters, ' ', end), ' ', withheld);

  function draw() {
    const hadFocus = form.contains(document.activeElement);
    for (const row of rows) {
      row.draw();
    }
    button.hidden = !ballot.acceptsVote || Boolean(me() && !token());
    const { voterCount: count = 0, totalsHidden = false } = ballot.poll;
    setText(problem, failureText(ballot));
    setText(hint, hintText(ballot));
    setText(voters, t('{count, plural, one {# person has voted.} other {# people have voted.}}', { count }));
    setText(end, endText(ballot.poll));
    reveal.hidden = ballot.showsResults || totalsHidden;
    withheld.hidden = !totalsHidden;
    if (hadFocus && button.hidden && document.activeElement !== summary) {
      summary.focus({ preventScroll: true });
    }
  }

  /** @param {Event} event */
  function onsubmit(event) {
    event.preventDefault();
    act(button, () => (me() ? ballot.vote() : tell('login', '')));
  }

  function showResults() {
    ballot.wantsResults = true;
    summary.focus({ preventScroll: true });
    changed();
  }

  function onchange() {
    ballot.selected = rows.flatMap(({ input }, position) => (input.checked ? [position] : []));
    changed();
  }

  const form = h(
    'form',
    { class: 'poll', onsubmit, onchange },
    h('fieldset', { 'aria-label': t('Poll') }, ...rows.map(row => row.element)),
    h('div', { class: 'poll-summary' }, summary, button, reveal),
  );
  keepResultsFresh(form, ballot);
  return follow(form, () => [ballot, ballot.poll, failureText(ballot), endText(ballot.poll)], draw);
}

/**
 * Creates the poll of a post. An unsent post and a report's copy only list the options.
 *
 * @param {{index?: string, poll: Poll | import('./editor.js').NewPoll, language?: string, inReport?: object}} post
 */
export function pollOf(post) {
  const { index, poll, language, inReport } = post;
  if (index && 'endTime' in poll && !inReport) {
    return votingForm(stateOf(Ballot, index, /** @type {Poll} */ (poll)), language);
  }
  const rows = poll.options.map(option =>
    h('li', { class: 'poll-option', dir: 'auto' }, typeof option === 'string' ? option : option.text),
  );
  return h('ul', { class: 'poll', 'aria-label': t('Poll') }, rows);
}
