/** Finds the people in a list from a spreadsheet or a mail program. The host decides which rows are valid. */

import { parseCsv, wordsOf } from '../../base/csv.js';
import { bytes } from '../../base/text.js';
import { t } from '../../i18n/translate.js';

/**
 * @typedef {import('../../base/csv.js').CsvRecord} CsvRecord
 * @typedef {{name: string, displayName?: string}} Group
 * @typedef {'address' | 'firstName' | 'name' | 'group' | 'language'} Role
 * @typedef {{address: string, name: string, groups: string[], language: string, evenIfFormerMember?: boolean}} Invitee
 * @typedef {{line: number, invitee: Invitee, unknownLanguage?: string}} Row
 * @typedef {{index: number, heading: string, sample: string, role?: Role}} Column
 * @typedef {{topic: Exclude<Role, 'firstName'>, columns: Column[], suggested: number[]}} Question
 * @typedef {Partial<Record<Question['topic'], number[]>> & {fillsGaps?: boolean}} Answers the indexes of chosen columns
 * @typedef {object} ClassList
 * @property {Row[]} rows
 * @property {string[]} ignored the columns that were not understood
 * @property {Question[]} questions
 * @property {boolean} hasGaps whether rows lack a group below one that has it, as merged cells leave them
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
const LIST_SEPARATOR = / ?[,;،/+] ?/;
const GROUP =
  / (groupe?s?|class(es?)?|gruppen?|klassen?|grupos?|clase|curso|gru[pb]u?|s[ıi]n[ıi]f[ıi]?|(ال)?(مجموعة|صف|فصل)) /;
/** A "tutor" alone may be a parent, and a "tutor group" is a class. */
const TEACHER =
  /teacher|(class|form|group) tutor|lehr(er|kr|person)|leit(ung|er)|enseignant|profess?(eu|o)r|ma[iî]tre|titulaire|institut(eur|rice)|maestr[oa]|docente|tutora? del? (la )?(clase|curso|grupo)|öğretmen|معلم|مدرّ?س(?!ة)|مربي|أستاذ/;
/** The first match counts, so "Group name" is a group. @type {[Role, RegExp][]} */
const HEADINGS = [
  ['address', / (e?mails?|e?mail(adresse|address)|courriel|correo|e ?posta|(ال)?بريد) /],
  ['group', GROUP],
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

/** Holds for "Class" and "Group name", and for a column without a heading. @param {string} heading */
const isPlainGroup = heading =>
  !/\d/.test(heading) &&
  wordsOf(fold(heading))
    .split(' ')
    .every(word => GROUP.test(` ${word} `) || /^(|s|name|nom|nombre|del?|du|la|ad[ıi]|اسم)$/.test(word));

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

/** Finds a language by a tag such as `de_AT`, or by its name in any of these languages. @param {string[]} tags */
function languageFinder(tags) {
  const byName = new Map(
    tags
      .map(tag => new Intl.DisplayNames(tag, { type: 'language' }))
      .flatMap(names => tags.map(tag => /** @type {const} */ ([fold(names.of(tag) ?? tag), tag]))),
  );
  return (text = '') => byName.get(fold(text)) ?? tags.find(tag => tag === fold(text).split(/[-_]/)[0]);
}

/** Finds the row with the most headings above the first address. @param {CsvRecord[]} above */
function findHeader(above) {
  const counts = above.map(({ cells }) => cells.filter(roleOf).length);
  const most = Math.max(1, ...counts);
  return above[counts.lastIndexOf(most)];
}

/**
 * Returns the role that each column could have. A column about the teacher has none, unless all addresses are teachers'.
 *
 * @param {string[][]} columns
 * @param {string[]} headings
 * @returns {(Role | undefined)[]}
 */
function rolesByHeading(columns, headings) {
  const withAddresses = columns.map(cells => cells.some(hasAddress));
  const teachers = columns.map((_, i) => TEACHER.test(wordsOf(fold(headings[i] ?? ''))));
  const listsTeachers = withAddresses.every((has, i) => !has || teachers[i]);
  const roles = columns.map((_, i) => roleOf(headings[i]));
  const isNamed = roles.some((role, i) => role === 'address' && withAddresses[i] && (listsTeachers || !teachers[i]));
  return roles.map((role, i) => {
    if ((!columns[i].length && role !== 'group') || (teachers[i] && !listsTeachers)) {
      return undefined;
    }
    if (withAddresses[i]) {
      return role === 'address' || !isNamed || !headings[i] ? 'address' : undefined;
    }
    return role === 'address' || (role === 'group' && teachers[i]) ? undefined : role;
  });
}

/** Groups have digits or repeat, and language tags are in lower case. @param {string[]} cells */
const areNames = cells => cells.every(cell => /^[^\p{Ll}\d]\D*$/u.test(cell)) && new Set(cells).size > cells.length / 2;

/** @param {string[][]} columns @param {(text: string) => unknown} isGroup @returns {(Role | undefined)[]} */
function rolesByPosition(columns, isGroup) {
  const groups = columns.map(cells => cells.filter(isGroup).length > cells.length / 2);
  /** @type {Role[]} */
  const rest = groups.includes(true) ? ['name', 'language'] : ['name', 'group', 'language'];
  if (columns.some(cells => cells.length && cells.every(cell => mailboxes(cell)[0]?.name))) {
    rest.shift();
  }
  const firstAddress = columns.findIndex(cells => cells.some(hasAddress));
  return columns.map((cells, i) => {
    if (cells.some(hasAddress)) {
      return 'address';
    }
    // In "Berg, Anna, anna@example.org", the second column continues the name.
    if (i < firstAddress && rest[0] !== 'name' && !groups[i] && areNames(cells)) {
      return 'firstName';
    }
    const isNumbering = i === 0 && cells.every(cell => /^\d+\.?$/.test(cell));
    return groups[i] ? 'group' : cells.length && !isNumbering ? rest.shift() : undefined;
  });
}

/** Separates the header from the rows, and gives each column its possible role. @param {string} text @param {(text: string) => unknown} isGroup */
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
    columns: columns.map((cells, index) => ({
      index,
      heading: header?.cells[index] ?? '',
      sample: cells[0]?.slice(0, CELL_CHARS_MAX) ?? '',
      role: roles[index],
    })),
    body: records.filter(({ line, cells }) => !header || (line > header.line && cells.join() !== header.cells.join())),
  };
}

/**
 * Asks wherever several columns could have one role. It also asks about a group such as "Previous class", whose heading
 * says more than its role. A wrong group would read another class's posts, so none is chosen in advance.
 *
 * @param {Column[]} columns
 * @returns {Question[]}
 */
function questionsAbout(columns) {
  /** @type {[Question['topic'], Role[]][]} */
  const topics = [
    ['address', ['address']],
    ['group', ['group']],
    ['name', ['firstName', 'name']],
    ['language', ['language']],
  ];
  // Pasted recipients also split into columns.
  const isTable = columns.some(({ heading, role }) => heading || (role && role !== 'address'));
  return topics.flatMap(([topic, roles]) => {
    const candidates = columns.filter(({ role }) => role && roles.includes(role));
    const isFirst = (/** @type {Column} */ column) => column === candidates.find(({ role }) => role === column.role);
    const isQualified = topic === 'group' && candidates.some(({ heading }) => !isPlainGroup(heading));
    const suggested = topic === 'group' ? [] : candidates.filter(column => topic === 'address' || isFirst(column));
    return isTable && (isQualified || !candidates.every(isFirst))
      ? [{ topic, columns: candidates, suggested: suggested.map(({ index }) => index) }]
      : [];
  });
}

/**
 * Returns a row for each address, and for each line that lacks one. Throws an error for the reader if there are no
 * addresses, or too many.
 *
 * @param {string} text
 * @param {Group[]} groups
 * @param {string[]} languages the tags of the shipped languages
 * @param {Answers} [answers] to the questions of an earlier call
 * @returns {ClassList}
 */
export function readClassList(text, groups, languages, answers = {}) {
  const findGroup = groupFinder(groups);
  const findLanguage = languageFinder(languages);
  const { columns, body } = readTable(text, findGroup);
  const questions = questionsAbout(columns);
  const roles = columns.map(({ index, role }) => {
    const question = questions.find(({ columns }) => columns.some(column => column.index === index));
    return !question || (answers[question.topic] ?? question.suggested).includes(index) ? role : undefined;
  });
  /** @type {string[]} */
  let groupsAbove = [];
  let hasGaps = false;
  const rows = body.flatMap(({ line, cells }) => {
    const all = (/** @type {Role} */ role) => cells.filter((cell, i) => cell && roles[i] === role);
    const cut = (/** @type {Role} */ role) => all(role).map(cell => cell.slice(0, CELL_CHARS_MAX));
    const ownGroups = cut('group')
      .flatMap(cell => (findGroup(cell) ? [cell] : cell.split(LIST_SEPARATOR).filter(Boolean)))
      .map(group => findGroup(group) ?? group);
    hasGaps ||= !ownGroups.length && groupsAbove.length > 0 && all('address').length > 0;
    groupsAbove = ownGroups.length ? ownGroups : groupsAbove;
    const language = cut('language')
      .flatMap(cell => cell.split(LIST_SEPARATOR))
      .map(findLanguage)
      .find(Boolean);
    const shared = { groups: answers.fillsGaps ? groupsAbove : ownGroups, language: language ?? '' };
    const rowName = [...cut('firstName'), ...cut('name')].join(' ');
    return (all('address').length ? all('address') : [''])
      .flatMap(cell => (mailboxes(cell).length ? mailboxes(cell) : [{ name: '', address: cell }]))
      .map(({ name, address }) => ({
        line,
        invitee: { address: address.slice(0, CELL_CHARS_MAX), name: name || rowName, ...shared },
        unknownLanguage: language ? undefined : cut('language')[0],
      }));
  });
  if (rows.length > ROWS_MAX) {
    throw new Error(t('This list has more than {limit} rows. Split it into smaller lists.', { limit: ROWS_MAX }));
  }
  const ignored = columns.filter(({ role, sample }) => sample && !role);
  return { rows, ignored: ignored.map(({ heading, index }) => heading || `${index + 1}`), questions, hasGaps };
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
