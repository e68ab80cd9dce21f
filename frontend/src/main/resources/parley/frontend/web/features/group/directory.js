/** The view in which people find, join and create groups. */
import { tell } from '../../base/events.js';
import { follow, onChange } from '../../base/follow.js';
import { groupLetters } from '../../base/letters.js';
import { rich, t } from '../../i18n/translate.js';
import { communityKnown } from '../../store/community.js';
import {
  groupNamed,
  groupTone,
  isManager,
  isMember,
  join,
  learnGroup,
  leaveGroup,
  myGroups,
  refreshGroups,
  titleOf,
} from '../../store/groups.js';
import { call, path } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { pagedFeed } from '../../widgets/feed.js';
import { choice, field, searchForm, wrong } from '../../widgets/form.js';
import { groupAddress, signInNotice, unreadBadge } from '../../widgets/group.js';
import { mayCreateGroups } from '../../widgets/rights.js';
import { pendingDeletions } from '../retention/pending.js';

/** @typedef {import('../../store/groups.js').Group} Group */

/** @param {Group} group */
export const groupIcon = group =>
  h(
    'span',
    { class: `group-icon ${groupTone(group.name)}`, 'aria-hidden': 'true', translate: 'no' },
    groupLetters(group),
  );

/** @param {Group} group */
export const groupFacts = group =>
  group.closed
    ? t('{count, plural, one {Closed group · # member} other {Closed group · # members}}', { count: group.memberCount })
    : t('{count, plural, one {Open group · # member} other {Open group · # members}}', { count: group.memberCount });

/** Creates the button that joins, asks to join, or withdraws the request. Members get none. @param {Group} group */
export function joinButton(group) {
  if (!token() || isMember(group)) {
    return null;
  }
  const withdraw = async () => {
    await leaveGroup(group);
    say(t('You withdrew your request.'));
  };
  const enter = async () => {
    const values = { group: titleOf(group) };
    say(
      isMember(await join(group.name))
        ? rich('You joined {group}.', values)
        : rich('You asked to join {group}.', values),
    );
  };
  return group.role === 'REQUESTED'
    ? actionButton('withdraw-request', t('Withdraw request'), withdraw)
    : actionButton('join', group.closed ? t('Ask to join') : t('Join'), enter, { class: 'primary' });
}

/** Creates the fields in which a group describes itself. @param {Partial<Group>} group */
export const descriptionFields = ({ displayName, about }) => [
  field(
    t('Display name (optional)'),
    h('input', { name: 'displayName', value: displayName, dir: 'auto', autocomplete: 'off' }),
  ),
  field(
    t('Description (optional)'),
    h('textarea', { name: 'about', rows: '2', dir: 'auto' }, about),
    t('People outside the group also see its names, description and size.'),
  ),
];

/** @param {Record<string, string>} values @returns {Promise<Group>} */
async function create({ group: typed, displayName, about, access }) {
  const group = typed.trim().replace(/^@/, '');
  if (!/^[\w.-]+$/.test(group)) {
    throw wrong('group', t('Enter a short name that has only a–z, digits, _ - and dots.'));
  }
  const body = { user: me(), group, displayName, about, closed: access === 'closed' };
  return call('POST', '/v1/groups', { body, limited: true }).catch(async error => {
    if (error.status !== 409 || error.metadata.deleted_group) {
      throw error;
    }
    // An attempt whose answer was lost may have taken the name.
    const existing = error.unsure && (await call('GET', path`/v1/groups/${group}`));
    if (!isManager(existing)) {
      throw wrong('group', t('A person or a group already has that name. Try another.'));
    }
    return existing;
  });
}

/** Opens the dialog for a new group. @param {(group: Group) => void} created */
export async function openCreation(created) {
  const maxlength = document.documentElement.dataset.nameBytesMax;
  const name = h('input', { name: 'group', maxlength, required: true, autocomplete: 'off', autocapitalize: 'none' });
  /** @type {Group | undefined} */
  let group;
  await ask(
    t('New group'),
    [
      field(
        t('Short name'),
        name,
        t(
          'You can’t change or reuse it. For a class, take the year in which it leaves, as in 2031b. Use a–z, digits, _ - and dots.',
        ),
      ),
      ...descriptionFields({}),
      h(
        'fieldset',
        { class: 'stacked' },
        h('legend', {}, t('Who can join?')),
        choice(
          { type: 'radio', name: 'access', value: 'closed', checked: true },
          t('Closed group'),
          h('small', {}, t('Managers decide who joins. A closed group can never be opened.')),
        ),
        choice(
          { type: 'radio', name: 'access', value: 'open' },
          t('kind of group|Open group'),
          h('small', {}, t('Anybody here can join, and then read all of its posts.')),
        ),
      ),
    ],
    t('Create group'),
    async values => {
      group = learnGroup(await create(values));
    },
    'primary',
  );
  return group && created(group);
}

/** Creates a row that shows the reader's present role. @param {Group} listed */
export function groupRow(listed) {
  const { name } = listed;
  const href = groupAddress(name);
  const row = h('article', { class: 'person', 'data-group': name, 'data-opens': href, tabindex: '-1' });
  const state = () => [groupNamed(name).role, groupNamed(name).memberCount];
  return follow(row, state, () => {
    if (row.contains(document.activeElement)) {
      row.focus();
    }
    /** @type {Group} */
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
        isMember(group) && h('span', { class: 'tag' }, isManager(group) ? t('manager') : t('member')),
        group.needsManager && h('span', { class: 'tag' }, t('no manager')),
        group.about && h('p', { dir: 'auto' }, group.about),
        h('small', {}, groupFacts(group)),
      ),
      joinButton(group) ?? unreadBadge(group),
    );
  });
}

/** @param {{q?: string}} parameters */
export async function groupsView({ q = '' }) {
  const loadPending = async () => {
    await communityKnown();
    return token() && !q && pendingDeletions(true);
  };
  const [pending] = await Promise.all([loadPending(), refreshGroups()]);
  const mine = q ? [] : myGroups();
  const feed = pagedFeed('/v1/groups', 'groups', {
    label: t('Groups'),
    nothing: q
      ? rich('No group matches “{words}”.', { words: q })
      : mine.length
        ? t('There are no other groups.')
        : t('There are no groups yet.'),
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
      h('h1', { tabindex: '-1' }, t('Groups')),
      token() &&
        mayCreateGroups() &&
        actionButton('new-group', t('New group'), () => openCreation(group => tell('open', groupAddress(group.name)))),
    ),
    signInNotice(),
    pending,
    searchForm(q, t('Find groups'), null, '/groups'),
    mine.length > 0 && h('section', {}, h('h2', {}, t('Your groups')), h('div', { class: 'list' }, mine.map(groupRow))),
    mine.length > 0 && h('h2', {}, t('Other groups')),
    feed.element,
  );
  // The group may have been deleted, so its row can't just offer to join.
  onChange(
    element,
    () => mine.some(group => isMember(group) && !isMember(groupNamed(group.name))),
    () => tell('redraw'),
  );
  return { title: t('Groups'), element, feed };
}
