/** Finds the people in a list from a spreadsheet or a mail program. The host decides which rows are valid. */
import { t } from '../i18n/translate.js';
import { parseCsv, wordsOf } from '../my-data/csv.js';
import { bytes } from '../text.js';

/**
 * @typedef {import('../my-data/csv.js').CsvRecord} CsvRecord
 * @typedef {{name: string, displayName?: string}} Group
 * @typedef {'address' | 'firstName' | 'name' | 'group' | 'language'} Role
 * @typedef {{address: string, name: string, groups: string[], language: string}} Invitee
 * @typedef {{line: number, invitee: Invitee}} Row
 */

const ROWS_MAX = 1_000;
/** About 150 rows, which a host handles well before the page would repeat the call. */
const BATCH_BYTES_MAX = 20_000;
/** Longer cells are invalid anyway, and could make the request too large. */
const CELL_CHARS_MAX = 300;
/** The comma comes last, because it also occurs in `Berg, Anna <anna@example.org>`. */
const SEPARATORS = ['\t', ';', '|', ','];
const BARE = '[^\\s,;|<>"@]+@[^\\s,;|<>"@/]+';
const MAILBOX = new RegExp(`(?:("[^"]*"|[^;|\\t<>"@]*|${BARE}) ?< ?(${BARE}) ?>|(${BARE}))(?:[ ,;/]+|$)`, 'gy');
/** The first match counts, so "Group name" is a group. @type {[Role, RegExp][]} */
const HEADINGS = [
  ['address', / (e?mails?|e?mail(adresse|address)|courriel|correo|e ?posta|(ال)?بريد) /],
  ['group', / (groupe?s?|class(es?)?|gruppen?|klassen?|grupos?|clase|curso|grup|s[ıi]n[ıi]f|(ال)?(مجموعة|صف|فصل)) /],
  ['language', / (language|locale|sprache|langue|idioma|dil|(ال)?لغة) /],
  ['firstName', / ((first|given) ?name|vorname|prénom|nombre|ad[ıi]?|الاسم الأول) /],
  ['name', / ((sur|last|full|nach|familien)?name|family|familie|nom|apellidos?|soyad[ıi]?|isim|(ال)?اسم) /],
];

/** @param {string} text */
const fold = text => text.replaceAll('İ', 'i').toLowerCase();

/** @param {string} text */
const oneLine = text => text.replace(/[\s\p{Cc}]+/gu, ' ').trim();

const hasAddress = (cell = '') => cell.indexOf('@') > 0;

/** A mistyped address, such as `anna.mail.org`, is no heading. */
const roleOf = (cell = '') =>
  /@|\w\.\w/.test(cell) ? undefined : HEADINGS.find(([, words]) => words.test(wordsOf(fold(cell))))?.[0];

/** Returns nothing unless the whole cell consists of addresses, each with or without a name. @param {string} cell */
function mailboxes(cell) {
  const found = [...cell.matchAll(MAILBOX)];
  return (found.map(([all]) => all).join('') === cell ? found : []).map(([, name = '', inBrackets, bare]) => ({
    name: name.trim().replace(/^(["'])(.*)\1$/, '$2'),
    address: (inBrackets ?? bare).replace(/^'(.*)'$/, '$1').replace(/^mailto:/i, ''),
  }));
}

/** Any member can copy a group's display name, so an ambiguous one finds nothing. @param {Group[]} groups */
function groupFinder(groups) {
  /** @type {Map<string, string | undefined>} */
  const names = new Map();
  for (const { name, displayName } of groups) {
    const title = fold(displayName || name);
    names.set(title, names.has(title) ? undefined : name);
  }
  for (const { name } of groups) {
    names.set(fold(name), name).set(`@${fold(name)}`, name);
  }
  return (text = '') => names.get(fold(text));
}

/** Maps the names of languages, in each of these languages, to their tags. @param {string[]} tags */
const languageTags = tags =>
  new Map(
    tags
      .map(tag => new Intl.DisplayNames(tag, { type: 'language' }))
      .flatMap(names => tags.map(tag => /** @type {const} */ ([fold(names.of(tag) ?? tag), tag]))),
  );

/** Finds the row with the most headings above the first address. @param {CsvRecord[]} above */
function findHeader(above) {
  const counts = above.map(({ cells }) => cells.filter(roleOf).length);
  const most = Math.max(1, ...counts);
  return above[counts.lastIndexOf(most)];
}

/** @param {string[][]} columns @param {string[]} headings @returns {(Role | undefined)[]} */
function rolesByHeading(columns, headings) {
  const roles = columns.map((_, i) => roleOf(headings[i]));
  const withAddresses = columns.map(cells => cells.some(hasAddress));
  const isNamed = roles.some((role, i) => role === 'address' && withAddresses[i]);
  return roles.map((role, i) => {
    if (withAddresses[i] && (role === 'address' || !isNamed || !headings[i])) {
      return 'address';
    }
    return role === 'group' || (role !== 'address' && roles.indexOf(role) === i) ? role : undefined;
  });
}

/** @param {string[][]} columns @param {(text: string) => unknown} isGroup @returns {(Role | undefined)[]} */
function rolesByPosition(columns, isGroup) {
  const groups = columns.findIndex(cells => cells.filter(isGroup).length > cells.length / 2);
  /** @type {Role[]} */
  const rest = groups < 0 ? ['name', 'group', 'language'] : ['name', 'language'];
  if (columns.some(cells => cells.length && cells.every(cell => mailboxes(cell)[0]?.name))) {
    rest.shift();
  }
  return columns.map((cells, i) => {
    if (cells.some(hasAddress)) {
      return 'address';
    }
    const isNumbering = i === 0 && cells.every(cell => /^\d+\.?$/.test(cell));
    return i === groups ? 'group' : cells.length && !isNumbering ? rest.shift() : undefined;
  });
}

/** Separates the header from the rows, and gives each column its role. @param {string} text @param {(text: string) => unknown} isGroup */
function readTable(text, isGroup) {
  const rate = (/** @type {string[]} */ cells) =>
    cells.some(hasAddress) ? 2 * Number(cells.some(cell => mailboxes(cell).length)) : cells.filter(roleOf).length;
  const records = parseCsv(text, rate, SEPARATORS).map(({ line, cells }) => ({ line, cells: cells.map(oneLine) }));
  const people = records.filter(({ cells }) => cells.some(hasAddress));
  if (!people.length) {
    throw new Error(t('This list has no email addresses.'));
  }
  /** @type {string[][]} */
  const columns = [];
  for (const { cells } of people) {
    cells.forEach((cell, i) => {
      columns[i] ??= [];
      columns[i].push(...(cell ? [cell] : []));
    });
  }
  // Neither a title, such as "Class 4b", nor a family without an address has a heading above the addresses.
  const isHeader = (/** @type {CsvRecord} */ { cells }) =>
    cells.some((cell, i) => cell && !/\w\.\w/.test(cell) && columns[i]?.some(hasAddress)) &&
    !cells.some(isGroup) &&
    (cells.filter(Boolean).length > 1 || columns.filter(column => column.length).length === 1);
  const header = findHeader(records.slice(0, records.indexOf(people[0])).filter(isHeader));
  const roles = header ? rolesByHeading(columns, header.cells) : rolesByPosition(columns, isGroup);
  return {
    roles,
    body: records.filter(({ line, cells }) => !header || (line > header.line && cells.join() !== header.cells.join())),
    ignored: columns.flatMap((cells, i) => (cells.length && !roles[i] ? [header?.cells[i] || `${i + 1}`] : [])),
  };
}

/**
 * Returns a row for each address, and for each line that lacks one. Throws an error for the reader if there are no
 * addresses, or too many.
 *
 * @param {string} text
 * @param {Group[]} groups
 * @param {string[]} languages the tags of the shipped languages
 * @returns {{rows: Row[], ignored: string[]}} `ignored` names the columns that were not understood
 */
export function readClassList(text, groups, languages) {
  const findGroup = groupFinder(groups);
  const tags = languageTags(languages);
  const { roles, body, ignored } = readTable(text, findGroup);
  const rows = body.flatMap(({ line, cells }) => {
    const all = (/** @type {Role} */ role) => cells.filter((cell, i) => cell && roles[i] === role);
    const cut = (/** @type {Role} */ role) => all(role).map(cell => cell.slice(0, CELL_CHARS_MAX));
    const [language = ''] = cut('language');
    const shared = {
      groups: cut('group')
        .flatMap(cell => (findGroup(cell) ? [cell] : cell.split(/ ?[,;،/+] ?/).filter(Boolean)))
        .map(group => findGroup(group) ?? group),
      language: tags.get(fold(language)) ?? language.replace('_', '-'),
    };
    const rowName = [...cut('firstName'), ...cut('name')].join(' ');
    return (all('address').length ? all('address') : [''])
      .flatMap(cell => (mailboxes(cell).length ? mailboxes(cell) : [{ name: '', address: cell }]))
      .map(({ name, address }) => ({
        line,
        invitee: { address: address.slice(0, CELL_CHARS_MAX), name: name || rowName, ...shared },
      }));
  });
  if (rows.length > ROWS_MAX) {
    throw new Error(t('This list has more than {limit} rows. Split it into smaller lists.', { limit: ROWS_MAX }));
  }
  return { rows, ignored };
}

/** Splits rows so that each part fits into a request. Rows with one address stay together. @param {Row[]} rows */
export function inBatches(rows) {
  /** @type {Map<string, Row[]>} */
  const byAddress = new Map();
  for (const row of rows) {
    const key = row.invitee.address.toLowerCase();
    byAddress.set(key, [...(byAddress.get(key) ?? []), row]);
  }
  /** @type {Row[][]} */
  const batches = [];
  let room = 0;
  // Each request makes its own invitations, so a class should not spread over many.
  const groupsOf = (/** @type {Row[]} */ same) => same.flatMap(row => row.invitee.groups).join();
  for (const same of [...byAddress.values()].sort((a, b) => groupsOf(a).localeCompare(groupsOf(b)))) {
    const size = bytes(JSON.stringify(same));
    if (size > room) {
      batches.push([]);
      room = BATCH_BYTES_MAX;
    }
    batches.at(-1)?.push(...same);
    room -= size;
  }
  return batches;
}
