/** Lists the open sign-up sheets and coming events of the reader, or of one group, and lets her answer them. */
import { hear } from '../../base/events.js';
import { t } from '../../i18n/translate.js';
import { groupsKnown } from '../../store/groups.js';
import { keepFresh } from '../../store/scheduler.js';
import { SheetState } from '../../store/sheet.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { answerButtons } from '../sheet/buttons.js';
import { calendarParts } from './calendar.js';
import { noteUpcoming } from './link.js';
import { keyOf, row } from './row.js';

const RELOAD_MS = 10_000;
/** A sheet with more options is answered on its post. */
const BUTTONS_MAX = 6;

/** @typedef {import('./row.js').Entry} Entry */
/** @typedef {{entries?: Entry[], incomplete?: boolean}} Page */

/** @param {{group?: string, past?: boolean}} filter @returns {Promise<Page>} */
async function loadPage(filter) {
  const address = path`/v1/users/${me()}/upcoming`;
  const loading = call('GET', address + query({ withSeries: true, withPolls: true, ...filter }));
  /** @type {[Page, unknown]} */
  const [page] = await Promise.all([loading, groupsKnown()]);
  if (!filter.group) {
    noteUpcoming(Boolean(page.entries?.length));
  }
  return { ...page, entries: page.entries?.filter(({ group }) => !filter.group || group === filter.group) };
}

/** Creates a list that keeps itself up to date. Only rows that change are drawn again. @param {string} [group] */
async function liveList(group) {
  const list = h('div', { class: 'list' });
  const nothing = h(
    'p',
    { class: 'notice' },
    group ? t('This group has no coming events.') : t('Open sign-ups and coming events of your groups appear here.'),
  );
  const incomplete = h('p', { class: 'notice' }, t('Older sign-ups may be missing here.'));
  const element = h('div', {}, list, nothing, incomplete);
  /** @type {Map<string, {json: string, element: HTMLElement}>} */
  let rows = new Map();
  /** @type {Map<string, {state: SheetState, element: HTMLElement}>} they outlast their rows, with their errors */
  const answers = new Map();
  /** Counts reloads and answers, so that a slow response cannot replace later news. */
  let version = 0;

  /** @param {Entry} entry */
  function buttonsOf({ index, poll, cancelled }) {
    if (!(index && poll) || poll.multiple || poll.ended || cancelled || poll.options.length > BUTTONS_MAX) {
      return undefined;
    }
    if (!answers.has(index)) {
      const state = new SheetState(index, poll);
      const { element, draw } = answerButtons(state, reload);
      state.onchange = () => {
        version++;
        draw();
      };
      answers.set(index, { state, element });
    }
    const { state, element } = /** @type {{state: SheetState, element: HTMLElement}} */ (answers.get(index));
    state.poll = poll;
    state.onchange();
    return element;
  }

  /** Returns whether anything has changed. @param {Page} page */
  function draw({ entries = [], ...page }) {
    const focused = /** @type {HTMLElement | null} */ (
      list.contains(document.activeElement) ? document.activeElement : null
    );
    const focusedKey = focused?.closest('article')?.dataset.upcoming ?? '';
    const previous = rows;
    rows = new Map();
    for (const entry of entries) {
      const json = JSON.stringify(entry);
      const old = previous.get(keyOf(entry));
      const create = () => row(entry, { inGroup: Boolean(group), onchange: reload, buttons: buttonsOf(entry) });
      rows.set(keyOf(entry), old?.json === json ? old : { json, element: create() });
    }
    const elements = [...rows.values()].map(it => it.element);
    const isChanged = elements.length !== previous.size || elements.some((it, i) => it !== list.children[i]);
    if (isChanged) {
      list.replaceChildren(...elements);
      const successor = rows.get(focusedKey)?.element ?? /** @type {HTMLElement} */ (document.querySelector('main h1'));
      (focused?.isConnected ? focused : focused && successor)?.focus({ preventScroll: true });
    }
    list.hidden = !entries.length;
    nothing.hidden = !list.hidden;
    incomplete.hidden = !page.incomplete;
    return isChanged;
  }

  async function reload() {
    const asked = ++version;
    const page = await loadPage({ group }).catch(() => undefined); // the page's header shows connection problems
    const isCurrent = asked === version && ![...answers.values()].some(({ state }) => state.isSending);
    return Boolean(page && isCurrent && draw(page));
  }

  draw(await loadPage({ group }));
  const job = keepFresh(element, reload, { pauseMs: RELOAD_MS });
  return { element, end: hear({ live: ({ detail }) => detail.post?.poll?.sheet && job.soon() }) };
}

export async function upcomingView() {
  const [{ element: list, end }, { button, section }] = await Promise.all([liveList(), calendarParts()]);
  const title = t('Upcoming');
  const header = h('div', { class: 'upcoming-title' }, h('h1', { tabindex: '-1' }, title), button);
  return { title, passing: true, element: h('div', {}, header, list, section), end };
}

/** Creates the Events tab of a group. @param {string} group */
export async function eventsPart(group) {
  const { entries = [] } = await loadPage({ group, past: true });
  const { element, end } = await liveList(group);
  const past = entries.map(entry => row(entry, { inGroup: true, onchange() {} }));
  const section = h(
    'section',
    { class: 'past-events' },
    h('h2', {}, t('Past events')),
    h('div', { class: 'list' }, past),
  );
  return { content: [element, past.length > 0 && section], end };
}
