/** Writes the files of a sign-up sheet: its event as iCalendar (RFC 5545), and its answers as CSV (RFC 4180). */
import { t } from '../i18n/translate.js';
import { bytes, inputTime, textOf } from '../text.js';

const LINE_BYTES_MAX = 75;

/** Matches mentions, email addresses, and links to a profile or its posts. */
const NAMES = /(?:(?:https?:|www\.)\S*\/@\S+|[\w.+-]*[@\uFF20][\w.@-]*[\w-])[,:]? */gi;

/** Matches where a spreadsheet would begin a formula, a number or a date. In some regions, a semicolon begins a cell. */
const NOT_TEXT = /(^|;)(?=[\s\p{Cf}"]*[-=+@\uFF0D\uFF1D\uFF0B\uFF20\p{Nd}])/gu;

const withoutNames = (text = '') => text.replace(NAMES, '').trim();

/** @param {string} text */
const escaped = text =>
  text
    .replace(/[\\;,]/g, '\\$&')
    .replace(/\r\n?|[\n\u2028\u2029]/g, '\\n')
    .replace(/\p{Cc}/gu, ' ');

/** @param {string | number} [time] */
const utc = time => time && new Date(time).toISOString().replace(/[-:]|\.\d+/g, '');

/** Breaks a long line between two characters. @param {string} line */
function folded(line) {
  const parts = [''];
  for (const character of line) {
    if (bytes(parts.at(-1) + character) > LINE_BYTES_MAX) {
      parts.push(' ');
    }
    parts[parts.length - 1] += character;
  }
  return `${parts.join('\r\n')}\r\n`;
}

/**
 * Returns the calendar file of a sheet with a start time. It names no account, because other companies host calendars.
 *
 * @param {import('../post/post.js').Content} post
 * @param {import('./state.js').Sheet} sheet
 */
export function calendarOf(post, { event = {}, revision = 0 }) {
  const text = withoutNames(textOf(post));
  const properties = {
    // Each host may have another address, so the time tells communities apart.
    UID: `parley-${post.index}-${Date.parse(post.createTime)}`,
    SEQUENCE: String(revision),
    DTSTAMP: utc(Date.now()),
    DTSTART: utc(event.startTime),
    DTEND: utc(event.endTime),
    SUMMARY: escaped(withoutNames(post.warning) || text.split(/[\r\n]/)[0] || t('sheet|Sign-up')),
    DESCRIPTION: escaped(text),
    LOCATION: escaped(withoutNames(event.location)),
    URL: `${location.origin}/posts/${post.index}`,
  };
  const lines = Object.entries(properties).flatMap(([name, value]) => (value ? `${name}:${value}` : []));
  const header = ['BEGIN:VCALENDAR', 'VERSION:2.0', 'PRODID:-//Parley//Sign-up//EN'];
  return [...header, 'BEGIN:VEVENT', ...lines, 'END:VEVENT', 'END:VCALENDAR'].map(folded).join('');
}

/** @param {string} text */
const cell = text => `"${text.replace(NOT_TEXT, "$1'").replaceAll('"', '""')}"`;

/**
 * Returns a table with a row for each choice. Excel needs the byte order mark to read UTF-8.
 *
 * @param {{text: string}[]} options
 * @param {import('./state.js').Answer[]} answers
 */
export function csvOf(options, answers) {
  const header = [t('Name'), t('Username'), t('sheet|Answer'), t('Date and time')].map(cell);
  const rows = answers.flatMap(({ user, displayName, choices = [], time }) =>
    choices.map(position => [
      ...[displayName || user, user, options[position].text].map(cell),
      time && inputTime(time).replace('T', ' '),
    ]),
  );
  return `\uFEFF${[header, ...rows].map(row => `${row.join()}\r\n`).join('')}`;
}
