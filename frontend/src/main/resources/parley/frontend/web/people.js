/** Shows people: avatar, display name, username, and a button to follow them. */
import { initialsOf, toneOf } from './avatar/letters.js';
import { community, isClosed } from './community.js';
import { ask, h, icon, say, soon, sure } from './dom.js';
import { Feed } from './feed.js';
import { groupNamed } from './group/memberships.js';
import { rich, t } from './i18n/translate.js';
import { call, path, query } from './net.js';
import { image } from './pictures.js';
import { bus, me, tell } from './session.js';
import { exactly } from './text.js';

const known = new Map();
const asked = new Map();

/** Creates a person's avatar: a picture, or initials on a colour that depends on the name. */
export function avatar(name, large) {
  const element = h(
    'span',
    {
      class: `avatar ${toneOf(name)}${large ? ' large' : ''}`,
      'data-avatar': name,
      'aria-hidden': 'true',
      translate: 'no',
    },
    h('span'),
  );
  return keepCurrent(element, name, drawAvatar);
}

/**
 * Draws an element now, and again whenever the page learns more about the person.
 *
 * @param {HTMLElement} element
 * @param {string} name
 * @param {(element: HTMLElement) => void} draw
 */
function keepCurrent(element, name, draw) {
  element.dataset.person = name;
  element.draw = () => draw(element);
  if (!known.has(name)) {
    askFor(name, element);
  }
  draw(element);
  return element;
}

function drawAvatar(element) {
  element.firstChild.textContent = initialsOf(displayName(element.dataset.avatar), element.dataset.avatar);
  const { picture } = known.get(element.dataset.avatar) ?? {};
  const shown = element.querySelector('img');
  if (shown?.dataset.name !== picture?.name) {
    shown?.remove();
    element.append(
      picture ? image(picture, { small: true, alt: '', 'data-name': picture.name, lost: img => img.remove() }) : '',
    );
  }
}

/** Stores display names and pictures of up to 5,000 people. */
export function meet(users) {
  const outdated = new Set();
  for (const { name, displayName = '', picture, staff = false } of users ?? []) {
    const before = known.get(name);
    if (before?.picture?.name !== picture?.name || (before?.displayName ?? '') !== displayName) {
      outdated.add(name);
    }
    if ((before?.staff ?? false) !== staff) {
      outdated.add(name);
    }
    known.delete(name);
    known.set(name, { displayName, picture, staff });
  }
  if (outdated.size) {
    document.querySelectorAll('[data-person]').forEach(shown => outdated.has(shown.dataset.person) && shown.draw());
  }
  for (const name of known.keys()) {
    if (known.size <= 5_000) {
      break;
    }
    known.delete(name);
  }
}

/** Returns the usernames that the page has shown, the latest first. */
export const metNames = () => [...known.keys()].reverse();

/** Loads display names before posts are shown. Resolves without them if they take long. */
export function introduce(names) {
  const unknown = names.filter(name => !known.has(name));
  unknown.forEach(name => asked.set(name, asked.get(name) ?? []));
  return unknown.length ? Promise.race([loadAsked(), soon()]) : Promise.resolve();
}

/**
 * Returns a person's display name. Returns the username if there is none, or before {@link introduce} has loaded it.
 *
 * @param {string} name
 * @returns {string}
 */
export const displayName = name => known.get(name)?.displayName || name;

/** Creates a display name. It shows the username until the cluster has answered. */
export const called = name =>
  keepCurrent(h('bdi', { class: 'name' }), name, element => element.replaceChildren(displayName(name)));

/** @param {string} name */
export const handle = name => h('bdi', { class: 'handle', dir: 'ltr' }, `@${name}`);

/** Requests a person, together with all others that the page is about to show. */
function askFor(name, ...elements) {
  asked.set(name, [...(asked.get(name) ?? []), ...elements]);
  setTimeout(loadAsked);
}

async function loadAsked() {
  if (!asked.size) {
    return;
  }
  const elements = new Map(asked);
  asked.clear();
  const names = new URLSearchParams([...elements.keys()].map(name => ['names', name]));
  const { users } = await call('GET', `/v1/users:batchGet?${names}`).catch(() => ({}));
  meet(users);
  [...elements.values()].flat().forEach(element => element.draw()); // they may not be in the page yet
}

/** @param {string} name @returns {boolean} */
export const isAdministrator = name => community.administrators?.includes(name) ?? false;

/** Returns whether a person is staff or an administrator. @param {string} name @returns {boolean} */
export const isOfficial = name => isAdministrator(name) || Boolean(known.get(name)?.staff);

/** Shows only the highest role. @param {HTMLElement} element */
function drawBadges(element) {
  const { badges: name, badgesIn: group } = element.dataset;
  const badge = (role, picture, label, title) => h('span', { 'data-badge': role, title }, icon(picture), label);
  const shown = [
    isAdministrator(name) &&
      badge('administrator', 'community', t('badge|Admin'), t('Administrator of this community')),
    known.get(name)?.staff && badge('staff', 'check', t('badge|Staff'), t('Staff of this community')),
    groupNamed(group).managers?.includes(name) &&
      badge('manager', 'group', t('badge|Manager'), t('Manager of this group')),
  ];
  element.replaceChildren(...shown.filter(Boolean).slice(0, 1));
}

/**
 * Creates a person's badges. A display name cannot imitate them: they follow the username, and have a background.
 *
 * @param {string} name
 * @param {string} [group] the group of the post. Anybody can create a group, so a manager has no badge elsewhere
 */
export function badges(name, group) {
  return keepCurrent(h('span', { 'data-badges': name, 'data-badges-in': group }), name, drawBadges);
}

/**
 * Creates both names, because anyone can take any display name, and the {@link badges}.
 *
 * @param {string} name
 * @param {string} [group]
 */
export const nameParts = (name, group) => [called(name), ' ', handle(name), badges(name, group)];

/**
 * Creates a link to a person's page, for a heading or a row.
 *
 * @param {string} name
 * @param {{group?: string}} [post] the post that the link stands on
 */
export const nameLink = (name, { group } = {}) =>
  h('a', { href: `/@${name}`, class: 'person-link' }, nameParts(name, group));

/** Creates a name for a sentence: "Frau Weber @weber", or "ben" without a display name. @param {string} name */
export const nameLabel = name =>
  keepCurrent(h('span'), name, element =>
    element.replaceChildren(
      h('bdi', {}, displayName(name)),
      ...(displayName(name) === name ? [] : [' ', handle(name)]),
    ),
  );

/** Creates a link to a person for a sentence, see {@link nameLabel}. */
export const userLink = name => h('a', { href: `/@${name}`, class: 'user' }, nameLabel(name));

/**
 * The `data-following` (true, false or requested) of people whose button the reader has used since the page was loaded.
 * Lists that were loaded earlier have the old state.
 */
const changed = new Map();

const followState = user => (user.requestedByViewer ? 'requested' : String(Boolean(user.followedByViewer)));

/** Stores the follows in users that were just loaded, because their owners may have approved or removed the reader. */
export function learnFollows(users = []) {
  users.filter(user => changed.has(user.name)).forEach(user => changed.set(user.name, followState(user)));
}

function drawFollow(button) {
  const name = button.dataset.follow;
  const state = changed.get(name) ?? button.dataset.following;
  const values = { name: displayName(name) };
  const [text, label] = {
    true: [t('button|Following'), t('Following {name}, unfollow', values)],
    false: [t('Follow'), t('Follow {name}', values)],
    requested: [t('button|Requested'), t('Requested to follow {name}, withdraw', values)],
  }[state];
  button.dataset.following = state;
  button.className = state === 'false' ? 'follow primary' : 'follow';
  button.textContent = text;
  button.setAttribute('aria-label', label);
}

/** Updates the names, avatars and buttons in a part of the page. */
export function drawPeople(root) {
  root.querySelectorAll('[data-follow]').forEach(drawFollow);
  root.querySelector('.profile:has([data-following=false]) [data-action=notify]')?.setAttribute('aria-pressed', false);
  root.querySelectorAll('[data-person]').forEach(element => element.draw());
}

/** Follows a person, or asks to if the account is locked. Returns whether the follow waits for approval. */
async function follow(name) {
  const { requested } = await call('PUT', path`/v1/users/${me()}/followees/${name}?allowRequest=true`);
  return requested;
}

const confirmUnfollow = name =>
  sure(
    t('Unfollow {name}?', { name: displayName(name) }),
    t('To follow again, you’ll need their approval.'),
    t('Unfollow'),
  );

async function toggleFollow(button, { name, locked }) {
  const before = button.dataset.following;
  if (before === 'true' && locked && !(await confirmUnfollow(name))) {
    return;
  }
  const user = nameLabel(name);
  button.disabled = true;
  try {
    if (before === 'false') {
      const requested = await follow(name);
      changed.set(name, requested ? 'requested' : 'true');
      say(requested ? rich('You asked to follow {user}', { user }) : rich('You’re following {user}', { user }));
    } else {
      await call('DELETE', path`/v1/users/${me()}/followees/${name}`);
      changed.set(name, 'false');
      say(before === 'true' ? rich('You unfollowed {user}', { user }) : t('You withdrew your request.'));
    }
    drawPeople(document);
    tell('home');
  } catch (error) {
    say(error.message);
  } finally {
    button.disabled = false;
  }
}

/** Creates a button to follow or unfollow a person. Returns null where the reader cannot follow this person. */
export function followButton(user) {
  if (!me() || user.name === me() || user.blockedByViewer) {
    return null;
  }
  const button = h('button', {
    'data-follow': user.name,
    'data-following': followState(user),
    onclick: () => toggleFollow(button, user),
  });
  drawFollow(button);
  return button;
}

/** Mutes or unmutes a person, who does not learn of it. Reports the outcome, and resolves with whether it worked. */
export async function mutePerson(name, isMuted = true, keepsNotifications = false) {
  const option = isMuted && keepsNotifications ? '?keepNotifications=true' : '';
  try {
    await call(isMuted ? 'PUT' : 'DELETE', path`/v1/users/${me()}/muted/${name}` + option);
  } catch (error) {
    say(error.message);
    return false;
  }
  const values = { user: nameLabel(name) };
  say(
    isMuted
      ? rich('You won’t see posts by {user} any more. They won’t know.', values)
      : rich('You unmuted {user}', values),
  );
  tell('outdated');
  return true;
}

/** @param {string} name @param {boolean} isBlocked */
export async function setBlocked(name, isBlocked) {
  await call(isBlocked ? 'PUT' : 'DELETE', path`/v1/users/${me()}/blocked/${name}`);
  changed.delete(name); // a block ends the follows
  tell('outdated');
}

/** Returns what a block leaves visible where conversations need staff; false elsewhere. */
export const supervisionNote = () =>
  community.messages === 'WITH_STAFF' &&
  t('Despite a block, staff and administrators still see profiles, and all messages in their conversations.');

function askToBlock(name, block) {
  const effect = h(
    'p',
    {},
    t('You won’t see each other, and they can’t follow, answer or mention you.'),
    ' ',
    isAdministrator(name)
      ? t('As an administrator, they can still read your posts.')
      : !isClosed() && t('They can still read your posts without signing in.'),
    ' ',
    supervisionNote(),
  );
  return ask(rich('Block {user}?', { user: nameLabel(name) }), [effect], t('verb|Block'), block);
}

/** Blocks a person after a confirmation, or unblocks them. Reports and resolves like {@link mutePerson}. */
export async function blockPerson(name, isBlocked = true) {
  try {
    if (!isBlocked) {
      await setBlocked(name, false);
    } else if (!(await askToBlock(name, () => setBlocked(name, true)))) {
      return false;
    }
  } catch (error) {
    say(error.message);
    return false;
  }
  const values = { user: nameLabel(name) };
  say(isBlocked ? rich('You blocked {user}', values) : rich('You unblocked {user}', values));
  return true;
}

/** Creates a button that ends a mute or a block with `change`, and can then restore it. */
function undoButton(name, change, [undo, redo], attributes) {
  let isSet = true;
  async function onclick() {
    if (await change(name, !isSet)) {
      isSet = !isSet;
      button.textContent = isSet ? undo : redo;
      button.removeAttribute('title');
    }
  }
  const button = h('button', { class: 'link', onclick, ...attributes }, undo);
  return button;
}

/** @param {{muteEndTime?: string}} user */
export const muteEnd = ({ muteEndTime }) => muteEndTime && t('Muted until {time}', { time: exactly(muteEndTime) });

const unmuteButton = user =>
  undoButton(
    user.name,
    (name, isMuted) => mutePerson(name, isMuted, user.muteKeepsNotifications),
    [t('Unmute'), t('Mute')],
    { 'data-mute': user.name, title: muteEnd(user) },
  );

const unblockButton = ({ name }) =>
  undoButton(name, blockPerson, [t('Unblock'), t('verb|Block')], { 'data-block': name });

/** @param {{followerCount?: number}} user */
export const followerCount = user =>
  t('{count, plural, one {# follower} other {# followers}}', { count: user.followerCount ?? 0 });

/** Creates the row for one person in a list. */
export function personRow(user) {
  meet([user]);
  return h(
    'article',
    { class: 'person', 'data-user': user.name, 'data-opens': `/@${user.name}`, tabindex: '-1' },
    avatar(user.name),
    h(
      'div',
      { class: 'who' },
      nameLink(user.name),
      user.followsViewer && h('span', { class: 'tag' }, t('follows you')),
      user.about && h('p', { dir: 'auto' }, user.about),
      h('small', {}, followerCount(user)),
    ),
    user.blockedByViewer ? unblockButton(user) : user.mutedByViewer ? unmuteButton(user) : followButton(user),
  );
}

/** Loads users as the reader sees them, with the reader's follows. */
async function seen(users) {
  const names = users.map(user => ['names', user.name]);
  return me() && users.length
    ? (await call('GET', `/v1/users:batchGet?${new URLSearchParams([...names, ['viewer', me()]])}`)).users
    : users;
}

/** Creates a {@link Feed} of people, from a call with pages. */
export function peopleFeed(label, address, nothing, parameters, render = personRow) {
  const feed = new Feed({
    label,
    nothing,
    render,
    key: user => user.name,
    load: async ({ token }) => {
      const page = query({ ...parameters, pageSize: 50, pageToken: token });
      const { users = [], nextPageToken } = await call('GET', address + page, { patience: Infinity });
      const items = await seen(users);
      learnFollows(items);
      return { items, next: nextPageToken };
    },
  });
  feed.start();
  return feed;
}

for (const change of ['community', 'groups']) {
  bus.addEventListener(change, () => document.querySelectorAll('[data-badges]').forEach(drawBadges));
}
bus.addEventListener('imported', () => changed.clear());
bus.addEventListener('session', () => {
  // The next reader may not know these people, and has other follows.
  known.clear();
  changed.clear();
});
