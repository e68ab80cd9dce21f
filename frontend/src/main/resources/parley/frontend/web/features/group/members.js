/** Lists a group's members and requests. Managers and administrators change them here. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { isManager, refreshGroups, removeMember, setMember } from '../../store/groups.js';
import { displayName, meet } from '../../store/people.js';
import { path, Refused } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { pagedFeed, settle } from '../../widgets/feed.js';
import { field, form, wrong } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { avatar, nameLink, nameParts } from '../../widgets/person.js';
import { nameCompletion } from '../completion/names.js';
import { resolveName } from '../completion/resolve.js';
import { askToChange, choose, menuButton, requestButtons } from '../standing/dialogs.js';
import { standingTag } from '../standing/labels.js';

/**
 * @typedef {import('../../store/groups.js').Group} Group
 * @typedef {{user: import('../../store/people.js').Person, role: string, outcome?: HTMLElement}} Member
 */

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
  const buttons = offered.map(([value, [label]]) => menuButton(value, label));
  /** @type {keyof typeof changes | ''} */
  const chosen = await choose(heading.textContent, buttons, heading);
  if (!chosen) {
    return undefined;
  }
  const [label, question, effect] = changes[chosen];
  const change = () =>
    (chosen === 'NONE'
      ? removeMember(group.name, user.name, role)
      : setMember(group.name, user.name, { role: chosen, ifRole: role })
    ).then(refreshGroups);
  return (await askToChange(question, [effect], label, change)) ? chosen : undefined;
}

/** @param {Member} member @param {HTMLElement | null} buttons @param {HTMLElement} [tag] */
function row({ user, outcome }, buttons, tag) {
  meet([user]);
  return h(
    'article',
    { class: 'person', 'data-user': user.name, tabindex: '-1' },
    avatar(user.name),
    h('div', { class: 'who' }, nameLink(user.name), tag, standingTag(user)),
    outcome ?? buttons,
  );
}

/** @param {Group} group @param {Member} member @param {boolean} manages */
function memberRow(group, member, manages) {
  const tag = h('span', { class: 'tag', hidden: member.role !== 'MANAGER' }, t('manager'));
  const change = async () => {
    const role = await manage(group, member).catch(error => {
      tell('redraw'); // the member has another role by now
      throw error;
    });
    if (role === 'NONE') {
      settle(member, button, t('Removed'));
    } else if (role) {
      member.role = role;
      tag.hidden = role !== 'MANAGER';
      say(t('The role was changed.'), true);
    }
  };
  const button = actionButton('manage-member', t('Manage'), change, {
    'aria-label': t('Manage {user}', { user: member.user.name }),
  });
  return row(member, manages ? button : null, tag);
}

/** @param {Group} group @param {Member} member */
function requestRow(group, member) {
  const { name } = member.user;
  const ifRole = 'REQUESTED';
  /** @param {boolean} approves */
  const decide = approves =>
    (approves ? setMember(group.name, name, { ifRole }) : removeMember(group.name, name, ifRole)).finally(
      () => void refreshGroups(),
    );
  return row(member, requestButtons(member, name, decide));
}

/**
 * Reads the text between two commas: usernames with spaces between them, or else one person's display name.
 *
 * @param {string} typed
 * @returns {Promise<{typed: string, name?: string, isDisplayName?: boolean, candidates?: string[]}[]>}
 */
async function peopleIn(typed) {
  const words = typed.split(/\s+/).map(word => ({ typed: word, name: word.replace(/^@/, '') }));
  const areUsernames =
    typed.includes('@') || (await Promise.all(words.map(word => resolveName(word.name, true)))).every(one => one.name);
  const { name, candidates } = areUsernames ? {} : await resolveName(typed, false);
  return name || candidates ? [{ typed, name, candidates, isDisplayName: true }] : words;
}

/** Adds a person. Returns why that has failed, if it has. @param {Group} group @param {Awaited<ReturnType<typeof peopleIn>>[0]} person */
async function add(group, { typed, name, candidates = [] }) {
  if (!name) {
    return [t('Who do you mean by “{name}”?', { name: typed }), candidates.map(bothNames).join(', ')].join(' ');
  }
  return setMember(group.name, name).then(
    () => '',
    error =>
      error instanceof Refused
        ? t('Couldn’t add {name}: {reason}', { name: typed, reason: error.message })
        : Promise.reject(error),
  );
}

/** Creates the form that adds people. Names that fail stay in its field. @param {Group} group @param {() => void} added */
function additionForm(group, added) {
  const input = h('textarea', { name: 'members', rows: '1', autocapitalize: 'none', spellcheck: 'false' });
  const hint = t('Separate names with commas. New members can read all earlier posts.');
  async function submit() {
    const parts = new Set(String(input.value).match(/[^\s,;\u060C\u061B][^\n,;\u060C\u061B]*/g));
    if (!parts.size) {
      throw wrong('members', t('Enter a username.'));
    }
    const people = (await Promise.all([...parts].map(part => peopleIn(part.trim())))).flat();
    // Anybody can take any display name, so the reader checks the accounts.
    const found = people.flatMap(({ name, isDisplayName }) =>
      name && isDisplayName ? h('p', {}, nameParts(name)) : [],
    );
    if (found.length && !(await ask(t('Add these people?'), found, t('Add'), async () => {}, 'primary'))) {
      return false;
    }
    const problems = new Map();
    for (const person of people) {
      problems.set(person.typed, await add(group, person));
    }
    input.value = [...problems.keys()].filter(typed => problems.get(typed)).join(', ');
    added();
    await refreshGroups();
    if (input.value) {
      throw wrong('members', [...problems.values()].filter(Boolean).join('\n'));
    }
    say(t('Everyone was added.'));
  }
  const note = !isManager(group) && h('p', { class: 'muted' }, t('The managers are notified of everyone you add.'));
  const element = form([field(t('Add members'), input, hint), note], t('Add'), submit);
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
