/**
 * Reads Mastodon's CSV files, also after a spreadsheet or an editor has saved them.
 *
 * Cells may be separated by commas, semicolons, tabs or bars. An address is `bob`, `bob@host`, `@bob@host` or
 * `https://host/@bob`.
 */
import { t } from '../i18n/translate.js';

/**
 * @typedef {'follows' | 'lists' | 'mutes' | 'blocks'} Kind
 * @typedef {{line: number, cells: string[]}} CsvRecord
 * @typedef {object} Row
 * @property {number} line the number that a spreadsheet shows for the row, from 1
 * @property {string} key unique in the file, also where a line has several addresses
 * @property {string} address as in the file
 * @property {string} [name] absent unless the address is valid
 * @property {string} [domain]
 * @property {string} list
 * @property {boolean} notify
 * @property {boolean} hideBoosts
 * @property {boolean} keepNotifications
 */

const MEGABYTES_MAX = 2;
const ROWS_MAX = 10_000;
const SEPARATORS = [',', ';', '\t', '|'];
const LINE_END = /\r?\n|\r/;
/** Both quotes must be at the edges of a cell, so that a stray quote spoils only its own row. */
const QUOTED_CELL = /(?:^|[,;\t|]) *"[^"]*(?:""[^"]*)*"(?= *(?:[,;\t|]|$))/gm;
const ADDRESS = /^(?:acct:|mailto:|@)?(?<name>[\w.-]+)(?:@(?<domain>[\p{L}\d.:_[\]-]+))?$/u;
const PROFILE_URL = /^https?:\/\/(?<domain>[^/\s]+)\/(?:@|users\/)(?<name>[\w.-]+)\/?$/;
/** Spreadsheets translate "true" when they save. */
const TRUE = /^(true|t|yes|y|1|wahr|vrai|verdadero|doğru|صواب)$/i;
const BOOLEAN = /^(true|false|yes|no|0|1|wahr|falsch|vrai|faux|verdadero|falso|doğru|yanl[ıi]ş|صواب|خطأ)$/i;
/** The apostrophe with which the archive keeps a cell from becoming a formula. */
const FORMULA_GUARD = /^'(?='*[=+@-])/;
/** @type {[Kind, RegExp][]} */
const HINTS = [
  ['mutes', / (hide notifications|mute(s|d|list)?) /],
  ['blocks', / block(s|ed|ing|list)? /],
  ['follows', / (show boosts|notify on new posts|follow(s|ings?)) /],
];

/** Turns line breaks in quoted cells into spaces, because a list's title cannot have one. @param {string} text */
const splitRows = text => text.replace(QUOTED_CELL, cell => cell.replace(/[\r\n]+/g, ' ')).split(LINE_END);

/**
 * @param {string} separator
 * @returns {(line: string) => string[]}
 */
function splitter(separator) {
  const cell = new RegExp(`(?: *"((?:[^"]|"")*)" *|([^${separator}]*))[${separator}]`, 'g');
  return line =>
    Array.from((line + separator).matchAll(cell), ([, quoted, plain]) =>
      (plain ?? quoted.replaceAll('""', '"')).trim().replace(FORMULA_GUARD, ''),
    );
}

/** @param {string} cell */
const parseAddress = cell => (cell.match(ADDRESS) ?? cell.match(PROFILE_URL))?.groups;

/** A bare username could also be the title of a list. @param {string} cell */
const isFullAddress = cell => /[@/]/.test(cell) && Boolean(parseAddress(cell));

/** @param {string} cell */
const hasDomain = cell => Boolean(parseAddress(cell)?.domain);

/** @param {string} [cell] */
const isTitle = (cell = '') => cell !== '' && !isFullAddress(cell) && !BOOLEAN.test(cell);

/** @param {string} [cell] */
const isFalse = (cell = '') => BOOLEAN.test(cell) && !TRUE.test(cell);

/** Returns the words of a text in lower case, each between spaces. @param {string} [text] */
export const wordsOf = (text = '') => ` ${text.toLowerCase().replace(/[^\p{L}\p{M}]+/gu, ' ')} `;

const tooManyRows = () =>
  new Error(t('This file has more than {limit} rows. Split it into smaller files.', { limit: ROWS_MAX }));

/** @param {string} cell */
const columnName = cell => cell.toLowerCase().replace(/[\s_]+/g, ' ');

/** @param {CsvRecord} record */
const isHeader = ({ cells }) => cells.map(columnName).includes('account address');

/**
 * Splits the lines at the first separator that yields the best rows.
 *
 * @param {string} text
 * @param {(cells: string[]) => number} rate
 * @returns {CsvRecord[]}
 */
export function parseCsv(text, rate, separators = SEPARATORS) {
  // Right-to-left text brings invisible direction marks along.
  const visible = text.normalize().replace(/[\u200b\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, '');
  const lines = splitRows(visible).flatMap((content, i) =>
    /^([\s",;|]*|"?sep=.*)$/.test(content) ? [] : { line: i + 1, content },
  );
  if (lines.length > ROWS_MAX + 1) {
    throw tooManyRows();
  }
  /** @param {CsvRecord[]} records */
  const score = records => records.reduce((sum, { cells }) => sum + rate(cells), 0);
  return separators
    .map(splitter)
    .map(split => lines.map(({ line, content }) => ({ line, cells: split(content) })))
    .reduce((best, other) => (score(other) > score(best) ? other : best));
}

/** Finds the columns by the header, or else by the addresses. -1 means none. @param {CsvRecord[]} records @param {Kind} [kind] */
function columns(records, kind) {
  const header = records.find(isHeader)?.cells.map(columnName);
  if (header) {
    const option = kind === 'mutes' ? 'hide notifications' : 'show boosts';
    return ['account address', 'list name', 'notify on new posts', option].map(name => header.indexOf(name));
  }
  /** @param {(cell: string) => boolean} test */
  const find = test => records.map(({ cells }) => cells.findLastIndex(test)).find(column => column >= 0);
  const address = find(hasDomain) ?? find(isFullAddress) ?? (kind === 'lists' ? 1 : 0);
  const beside = address === 0 ? 1 : address - 1;
  const title = [beside, address + 1, 0].find(
    column => column !== address && records.some(({ cells }) => cells[address] && isTitle(cells[column])),
  );
  return [address, title ?? beside, address + 2, address + 1];
}

/** @param {ArrayBuffer} bytes */
function isUtf8(bytes) {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}

/** @param {Blob} blob @returns {Promise<string>} */
async function decode(blob) {
  const encoding = isUtf8(await blob.arrayBuffer()) ? 'utf-8' : 'windows-1252';
  return new Promise((resolve, reject) => {
    const reader = new FileReader(); // unlike TextDecoder, it follows a byte order mark
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsText(blob, encoding);
  });
}

/** Returns a file's text. Throws an error for the reader if it is binary, too large or damaged. @param {Blob} file */
export async function readText(file) {
  const bytesMax = MEGABYTES_MAX << 20;
  const text = await decode(file.slice(0, bytesMax));
  if (text.includes('\0')) {
    throw new Error(t('This isn’t a CSV file. Unpack a ZIP archive first, or save a spreadsheet as CSV.'));
  }
  if (file.size > bytesMax) {
    throw new Error(t('This file is larger than {limit} MB. Split it into smaller files.', { limit: MEGABYTES_MAX }));
  }
  if (text.includes('\ufffd')) {
    throw new Error(t('This file has characters that can’t be read. Save it as “CSV UTF-8”.'));
  }
  return text;
}

/** Reads a list of accounts. Throws an error for the reader if it is unreadable or empty. @param {Blob} file */
export async function readCsv(file) {
  const text = await readText(file);
  const records = parseCsv(text, cells => Number(cells.some(isFullAddress)) + Number(cells.some(parseAddress)));
  if (records.every(isHeader)) {
    throw new Error(t('This file lists no accounts.'));
  }
  return records;
}

/**
 * Returns nothing for plain addresses in a renamed file, which could be friends as well as blocked people.
 * Likewise for a table with an unknown header, whose other column may hold the names of people.
 *
 * @param {string} fileName
 * @param {CsvRecord[]} records
 * @returns {Kind | undefined}
 */
export function guessKind(fileName, records) {
  const [, list] = columns(records);
  /** @param {string} [text] */
  const hinted = text => HINTS.find(([, hint]) => hint.test(wordsOf(text)))?.[0];
  const header = records.find(isHeader);
  const first = records.find(({ cells }) => isTitle(cells[list]) && cells.filter(Boolean).length > 1);
  const hasTitles = first && (header || first.cells.some(isFullAddress));
  const byName = hasTitles && wordsOf(fileName).startsWith(' lists ') ? 'lists' : hinted(fileName);
  return hinted(header?.cells.join()) ?? byName ?? (hasTitles ? 'lists' : undefined);
}

/** @param {CsvRecord[]} records @param {Kind} kind @returns {Row[]} */
export function rowsOf(records, kind) {
  const [address, list, notify, option] = columns(records, kind);
  const header = records.findIndex(isHeader);
  const hasOnlyNames = !records.some(({ cells }) => cells.some(cell => isFullAddress(cell) || BOOLEAN.test(cell)));
  /** @param {string} cell @param {number} column */
  const isFurtherAddress = (cell, column) =>
    !records[header]?.cells[column] &&
    (kind !== 'lists' || column !== list) &&
    (hasOnlyNames || /^[^\s@]*@\S*$/.test(cell) || isFullAddress(cell));
  // A title above the header is no row.
  const rows = records
    .filter((record, i) => (i < header ? record.cells.some(isFullAddress) : !isHeader(record)))
    .flatMap(({ line, cells }) => {
      const addresses = cells.filter((cell, i) => cell && (i === address || isFurtherAddress(cell, i)));
      return (addresses.length ? addresses : ['']).map((cell, i) => ({
        line,
        key: i ? `${line}-${i}` : `${line}`,
        address: cell || cells.join(' ').trim(),
        ...parseAddress(cell),
        list: kind === 'lists' ? (cells[list] ?? '') : '',
        notify: kind === 'follows' && TRUE.test(cells[notify] ?? ''),
        hideBoosts: kind === 'follows' && isFalse(cells[option]),
        keepNotifications: kind === 'mutes' && isFalse(cells[option]),
      }));
    });
  if (rows.length > ROWS_MAX) {
    throw tooManyRows();
  }
  return rows;
}
