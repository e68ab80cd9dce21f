/** Shows and edits the time and location of a sign-up sheet, in the browser's time zone. */
import { inputTime } from '../../base/text.js';
import { locale, t } from '../../i18n/translate.js';
import { h, icon } from '../../widgets/dom.js';
import { field } from '../../widgets/form.js';
import { webLink } from '../../widgets/web-link.js';
import { cleanInput, markProblems, oneLine } from '../poll/input.js';

/** @typedef {{startTime?: string, endTime?: string, location?: string, timeZone?: string}} SheetEvent */

const LOCATION_CHARACTERS_MAX = 200;
const ADDRESS_CHARACTERS_MAX = 2_000;
const WEB_ADDRESS = /^https?:\/\/\S+$/i;
const OPEN_DAYS_MAX = 366;
const TIME_RANGE = { min: '1970-01-02T00:00', max: '9998-12-31T23:59' };

export const ownZone = () => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** @param {string} startTime */
export function timeText(startTime, endTime = startTime) {
  const start = new Date(startTime);
  const year = start.getFullYear() === new Date().getFullYear() ? undefined : 'numeric';
  /** @type {Intl.DateTimeFormatOptions} */
  const parts = { weekday: 'short', day: 'numeric', month: 'short', year, hour: 'numeric', minute: '2-digit' };
  return new Intl.DateTimeFormat(locale, parts).formatRange(start, new Date(endTime));
}

/** Returns the day of a time in a zone: "2027-06-30". @param {string | number} time @param {string} [timeZone] */
export const dayIn = (time, timeZone) => new Date(time).toLocaleDateString('sv', { timeZone });

/** Shows a range of such days. @param {{firstDay: string, lastDay: string}} range */
export const daysText = ({ firstDay, lastDay }) =>
  new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeZone: 'UTC' }).formatRange(
    new Date(firstDay),
    new Date(lastDay),
  );

/** @param {string} text */
const withLinks = text => text.split(/( )/).map(word => (WEB_ADDRESS.test(word) && webLink(word)) || word);

/** @param {SheetEvent} [event] */
export const eventLines = ({ startTime, endTime, location } = {}) =>
  [
    startTime && h('p', {}, icon('clock'), h('time', { datetime: startTime }, timeText(startTime, endTime))),
    location && h('p', {}, icon('pin'), h('bdi', {}, withLinks(location))),
  ].filter(Boolean);

/** @param {string} name @param {string} [time] */
function timeField(name, time) {
  const shown = time ? inputTime(time) : '';
  let wasValid = true;
  // Browsers report no input while a time is incomplete.
  const onblur = () => input.validity.valid === wasValid || input.dispatchEvent(new Event('input', { bubbles: true }));
  const input = h('input', { type: 'datetime-local', name, value: shown, ...TIME_RANGE, onblur });
  // The field has no seconds, and one hour a year is ambiguous, so an untouched field keeps its time.
  const read = () => (input.value === shown ? time : (new Date(input.value).toJSON() ?? undefined));
  function isValid() {
    wasValid = input.validity.valid;
    return wasValid;
  }
  return { input, read, isValid };
}

/** Reads a field's value as if clocks never changed, so that a moved time keeps its hour. @param {string} value */
const clockMs = value => Date.parse(`${value}Z`);

/** @param {string} value of a field @param {number} ms on the clock */
const shifted = (value, ms) => new Date(clockMs(value) + ms).toISOString().slice(0, 16);

/** @param {string} value of a field */
const isFuture = value => Date.parse(value) > Date.now();

/** Returns the minutes between two times on the reader's clock; 0 if one is absent. @param {string} [from] @param {string} [to] */
export const clockMinutes = (from, to) =>
  from && to ? (clockMs(inputTime(to)) - clockMs(inputTime(from))) / 60_000 : 0;

/** Moves a time along with the start. @param {HTMLInputElement} start @param {HTMLInputElement} other @param {(ms: number) => boolean} isValid tests their distance */
function keepDistance(start, other, isValid) {
  const measure = () => clockMs(other.value) - clockMs(start.value);
  let distanceMs = measure();
  other.addEventListener('input', () => (distanceMs = measure()));
  start.addEventListener('input', () => {
    if (start.value && start.validity.valid && isValid(distanceMs)) {
      other.value = shifted(start.value, distanceMs);
    }
  });
}

/** Creates the fields of an event. Their `problem` returns what the author must change, if anything. @param {SheetEvent} [event] */
export function eventFields(event = {}) {
  const start = timeField('startTime', event.startTime);
  const end = timeField('endTime', event.endTime);
  keepDistance(start.input, end.input, ms => ms > 0);
  // A maxlength would cut a pasted address without a word.
  const place = h('input', { name: 'location', value: event.location, dir: 'auto', oninput: cleanInput });

  /** @returns {SheetEvent} */
  function read() {
    const startTime = start.read();
    // Another zone alone would count as a change, and notify everybody.
    const timeZone = startTime === event.startTime ? event.timeZone : ownZone();
    return { startTime, endTime: end.read(), location: oneLine(place.value), timeZone };
  }

  function problem() {
    const { startTime = '', endTime, location = '' } = read();
    const incomplete = t('Enter a full date and time, or leave the field empty.');
    const isOrdered = !endTime || Date.parse(startTime) < Date.parse(endTime);
    const limit = WEB_ADDRESS.test(location) ? ADDRESS_CHARACTERS_MAX : LOCATION_CHARACTERS_MAX;
    const problems = [
      start.isValid() ? !isOrdered && t('Enter a start that is before the end.') : incomplete,
      !end.isValid() && incomplete,
      [...location].length > limit && t('The location can have up to {limit} characters.', { limit }),
    ];
    return markProblems([start.input, end.input, place], (_, i) => problems[i]);
  }

  const fields = [field(t('event|Start'), start.input), field(t('event|End'), end.input), field(t('Location'), place)];
  return {
    element: h('fieldset', { class: 'event-fields', 'aria-label': t('Time and location') }, fields),
    start: start.input,
    read,
    problem,
  };
}

/**
 * Moves the end of a sheet by as many days as its event. If it would then have passed, or newly follow the event's start,
 * it moves to that start. All times are values of fields.
 *
 * @param {{start: string, end: string}} chosen the two times when the author last chose the end
 * @param {string} start
 */
function movedEnd(chosen, start) {
  const end = shifted(chosen.end, Date.parse(start.slice(0, 10)) - Date.parse(chosen.start.slice(0, 10)));
  if (!isFuture(end)) {
    return isFuture(chosen.end) ? start : chosen.end;
  }
  return chosen.end <= chosen.start && end > start ? start : end;
}

/**
 * Creates the field for the end of a sheet, which moves with the event. A suggested end stays at the event's start.
 *
 * @param {HTMLInputElement} start
 * @param {string} time
 */
export function endField(start, time, isSuggested = false) {
  const { input, read } = timeField('openUntil', time);
  let follows = isSuggested || input.value === start.value;
  let chosen = { start: start.value, end: input.value };
  input.addEventListener('input', () => {
    follows = input.value === start.value;
    chosen = { start: start.value, end: input.value };
  });
  // While the author types a first start, the field passes through dates that she does not mean.
  start.addEventListener('blur', () => (chosen.start ||= start.value));
  start.addEventListener('input', () => {
    if (start.validity.valid && isFuture(start.value) && (follows || [chosen.start, chosen.end].every(clockMs))) {
      input.value = follows ? start.value : movedEnd(chosen, start.value);
    }
  });
  const daysLeft = () => Math.ceil((Date.parse(read() ?? '') - Date.now()) / 86_400_000);
  const isInRange = () => daysLeft() > 0 && daysLeft() <= OPEN_DAYS_MAX;
  const problem = () =>
    markProblems([input], () => !isInRange() && t('The deadline must be in the future, within a year.'));
  return { element: field(t('Deadline for answers'), input), read, daysLeft, problem, isChosen: () => !follows };
}

/** Creates that field for a date of a series, whose deadline keeps its distance to the start. @param {HTMLInputElement} start @param {string} time */
export function deadlineField(start, time) {
  const { input, read } = timeField('openUntil', time);
  keepDistance(start, input, ms => ms <= 0);
  const problem = () => markProblems([input], () => !read() && t('The deadline must be in the future, within a year.'));
  return { element: field(t('Deadline for answers'), input), read, problem };
}
