/** Lists a group's members and requests. Managers and administrators change them here. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { isManager, refreshGroups, removeMember } from '../../store/groups.js';
import { displayName, meet } from '../../store/people.js';
import { call, path, Refused } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask, openDialog } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { pagedFeed, settle } from '../../widgets/feed.js';
import { field, form, wrong } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { nameCompletion } from '../completion/names.js';

/**
 * @typedef {import('../../store/groups.js').Group} Group
 * @typedef {{user: {name: string}, role: Group['role'], outcome?: HTMLElement}} Member
 */

/** @param {Group} group @param {string} member @param {Group['role']} [role] if absent, adds and never demotes */
const setMember = (group, member, role) =>
  call('PUT', path`/v1/groups/${group.name}/members/${member}`, { body: { user: me(), role }, limited: true });

/** Anybody can take any display name. @param {string} name */
const bothNames = name => (displayName(name) === name ? name : fullName({ name, displayName: displayName(name) }));

/** The label, question and explanation for each new role. @param {{user: string}} values */
const changesFor = values => ({
  MANAGER: [
    t('Make manager'),
    rich('Make {user} a manager?', values),
    t('Managers add and remove members, including you. They can also delete posts, and the whole group.'),
  ],
  GROUP_MEMBER: [t('Remove as manager'), rich('Remove {user} as manager?', values), t('They stay a member.')],
  NONE: [
    t('Remove from group'),
    rich('Remove {user} from the group?', values),
    t('Their posts stay. They can come back if the group is open, or if they have a link that still works.'),
  ],
});

/** Asks what to do with a member, and does it. Returns the new role, if any. @param {Group} group @param {Member} member */
async function manage(group, { user, role }) {
  const values = { user: bothNames(user.name) };
  const changes = changesFor(values);
  const heading = h('h2', {}, rich('Manage {user}', values));
  const offered = Object.entries(changes).filter(([value]) => value !== role);
  /** @type {keyof typeof changes | ''} */
  const chosen = await openDialog(
    heading.textContent,
    heading,
    h(
      'form',
      { method: 'dialog', class: 'menu' },
      offered.map(([value, [label]]) => h('button', { value }, label)),
      h('button', { value: '', class: 'link' }, t('Cancel')),
    ),
  ).closed;
  if (!chosen) {
    return undefined;
  }
  const [label, question, effect] = changes[chosen];
  const change = () =>
    chosen === 'NONE' ? removeMember(group.name, user.name) : setMember(group, user.name, chosen).then(refreshGroups);
  return (await ask(question, [h('p', {}, effect)], label, change)) ? chosen : undefined;
}

/** @param {Member} member @param {HTMLElement | null} buttons @param {HTMLElement} [tag] */
function row({ user, outcome }, buttons, tag) {
  meet([user]);
  return h(
    'article',
    { class: 'person', 'data-user': user.name, tabindex: '-1' },
    avatar(user.name),
    h('div', { class: 'who' }, nameLink(user.name), tag),
    outcome ?? buttons,
  );
}

/** @param {Group} group @param {Member} member @param {boolean} manages */
function memberRow(group, member, manages) {
  const tag = h('span', { class: 'tag', hidden: member.role !== 'MANAGER' }, t('manager'));
  const act = async () => {
    const role = await manage(group, member);
    if (role === 'NONE') {
      settle(member, button, t('Removed'));
    } else if (role) {
      member.role = role;
      tag.hidden = role !== 'MANAGER';
      say(t('The role was changed.'), true);
    }
  };
  const button = actionButton('manage-member', t('Manage'), act, {
    'aria-label': t('Manage {user}', { user: member.user.name }),
  });
  return row(member, manages ? button : null, tag);
}

/** @param {Group} group @param {Member} member */
function requestRow(group, member) {
  const { name } = member.user;
  const approve = async () => {
    await setMember(group, name);
    settle(member, buttons, t('Approved'));
    await refreshGroups();
  };
  const decline = async () => {
    // Another manager may have approved. Declining would then remove a member. One page holds all requests.
    /** @type {{members?: Member[]}} */
    const { members = [] } = await call('GET', path`/v1/groups/${group.name}/members?requests=true&pageSize=1000`);
    const waits = members.some(other => other.user.name === name);
    if (waits) {
      await removeMember(group.name, name);
    }
    settle(member, buttons, waits ? t('Declined') : t('Decided already'));
  };
  const buttons = h(
    'div',
    { class: 'buttons' },
    actionButton('decline', t('Decline'), decline, { 'aria-label': t('Decline {user}', { user: name }) }),
    actionButton('approve', t('Approve'), approve, {
      'aria-label': t('Approve {user}', { user: name }),
      class: 'primary',
    }),
  );
  return row(member, buttons);
}

/** Creates the form that adds people. Names that fail stay in its field. @param {Group} group @param {() => void} added */
function additionForm(group, added) {
  const input = h('textarea', { name: 'members', rows: '1', autocapitalize: 'none', spellcheck: 'false' });
  const hint = t('Separate usernames with commas or spaces. New members can read all earlier posts.');
  const element = form(
    [
      field(t('Add members'), input, hint),
      !isManager(group) && h('p', { class: 'muted' }, t('The managers are notified of everyone you add.')),
    ],
    t('Add'),
    async () => {
      const names = new Set(String(input.value).match(/[^\s,;\u060C\u061B]+/g));
      if (!names.size) {
        throw wrong('members', t('Enter a username.'));
      }
      const problems = new Map();
      for (const name of names) {
        await setMember(group, name.replace(/^@/, '')).catch(error => {
          if (!(error instanceof Refused)) {
            throw error;
          }
          problems.set(name, t('Couldn’t add {name}: {reason}', { name, reason: error.message }));
        });
      }
      input.value = [...problems.keys()].join(', ');
      added();
      await refreshGroups();
      if (problems.size) {
        throw wrong('members', [...problems.values()].join('\n'));
      }
      say(t('Everyone was added.'));
    },
  );
  element.append(nameCompletion(input, { plain: true }));
  return h('div', { class: 'settings' }, h('section', {}, element));
}

/** @param {Member} member */
const key = member => member.user.name;

/** @param {Group} group @param {{manages: boolean}} options */
export function membersPart(group, { manages }) {
  const place = h('div');
  function list() {
    const feed = pagedFeed(path`/v1/groups/${group.name}/members`, 'members', {
      label: t('Members'),
      nothing: t('This group has no members.'),
      render: (/** @type {Member} */ member) => memberRow(group, member, manages),
      key,
    });
    place.replaceChildren(feed.element);
    return feed.ready;
  }
  return { ready: list(), content: [manages && additionForm(group, list), place] };
}

/** @param {Group} group */
export function requestsPart(group) {
  const feed = pagedFeed(path`/v1/groups/${group.name}/members`, 'members', {
    label: t('Requests to join'),
    nothing: t('Nobody is waiting.'),
    render: (/** @type {Member} */ member) => requestRow(group, member),
    key,
    parameters: { requests: true },
  });
  return { ready: feed.ready, content: feed.element, feed: { reveal: () => tell('redraw') } };
}
