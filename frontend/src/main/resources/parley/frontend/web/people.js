/** Shows people: avatar, display name, username, and a button to follow them. */
import { community, isClosed } from './community.js';
import { ask, h, say, soon } from './dom.js';
import { Feed } from './feed.js';
import { call, path, query } from './net.js';
import { image } from './pictures.js';
import { bus, me, tell } from './session.js';
import { count, exactly } from './text.js';

const known = new Map();
const asked = new Map();

/** Creates a person's avatar: a picture, or a letter on a colour that depends on the name. */
export function avatar(name, large) {
  let tone = 7;
  for (const letter of name.toLowerCase()) {
    tone = (tone * 31 + letter.codePointAt(0)) % 9973;
  }
  const element = h(
    'span',
    {
      class: `avatar tone-${tone % 12}${large ? ' large' : ''}`,
      'data-avatar': name,
      'aria-hidden': 'true',
      translate: 'no',
    },
    name[0].toUpperCase(),
  );
  if (!known.has(name)) {
    askFor(name);
  }
  drawAvatar(element);
  return element;
}

function drawAvatar(element) {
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
  for (const { name, displayName, picture } of users ?? []) {
    const isNew = known.get(name)?.picture?.name !== picture?.name;
    known.delete(name);
    known.set(name, { displayName, picture });
    if (isNew) {
      document.querySelectorAll(`[data-avatar="${CSS.escape(name)}"]`).forEach(drawAvatar);
    }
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
  names.filter(name => !known.has(name)).forEach(name => asked.set(name, asked.get(name) ?? []));
  return Promise.race([loadAsked(), soon()]);
}

const nameOf = name => known.get(name)?.displayName || name;

/** Creates a display name. It shows the username until the cluster has answered. */
export function called(name) {
  const element = h('bdi', { class: 'name' }, nameOf(name));
  if (!known.has(name)) {
    askFor(name, element);
  }
  return element;
}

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
  for (const [name, shown] of elements) {
    shown.forEach(element => element.replaceChildren(nameOf(name)));
  }
}

/** Creates a link to a person's page. It has both names, because anyone can take any display name. */
export function nameLink(name, displayName = called(name)) {
  return h('a', { href: `/@${name}`, class: 'person-link' }, displayName, h('bdi', { class: 'handle' }, `@${name}`));
}

/** Creates a short link to a person. It has the username, which only one person can have. */
export const userLink = name => h('a', { href: `/@${name}`, class: 'user' }, h('bdi', {}, name));

/**
 * People whom the reader has followed or unfollowed since the page was loaded. Lists that were loaded earlier have the
 * old state.
 */
const changed = new Map();

function drawFollow(button) {
  const name = button.dataset.follow;
  const following = changed.get(name) ?? button.dataset.following === 'true';
  button.dataset.following = following;
  button.className = following ? 'follow' : 'follow primary';
  button.textContent = following ? 'Following' : 'Follow';
  button.setAttribute('aria-label', following ? `Following ${name}, unfollow` : `Follow ${name}`);
}

/** Updates the avatars and buttons in a part of the page. */
export function drawPeople(root) {
  root.querySelectorAll('[data-follow]').forEach(drawFollow);
  for (const box of root.querySelectorAll('.profile:has([data-following=false]) [name=notify]')) {
    box.checked = false;
  }
  root.querySelectorAll('[data-avatar]').forEach(drawAvatar);
}

async function toggleFollow({ currentTarget: button }) {
  const name = button.dataset.follow;
  const following = button.dataset.following !== 'true';
  button.disabled = true;
  try {
    await call(following ? 'PUT' : 'DELETE', path`/v1/users/${me()}/followees/${name}`);
    changed.set(name, following);
    drawPeople(document);
    tell('home');
    say([following ? 'You’re following ' : 'You unfollowed ', h('bdi', {}, name)]);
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
    'data-following': String(Boolean(user.followedByViewer)),
    onclick: toggleFollow,
  });
  drawFollow(button);
  return button;
}

/** Creates a button to mute a person, who does not learn of it. Returns null without a sign-in, and for the reader. */
export function muteButton(user) {
  if (!me() || user.name === me()) {
    return null;
  }
  let muted = Boolean(user.mutedByViewer);
  const label = () => (muted ? 'Unmute' : 'Mute');
  const button = h(
    'button',
    {
      class: 'link',
      'data-mute': user.name,
      title: user.muteEndTime && `Muted until ${exactly(user.muteEndTime)}`,
      onclick: async () => {
        button.disabled = true;
        try {
          await call(muted ? 'DELETE' : 'PUT', path`/v1/users/${me()}/muted/${user.name}`);
          muted = !muted;
          button.textContent = label();
          button.removeAttribute('title');
          tell('home');
          const them = h('bdi', {}, user.name);
          say(muted ? ['You won’t see posts by ', them, ' any more. They won’t know.'] : ['You unmuted ', them]);
        } catch (error) {
          say(error.message);
        } finally {
          button.disabled = false;
        }
      },
    },
    label(),
  );
  return button;
}

function askToBlock(name, block) {
  const effect = h(
    'p',
    {},
    'You won’t see each other, and they can’t follow, answer or mention you. ',
    community.administrators?.includes(name)
      ? 'As an administrator, they can still read your posts.'
      : !isClosed() && 'They can still read your posts without signing in.',
  );
  return ask(['Block ', h('bdi', {}, name), '?'], [effect], 'Block', block);
}

/** Creates a button to block or unblock a person, and calls `done` after that. Returns null like {@link muteButton}. */
export function blockButton(user, done = () => {}) {
  const { name } = user;
  const label = () => (user.blockedByViewer ? 'Unblock' : 'Block');
  const send = method => call(method, path`/v1/users/${me()}/blocked/${name}`);
  async function toggle() {
    const blocks = !user.blockedByViewer;
    if (!blocks) {
      await send('DELETE');
    } else if (!(await askToBlock(name, () => send('PUT')))) {
      return;
    }
    user.blockedByViewer = blocks;
    changed.delete(name); // a block ends the follows
    button.textContent = label();
    say([blocks ? 'You blocked ' : 'You unblocked ', h('bdi', {}, name)]);
    tell('outdated');
    done();
  }
  const onclick = () => toggle().catch(error => say(error.message));
  const button = h('button', { class: 'link', 'data-block': name, onclick }, label());
  return me() && name !== me() ? button : null;
}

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
      user.followsViewer && h('span', { class: 'tag' }, 'follows you'),
      user.about && h('p', { dir: 'auto' }, user.about),
      h('small', {}, count(user.followerCount, 'follower')),
    ),
    user.blockedByViewer ? blockButton(user) : user.mutedByViewer ? muteButton(user) : followButton(user),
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
      return { items: await seen(users), next: nextPageToken };
    },
  });
  feed.start();
  return feed;
}

bus.addEventListener('session', () => {
  // The next reader may not know these people, and has other follows.
  known.clear();
  changed.clear();
});
