/** Shows and edits the time and place of a sign-up sheet, in the browser's time zone. */
import { field, h, icon } from '../dom.js';
import { locale, t } from '../i18n/translate.js';
import { webLink } from '../shell/url.js';
import { inputTime } from '../text.js';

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

/** Moves an event's end along with its start. @param {HTMLInputElement} start @param {HTMLInputElement} end */
function keepLength(start, end) {
  const measure = () => Date.parse(end.value) - Date.parse(start.value);
  let lengthMs = measure();
  end.addEventListener('input', () => (lengthMs = measure()));
  start.addEventListener('input', () => {
    if (start.value && start.validity.valid && lengthMs > 0) {
      end.value = inputTime(new Date(Date.parse(start.value) + lengthMs).toJSON());
    }
  });
}

/** Creates the fields of an event. Their `problem` returns what the author must change, if anything. @param {SheetEvent} [event] */
export function eventFields(event = {}) {
  const start = timeField('startTime', event.startTime);
  const end = timeField('endTime', event.endTime);
  keepLength(start.input, end.input);
  // A maxlength would cut a pasted address without a word.
  const place = h('input', { name: 'location', value: event.location, dir: 'auto' });

  /** @returns {SheetEvent} */
  function read() {
    const startTime = start.read();
    // Another zone alone would count as a change, and notify everybody.
    const timeZone = startTime === event.startTime ? event.timeZone : ownZone();
    return { startTime, endTime: end.read(), location: place.value, timeZone };
  }

  function problem() {
    if (!(start.isValid() && end.isValid())) {
      return t('Enter a full date and time, or leave the field empty.');
    }
    const limit = WEB_ADDRESS.test(place.value.trim()) ? ADDRESS_CHARACTERS_MAX : LOCATION_CHARACTERS_MAX;
    if ([...place.value].length > limit) {
      return t('The place can have up to {limit} characters.', { limit });
    }
    const { startTime = '', endTime } = read();
    return !endTime || Date.parse(startTime) < Date.parse(endTime) ? '' : t('Enter a start that is before the end.');
  }

  const fields = [
    field(t('event|Start'), start.input),
    field(t('event|End'), end.input),
    field(t('event|Place'), place),
  ];
  return {
    element: h('fieldset', { class: 'event-fields', 'aria-label': t('Time and place') }, fields),
    start: start.input,
    read,
    problem,
  };
}

/**
 * Creates the field for the end of a sheet. An end at the event's start moves with it, and so does a suggested one.
 *
 * @param {HTMLInputElement} start
 * @param {string} time
 */
export function endField(start, time, isSuggested = false) {
  const { input, read } = timeField('openUntil', time);
  let follows = isSuggested || input.value === start.value;
  input.addEventListener('input', () => (follows = input.value === start.value));
  start.addEventListener('input', () => {
    if (follows && Date.parse(start.value) > Date.now()) {
      input.value = start.value;
    }
  });
  const daysLeft = () => Math.ceil((Date.parse(read() ?? '') - Date.now()) / 86_400_000);
  const problem = () =>
    daysLeft() > 0 && daysLeft() <= OPEN_DAYS_MAX ? '' : t('The sign-up must end in the future, within a year.');
  return { element: field(t('Open for answers until'), input), read, daysLeft, problem, isChosen: () => !follows };
}
