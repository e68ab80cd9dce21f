/** Writes the files of a sign-up sheet: its event as iCalendar (RFC 5545), and its answers for a spreadsheet. */
import { t } from '../i18n/translate.js';
import { bytes, inputTime, textOf } from '../text.js';

const LINE_BYTES_MAX = 75;

/** Matches where a spreadsheet would begin a formula, even if it is told to split at commas or semicolons. */
const FORMULA = /^(?=[\s\p{Cf}"]*[-=+@\uFF0D\uFF1D\uFF0B\uFF20])|[,;](?="*[-+@]|[\s"]*=)/gu;

/** Matches a text that a spreadsheet would turn into another value, such as 007 into 7, or 1-2 into a date. */
const MISREAD = /^(?:0\d+|\d{12,}|\d+e\d+|\d{1,2} *[-/] *\d{1,2})$/i;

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
 * Returns the calendar file of a sheet with a start time. It has no answers, because other companies host calendars.
 *
 * @param {import('../post/post.js').Content} post
 * @param {import('./state.js').Sheet} sheet
 */
export function calendarOf(post, { event = {}, revision = 0 }) {
  const text = textOf(post).trim();
  const properties = {
    // Each host may have another address, so the time tells communities apart.
    UID: `parley-${post.index}-${Date.parse(post.createTime)}`,
    SEQUENCE: String(revision),
    DTSTAMP: utc(Date.now()),
    DTSTART: utc(event.startTime),
    DTEND: utc(event.endTime),
    SUMMARY: escaped(post.warning || text.split(/[\r\n]/)[0] || t('sheet|Sign-up')),
    DESCRIPTION: escaped(text),
    LOCATION: escaped(event.location ?? ''),
    URL: `${location.origin}/posts/${post.index}`,
  };
  const lines = Object.entries(properties).flatMap(([name, value]) => (value ? `${name}:${value}` : []));
  const header = ['BEGIN:VCALENDAR', 'VERSION:2.0', 'PRODID:-//Parley//Sign-up//EN'];
  return [...header, 'BEGIN:VEVENT', ...lines, 'END:VEVENT', 'END:VCALENDAR'].map(folded).join('');
}

/** @param {string} text */
const cell = text => `"${text.replace(FORMULA, "$&'").replace(MISREAD, "'$&").replaceAll('"', '""')}"`;

/** Encodes a text as UTF-16LE. @param {string} text */
const utf16 = text =>
  Uint8Array.from({ length: 2 * text.length }, (_, i) => text.charCodeAt(i >> 1) >> (i % 2 ? 8 : 0));

/**
 * Returns a table with a row for each choice, in the order of the options. Excel splits UTF-8 at the separator of the
 * system's region, which a page cannot know. It splits UTF-16 with a byte order mark at tabs in every region.
 *
 * @param {{text: string}[]} options
 * @param {import('./state.js').Answer[]} answers
 */
export function csvOf(options, answers) {
  const header = [t('Name'), t('Username'), t('sheet|Answer'), t('Date and time')].map(cell);
  const rows = options.flatMap(({ text }, position) =>
    answers
      .filter(({ choices }) => choices?.includes(position))
      .map(({ user, displayName, time }) => [
        ...[displayName || user, user, text].map(cell),
        time && inputTime(time).replace('T', ' '),
      ]),
  );
  return utf16(`\uFEFF${[header, ...rows].map(row => `${row.join('\t')}\r\n`).join('')}`);
}
