/** Lets the reader follow, mute and block people, and lists them. */
import { follow } from '../base/follow.js';
import { exactly } from '../base/text.js';
import { rich, t } from '../i18n/translate.js';
import { community, isAdministrator, isClosed } from '../store/community.js';
import {
  completePerson,
  displayName,
  knownOf,
  learnPeople,
  loadPeople,
  meet,
  personNamed,
  setBlocked,
  setFollowing,
  setMuted,
} from '../store/people.js';
import { me } from '../transport/session.js';
import { actionButton } from './action.js';
import { ask, sure } from './dialog.js';
import { h, say, showing } from './dom.js';
import { pagedFeed } from './feed.js';
import { avatar, nameLabel, nameLink } from './person.js';

/** @typedef {import('../store/people.js').Person} Person */

/** @param {Partial<Person>} person */
const followState = person => (person.requestedByViewer ? 'requested' : String(Boolean(person.followedByViewer)));

/** @param {string} name */
const confirmUnfollow = name =>
  sure(
    t('Unfollow {name}?', { name: displayName(name) }),
    t('To follow again, you’ll need their approval.'),
    t('Unfollow'),
  );

/** @param {string} name @param {string} shown the state that the button has shown */
async function toggleFollow(name, shown) {
  if (shown === 'true' && knownOf(name).locked && !(await confirmUnfollow(name))) {
    return;
  }
  await setFollowing(name, shown === 'false');
  const user = nameLabel(name);
  if (shown === 'false') {
    say(
      knownOf(name).requestedByViewer
        ? rich('You asked to follow {user}', { user })
        : rich('You’re following {user}', { user }),
    );
  } else {
    say(shown === 'true' ? rich('You unfollowed {user}', { user }) : t('You withdrew your request.'));
  }
}

/** Creates a button to follow or unfollow a person. Returns null where the reader cannot follow this person. @param {string} name */
export function followButton(name) {
  if (!me() || name === me() || knownOf(name).blockedByViewer) {
    return null;
  }
  const button = actionButton('follow', '', () => toggleFollow(name, button.dataset.following), {
    'data-follow': name,
  });
  return follow(
    button,
    () => [followState(completePerson(name)), displayName(name)],
    ([state, shown]) => {
      const values = { name: shown };
      /** @type {Record<string, string[]>} */
      const words = {
        true: [t('button|Following'), t('Following {name}, unfollow', values)],
        false: [t('Follow'), t('Follow {name}', values)],
        requested: [t('button|Requested'), t('Requested to follow {name}, withdraw', values)],
      };
      button.dataset.following = state;
      button.className = state === 'false' ? 'follow primary' : 'follow';
      button.textContent = words[state][0];
      button.setAttribute('aria-label', words[state][1]);
    },
  );
}

/** Mutes or unmutes a person, who does not learn of it, and says so. @param {string} name */
export async function mutePerson(name, isMuted = true, keepsNotifications = false) {
  await setMuted(name, isMuted, keepsNotifications);
  const values = { user: nameLabel(name) };
  say(
    isMuted
      ? rich('You won’t see posts by {user} any more. They won’t know.', values)
      : rich('You unmuted {user}', values),
  );
}

/** Returns what a block leaves visible where conversations need staff; false elsewhere. */
export const supervisionNote = () =>
  community.messages === 'WITH_STAFF' &&
  t('Despite a block, staff and administrators still see profiles, and all messages in their conversations.');

/** @param {string} name */
function askToBlock(name) {
  const effect = h(
    'p',
    {},
    t('You won’t see each other, and they can’t follow, answer or mention you.'),
    ' ',
    t('You lose your places in each other’s sign-ups.'),
    ' ',
    isAdministrator(name)
      ? t('As an administrator, they can still read your posts.')
      : !isClosed() && t('They can still read your posts without signing in.'),
    ' ',
    supervisionNote(),
  );
  return ask(rich('Block {user}?', { user: nameLabel(name) }), [effect], t('verb|Block'), () => setBlocked(name, true));
}

/** Blocks a person after a confirmation, or unblocks them, and says so. @param {string} name */
export async function blockPerson(name, isBlocked = true) {
  const values = { user: nameLabel(name) };
  if (!isBlocked) {
    await setBlocked(name, false);
    say(rich('You unblocked {user}', values));
  } else if (await askToBlock(name)) {
    say(rich('You blocked {user}', values));
  }
}

/** @param {Partial<Person>} person */
export const muteEnd = ({ muteEndTime }) => muteEndTime && t('Muted until {time}', { time: exactly(muteEndTime) });

/** Creates a button that ends a mute or a block, and can then restore it. @param {Person} person */
function undoButton({ name, blockedByViewer: isBlock, muteKeepsNotifications }) {
  const isSet = () => Boolean(knownOf(name)[isBlock ? 'blockedByViewer' : 'mutedByViewer']);
  const toggle = () => (isBlock ? blockPerson(name, !isSet()) : mutePerson(name, !isSet(), muteKeepsNotifications));
  const [action, undo, redo] = isBlock ? ['block', t('Unblock'), t('verb|Block')] : ['mute', t('Unmute'), t('Mute')];
  const button = actionButton(action, '', toggle, { class: 'link', [`data-${action}`]: name });
  return follow(
    button,
    () => ({ textContent: isSet() ? undo : redo, title: muteEnd(knownOf(name)) ?? '' }),
    look => Object.assign(button, look),
  );
}

/** @param {Partial<Person>} person */
export const followerCount = person =>
  t('{count, plural, one {# follower} other {# followers}}', { count: person.followerCount ?? 0 });

/** Creates the row for one person in a list. @param {Person} user as it was loaded @returns {HTMLElement} */
export function personRow(user) {
  const { name } = user;
  const person = () => (completePerson(name).isComplete ? personNamed(name) : user);
  return h(
    'article',
    { class: 'person', 'data-user': name, 'data-opens': `/@${name}`, tabindex: '-1' },
    avatar(name),
    h(
      'div',
      { class: 'who' },
      nameLink(name),
      user.followsViewer && h('span', { class: 'tag' }, t('follows you')),
      user.about && h('p', { dir: 'auto' }, user.about),
      showing(h('small'), () => followerCount(person()), String),
    ),
    user.blockedByViewer || user.mutedByViewer ? undoButton(user) : followButton(name),
  );
}

/** Returns listed users as the reader sees them, with her relations to them. @param {Person[]} users */
export async function asSeen(users) {
  meet(users);
  await (me() ? loadPeople(users.map(user => user.name)) : learnPeople({}, users));
  return users.map(user => ({ ...user, ...knownOf(user.name) }));
}

/**
 * Creates a {@link Feed} of people, from a call with pages.
 *
 * @param {string} label
 * @param {string} address
 * @param {unknown} nothing
 * @param {object} [parameters]
 * @param {(user: any) => Element} [render]
 */
export function peopleFeed(label, address, nothing, parameters, render = personRow) {
  const key = (/** @type {Person} */ user) => user.name;
  return pagedFeed(address, 'users', { label, nothing, render, key, parameters, prepare: asSeen });
}
