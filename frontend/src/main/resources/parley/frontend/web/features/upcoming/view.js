/** Lists the open sign-up sheets and coming events of the reader, or of one group, and lets her answer them. */
import { reportFault } from '../../base/async.js';
import { changed, follow, onChange } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { learnPoll } from '../../store/ballot.js';
import { groupsKnown } from '../../store/groups.js';
import { isGone, loadPosts, polls } from '../../store/posts.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, knownAt, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, setRows, showing } from '../../widgets/dom.js';
import { calendarParts } from './calendar.js';
import { newestSheet, noteUpcoming } from './link.js';
import { outlineOf, row } from './row.js';

const RELOAD_MS = 10_000;

/** @typedef {import('./row.js').Entry} Entry */
/** @typedef {{entries: Entry[], incomplete?: boolean}} Page */

/** A date that is not posted yet has no index. @param {Entry} entry */
const isMissing = ({ index, author }) => Number(index) > 0 && (isGone({ index, author, at: 0 }) || !polls.get(index));

/** Loads a list, and leaves its sheets to the store. @param {{group?: string, past?: boolean}} filter @returns {Promise<Page>} */
async function loadPage(filter) {
  const address = path`/v1/users/${me()}/upcoming` + query({ withSeries: true, withPolls: true, ...filter });
  const [page] = await Promise.all([call('GET', address), groupsKnown()]);
  /** @type {Entry[]} */
  const entries = page.entries ?? [];
  if (!filter.group) {
    noteUpcoming(entries.length > 0, knownAt(page));
  }
  for (const { index, poll } of entries.filter(({ poll }) => poll)) {
    learnPoll(index, poll, knownAt(page));
  }
  await loadPosts(entries.filter(isMissing).map(({ index }) => index)); // the reader may have regained her access
  return { ...page, entries: entries.filter(({ group }) => !filter.group || group === filter.group) };
}

/** @param {() => Page} page @param {boolean} inGroup */
function rowList(page, inGroup) {
  const list = h('div', { class: 'list' });
  const select = () => page().entries.flatMap(entry => (isMissing(entry) ? [] : [outlineOf(entry)]));
  return follow(list, select, outlines => {
    setRows(list, outlines, outline => row(outline, inGroup));
    list.hidden = !outlines.length;
  });
}

/** Creates a list that keeps itself up to date. @param {string} [group] */
async function liveList(group) {
  let loading = loadPage({ group });
  let page = await loading;
  const nothing = group
    ? t('This group has no coming events.')
    : t('Open sign-ups and coming events of your groups appear here.');
  const notices = showing(
    h('div'),
    () => [page.entries.every(isMissing) && nothing, page.incomplete && t('Older sign-ups may be missing here.')],
    texts => texts.map(text => text && h('p', { class: 'notice' }, text)),
  );
  const list = rowList(() => page, Boolean(group));
  const element = h('div', {}, list, notices);

  /** @type {string | undefined} a new sheet. Hosts list it a moment after its post, so one reload may be too early */
  let awaited;
  const reloadIfMissing = () => awaited && !page.entries.some(({ index }) => index === awaited) && job.soon();

  /** Resolves with whether a listed sheet has changed. A new one alone does not make the list active. */
  async function reload() {
    const { entries } = page;
    const sheets = () => JSON.stringify(entries.map(({ index }) => polls.get(index)?.options));
    const before = sheets();
    loading = loadPage({ group });
    page = await loading;
    reloadIfMissing();
    awaited = undefined;
    changed();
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
  return element;
}

export async function upcomingView() {
  const [list, { button, section }] = await Promise.all([liveList(), calendarParts()]);
  const title = t('Upcoming');
  const header = h('div', { class: 'upcoming-title' }, h('h1', { tabindex: '-1' }, title), button);
  return { title, passing: true, element: h('div', {}, header, list, section) };
}

/** Creates the Events tab of a group. @param {string} group */
export async function eventsPart(group) {
  const [list, past] = await Promise.all([liveList(group), loadPage({ group, past: true })]);
  const rows = rowList(() => past, true);
  const section = h('section', { class: 'past-events' }, h('h2', {}, t('Past events')), rows);
  return { content: [list, past.entries.length > 0 && section] };
}
