/** Shows people: avatar, display name, username and badges. Each follows the store. */
import { initialsOf, toneOf } from '../base/letters.js';
import { t } from '../i18n/translate.js';
import { isAdministrator } from '../store/community.js';
import { groupNamed } from '../store/groups.js';
import { displayName, personNamed } from '../store/people.js';
import { h, icon, showing } from './dom.js';
import { image } from './pictures.js';

/** Creates a person's avatar: a picture, or initials on a colour that depends on the name. @param {string} name @returns {HTMLElement} */
export function avatar(name, isLarge = false) {
  const look = `avatar ${toneOf(name)}${isLarge ? ' large' : ''}`;
  /** @type {any} */
  const lost = (/** @type {Element} */ img) => img.remove();
  return showing(
    h('span', { class: look, 'data-avatar': name, 'aria-hidden': 'true', translate: 'no' }),
    () => ({ picture: personNamed(name).picture, initials: initialsOf(displayName(name), name) }),
    ({ picture, initials }) => [
      h('span', {}, initials),
      picture && image(picture, { small: true, alt: '', 'data-name': picture.name, lost }),
    ],
  );
}

/** @param {string} name */
const shownName = name => personNamed(name).displayName || name;

/** Creates a display name. It shows the username until the cluster has answered. @param {string} name */
export const called = name => showing(h('bdi', { class: 'name' }), () => shownName(name), String);

/** @param {string} name */
export const handle = name => h('bdi', { class: 'handle', dir: 'ltr' }, `@${name}`);

/** @type {Record<string, [string, string, string]>} the icon, label and title of each role */
const BADGES = {
  administrator: ['community', t('badge|Admin'), t('Administrator of this community')],
  staff: ['check', t('badge|Staff'), t('Staff of this community')],
  manager: ['group', t('badge|Manager'), t('Manager of this group')],
};

/** Returns only the highest role. @param {string} name @param {string} group */
const roleOf = (name, group) =>
  (isAdministrator(name) && 'administrator') ||
  (personNamed(name).staff && 'staff') ||
  (groupNamed(group).managers?.includes(name) && 'manager');

/** @param {string} role */
function badgeOf(role) {
  const [picture, label, title] = BADGES[role];
  return h('span', { 'data-badge': role, title }, icon(picture), label);
}

/**
 * Creates a person's badges. A display name cannot imitate them: they follow the username, and have a background.
 *
 * @param {string} name
 * @param {string} [group] the group of the post. Anybody can create a group, so a manager has no badge elsewhere
 */
export const badges = (name, group = '') =>
  showing(
    h('span', { 'data-badges': name }),
    () => roleOf(name, group),
    role => (role ? badgeOf(role) : null),
  );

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
  showing(
    h('span'),
    () => shownName(name),
    shown => [h('bdi', {}, shown), shown !== name && [' ', handle(name)]],
  );

/** Creates a link to a person for a sentence, see {@link nameLabel}. @param {string} name */
export const userLink = name => h('a', { href: `/@${name}`, class: 'user' }, nameLabel(name));
