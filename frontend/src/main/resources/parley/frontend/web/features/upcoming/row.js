/** Shows one entry of Upcoming, or of a group's events. A date that is not posted yet is smaller. */
import { formatNumber, until } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { stateOf } from '../../store/ballot.js';
import { groupNamed, titleOf } from '../../store/groups.js';
import { loadPosts, polls, postOf } from '../../store/posts.js';
import { SheetState } from '../../store/sheet.js';
import { path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, icon, showing } from '../../widgets/dom.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { answer } from '../sheet/answer.js';
import { awayButton, postedAway } from '../sheet/away.js';
import { answerButtons, enteredText, noticeText } from '../sheet/buttons.js';
import { eventLines, timeText } from '../sheet/event.js';
import { importSheet } from '../sheet/register.js';

/** @typedef {import('../../store/ballot.js').Poll} Poll */
/** @typedef {Record<string, any>} Entry a ListUpcomingResponse.Entry of parley.proto */

/** A sheet with more options is answered on its post. */
const BUTTONS_MAX = 6;

/** Returns all that a {@link row} does not follow by itself. @param {Entry} entry @returns {Entry} */
export function outlineOf(entry) {
  const { index, author, group, title, series, seriesExists, day, publishTime, organizes } = entry;
  const id = series ? `${series.id}.${series.number ?? 0}` : index;
  const poll = /** @type {Poll | undefined} */ (polls.get(index));
  const { event, cancelled } = poll?.sheet ?? entry;
  const mayAnswer = poll && (!poll.ended || stateOf(SheetState, index, poll).mayWithdraw);
  const hasButtons = mayAnswer && !(poll.multiple || cancelled) && poll.options.length <= BUTTONS_MAX;
  const ownAway = poll ? undefined : entry.ownAway;
  const date = { series, seriesExists, day, publishTime, ownAway, isFinal: poll?.sheet.isFinal };
  return { id, index, author, group, title, organizes, event, cancelled, hasButtons, ...date };
}

/** @param {Entry} entry @param {SheetState} state */
function statusLines({ author, hasButtons }, state) {
  const { poll, held, people } = state;
  const { cancelled, event, ownAnswerOutdated, ownAnswerBy } = poll.sheet;
  if (cancelled) {
    return h('p', { class: 'problem' }, h('strong', {}, t('event|Cancelled')));
  } else if (held.length) {
    const words = t('Your answer: {choices}', {
      choices: held.map(position => poll.options[position].text).join(' · '),
    });
    const waits = people.some(({ waiting }) => waiting?.length);
    const withdraw = () => answer(state, () => []);
    const look = { class: 'link' };
    return [
      !hasButtons && h('p', {}, icon(waits ? 'clock' : 'check'), words, waits && ` · ${t('Waiting list')}`),
      ownAnswerOutdated && h('p', { class: 'caution' }, t('Changed since you answered')),
      ownAnswerBy && h('p', { class: 'muted' }, enteredText(ownAnswerBy)),
      poll.ended &&
        state.mayWithdraw &&
        h('p', { class: 'muted' }, t('Answers are closed, but you can still drop out.')),
      poll.ended &&
        state.mayWithdraw &&
        !hasButtons &&
        actionButton('withdraw-answer', t('Withdraw answer'), withdraw, look),
    ];
  } else if (poll.ended) {
    return h('p', { class: 'muted' }, t('Closed for answers'));
  }
  const time = until(poll.endTime);
  const words =
    author === me() || hasButtons
      ? t('Open until {time}', { time })
      : t('Not answered yet. Open until {time}', { time });
  return !(hasButtons && poll.endTime === event?.startTime) && h('p', { class: 'muted' }, words);
}

/** @param {Poll} poll */
function counts({ options }) {
  const parts = options.map(({ text, voteCount = 0, waitingCount: count }) =>
    h(
      'span',
      {},
      h('bdi', {}, text),
      ' ',
      h('b', {}, formatNumber(voteCount)),
      count ? ` · ${t('{count} waiting', { count })}` : '',
    ),
  );
  return h('p', { class: 'counts' }, parts);
}

/**
 * Creates a menu of the tools whose condition holds. Their code loads with the first tap.
 *
 * @param {[string, string, string, (module: Awaited<ReturnType<typeof importSheet>>) => unknown, unknown][]} tools the action, icon, label, effect and condition
 */
export function toolMenu(tools) {
  const items = tools
    .filter(([, , , , isOffered]) => isOffered)
    .map(([action, picture, label, work]) => menuItem(action, picture, label, async () => work(await importSheet())));
  return items.length > 0 && actionMenu(...items);
}

/** A posted date changes through its post. @param {Entry} entry @param {SheetState} [state] that of a posted date */
function dateMenu(entry, state) {
  const { index, author, series: date, seriesExists, day, organizes, cancelled, isFinal, publishTime, event } = entry;
  if (!(date && organizes)) {
    return undefined;
  }
  const plans = seriesExists && Date.parse(event?.startTime) > Date.now();
  const isPlanned = plans && !state;
  const mayCorrect = state && !(cancelled || isFinal);
  const sheet = /** @type {SheetState} */ (state);
  const post = () => loadPosts([index]).then(() => postOf({ index, author, at: 0 }));
  return toolMenu([
    [
      'resume-series',
      'play',
      t('Resume the series'),
      it => it.series.update(date, { resume: true }),
      isPlanned && !publishTime,
    ],
    ['change-date', 'write', t('Change this date'), async it => it.correct(sheet, await post()), mayCorrect],
    ['change-date', 'write', t('Change this date'), it => it.series.change(date, false), isPlanned && !cancelled],
    [
      'change-following',
      'calendar',
      t('Change this and all following'),
      it => it.series.change(date, true),
      isPlanned || (plans && mayCorrect),
    ],
    ['cancel-sheet', 'block', t('Cancel event'), it => it.cancel(sheet), mayCorrect],
    ['skip-date', 'block', t('Skip this date'), it => it.series.skip(date), isPlanned && !cancelled],
    [
      'restore-date',
      'check',
      t('Bring this date back'),
      it => it.series.update(date, { skipped: false }),
      isPlanned && cancelled,
    ],
    ['use-again', 'boost', t('Use again'), async it => it.useAgain(await post()), state],
    ['last-day', 'clock', t('Change the last day'), it => it.series.changeLastDay(date), seriesExists],
    ['end-series', 'close', t('End the series'), it => it.series.endBefore(date, day), plans],
  ]);
}

/** @param {Entry} entry @param {string | false} audience */
function laterLines({ title, event = {}, cancelled, publishTime }, audience) {
  const { startTime = '', endTime, location } = event;
  const facts = [title, location, audience].filter(Boolean).flatMap(fact => [' · ', h('bdi', {}, fact)]);
  const status = publishTime ? cancelled && t('Skipped') : t('The series has stopped');
  return [
    h(
      'p',
      {},
      h(cancelled ? 's' : 'span', {}, h('time', { datetime: startTime }, timeText(startTime, endTime))),
      status && h('b', {}, status),
    ),
    h('small', {}, facts.slice(1)),
  ];
}

/** @param {Entry} entry from {@link outlineOf} @param {boolean} inGroup */
export function row(entry, inGroup) {
  const { index, author, group, title, event, organizes, cancelled } = entry;
  const audience = !inGroup && (group ? titleOf(groupNamed(group)) : author);
  const look = { 'data-upcoming': entry.id, tabindex: '-1' };
  const poll = /** @type {Poll | undefined} */ (polls.get(index));
  if (!poll) {
    const away = !cancelled && entry.publishTime && awayButton(entry.series.id, entry.day, entry.ownAway);
    return h(
      'article',
      { class: 'upcoming later', ...look },
      h('div', {}, laterLines(entry, audience)),
      away,
      dateMenu(entry),
    );
  }
  const state = stateOf(SheetState, index, poll);
  const status = () => [
    inGroup && organizes && !cancelled && counts(state.poll),
    statusLines(entry, state),
    postedAway(state.poll.sheet),
  ];
  return h(
    'article',
    { class: 'upcoming', ...look },
    h('h2', {}, h('a', { href: path`/@${author}/${index}`, dir: 'auto' }, title || t('sheet|Sign-up'))),
    dateMenu(entry, state),
    eventLines(event),
    audience && h('p', {}, icon(group ? 'people' : 'you'), h('bdi', {}, audience)),
    showing(h('div', { class: 'sheet-status' }), () => state.poll, status),
    entry.hasButtons && [answerButtons(state), h('small', {}, noticeText(poll.sheet))],
  );
}
