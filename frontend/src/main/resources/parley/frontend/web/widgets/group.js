/** Shows groups outside their own views: in the navigation, on posts, and below the composer. */

import { follow } from '../base/follow.js';
import { isolated, rich, t } from '../i18n/translate.js';
import { groupNamed, groupTone, isMember, mayPost, myGroups, titleOf } from '../store/groups.js';
import { path } from '../transport/call.js';
import { me, token } from '../transport/session.js';
import { drawCount, h, showing } from './dom.js';

/** @typedef {import('../store/groups.js').Group} Group */

const LINKS_MAX = 8;

/** @param {string} name @returns {string} */
export const groupAddress = name => path`/groups/${name}`;

/** Returns both names, because any group can take any display name. @param {Group} group */
export const fullName = ({ name, displayName }) =>
  displayName ? `${displayName} (${isolated(`@${name}`)})` : `@${name}`;

/** Returns the sentence that says who reads a post in a group. @param {string} name */
export function groupAudience(name) {
  const group = groupNamed(name);
  const values = { group: fullName(group) };
  return isMember(group) && !mayPost(group)
    ? rich('Only managers can post in {group}.', values)
    : isMember(group) && !group.closed
      ? rich('Members of {group} can read this. Anybody here can join.', values)
      : rich('Only members of {group} can read this.', values);
}

/** @param {Group} group */
const swatch = ({ name }) => h('i', { class: `swatch ${groupTone(name)}` });

/** Creates the link that marks a post of a group. @param {string} [name] */
export const groupMark = name =>
  name
    ? showing(
        h('a', { class: 'group-mark', href: groupAddress(name), 'data-group-mark': name }),
        () => [fullName(groupNamed(name)), groupTone(name)],
        () => [
          swatch({ name }),
          h(
            'span',
            { title: fullName(groupNamed(name)) },
            rich('Only in {group}', { group: titleOf(groupNamed(name)) }),
          ),
        ],
      )
    : null;

/** Creates the number of a group's unread posts. @param {Group} group */
export function unreadBadge({ name }) {
  const badge = h('b', { class: 'number', 'data-unread-in': name });
  return follow(
    badge,
    () => groupNamed(name).unreadCount,
    count => drawCount(badge, count),
  );
}

/** Returns the reader's groups. If they are too many, it prefers those with unread posts. */
function linkedGroups() {
  const all = myGroups().filter(isMember);
  const rank = (/** @type {Group} */ group) =>
    location.pathname === groupAddress(group.name) ? 0 : group.unreadCount ? 1 : 2;
  const preferred = all.toSorted((a, b) => rank(a) - rank(b)).slice(0, LINKS_MAX);
  // A new count must not take the focus from a link.
  return all
    .filter(group => preferred.includes(group))
    .map(({ name, displayName }) => ({ name, displayName, tone: groupTone(name) }));
}

/** Fills a list with links to the reader's groups. @param {Element} list */
export const showGroupLinks = list =>
  showing(list, linkedGroups, groups =>
    groups.map(group =>
      h(
        'a',
        { href: groupAddress(group.name), title: fullName(group) },
        swatch(group),
        h('bdi', {}, titleOf(group)),
        unreadBadge(group),
      ),
    ),
  );

/** Explains why the reader cannot join groups. Returns null for a reader who can. */
export function signInNotice() {
  const words = me()
    ? t('Groups need a password, because anybody can use your name now. Ask an administrator for a link that sets one.')
    : h('a', { href: '/login' }, t('Sign in to join a group.'));
  return token() ? null : h('p', { class: 'notice' }, words);
}
