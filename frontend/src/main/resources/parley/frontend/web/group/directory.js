/** The view in which people find, join and create groups. */
import { actionButton, choice, field, form, h, icon, openDialog, say, wrong } from '../dom.js';
import { pagedFeed } from '../feed.js';
import { call, path } from '../net.js';
import { hear, me, tell, token } from '../session.js';
import { count, sentence } from '../text.js';
import { searchForm } from '../timelines.js';
import { groupAddress, unreadBadge } from './labels.js';
import {
  groupNamed,
  isManager,
  isMember,
  join,
  learnGroup,
  myGroups,
  refreshGroups,
  removeMember,
  titleOf,
} from './memberships.js';

/** @typedef {import('./memberships.js').Group} Group */

/** Explains why the reader cannot join groups. Returns null for a reader who can. */
export function signInNotice() {
  const words = me()
    ? 'Groups need a password, because anybody can use your name now. Ask an administrator for a link that sets one.'
    : h('a', { href: '/login' }, 'Sign in to join a group.');
  return token() ? null : h('p', { class: 'notice' }, words);
}

/** @param {Group} group */
export const groupIcon = group => h('span', { class: 'group-icon' }, icon(group.closed ? 'lock' : 'group'));

/** @param {Group} group */
export const groupFacts = group =>
  `${group.closed ? 'Closed group' : 'Open group'} · ${count(group.memberCount, 'member')}`;

/** Creates the button that joins, asks to join, or withdraws the request. Members get none. @param {Group} group */
export function joinButton(group) {
  if (!token() || isMember(group)) {
    return null;
  }
  const withdraw = async () => {
    await removeMember(group.name, me());
    say('You withdrew your request.');
  };
  const enter = async () => {
    const text = isMember(await join(group.name)) ? 'You joined {group}.' : 'You asked to join {group}.';
    say(sentence(text, { group: titleOf(group) }));
  };
  return group.role === 'REQUESTED'
    ? actionButton('withdraw-request', 'Withdraw request', withdraw)
    : actionButton('join', group.closed ? 'Ask to join' : 'Join', enter, { class: 'primary' });
}

/** Creates the fields in which a group describes itself. @param {Partial<Group>} group */
export const descriptionFields = ({ displayName, about }) => [
  field(
    'Display name (optional)',
    h('input', { name: 'displayName', value: displayName, dir: 'auto', autocomplete: 'off' }),
  ),
  field(
    'Description (optional)',
    h('textarea', { name: 'about', rows: '2', dir: 'auto' }, about),
    'People outside the group also see its names, description and size.',
  ),
];

/** @param {Record<string, string>} values @returns {Promise<Group>} */
async function create({ group: typed, displayName, about, access }) {
  const group = typed.trim().replace(/^@/, '');
  if (!/^[\w.-]+$/.test(group)) {
    throw wrong('group', 'Enter a short name that has only a–z, digits, _ - and dots.');
  }
  const body = { user: me(), group, displayName, about, closed: access === 'closed' };
  return call('POST', '/v1/groups', { body, limited: true }).catch(async error => {
    if (error.status !== 409) {
      throw error;
    }
    // An attempt whose answer was lost may have taken the name.
    const existing = error.unsure && (await call('GET', path`/v1/groups/${group}`));
    if (!isManager(existing)) {
      throw wrong('group', 'A person or a group already has that name. Try another.');
    }
    return existing;
  });
}

function openCreation() {
  const maxlength = document.documentElement.dataset.nameBytesMax;
  const name = h('input', { name: 'group', maxlength, required: true, autocomplete: 'off', autocapitalize: 'none' });
  const element = form(
    [
      h('h2', {}, 'New group'),
      field('Short name', name, 'Use a–z, digits, _ - and dots, as in class5b. You can’t change it later.'),
      ...descriptionFields({}),
      h(
        'fieldset',
        { class: 'stacked' },
        h('legend', {}, 'Who can join?'),
        choice(
          { type: 'radio', name: 'access', value: 'closed', checked: true },
          'Closed group',
          h('small', {}, 'Managers decide who joins. A closed group can never be opened.'),
        ),
        choice(
          { type: 'radio', name: 'access', value: 'open' },
          'Open group',
          h('small', {}, 'Anybody here can join, and then read all of its posts.'),
        ),
      ),
    ],
    'Create group',
    async (/** @type {Record<string, string>} */ values) => {
      const group = learnGroup(await create(values));
      dialog.close();
      tell('open', groupAddress(group.name));
    },
  );
  element.lastChild.prepend(h('button', { type: 'button', onclick: () => dialog.close() }, 'Cancel'));
  const { dialog } = openDialog('New group', element);
}

/** Creates a row whose `draw` shows the reader's present role. @param {Group} listed */
export function groupRow(listed) {
  const { name } = listed;
  const href = groupAddress(name);
  const row = h('article', { class: 'person', 'data-group': name, 'data-opens': href, tabindex: '-1' });
  row.draw = () => {
    const group = { ...listed, role: undefined, ...groupNamed(name) };
    row.replaceChildren(
      groupIcon(group),
      h(
        'div',
        { class: 'who' },
        h(
          'a',
          { href, class: 'person-link' },
          h('bdi', { class: 'name' }, titleOf(group)),
          h('bdi', { class: 'handle' }, `@${name}`),
        ),
        isMember(group) && h('span', { class: 'tag' }, isManager(group) ? 'manager' : 'member'),
        group.about && h('p', { dir: 'auto' }, group.about),
        h('small', {}, groupFacts(group)),
      ),
      joinButton(group) ?? unreadBadge(group),
    );
  };
  row.draw();
  return row;
}

/** Keeps the rows in an element up to date. Returns a function that ends this. @param {HTMLElement} element */
export const redrawGroupRows = element =>
  hear({
    membership: (/** @type {CustomEvent<string>} */ { detail: name }) => {
      /** @type {(HTMLElement & {draw: () => void}) | null} */
      const row = element.querySelector(`[data-group="${CSS.escape(name)}"]`);
      if (row?.contains(document.activeElement)) {
        row.focus();
      }
      row?.draw();
    },
  });

/** @param {{q?: string}} parameters */
export async function groupsView({ q = '' }) {
  await refreshGroups();
  const mine = q ? [] : myGroups();
  const feed = pagedFeed('/v1/groups', 'groups', {
    label: 'Groups',
    nothing: q
      ? sentence('No group matches “{words}”.', { words: q })
      : mine.length
        ? 'There are no other groups.'
        : 'There are no groups yet.',
    render: groupRow,
    key: (/** @type {Group} */ group) => group.name,
    parameters: { query: q },
    without: mine,
  });
  const element = h(
    'div',
    { class: 'groups' },
    h(
      'header',
      {},
      h('h1', { tabindex: '-1' }, 'Groups'),
      token() && h('button', { 'data-action': 'new-group', onclick: openCreation }, 'New group'),
    ),
    signInNotice(),
    searchForm(q, 'Find groups', null, '/groups'),
    mine.length > 0 && h('section', {}, h('h2', {}, 'Your groups'), h('div', { class: 'list' }, mine.map(groupRow))),
    mine.length > 0 && h('h2', {}, 'Other groups'),
    feed.element,
  );
  const end = redrawGroupRows(element);
  return { title: 'Groups', element, feed, end };
}
