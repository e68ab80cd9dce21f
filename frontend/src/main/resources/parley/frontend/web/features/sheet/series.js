/** What organizers can do with a date of a series. */
import { t } from '../../i18n/translate.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { changesOf, field, wrong } from '../../widgets/form.js';
import { optionFields } from './correction.js';
import { cancel } from './dialogs.js';
import { eventFields } from './event.js';

/** @typedef {{id: string, number?: number}} SeriesDate */
/** @typedef {import('./event.js').SheetEvent} SheetEvent */
/** @typedef {{number?: number, text?: string, event: SheetEvent, options: import('../../store/ballot.js').Option[]}} PlannedDate */

/** @param {SeriesDate} date */
const addressOf = ({ id }) => path`/v1/users/${me()}/series/${id}`;

/** @param {SeriesDate} date @param {object} change other fields of an UpdateSeriesRequest */
export const update = (date, change) => call('PATCH', addressOf(date), { body: { number: date.number, ...change } });

/** @param {SeriesDate} date @param {string} [reason] */
export const cancelPosted = (date, reason) => cancel({ update: () => update(date, { skipped: true }) }, reason);

/** A date that was posted meanwhile can only be cancelled for good, so that gets a question. @param {SeriesDate} date */
export const skip = date =>
  update(date, { skipped: true, ifNotPosted: true }).catch(error =>
    error.reason === 'STATE_CHANGED' ? cancelPosted(date, t('This date has just been posted.')) : Promise.reject(error),
  );

/** @param {SeriesDate} date */
export function end(date) {
  const effect = h('p', {}, t('No more dates are posted. Those that are already posted stay. It can’t be undone.'));
  return ask(t('End the series'), [effect], t('End the series'), () => unlessGone(call('DELETE', addressOf(date))));
}

/** @param {SheetEvent} event */
const minutesOf = ({ startTime = '', endTime = startTime }) =>
  Math.round((Date.parse(endTime) - Date.parse(startTime)) / 60_000);

/**
 * Changes a date, or also all following ones. It sends only what differs, so their other exceptions stay.
 *
 * @param {SeriesDate} date if it has begun, the change begins with the next one
 * @param {boolean} following
 * @param {import('../../store/ballot.js').Poll} [posted] the date's sheet, which may differ from the plan
 */
export async function change(date, following, posted) {
  /** @type {{author: string, revision?: number, dates?: PlannedDate[]}} */
  let series = await call('GET', addressOf(date));
  const wanted = date.number ?? 0;
  const planned = series.dates?.find(({ number = 0 }) => (following ? number >= wanted : number === wanted));
  if (!planned) {
    throw new Error(t('This date has already begun.'));
  }
  const shown = posted && !following ? { event: posted.sheet.event, options: posted.options } : planned;
  const text = h('textarea', { name: 'text', rows: '2', dir: 'auto' }, planned.text);
  const event = eventFields(shown.event);
  const options = optionFields(shown.options);
  function read() {
    const now = event.read();
    return { text: text.value, startTime: now.startTime, durationMinutes: minutesOf(now), location: now.location };
  }
  const before = read();

  async function send() {
    const problem = event.problem() || options.problem();
    if (problem) {
      throw new Error(problem);
    } else if (!event.start.value) {
      throw wrong('startTime', t('A series needs a start in the future.'));
    }
    const changes = { ...changesOf(read(), before), ...options.changes(shown.options.length) };
    if (!Object.keys(changes).length) {
      return;
    }
    try {
      await update(date, { ...changes, number: planned?.number, following, replaces: series.revision ?? 0 });
    } catch (/** @type {any} */ error) {
      if (error.reason !== 'EDIT_CONFLICT') {
        throw error;
      }
      series = await call('GET', addressOf(date));
      throw new Error(t('This sign-up was changed in the meantime. Save again to apply your changes to it.'));
    }
  }

  const fields = [
    following && h('p', { class: 'muted' }, t('A new start gives the later dates the same weekday and time.')),
    following &&
      h('p', { class: 'muted' }, t('What you change here also replaces it on dates that were changed singly.')),
    event.element,
    series.author === me() && field(t('Text'), text),
    options.element,
    (following || posted) && h('p', { class: 'muted' }, t('A change notifies everyone who has answered.')),
  ];
  const title = following ? t('Change this and all following') : t('Change this date');
  return ask(title, fields, t('Save'), send, 'primary');
}
