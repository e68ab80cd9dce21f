/** The first run: a new member adds a picture, and finds people and groups to follow. */
import { Announcements } from '../announcement/section.js';
import { h } from '../dom.js';
import { groupRow, redrawGroupRows } from '../group/directory.js';
import { hasRole } from '../group/memberships.js';
import { t } from '../i18n/translate.js';
import { call, query } from '../net.js';
import { avatar, introduce, isAdministrator, learnFollows, personRow } from '../people.js';
import { me, token } from '../session.js';
import { recentPosts } from './recent.js';

/** @typedef {import('../group/memberships.js').Group} Group */

const PEOPLE_MAX = 5;
const GROUPS_MAX = 3;

/** @param {Record<string, any>} user */
const rankOf = user => (user.staff ? 0 : isAdministrator(user.name) ? 1 : 2);

/** Returns staff first, even if they have not posted. */
async function suggestedPeople() {
  /** @type {{users?: Record<string, any>[]}[]} */
  const pages = await Promise.all(
    [{ order: 'SUGGESTED' }, { staff: true }].map(filter =>
      call('GET', `/v1/users${query({ ...filter, pageSize: 20, viewer: me() })}`),
    ),
  );
  const users = [...new Map(pages.flatMap(page => page.users ?? []).map(user => [user.name, user])).values()];
  learnFollows(users);
  // Hosts know whom to leave out only if the reader has a token.
  return users
    .filter(user => user.name !== me() && !user.followedByViewer && !user.requestedByViewer && !user.mutedByViewer)
    .filter(user => !user.blockedByViewer)
    .sort((a, b) => rankOf(a) - rankOf(b))
    .slice(0, PEOPLE_MAX);
}

/** Returns the largest open ones among the first 200 groups. Only a reader with a token can join one. */
async function openGroups() {
  /** @type {{groups?: Group[]}} */
  const { groups = [] } = token() ? await call('GET', '/v1/groups?pageSize=200') : {};
  return groups
    .filter(group => !group.closed && !hasRole(group))
    .sort((a, b) => (b.memberCount ?? 0) - (a.memberCount ?? 0))
    .slice(0, GROUPS_MAX);
}

/**
 * @param {string} title
 * @param {HTMLElement[]} rows
 * @param {string} href the view with all of them
 * @param {string} showAll
 */
const section = (title, rows, href, showAll) =>
  rows.length > 0 &&
  h(
    'section',
    { class: 'suggested' },
    h('header', {}, h('h2', {}, title), h('a', { href }, showAll)),
    h('div', { class: 'list' }, rows),
  );

/** The style sheet hides this link as soon as its avatar has a picture. */
const pictureLink = () =>
  h(
    'a',
    { class: 'add-picture', href: '/settings?show=profile', 'data-action': 'add-picture' },
    avatar(me()),
    t('Add your picture'),
  );

/** Loads the suggestions first and keeps them, so that no row moves while the reader taps its buttons. */
export async function firstRunView() {
  const [people, groups] = await Promise.all([suggestedPeople(), openGroups(), introduce([me()])]);
  const recent = recentPosts();
  const announcements = new Announcements(recent.feed);
  const title = t('Get started');
  const element = h(
    'div',
    {},
    h(
      'div',
      { class: 'title-bar' },
      h('h1', { tabindex: '-1' }, title),
      h('a', { class: 'button', href: '/', 'data-action': 'go-home' }, t('Go to Home')),
    ),
    announcements.element,
    token() && pictureLink(),
    section(t('People to follow'), people.map(personRow), '/people', t('Show all people')),
    section(t('Open groups'), groups.map(groupRow), '/groups', t('Show all groups')),
    recent.element,
  );
  const ends = [redrawGroupRows(element), recent.end, announcements.end];
  return {
    title,
    element,
    ready: Promise.all([recent.ready, announcements.ready]),
    end: () => {
      for (const end of ends) {
        end();
      }
    },
  };
}
