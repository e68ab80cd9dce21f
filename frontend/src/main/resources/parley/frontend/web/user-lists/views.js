/** The views of the reader's lists of people. */
import { ask, h } from '../dom.js';
import { call, path, unlessGone } from '../net.js';
import { avatar, nameLink, peopleFeed } from '../people.js';
import { me, tell } from '../session.js';
import { pollingFeed } from '../timelines.js';
import { editList, listAddress, loadLists, memberChoice } from './dialogs.js';

/** @typedef {import('./dialogs.js').UserList} UserList */

/** @param {string} label @param {UserList} [list] */
const editButton = (label, list) =>
  h('button', { 'data-action': 'edit-list', onclick: async () => (await editList(list)) && tell('redraw') }, label);

/** @param {UserList} list */
function listRow({ id, title, memberIds = [] }) {
  const size = memberIds.length === 1 ? 'This list has 1 member.' : `This list has ${memberIds.length} members.`;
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
    title: 'Lists',
    element: h(
      'div',
      {},
      h('div', { class: 'title-bar' }, h('h1', { tabindex: '-1' }, 'Lists'), editButton('New list')),
      h('p', { class: 'muted' }, 'A list shows the posts of some of the people you follow. Only you see your lists.'),
      lists.length > 0 && h('div', { class: 'list' }, lists.map(listRow)),
    ),
  };
}

/** @param {UserList} list */
function deleteButton({ id }) {
  async function onclick() {
    const effect = h('p', {}, 'You’ll still follow its members.');
    if (await ask('Delete this list?', [effect], 'Delete', () => unlessGone(call('DELETE', listAddress(id))))) {
      tell('outdated');
      tell('redraw', '/lists');
    }
  }
  return h('button', { 'data-action': 'delete-list', onclick }, 'Delete');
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
      memberChoice(list, id, 'Member'),
    );
  const nothing = 'Follow people first. Then you can add them here.';
  return peopleFeed('People you follow', path`/v1/users/${me()}/followees`, nothing, {}, row);
}

/** @param {UserList} list @param {unknown} place */
function timeline({ id, title }, place) {
  const nothing = 'There are no posts yet. Choose people under Members.';
  const parameters = { viewer: null, list: id, withBoosts: true };
  const view = pollingFeed(path`/v1/users/${me()}/home`, title, nothing, parameters);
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
  return {
    ...view,
    title: list.title,
    element: h(
      'div',
      {},
      h('div', { class: 'title-bar' }, heading, editButton('Edit', list), deleteButton(list)),
      h(
        'nav',
        { class: 'views', 'aria-label': 'This list' },
        h('a', { href: `/lists/${id}`, 'aria-current': !showsMembers && 'page' }, 'Posts'),
        h('a', { href: `/lists/${id}?show=members`, 'aria-current': showsMembers && 'page' }, 'Members'),
        h('a', { href: '/lists' }, 'All lists'),
      ),
      view.feed.element,
    ),
  };
}
