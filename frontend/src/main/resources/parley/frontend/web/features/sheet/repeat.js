/**
 * Turns a new sign-up sheet into a series. It bypasses the outbox, because it is no post yet.
 *
 * Its draft stays until the cluster confirms the series.
 */
import { changed } from '../../base/follow.js';
import { remember } from '../../base/storage.js';
import { formatNumber, inputTime } from '../../base/text.js';
import { requestOf } from '../../drafts/outbox.js';
import { t } from '../../i18n/translate.js';
import { call } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, say, setText } from '../../widgets/dom.js';
import { field, select } from '../../widgets/form.js';
import { markProblems } from '../poll/input.js';
import { ownZone, timeText } from './event.js';

/** @typedef {{everyWeeks: number, lastDay: string, daysAhead: number}} Repeat */

export const DAY_MS = 86_400_000;
export const DAYS_MAX = 366;
const DAYS_AHEAD = [1, 2, 3, 4, 5, 6, 7, 10, 14, 21, 28];

/** @param {string} start the value of a field @param {Repeat} repeat */
const daysOf = (start, { lastDay }) => (Date.parse(lastDay) - Date.parse(start.slice(0, 10))) / DAY_MS;

/** @param {string} start the value of a field @param {Repeat} repeat */
function countText(start, repeat) {
  const count = Math.floor(daysOf(start, repeat) / (7 * repeat.everyWeeks)) + 1;
  return t('{count, plural, one {# date} other {# dates}}', { count });
}

/** @param {HTMLInputElement} start @param {Partial<Repeat>} [draft] */
export function repeatFields(start, { everyWeeks = 0, lastDay, daysAhead = 6 } = {}) {
  const rules = [t('Does not repeat'), t('Every week'), t('Every two weeks')];
  const every = select('everyWeeks', [...rules.entries()], everyWeeks);
  const last = h('input', { type: 'date', name: 'lastDay', value: lastDay });
  const days = (/** @type {number} */ count) =>
    formatNumber(count, { style: 'unit', unit: 'day', unitDisplay: 'long' });
  const ahead = select(
    'daysAhead',
    DAYS_AHEAD.map(count => [count, days(count)]),
    daysAhead,
  );
  const count = h('small');
  const rest = h(
    'fieldset',
    { class: 'repeat-end' },
    field(t('Last day'), last),
    field(t('Posted ahead by'), ahead),
    count,
  );
  const element = h('fieldset', { class: 'event-fields repeat-fields' }, field(t('Repeat'), every), rest);

  /** @returns {Repeat | undefined} */
  const read = () =>
    Number(every.value)
      ? { everyWeeks: Number(every.value), lastDay: last.value, daysAhead: Number(ahead.value) }
      : undefined;

  /** Shows the fields that apply, and returns what the author must change, if anything. */
  function problem() {
    const repeat = read();
    const length = repeat ? daysOf(start.value, repeat) : 0;
    const isInRange = length >= 0 && length <= DAYS_MAX;
    rest.hidden = rest.disabled = !repeat;
    setText(count, repeat && isInRange ? countText(start.value, repeat) : '');
    const isFuture = !repeat || Date.parse(start.value) > Date.now();
    const range = markProblems(
      [last],
      () => isFuture && !isInRange && t('Choose a last day within a year of the start.'),
    );
    return isFuture ? range : t('A series needs a start in the future.');
  }
  return { element, read, problem };
}

/** Returns the browser's offset from UTC in each week, so that a host with other rules refuses. @param {string} startTime @param {Repeat} repeat */
const offsetsOf = (startTime, repeat) =>
  Array.from(
    { length: Math.floor(daysOf(inputTime(startTime), repeat) / 7) + 1 },
    (_, week) => -new Date(Date.parse(startTime) + week * 7 * DAY_MS).getTimezoneOffset(),
  );

/**
 * Shows what will be posted, and creates the series. Resolves with whether it did.
 *
 * @param {any} post as for the outbox's `send`
 * @param {string} requestId that of its draft
 */
export async function createSeries(post, requestId) {
  if (post.pictures?.length || post.documents?.length || post.quoteOf || post.announce) {
    throw new Error(t('A series can’t have files or a quote, and can’t be an announcement.'));
  }
  const { repeat, event, ...sheet } = post.poll.sheet;
  const poll = { ...post.poll, sheet: { ...sheet, event: { ...event, timeZone: event.timeZone ?? ownZone() } } };
  const body = {
    post: { ...requestOf({ ...post, poll }), author: me(), requestId },
    group: post.group,
    ...repeat,
    utcOffsetsMinutes: poll.sheet.event.timeZone === ownZone() ? offsetsOf(event.startTime, repeat) : undefined,
  };
  const lines = [
    h('b', {}, countText(inputTime(event.startTime), repeat)),
    t('First date: {time}', { time: timeText(event.startTime, event.endTime) }),
    t('{count, plural, one {Each date is posted # day ahead.} other {Each date is posted # days ahead.}}', {
      count: repeat.daysAhead,
    }),
  ].map(line => h('p', {}, line));
  async function create() {
    await call('POST', '/v1/series', { body, limited: true });
    remember('hasUpcoming', true);
    changed();
    say(t('The series is in the group’s Events.'));
  }
  return ask(t('Start the series'), lines, t('Start the series'), create, 'primary', t('Back'));
}
