/** The first run: a new member adds a picture, and finds people and groups to follow. */

import { t } from '../../i18n/translate.js';
import { isAdministrator } from '../../store/community.js';
import { hasRole } from '../../store/groups.js';
import { introduce, learnPeople } from '../../store/people.js';
import { call, query } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { avatar } from '../../widgets/person.js';
import { personRow } from '../../widgets/relations.js';
import { announcementSection } from '../announcement/section.js';
import { refreshAnnouncements } from '../announcement/unread.js';
import { groupRow } from '../group/directory.js';
import { recentPosts } from '../timeline/recent.js';

/** @typedef {import('../../store/groups.js').Group} Group */

const PEOPLE_MAX = 5;
const GROUPS_MAX = 3;

/** @param {Record<string, any>} user */
const rankOf = user => (user.staff ? 0 : isAdministrator(user.name) ? 1 : 2);

/** Returns staff first, even if they have not posted. */
async function suggestedPeople() {
  /** @type {{users?: import('../../store/people.js').Person[]}[]} */
  const pages = await Promise.all(
    [{ order: 'SUGGESTED' }, { staff: true }].map(filter =>
      call('GET', `/v1/users${query({ ...filter, pageSize: 20, viewer: me() })}`),
    ),
  );
  const users = [...new Map(pages.flatMap(page => page.users ?? []).map(user => [user.name, user])).values()];
  learnPeople(pages[0], users);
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
    announcementSection(recent.feed),
    token() && pictureLink(),
    section(t('People to follow'), people.map(personRow), '/people', t('Show all people')),
    section(t('Open groups'), groups.map(groupRow), '/groups', t('Show all groups')),
    recent.element,
  );
  return { title, element, ready: Promise.all([recent.ready, refreshAnnouncements()]) };
}
