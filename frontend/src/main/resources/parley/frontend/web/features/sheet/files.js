/** Writes the answers of a sign-up sheet for a spreadsheet. */

import { inputTime } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { choicesOf, hasId } from '../../store/sheet.js';
import { personName } from './buttons.js';

/** Matches where a spreadsheet would begin a formula, even if it is told to split at commas or semicolons. */
const FORMULA = /^(?=[\s\p{Cf}"]*[-=+@\uFF0D\uFF1D\uFF0B\uFF20])|[,;](?="*[-+@]|[\s"]*=)/gu;

/** Matches a text that a spreadsheet would turn into another value, such as 007 into 7, or 1-2 into a date. */
const MISREAD = /^(?:0\d+|\d{12,}|\d+e\d+|\d{1,2} *[-/] *\d{1,2})$/i;

/** @param {string} text */
export const cell = text => `"${text.replace(FORMULA, "$&'").replace(MISREAD, "'$&").replaceAll('"', '""')}"`;

/**
 * Encodes a table as UTF-16LE. Excel splits UTF-8 at the separator of the system's region, which a page cannot know. It
 * splits UTF-16 with a byte order mark at tabs in every region.
 *
 * @param {unknown[][]} rows all that users have written must have passed {@link cell}
 */
export function encodeCsv(rows) {
  const text = `\uFEFF${rows.map(row => `${row.join('\t')}\r\n`).join('')}`;
  return Uint8Array.from({ length: 2 * text.length }, (_, i) => text.charCodeAt(i >> 1) >> (i % 2 ? 8 : 0));
}

/**
 * Returns the people who have chosen an option: first those with a place, then those who wait, in their order.
 * `name` is absent for the member herself.
 *
 * @param {import('../../store/sheet.js').Answer[]} answers
 * @param {number} option
 */
export const holdersOf = (answers, option) =>
  answers
    .flatMap(answer =>
      (answer.people ?? [{ choices: answer.choices }])
        .filter(person => choicesOf(person).includes(option))
        .map(person => ({
          answer,
          name: hasId(person) ? personName(person) : undefined,
          waiting: person.waiting?.find(it => (it.option ?? 0) === option),
        })),
    )
    .sort((a, b) => (a.waiting ? a.waiting.position || 1 : 0) - (b.waiting ? b.waiting.position || 1 : 0));

/**
 * Returns a table with a row for each person and choice, in the order of the options.
 *
 * @param {{text: string}[]} options
 * @param {import('../../store/sheet.js').Answer[]} answers
 */
export function csvOf(options, answers) {
  const holders = options.flatMap(({ text }, position) => holdersOf(answers, position).map(it => ({ ...it, text })));
  const hasPeople = holders.some(({ name }) => name);
  const hasWaiting = holders.some(({ waiting }) => waiting);
  const hasNotes = answers.some(({ outdated }) => outdated);
  const isShown = [true, hasPeople, true, true, hasWaiting, true, answers.some(({ by }) => by), hasNotes];
  const titles = [
    t('Name'),
    t('Answered by'),
    t('Username'),
    t('sheet|Answer'),
    t('Waiting list'),
    t('Date and time'),
    t('Entered by'),
    t('Note'),
  ];
  const rows = holders.map(({ answer: { user, displayName, time, by = '', outdated }, name, waiting, text }) => [
    ...[name || displayName || user, displayName || user, user, text].map(cell),
    waiting ? waiting.position || cell(t('Yes')) : '',
    time && inputTime(time).replace('T', ' '),
    cell(by),
    outdated ? cell(t('Answered before a change')) : '',
  ]);
  return encodeCsv([titles.map(cell), ...rows].map(row => row.filter((_, i) => isShown[i])));
}
