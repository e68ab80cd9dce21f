/** Shows one entry of Upcoming, or of a group's events. A date that is not posted yet is smaller. */
import { formatNumber, until } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { groupNamed, titleOf } from '../../store/groups.js';
import { path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, icon, say } from '../../widgets/dom.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { eventLines, timeText } from '../sheet/event.js';
import { importSheet } from '../sheet/register.js';

/**
 * @typedef {object} Entry
 * @property {string} [index]
 * @property {string} author
 * @property {string} endTime
 * @property {string} [group]
 * @property {string} [title]
 * @property {import('../sheet/event.js').SheetEvent} [event]
 * @property {boolean} [ended]
 * @property {boolean} [cancelled]
 * @property {boolean} [ownAnswerOutdated]
 * @property {string[]} [ownChoices]
 * @property {boolean} [waits]
 * @property {import('../../store/sheet.js').Poll} [poll]
 * @property {import('../sheet/series.js').SeriesDate} [series]
 * @property {string} [publishTime]
 * @property {boolean} [organizes]
 */

/** @typedef {{inGroup: boolean, onchange: () => unknown, buttons?: HTMLElement}} Context */

/** @param {Entry} entry */
export const keyOf = ({ index, series }) => (series ? `${series.id}.${series.number ?? 0}` : String(index));

/** @param {Entry} entry @param {boolean} hasButtons whether they show the answer */
function statusLines(
  { author, cancelled, ended, endTime, event, ownAnswerOutdated, ownChoices = [], waits },
  hasButtons,
) {
  if (cancelled) {
    return h('p', { class: 'problem' }, h('strong', {}, t('event|Cancelled')));
  } else if (ownChoices.length) {
    const answer = t('Your answer: {choices}', { choices: ownChoices.join(' · ') });
    return [
      !hasButtons && h('p', {}, icon(waits ? 'clock' : 'check'), answer, waits && ` · ${t('Waiting list')}`),
      ownAnswerOutdated && h('p', { class: 'caution' }, t('Changed since you answered')),
    ];
  } else if (ended) {
    return h('p', { class: 'muted' }, t('Closed for answers'));
  }
  const time = until(endTime);
  const words =
    author === me() || hasButtons
      ? t('Open until {time}', { time })
      : t('Not answered yet. Open until {time}', { time });
  return !(hasButtons && endTime === event?.startTime) && h('p', { class: 'muted' }, words);
}

/** @param {import('../../store/sheet.js').Poll} poll */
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

/** @param {Entry} entry @param {() => unknown} onchange */
function seriesMenu({ index, series: date, organizes, cancelled, publishTime, poll, event }, onchange) {
  if (!(date && organizes && Date.parse(event?.startTime ?? '') > Date.now())) {
    return undefined;
  }
  const isPosted = Number(index) > 0;
  /** @param {string} action @param {string} picture @param {string} label @param {(series: typeof import('../sheet/series.js')) => Promise<unknown>} act */
  const item = (action, picture, label, act) =>
    menuItem(action, picture, label, () =>
      importSheet()
        .then(module => act(module.series))
        .then(onchange, error => say(error.message)),
    );
  const skip = isPosted
    ? item('skip-date', 'block', t('Cancel event'), it => it.cancelPosted(date))
    : item('skip-date', 'block', t('Skip this date'), it => it.update(date, { skipped: true }));
  return actionMenu(
    isPosted || publishTime
      ? null
      : item('resume-series', 'play', t('Resume the series'), it => it.update(date, { resume: true })),
    cancelled ? null : item('change-date', 'write', t('Change this date'), it => it.change(date, false, poll)),
    item('change-following', 'calendar', t('Change this and all following'), it => it.change(date, true)),
    cancelled ? null : skip,
    cancelled && !isPosted
      ? item('restore-date', 'check', t('Bring this date back'), it => it.update(date, { skipped: false }))
      : null,
    item('end-series', 'remove', t('End the series'), it => it.end(date)),
  );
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

/** @param {Entry} entry @param {Context} context */
export function row(entry, { inGroup, onchange, buttons }) {
  const { index, author, group, title, event, poll, organizes, cancelled } = entry;
  const audience = !inGroup && (group ? titleOf(groupNamed(group)) : author);
  const menu = seriesMenu(entry, onchange);
  const look = { 'data-upcoming': keyOf(entry), tabindex: '-1' };
  if (!Number(index)) {
    return h('article', { class: 'upcoming later', ...look }, laterLines(entry, audience), menu);
  }
  return h(
    'article',
    { class: 'upcoming', ...look },
    h('h2', {}, h('a', { href: path`/@${author}/${index}`, dir: 'auto' }, title || t('sheet|Sign-up'))),
    menu,
    eventLines(event),
    audience && h('p', {}, icon(group ? 'people' : 'you'), h('bdi', {}, audience)),
    inGroup && organizes && poll && !cancelled && counts(poll),
    statusLines(entry, Boolean(buttons)),
    buttons,
  );
}
