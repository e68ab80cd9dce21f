/** Shows the answers of a whole series: people by dates, with totals. */
import { formatNumber, inputTime } from '../../base/text.js';
import { locale, t } from '../../i18n/translate.js';
import { groupNamed, groupsKnown, titleOf } from '../../store/groups.js';
import { getSeries, seriesAddress } from '../../store/series.js';
import { choicesOf, hasId } from '../../store/sheet.js';
import { pages, path } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { h } from '../../widgets/dom.js';
import { save } from '../../widgets/download.js';
import { groupAddress } from '../../widgets/group.js';
import { showingLoaded } from '../../widgets/loaded.js';
import { handle } from '../../widgets/person.js';
import { enteredText, personName } from '../sheet/buttons.js';
import { cell, encodeCsv } from '../sheet/files.js';

/** @typedef {import('../../store/sheet.js').Answer} Answer */
/** @typedef {import('../../store/series.js').SeriesDate} SeriesDate */
/** @typedef {{date: SeriesDate, answers: Answer[], away: Answer[]}} Column */
/** @typedef {{options: string[], notes: string[], placed: string[], isAway?: boolean}} Cell `placed` lacks the options for which the person waits */
/** @typedef {{user: string, name: string, cells: (Cell | undefined)[]}} Row */
/** @typedef {Awaited<ReturnType<typeof loadTable>>} Table */

/** Joins the pages of each date, and orders the dates by their start. @param {string} id */
async function loadColumns(id) {
  /** @type {Map<number, Column>} */
  const columns = new Map();
  let seesNames = false;
  for await (const page of pages(`${seriesAddress(id)}/answers`, {}, 0)) {
    seesNames = Boolean(page.seesNames);
    for (const { date, answers = [], away = [] } of page.columns ?? []) {
      const before = columns.get(date.number ?? 0) ?? { answers: [], away: [] };
      columns.set(date.number ?? 0, {
        date,
        answers: [...before.answers, ...answers],
        away: [...before.away, ...away],
      });
    }
  }
  const startOf = (/** @type {Column} */ { date }) => Date.parse(date.event.startTime);
  return { seesNames, columns: [...columns.values()].sort((a, b) => startOf(a) - startOf(b)) };
}

/** A person without a choice is away. @param {SeriesDate} date @param {Answer} answer @param {import('../../store/sheet.js').Person} person @returns {Cell} */
function cellOf({ options }, { by }, person) {
  const texts = (/** @type {number[]} */ positions) => positions.map(position => options[position]?.text ?? '');
  const notes = [person.waiting?.length ? t('Waiting list') : '', enteredText(by)].filter(Boolean);
  const chosen = texts(choicesOf(person));
  return {
    options: chosen.length ? chosen : [t('Away')],
    notes,
    placed: texts(person.choices ?? []),
    isAway: !chosen.length,
  };
}

/** Returns a row for each person. An answer replaces an absence. @param {Column[]} columns */
function rowsOf(columns) {
  /** @type {Map<string, Row>} */
  const rows = new Map();
  columns.forEach(({ date, answers, away }, at) => {
    // An answer that changed while the pages loaded comes twice.
    for (const answer of [...away, ...new Map(answers.map(it => [it.user, it])).values()]) {
      for (const person of answer.people ?? []) {
        const { user, displayName } = answer;
        const key = `${user} ${hasId(person) ? person.id : ''}`;
        const name = hasId(person) ? personName(person) : displayName || user;
        const row = rows.get(key) ?? { user, name, cells: columns.map(() => undefined) };
        row.cells[at] = cellOf(date, answer, person);
        rows.set(key, row);
      }
    }
  });
  return [...rows.values()].sort((a, b) => a.name.localeCompare(b.name, locale) || a.user.localeCompare(b.user));
}

/** Each total has a number for each date and for each row. Dates that do not take place count for nobody. @param {string} id */
async function loadTable(id) {
  const { columns, seesNames } = await loadColumns(id);
  const dates = columns.map(({ date }) => date);
  const rows = rowsOf(columns);
  const byRow = (/** @type {(cell: Cell) => unknown} */ test) =>
    rows.map(({ cells }) => cells.filter((it, at) => it && !dates[at].skipped && test(it)).length);
  const isPosted = (/** @type {SeriesDate} */ { index, skipped }) => Number(index) > 0 && !skipped;
  const texts = new Set(dates.filter(isPosted).flatMap(({ options }) => options.map(({ text }) => text)));
  const totals = [...texts].map(text => ({
    text,
    byDate: dates.map(date => {
      const option = isPosted(date) && date.options.find(it => it.text === text);
      return option ? (option.voteCount ?? 0) : undefined;
    }),
    byRow: byRow(({ placed }) => placed.includes(text)),
  }));
  // Hosts do not count the absences of people whom the reader may not see.
  const away = dates.map(({ skipped }, at) =>
    skipped || !seesNames ? undefined : rows.filter(({ cells }) => cells[at]?.isAway).length,
  );
  totals.push({ text: t('Away'), byDate: away, byRow: byRow(({ isAway }) => isAway) });
  return { dates, rows, totals, seesNames };
}

/** @param {SeriesDate} date */
const skippedText = ({ skipped, index }) => skipped && (Number(index) > 0 ? t('event|Cancelled') : t('Skipped'));

/** @param {Table} table */
function csvOfTable({ dates, rows, totals }) {
  const joined = (/** @type {unknown[]} */ parts) => cell(parts.filter(Boolean).join(' · '));
  return encodeCsv([
    [
      ...[t('Name'), t('Username')].map(cell),
      ...dates.map(date => joined([inputTime(date.event.startTime).replace('T', ' '), skippedText(date)])),
      ...totals.map(({ text }) => cell(text)),
    ],
    ...rows.map(({ name, user, cells }, at) => [
      ...[name, user].map(cell),
      ...cells.map(it => it && joined([...it.options, ...it.notes])),
      ...totals.map(({ byRow }) => byRow[at]),
    ]),
    ...totals.map(({ text, byDate }) => [cell(text), cell(t('Total')), ...byDate]),
  ]);
}

/** @param {SeriesDate} date */
function dateHeading(date) {
  const { index, skipped, event } = date;
  const start = new Date(event.startTime);
  const day = start.toLocaleDateString(locale, { day: 'numeric', month: 'short' });
  const clock = start.toLocaleString(locale, { weekday: 'short', hour: 'numeric', minute: '2-digit' });
  const time = h(skipped ? 's' : 'span', {}, h('time', { datetime: event.startTime }, day));
  const link = Number(index) > 0 ? h('a', { href: path`/posts/${index}` }, time) : time;
  const look = { scope: 'col', 'data-coming': start.getTime() > Date.now() };
  return h('th', look, link, h('small', {}, skippedText(date) || clock));
}

/** @param {Table} table @param {string} title */
function tableElement({ dates, rows, totals }, title) {
  const number = (/** @type {number | undefined} */ count) =>
    h('td', { class: 'total' }, count !== undefined && formatNumber(count));
  const totalHeading = (/** @type {string} */ scope, /** @type {string} */ text) =>
    h('th', { scope, class: 'total' }, h('bdi', {}, text), h('small', {}, t('Total')));
  /** @param {Cell | undefined} it @param {number} at */
  const answer = (it, at) =>
    h(
      'td',
      { class: dates[at].skipped ? 'skipped' : it?.isAway && 'absent' },
      it && [h('bdi', {}, it.options.join(' · ')), ...it.notes.map(note => h('small', {}, note))],
    );
  const head = [dates.map(dateHeading), totals.map(({ text }) => totalHeading('col', text))];
  const body = rows.map(({ name, user, cells }, at) =>
    h(
      'tr',
      {},
      h('th', { scope: 'row' }, h('bdi', {}, name), h('small', {}, handle(user))),
      cells.map(answer),
      totals.map(({ byRow }) => number(byRow[at])),
    ),
  );
  const foot = totals.map(({ text, byDate }) =>
    h('tr', {}, totalHeading('row', text), byDate.map(number), h('td', { class: 'total', colspan: totals.length })),
  );
  const table = h(
    'table',
    {},
    h('thead', {}, h('tr', {}, h('th', { scope: 'col' }, t('Name')), ...head)),
    h('tbody', {}, body),
    h('tfoot', {}, foot),
  );
  return h('div', { class: 'series-table', role: 'region', 'aria-label': title, tabindex: '0' }, table);
}

/** @param {{id: string}} asked @returns {Promise<import('../../shell/routes.js').View>} */
export async function tableView({ id }) {
  /** @param {Table} table */
  function render(table) {
    const download = () => save(new File([csvOfTable(table)], 'series.csv', { type: 'text/csv' }));
    return [
      !table.seesNames && h('p', { class: 'notice' }, t('You see only your own answers, and the totals of everybody.')),
      tableElement(table, t('Table of answers')),
      h('div', { class: 'buttons start' }, actionButton('save-csv', t('Save as CSV'), download)),
    ];
  }
  const [{ title, group }, content] = await Promise.all([
    getSeries(id),
    showingLoaded(h('div', { class: 'series-answers' }), () => loadTable(id), render),
    groupsKnown(),
  ]);
  const heading = title || t('Table of answers');
  const events = h('a', { href: `${groupAddress(group)}?show=events` }, h('bdi', {}, titleOf(groupNamed(group))));
  const header = h('div', { class: 'upcoming-title' }, h('h1', { tabindex: '-1', dir: 'auto' }, heading), events);
  const shown = () => content.querySelector('[data-coming]')?.scrollIntoView({ block: 'nearest', inline: 'center' });
  return { title: heading, group, passing: true, shown, element: h('div', {}, header, content) };
}
