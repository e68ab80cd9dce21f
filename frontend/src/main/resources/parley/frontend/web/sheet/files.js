/** Writes the answers of a sign-up sheet for a spreadsheet. */
import { t } from '../i18n/translate.js';
import { inputTime } from '../text.js';

/** Matches where a spreadsheet would begin a formula, even if it is told to split at commas or semicolons. */
const FORMULA = /^(?=[\s\p{Cf}"]*[-=+@\uFF0D\uFF1D\uFF0B\uFF20])|[,;](?="*[-+@]|[\s"]*=)/gu;

/** Matches a text that a spreadsheet would turn into another value, such as 007 into 7, or 1-2 into a date. */
const MISREAD = /^(?:0\d+|\d{12,}|\d+e\d+|\d{1,2} *[-/] *\d{1,2})$/i;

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
  const notes = answers.some(answer => answer.outdated) ? [t('Note')] : [];
  const header = [t('Name'), t('Username'), t('sheet|Answer'), t('Date and time'), ...notes].map(cell);
  const rows = options.flatMap(({ text }, position) =>
    answers
      .filter(({ choices }) => choices?.includes(position))
      .map(({ user, displayName, time, outdated }) => [
        ...[displayName || user, user, text].map(cell),
        time && inputTime(time).replace('T', ' '),
        ...notes.map(() => (outdated ? cell(t('Answered before a change')) : '')),
      ]),
  );
  return utf16(`\uFEFF${[header, ...rows].map(row => `${row.join('\t')}\r\n`).join('')}`);
}
