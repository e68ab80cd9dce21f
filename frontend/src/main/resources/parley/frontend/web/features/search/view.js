/** The view of a search. It shows the first hashtags, people and groups above the posts. */
import { parseQuery } from '../../base/search-query.js';
import { rich, t } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { call, query } from '../../transport/call.js';
import { h } from '../../widgets/dom.js';
import { pagedFeed } from '../../widgets/feed.js';
import { searchForm } from '../../widgets/form.js';
import { asSeen, peopleFeed, personRow } from '../../widgets/relations.js';
import { bestFirst, searchUsers } from '../completion/matches.js';
import { groupRow } from '../group/directory.js';
import { searchFeed } from '../post-search/feed.js';
import { suggestionsFor } from './suggestions.js';
import { matchingTags, tagsInUse } from './tags.js';
import { searchTips } from './tips.js';

/** @typedef {{rows: HTMLElement[], hasMore?: boolean}} Preview */

const PREVIEWED = 3;
const TABS = { '': t('results|All'), people: t('People'), groups: t('Groups'), posts: t('Posts') };

/** @param {string} q @param {string} show */
const addressOf = (q, show) => `/search${query({ q, show })}`;

/** @param {string} q @returns {Promise<Preview>} */
async function firstPeople(q) {
  const { users, hasMore } = await searchUsers(q, 50);
  const byName = new Map(users.map(user => [user.name, user]));
  const best = bestFirst([...byName.keys()], q).slice(0, PREVIEWED);
  const rows = (await asSeen(best.flatMap(name => byName.get(name) ?? []))).map(personRow);
  return { rows, hasMore: hasMore || users.length > PREVIEWED };
}

/** @param {string} q @returns {Promise<Preview>} */
async function firstGroups(q) {
  const page = await call('GET', `/v1/groups${query({ query: q, pageSize: PREVIEWED })}`);
  return { rows: (page.groups ?? []).map(groupRow), hasMore: Boolean(page.nextPageToken) };
}

/**
 * Creates a section that stays hidden unless it has results or an error.
 *
 * @param {'tags' | 'people' | 'groups'} kind
 * @param {string} title
 * @param {Promise<Preview>} found
 * @param {HTMLElement} [showAll] the link to all results
 */
function preview(kind, title, found, showAll) {
  const header = h('header', {}, h('h2', {}, title));
  const element = h('section', { class: kind, 'data-results': kind, hidden: true }, header);
  const ready = found.then(
    ({ rows, hasMore }) => {
      header.append(hasMore ? showAll : '');
      element.append(h('div', { class: kind === 'tags' ? 'tag-links' : 'list' }, rows));
      element.hidden = !rows.length;
    },
    error => {
      element.append(h('p', { class: 'problem' }, error.message));
      // A query for posts may be too long for a name.
      element.hidden = error.status === 400;
    },
  );
  return { element, ready };
}

/** @param {string} q */
function previewsOf(q) {
  const tags = preview('tags', t('Hashtags'), matchingTags(q));
  /** @param {string} kind @param {string} label */
  const all = (kind, label) => h('a', { href: addressOf(q, kind), 'data-action': `all-${kind}` }, label);
  return q.trim().startsWith('#')
    ? [tags]
    : [
        preview('people', TABS.people, firstPeople(q), all('people', t('Show all people'))),
        preview('groups', TABS.groups, firstGroups(q), all('groups', t('Show all groups'))),
        tags,
      ];
}

/** @param {string} q @param {string} from @param {string} show */
function feedOf(q, from, show) {
  if (show === 'people') {
    return peopleFeed(TABS.people, '/v1/users', rich('No people found for “{words}”.', { words: q }), { query: q });
  }
  if (show === 'groups') {
    return pagedFeed('/v1/groups', 'groups', {
      label: TABS.groups,
      nothing: rich('No group matches “{words}”.', { words: q }),
      render: groupRow,
      key: (/** @type {{name: string}} */ group) => group.name,
      parameters: { query: q },
    });
  }
  return searchFeed('/v1/posts:search', q, { author: from, operators: parseQuery(q).hasOperators });
}

/** @param {{q?: string, from?: string, show?: string}} parameters `from` limits the search to one person's posts */
export function searchView({ q = '', from = '', show = '' }) {
  const form = searchForm(
    q,
    from ? t('Search posts by {name}', { name: displayName(from) }) : t('Search people, groups and posts'),
    from && h('input', { type: 'hidden', name: 'from', value: from }),
  );
  const element = h(
    'div',
    {},
    h('h1', { tabindex: '-1' }, t('Search')),
    form,
    !from && suggestionsFor(form.querySelector('input')),
  );
  if (!q.trim()) {
    const tags = from ? undefined : preview('tags', t('Hashtags in use'), tagsInUse());
    element.append(searchTips(Boolean(from)), tags?.element ?? '');
    return { title: t('Search'), element, ready: tags?.ready, shown: () => form.elements.q.focus() };
  }
  const tabs = Object.entries(TABS).map(([value, label]) =>
    h('a', { href: addressOf(q, value), 'aria-current': show === value ? 'page' : null }, label),
  );
  const feed = feedOf(q, from, show);
  const isMixed = !show && !from && !parseQuery(q).hasOperators;
  const previews = isMixed ? previewsOf(q) : [];
  element.append(
    searchTips(false),
    from ? '' : h('nav', { class: 'views', 'aria-label': t('Results') }, tabs),
    ...previews.map(each => each.element),
    h('section', { 'data-results': show || 'posts' }, isMixed && h('h2', {}, TABS.posts), feed.element),
  );
  return {
    title: t('Search: {words}', { words: q }),
    element,
    feed,
    ready: Promise.all([feed, ...previews].map(each => each.ready)),
  };
}
