/** The views of the reader's lists of people. */
import { tell } from '../../base/events.js';
import { t } from '../../i18n/translate.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { peopleFeed } from '../../widgets/relations.js';
import { pollingFeed } from '../post/lists.js';
import { editList, listAddress, loadLists, memberChoice } from './dialogs.js';

/** @typedef {import('./dialogs.js').UserList} UserList */

/** @param {string} label @param {UserList} [list] */
const editButton = (label, list) =>
  actionButton('edit-list', label, async () => (await editList(list)) && tell('redraw'));

/** @param {UserList} list */
function listRow({ id, title, memberIds = [] }) {
  const size = t('{count, plural, one {This list has # member.} other {This list has # members.}}', {
    count: memberIds.length,
  });
  return h(
    'article',
    { class: 'person', 'data-opens': `/lists/${id}`, tabindex: '-1' },
    h('div', { class: 'who' }, h('a', { href: `/lists/${id}` }, h('bdi', {}, title)), h('small', {}, size)),
  );
}

/** The view of all lists. */
export async function listsView() {
  const lists = await loadLists();
  return {
    title: t('Lists'),
    element: h(
      'div',
      {},
      h('div', { class: 'title-bar' }, h('h1', { tabindex: '-1' }, t('Lists')), editButton(t('New list'))),
      h(
        'p',
        { class: 'muted' },
        t('A list shows the posts of some of the people you follow. Only you see your lists.'),
      ),
      lists.length > 0 && h('div', { class: 'list' }, lists.map(listRow)),
    ),
  };
}

/** @param {UserList} list */
async function deleteList({ id }) {
  const effect = h('p', {}, t('You’ll still follow its members.'));
  if (await ask(t('Delete this list?'), [effect], t('Delete'), () => unlessGone(call('DELETE', listAddress(id))))) {
    tell('outdated');
    tell('redraw', '/lists');
  }
}

/** @param {UserList} list */
function membersFeed(list) {
  /** @param {{id: string, name: string}} user */
  const row = ({ id, name }) =>
    h(
      'article',
      { class: 'person', 'aria-label': name, tabindex: '-1' },
      avatar(name),
      h('div', { class: 'who' }, nameLink(name)),
      memberChoice(list, id, t('Member')),
    );
  const nothing = t('Follow people first. Then you can add them here.');
  return peopleFeed(t('People you follow'), path`/v1/users/${me()}/followees`, nothing, {}, row);
}

/** @param {UserList} list @param {unknown} place */
function timeline({ id, title }, place) {
  const nothing = t('There are no posts yet. Choose people under Members.');
  const parameters = { viewer: null, list: id, withBoosts: true };
  const view = pollingFeed(path`/v1/users/${me()}/home`, { label: title, nothing, parameters });
  view.feed.start(place);
  return view;
}

/**
 * The view of one list: its posts, or the choice of its members.
 *
 * @param {{id: string, show?: string, place?: unknown}} address
 */
export async function listView({ id, show, place }) {
  const list = await call('GET', listAddress(id));
  const showsMembers = show === 'members';
  const view = showsMembers ? { feed: membersFeed(list) } : timeline(list, place);
  const heading = h('h1', { tabindex: '-1' }, h('bdi', {}, list.title));
  const remove = actionButton('delete-list', t('Delete'), () => deleteList(list));
  return {
    ...view,
    title: list.title,
    element: h(
      'div',
      {},
      h('div', { class: 'title-bar' }, heading, editButton(t('Edit'), list), remove),
      h(
        'nav',
        { class: 'views', 'aria-label': t('This list') },
        h('a', { href: `/lists/${id}`, 'aria-current': !showsMembers && 'page' }, t('Posts')),
        h('a', { href: `/lists/${id}?show=members`, 'aria-current': showsMembers && 'page' }, t('Members')),
        h('a', { href: '/lists' }, t('All lists')),
      ),
      view.feed.element,
    ),
  };
}
