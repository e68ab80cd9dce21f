/** What organizers can do with a series, and with its dates that are not posted yet. */
import { t } from '../../i18n/translate.js';
import { getSeries, seriesAddress } from '../../store/series.js';
import { call, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { openCorrection } from './correction.js';
import { cancel } from './dialogs.js';
import { clockMinutes, dayIn, deadlineField, timeText } from './event.js';
import { DAY_MS, DAYS_MAX } from './repeat.js';

/** The first date can move four weeks earlier, and the series can end before it. */
const DAYS_BEFORE_MAX = 29;

/** @typedef {{id: string, number?: number}} SeriesDate */
/** @typedef {{kind: string, oldStartTime?: string, startTime?: string, posted?: boolean}} Effect */

/** @param {SeriesDate} date @param {Record<string, any>} change other fields of an UpdateSeriesRequest */
export const update = ({ id, number = 0 }, change) =>
  call('PATCH', seriesAddress(id), { body: { number, ...change }, inBackground: change.validateOnly });

/** A date that was posted meanwhile can only be cancelled for good, so that gets a question. @param {SeriesDate} date */
export const skip = date =>
  update(date, { skipped: true, ifNotPosted: true }).catch(error =>
    error.reason === 'STATE_CHANGED'
      ? cancel({ update: () => update(date, { skipped: true }) }, t('This date has just been posted.'))
      : Promise.reject(error),
  );

/** @param {Effect} effect */
function effectRow({ kind, oldStartTime = '', startTime = oldStartTime }) {
  const [time, old] = [startTime, oldStartTime || startTime].map(it => timeText(it).replaceAll(' ', '\u00A0'));
  return h('li', {}, kind === 'MOVED' ? t('{time} instead of {old}', { time, old }) : time);
}

/** @param {Effect} effect */
const startMs = ({ oldStartTime = '', startTime = oldStartTime }) => Date.parse(startTime);

/** Lists the dates that a change concerns, with what cannot be undone first. @param {Effect[]} effects */
function effectList(effects) {
  /** @type {[string, (count: number) => string][]} */
  const kinds = [
    ['CANCELLED', count => t('Already posted, and cancelled for good: {count}', { count })],
    ['REMOVED', count => t('dates|Removed: {count}', { count })],
    ['ADDED', count => t('dates|Added: {count}', { count })],
    ['MOVED', count => t('dates|Moved: {count}', { count })],
    ['CHANGED', count => t('dates|Changed: {count}', { count })],
  ];
  const parts = kinds.flatMap(([kind, heading]) => {
    const some = effects.filter(it => kind === (it.posted && it.kind === 'REMOVED' ? 'CANCELLED' : it.kind));
    some.sort((a, b) => startMs(a) - startMs(b));
    const look = { class: kind === 'CANCELLED' && 'problem' };
    return some.length ? [h('h3', look, heading(some.length)), h('ul', {}, some.map(effectRow))] : [];
  });
  const told = effects.some(({ kind }) => kind !== 'CHANGED')
    ? t('Members are told about dates that are added, moved or removed.')
    : effects.some(({ posted }) => posted) && t('A change notifies everyone who has answered.');
  const look = { class: 'sheet-names series-effects', tabindex: '0', role: 'group', 'aria-label': t('All dates') };
  return effects.length ? [h('div', look, parts), told] : [t('No coming date changes.')];
}

/**
 * Shows what a change does to the dates, and saves it if the organizer agrees. Resolves with whether she did.
 *
 * @param {string} title
 * @param {(condition: object) => Promise<any>} send
 * @param {string} [note]
 */
async function confirmEffects(title, send, note) {
  /** @type {{effects?: Effect[], revision?: number}} */
  const { effects = [], revision = 0 } = await send({ validateOnly: true });
  const look = effects.some(({ kind }) => kind === 'REMOVED') ? 'danger' : 'primary';
  const isWanted = await ask(title, [...effectList(effects), note], t('Save'), () => {}, look, t('Back'));
  if (isWanted) {
    // Posting a date does not change the revision.
    await send({ replaces: revision, ifNotPosted: !effects.some(({ posted }) => posted) });
  }
  return isWanted;
}

/** Keeps a form open after the organizer has gone back to it. @param {boolean} isSaved */
const stayUnless = isSaved => isSaved || Promise.reject(new Error(t('Not saved yet')));

/** Ends a series before a date. @param {SeriesDate} date @param {string} day that date's */
export function endBefore(date, day) {
  const lastDay = dayIn(Date.parse(day) - DAY_MS, 'UTC');
  const note = t('Earlier dates stay. To bring back dates that weren’t posted, change the last day.');
  return confirmEffects(t('End the series'), condition => update(date, { lastDay, ...condition }), note);
}

/** @param {SeriesDate} date */
export async function changeLastDay(date) {
  const series = await getSeries(date.id);
  const title = t('Change the last day');
  const input = h('input', { type: 'date', name: 'lastDay', value: series.lastDay });
  async function send() {
    const lastDay = input.value;
    const days = (Date.parse(lastDay) - Date.parse(series.firstDay)) / DAY_MS;
    if (!(days >= -DAYS_BEFORE_MAX && days <= DAYS_MAX)) {
      throw wrong('lastDay', t('Choose a last day within a year of the start.'));
    } else if (lastDay !== series.lastDay) {
      await confirmEffects(title, condition => update(date, { lastDay, ...condition })).then(stayUnless);
    }
  }
  return ask(title, [field(t('Last day'), input)], t('Save'), send, 'primary');
}

/** @param {SeriesDate} date */
export function remove({ id }) {
  const effect = t(
    'All dates that aren’t posted yet, the absences and the table are deleted. Posted dates stay. It can’t be undone.',
  );
  const send = () => unlessGone(call('DELETE', seriesAddress(id)));
  return ask(t('Delete the series'), [effect], t('Delete the series'), send);
}

/** Reads the present state of a date, which is its post's if it has one. @param {SeriesDate} date */
async function readDate({ id, number = 0 }) {
  const { author, revision = 0, dates = [] } = await getSeries(id);
  const found = dates.find(it => (it.number ?? 0) === number);
  if (!found) {
    throw new Error(t('This date has begun, or is no longer part of the series.'));
  }
  return { ...found, author, revision };
}

/**
 * Returns the fields of an UpdateSeriesRequest for the times that differ. End and deadline count from the start.
 *
 * @param {Record<string, any>} old a date's event, with its `deadlineTime`
 * @param {Record<string, any>} now
 */
function timeChanges(old, now) {
  const minutes = (/** @type {typeof old} */ times, /** @type {string} */ name) =>
    clockMinutes(times.startTime, times[name]);
  const differs = (/** @type {string} */ name) => minutes(old, name) !== minutes(now, name);
  if (!now.startTime) {
    throw wrong('startTime', t('A series needs a start in the future.'));
  }
  return {
    startTime: now.startTime === old.startTime ? undefined : now.startTime,
    durationMinutes: differs('endTime') ? minutes(now, 'endTime') : undefined,
    deadlineTime: differs('deadlineTime') ? now.deadlineTime : undefined,
  };
}

/** Changes a planned date, or any date and all following. Their other exceptions stay. @param {SeriesDate} date @param {boolean} following */
export async function change(date, following) {
  let latest = await readDate(date);
  const { author, text = '', event, options, deadlineTime } = latest;
  const title = following ? t('Change this and all following') : t('Change this date');

  /** @type {import('./correction.js').Correction['save']} */
  async function save({ endTime = deadlineTime, ...others }, moved) {
    const times = timeChanges({ ...event, deadlineTime }, { ...event, ...moved, deadlineTime: endTime });
    const body = { ...others, ...times, location: moved.location, following, replaces: latest.revision };
    const send = (condition = {}) => update(date, { ...body, ...condition });
    try {
      await (following ? confirmEffects(title, send).then(stayUnless) : send());
    } catch (/** @type {any} */ error) {
      latest = error.reason === 'EDIT_CONFLICT' ? await readDate(date) : latest;
      throw error;
    }
  }

  const shown = { text: author === me() ? text : undefined, event, options, endTime: deadlineTime };
  const notes = [
    following && t('A new start gives the later dates the same weekday and time.'),
    following && t('What you change here also replaces it on dates that were changed singly.'),
  ];
  return openCorrection(title, { shown, endField: deadlineField, notes, options: () => latest.options, save });
}
