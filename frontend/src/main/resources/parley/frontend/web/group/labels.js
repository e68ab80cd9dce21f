/** Shows groups outside their own views: in the navigation, on posts, and below the composer. */
import { drawCount, h } from '../dom.js';
import { isolated, rich } from '../i18n/translate.js';
import { path } from '../net.js';
import { groupNamed, groupTone, isManager, isMember, mayPost, myGroups, titleOf } from './memberships.js';

/** @typedef {import('./memberships.js').Group} Group */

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

/** @param {HTMLElement} mark */
function drawMark(mark) {
  const group = groupNamed(mark.dataset.groupMark ?? '');
  const words = h('span', {}, rich('Only in {group}', { group: titleOf(group) }));
  if (mark.title !== fullName(group) || !mark.querySelector(`.${groupTone(group.name)}`)) {
    mark.title = fullName(group);
    mark.replaceChildren(swatch(group), words);
  }
}

/** Creates the link that marks a post of a group. @param {string} [name] */
export function groupMark(name) {
  if (!name) {
    return null;
  }
  const mark = h('a', { class: 'group-mark', href: groupAddress(name), 'data-group-mark': name });
  drawMark(mark);
  return mark;
}

/** Shows an element only while the reader manages the group. @param {HTMLElement} element @param {string} name */
export function forManagers(element, name) {
  element.dataset.forManagers = name;
  element.hidden = !isManager(groupNamed(name));
  return element;
}

/** Creates a number that {@link drawGroups} keeps up to date. @param {Group} group */
export function unreadBadge({ name }) {
  const badge = h('b', { class: 'number', 'data-unread-in': name });
  drawCount(badge, groupNamed(name).unreadCount);
  return badge;
}

/** Lists the reader's groups. If they are too many, it prefers those with unread posts. @param {HTMLElement} list */
function drawLinks(list) {
  const all = myGroups().filter(isMember);
  const rank = (/** @type {Group} */ group) =>
    location.pathname === groupAddress(group.name) ? 0 : group.unreadCount ? 1 : 2;
  const preferred = all.toSorted((a, b) => rank(a) - rank(b)).slice(0, LINKS_MAX);
  const shown = all.filter(group => preferred.includes(group));
  const names = shown.map(group => fullName(group) + groupTone(group.name)).join();
  // A new count must not take the focus from a link.
  if (list.dataset.myGroups !== names) {
    list.dataset.myGroups = names;
    list.replaceChildren(
      ...shown.map(group =>
        h(
          'a',
          { href: groupAddress(group.name), title: fullName(group) },
          swatch(group),
          h('bdi', {}, titleOf(group)),
          unreadBadge(group),
        ),
      ),
    );
  }
}

/** Updates everything in the page that depends on the reader's groups. */
export function drawGroups() {
  const unread = myGroups().reduce((sum, group) => sum + (group.unreadCount ?? 0), 0);
  /** @type {Record<string, (element: HTMLElement, name: string) => void>} */
  const parts = {
    'data-my-groups': drawLinks,
    'data-group-mark': drawMark,
    'data-for-managers': forManagers,
    'data-unread-groups': element => drawCount(element, unread),
    'data-unread-in': (element, name) => drawCount(element, groupNamed(name).unreadCount),
  };
  for (const [attribute, draw] of Object.entries(parts)) {
    for (const element of document.querySelectorAll(`[${attribute}]`)) {
      draw(/** @type {HTMLElement} */ (element), element.getAttribute(attribute) ?? '');
    }
  }
}
