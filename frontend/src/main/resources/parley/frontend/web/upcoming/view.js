/** Lists the reader's open sign-up sheets and coming events, with her answers. */
import { h, icon } from '../dom.js';
import { groupNamed, groupsKnown, titleOf } from '../group/memberships.js';
import { t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { keepFresh } from '../refresh/schedule.js';
import { me } from '../session.js';
import { eventLines } from '../sheet/event.js';
import { until } from '../text.js';
import { calendarSection } from './calendar.js';
import { noteUpcoming } from './link.js';

const RELOAD_MS = 10_000;

/**
 * @typedef {object} Entry
 * @property {string} index
 * @property {string} author
 * @property {string} endTime
 * @property {string} [group]
 * @property {string} [title]
 * @property {import('../sheet/event.js').SheetEvent} [event]
 * @property {boolean} [ended]
 * @property {boolean} [cancelled]
 * @property {boolean} [ownAnswerOutdated]
 * @property {string[]} [ownChoices]
 */

/** @typedef {{entries?: Entry[], incomplete?: boolean}} Page */

/** @param {Entry} entry */
function statusLines({ author, cancelled, ended, endTime, ownAnswerOutdated, ownChoices = [] }) {
  if (cancelled) {
    return h('p', { class: 'problem' }, h('strong', {}, t('event|Cancelled')));
  } else if (ownChoices.length) {
    return [
      h('p', {}, icon('check'), t('Your answer: {choices}', { choices: ownChoices.join(' · ') })),
      ownAnswerOutdated && h('p', { class: 'caution' }, t('Changed since you answered')),
    ];
  } else if (ended) {
    return h('p', { class: 'muted' }, t('Closed for answers'));
  }
  const time = until(endTime);
  return author === me()
    ? h('p', { class: 'muted' }, t('Open until {time}', { time }))
    : h('p', { class: 'caution' }, t('Not answered yet. Open until {time}', { time }));
}

/** @param {Entry} entry */
function row(entry) {
  const { index, author, group, title, event } = entry;
  return h(
    'article',
    { class: 'upcoming', 'data-upcoming': index, tabindex: '-1' },
    h('h2', {}, h('a', { href: path`/@${author}/${index}`, dir: 'auto' }, title || t('sheet|Sign-up'))),
    eventLines(event),
    h('p', {}, icon(group ? 'people' : 'you'), h('bdi', {}, group ? titleOf(groupNamed(group)) : author)),
    statusLines(entry),
  );
}

/** @param {Page} page */
function listOf({ entries = [], incomplete }) {
  return h(
    'div',
    {},
    entries.length
      ? h('div', { class: 'list' }, entries.map(row))
      : h('p', { class: 'notice' }, t('Open sign-ups and coming events of your groups appear here.')),
    incomplete && h('p', { class: 'notice' }, t('Older sign-ups may be missing here.')),
  );
}

/** @returns {Promise<Page>} */
async function loadPage() {
  const [page] = await Promise.all([call('GET', path`/v1/users/${me()}/upcoming`), groupsKnown()]);
  noteUpcoming(Boolean(page.entries?.length));
  return page;
}

export async function upcomingView() {
  let [page, calendar] = await Promise.all([loadPage(), calendarSection()]);
  let list = listOf(page);
  const title = t('Upcoming');
  const element = h('div', {}, h('h1', { tabindex: '-1' }, title), list, calendar);

  async function reload() {
    const next = await loadPage().catch(() => page); // the page's header shows connection problems
    if (JSON.stringify(next) === JSON.stringify(page)) {
      return false;
    }
    const focused = list.contains(document.activeElement) && document.activeElement?.closest('article');
    const previous = list;
    page = next;
    list = listOf(page);
    previous.replaceWith(list);
    if (focused) {
      const link = list.querySelector(`[data-upcoming="${focused.dataset.upcoming}"] a`);
      (link ?? element.querySelector('h1')).focus({ preventScroll: true });
    }
    return true;
  }

  return { title, passing: true, element, end: keepFresh({ element }, () => RELOAD_MS, reload) };
}
