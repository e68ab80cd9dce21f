/** Lists the open sign-up sheets and coming events of the reader, or of one group, and lets her answer them. */
import { reportFault } from '../../base/async.js';
import { catchUp, changed, follow, onChange } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { learnPoll } from '../../store/ballot.js';
import { groupsKnown } from '../../store/groups.js';
import { inbox } from '../../store/inbox.js';
import { isGone, loadPosts, polls } from '../../store/posts.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, knownAt, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, setRows, showing, shownIf } from '../../widgets/dom.js';
import { editAbsences } from '../sheet/away.js';
import { calendarParts } from './calendar.js';
import { newestSheet, noteUpcoming } from './link.js';
import { outlineOf, row } from './row.js';
import { seriesSection } from './series.js';

const RELOAD_MS = 10_000;
const FIRST_ROWS = 20;
/** Each reload reads all rows, so further ones replace these. */
const ROWS_MAX = 160;

/** @typedef {import('./row.js').Entry} Entry */
/** @typedef {{entries: Entry[], incomplete?: boolean, nextPageToken?: string}} Page */
/** @typedef {{group?: string, past?: boolean}} Filter */

/** A date that is not posted yet has no index. @param {Entry} entry */
const isMissing = ({ index, author }) => Number(index) > 0 && (isGone({ index, author, at: 0 }) || !polls.get(index));

/** Loads a list, and leaves its sheets to the store. @param {Filter & {pageSize: number, pageToken?: string}} filter @returns {Promise<Page>} */
async function loadPage(filter) {
  const address = path`/v1/users/${me()}/upcoming` + query({ withSeries: true, withPolls: true, ...filter });
  const [page] = await Promise.all([call('GET', address), groupsKnown()]);
  /** @type {Entry[]} */
  const entries = page.entries ?? [];
  if (!(filter.group || filter.pageToken)) {
    noteUpcoming(Boolean(entries.length || page.nextPageToken), knownAt(page));
  }
  for (const { index, poll } of entries.filter(({ poll }) => poll)) {
    learnPoll(index, poll, knownAt(page));
  }
  await loadPosts(entries.filter(isMissing).map(({ index }) => index)); // the reader may have regained her access
  return { ...page, entries: entries.filter(({ group }) => !filter.group || group === filter.group) };
}

/** Loads so many entries, also if hosts send shorter pages. @param {Filter} filter @param {number} count @param {string} [pageToken] @returns {Promise<Page>} */
async function loadRows(filter, count, pageToken) {
  const page = await loadPage({ ...filter, pageSize: count, pageToken });
  if (!page.nextPageToken || page.entries.length >= count) {
    return page;
  }
  const rest = await loadRows(filter, count - page.entries.length, page.nextPageToken);
  return { ...rest, entries: [...page.entries, ...rest.entries] };
}

/** Creates a list that shows more rows on demand. Its `load` reads those rows again. @param {Filter} filter */
async function pagedList(filter) {
  /** @type {{count: number, from?: string}} */
  let range = { count: FIRST_ROWS };
  let page = await loadRows(filter, range.count);
  const list = h('div', { class: 'list' });

  async function load(wanted = range) {
    const began = range;
    const loaded = await loadRows(filter, wanted.count, wanted.from);
    // A reload must not undo a tap on "Show more".
    if (wanted !== began || range === began) {
      [range, page] = [wanted, loaded];
      changed();
    }
  }

  /** @param {typeof range} wanted */
  async function show(wanted) {
    const firstNew = wanted.from === range.from ? list.children.length : 0;
    await load(wanted);
    catchUp();
    (list.children[firstNew] ?? list.lastChild)?.focus();
  }
  const showMore = () =>
    show(range.count < ROWS_MAX ? { ...range, count: 2 * range.count } : { ...range, from: page.nextPageToken });
  const more = actionButton('more-events', t('Show more'), showMore);
  const back = actionButton('first-events', t('Back to the first dates'), () => show({ count: FIRST_ROWS }));
  const buttons = [shownIf(back, () => range.from), shownIf(more, () => page.nextPageToken)];
  const select = () => page.entries.flatMap(entry => (isMissing(entry) ? [] : [outlineOf(entry)]));
  follow(list, select, outlines => {
    setRows(list, outlines, outline => row(outline, Boolean(filter.group)));
    list.hidden = !outlines.length;
  });
  return { parts: [list, h('div', { class: 'buttons more-events' }, buttons)], page: () => page, load };
}

/** Creates a list that keeps itself up to date. @param {string} [group] */
async function liveList(group) {
  const { parts, page, load } = await pagedList({ group });
  let loading = Promise.resolve();
  const nothing = group
    ? t('This group has no coming events.')
    : t('Open sign-ups and coming events of your groups appear here.');
  const notices = showing(
    h('div'),
    () => [page().entries.every(isMissing) && nothing, page().incomplete && t('Older sign-ups may be missing here.')],
    texts => texts.map(text => text && h('p', { class: 'notice' }, text)),
  );
  const element = h('div', {}, parts, notices);

  /** @type {string | undefined} a new sheet. Hosts list it a moment after its post, so one reload may be too early */
  let awaited;
  const reloadIfMissing = () => awaited && !page().entries.some(({ index }) => index === awaited) && job.soon();

  /** Resolves with whether a listed sheet has changed. A new one alone does not make the list active. */
  async function reload() {
    const { entries } = page();
    const sheets = () => JSON.stringify(entries.map(({ index }) => polls.get(index)?.options));
    const before = sheets();
    loading = load();
    await loading;
    reloadIfMissing();
    awaited = undefined;
    return sheets() !== before;
  }

  const job = keepFresh(element, reload, { pauseMs: RELOAD_MS });
  /** @param {typeof newestSheet} sheet */
  async function expect(sheet) {
    await loading.catch(reportFault); // in its author's tabs, her write has begun a reload already
    awaited = !group || sheet.group === group ? sheet.index : awaited;
    reloadIfMissing();
  }
  onChange(element, () => newestSheet, expect);
  onChange(
    element,
    () => inbox.upcomingIndex,
    index => Number(index) && job.soon(),
  );
  return { element, page };
}

export async function upcomingView() {
  const [list, { button, section }] = await Promise.all([liveList(), calendarParts()]);
  const title = t('Upcoming');
  const away = shownIf(actionButton('absences', t('I’m away…'), editAbsences), () =>
    list.page().entries.some(it => it.seriesExists),
  );
  const buttons = h('div', { class: 'buttons start' }, away, button);
  const header = h('div', { class: 'upcoming-title' }, h('h1', { tabindex: '-1' }, title), buttons);
  return { title, passing: true, element: h('div', {}, header, list.element, section) };
}

/** Creates the Events tab of a group. @param {string} group */
export async function eventsPart(group) {
  const [list, series, past] = await Promise.all([
    liveList(group),
    seriesSection(group),
    pagedList({ group, past: true }),
  ]);
  const section = h('section', { class: 'past-events' }, h('h2', {}, t('Past events')), past.parts);
  return { content: [list.element, series, past.page().entries.length > 0 && section] };
}
