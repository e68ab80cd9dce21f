/** Shows one entry of Upcoming, or of a group's events. A date that is not posted yet is smaller. */
import { formatNumber, until } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { stateOf } from '../../store/ballot.js';
import { groupNamed, titleOf } from '../../store/groups.js';
import { polls } from '../../store/posts.js';
import { SheetState } from '../../store/sheet.js';
import { path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, icon, showing } from '../../widgets/dom.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { answerButtons } from '../sheet/buttons.js';
import { eventLines, timeText } from '../sheet/event.js';
import { importSheet } from '../sheet/register.js';

/** @typedef {import('../../store/ballot.js').Poll} Poll */
/** @typedef {Record<string, any>} Entry a ListUpcomingResponse.Entry of parley.proto */

/** A sheet with more options is answered on its post. */
const BUTTONS_MAX = 6;

/** Returns all that a {@link row} does not follow by itself. @param {Entry} entry @returns {Entry} */
export function outlineOf(entry) {
  const { index, author, group, title, series, publishTime, organizes } = entry;
  const id = series ? `${series.id}.${series.number ?? 0}` : index;
  const poll = polls.get(index);
  const { event, cancelled } = poll?.sheet ?? entry;
  const hasButtons = poll && !(poll.multiple || poll.ended || cancelled) && poll.options.length <= BUTTONS_MAX;
  return { id, index, author, group, title, series, publishTime, organizes, event, cancelled, hasButtons };
}

/** @param {Entry} entry @param {SheetState} state */
function statusLines({ author, hasButtons }, { poll, held, people }) {
  const { cancelled, event, ownAnswerOutdated } = poll.sheet;
  if (cancelled) {
    return h('p', { class: 'problem' }, h('strong', {}, t('event|Cancelled')));
  } else if (held.length) {
    const answer = t('Your answer: {choices}', {
      choices: held.map(position => poll.options[position].text).join(' · '),
    });
    const waits = people.some(({ waiting }) => waiting?.length);
    return [
      !hasButtons && h('p', {}, icon(waits ? 'clock' : 'check'), answer, waits && ` · ${t('Waiting list')}`),
      ownAnswerOutdated && h('p', { class: 'caution' }, t('Changed since you answered')),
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

/** @param {Entry} entry @param {SheetState} [state] that of a posted date */
function seriesMenu({ series: date, organizes, cancelled, publishTime, event }, state) {
  if (!(date && organizes && Date.parse(event?.startTime ?? '') > Date.now())) {
    return undefined;
  }
  /** @type {[string, string, string, (series: typeof import('../sheet/series.js')) => unknown, unknown][]} the action, icon, label, effect and condition */
  const tools = [
    ['resume-series', 'play', t('Resume the series'), it => it.update(date, { resume: true }), !(state || publishTime)],
    ['change-date', 'write', t('Change this date'), it => it.change(date, false, state?.poll), !cancelled],
    ['change-following', 'calendar', t('Change this and all following'), it => it.change(date, true), true],
    ['skip-date', 'block', t('Cancel event'), it => it.cancelPosted(date), state && !cancelled],
    ['skip-date', 'block', t('Skip this date'), it => it.skip(date), !state && !cancelled],
    [
      'restore-date',
      'check',
      t('Bring this date back'),
      it => it.update(date, { skipped: false }),
      !state && cancelled,
    ],
    ['end-series', 'remove', t('End the series'), it => it.end(date), true],
  ];
  const items = tools.map(([action, picture, label, work, isOffered]) =>
    isOffered ? menuItem(action, picture, label, async () => work((await importSheet()).series)) : null,
  );
  return actionMenu(...items);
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
    return h('article', { class: 'upcoming later', ...look }, laterLines(entry, audience), seriesMenu(entry));
  }
  const state = stateOf(SheetState, index, poll);
  const status = () => [inGroup && organizes && !cancelled && counts(state.poll), statusLines(entry, state)];
  return h(
    'article',
    { class: 'upcoming', ...look },
    h('h2', {}, h('a', { href: path`/@${author}/${index}`, dir: 'auto' }, title || t('sheet|Sign-up'))),
    seriesMenu(entry, state),
    eventLines(event),
    audience && h('p', {}, icon(group ? 'people' : 'you'), h('bdi', {}, audience)),
    showing(h('div', { class: 'sheet-status' }), () => state.poll, status),
    entry.hasButtons && answerButtons(state),
  );
}
