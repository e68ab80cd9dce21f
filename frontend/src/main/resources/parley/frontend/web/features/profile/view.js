/** The view of a person: the profile, and below it their posts, media, likes or follows. */
import { tell } from '../../base/events.js';
import { onChange } from '../../base/follow.js';
import { dayOf } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { completePerson, displayName, learnPeople, loadPeople, personNamed } from '../../store/people.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, icon, say, showing } from '../../widgets/dom.js';
import { avatar, badges, handle, nameLabel } from '../../widgets/person.js';
import { followerCount, muteEnd, peopleFeed, personRow } from '../../widgets/relations.js';
import { followerRow, lockMark } from '../people/followers.js';
import { addPins } from '../pin/list.js';
import { contentOf } from '../post/content.js';
import { mediaFeed, pollingFeed, tokenFeed } from '../post/lists.js';
import { standingTag } from '../standing/labels.js';
import { loadRelationship, otherActions, ownActions, privateNote } from './actions.js';
import { fieldList, headerPicture } from './details.js';

/** @typedef {import('../../store/people.js').Person} User */
/** @typedef {{feed: import('../../widgets/feed.js').Feed, ready?: Promise<unknown>, end?: () => void}} List */

/** The lists other than posts, by the `show` of the address. @type {Record<string, (name: string) => List>} */
const LISTS = {
  media: name => ({ feed: mediaFeed(path`/v1/users/${name}/posts`, 'ACCOUNT') }),
  pictures: name => LISTS.media(name), // stored links and bookmarks have this address
  following: name => ({
    feed: peopleFeed(
      t('People {name} follows', { name: displayName(name) }),
      path`/v1/users/${name}/followees`,
      rich('{user} isn’t following anyone yet.', { user: nameLabel(name) }),
    ),
  }),
  followers: name => ({
    feed: peopleFeed(
      t('Followers of {name}', { name: displayName(name) }),
      path`/v1/users/${name}/followers`,
      rich('{user} has no followers yet.', { user: nameLabel(name) }),
      {},
      name === me() ? followerRow : personRow,
    ),
  }),
  likes: name => ({
    feed: tokenFeed(path`/v1/users/${name}/reactions/like`, {
      label: t('Posts {name} likes', { name: displayName(name) }),
      nothing: rich('{user} hasn’t liked a post yet.', { user: nameLabel(name) }),
      keepsMuted: true,
    }),
  }),
  bookmarks: name => ({
    feed: tokenFeed(path`/v1/users/${name}/reactions/bookmark`, {
      label: t('Your bookmarks'),
      nothing: t('Posts that you bookmark appear here. Only you can see them.'),
      keepsMuted: true,
    }),
  }),
};

/** @param {User} user @param {boolean} withReplies @param {object} [place] @returns {List} */
function postList({ name, blockedByViewer }, withReplies, place) {
  const values = { name: displayName(name) };
  const user = nameLabel(name);
  const { feed, end } = pollingFeed(path`/v1/users/${name}/posts`, {
    label: withReplies ? t('Posts and replies by {name}', values) : t('Posts by {name}', values),
    nothing:
      name === me()
        ? t('Your posts appear here, and in your followers’ home timelines. Posts in groups don’t appear here.')
        : blockedByViewer
          ? rich('You’ve blocked {user}.', { user })
          : rich('{user} hasn’t posted yet.', { user }),
    context: 'ACCOUNT',
    keepsMuted: true,
    parameters: withReplies ? {} : { withBoosts: true, withoutReplies: true },
    takes: own => own.author === name && !own.group && (withReplies || !Number(own.replyTo)),
  });
  feed.start(place);
  return { feed, end, ready: withReplies ? feed.ready : addPins(feed, name) };
}

/** @param {any} user */
const marks = user => [
  user.followsViewer && [h('span', { class: 'tag' }, t('follows you')), ' '],
  user.mutedByViewer && [h('span', { class: 'tag', 'data-muted': true, title: muteEnd(user) }, t('person|muted')), ' '],
  standingTag(user),
  lockMark(user),
];

/**
 * Creates an element that is drawn again when one of some fields of a person changes.
 *
 * @param {Element} element
 * @param {string} name
 * @param {string} fields
 * @param {(user: any) => unknown} render
 */
const withFields = (element, name, fields, render) =>
  showing(
    element,
    () => fields.split(' ').map(field => completePerson(name)[field]),
    () => render(personNamed(name)),
  );

/** @param {string} name */
const names = name =>
  h(
    'div',
    { class: 'who' },
    withFields(h('h1', { tabindex: '-1' }), name, 'displayName', () => h('bdi', {}, displayName(name))),
    handle(name),
    ' ',
    badges(name),
    ' ',
    withFields(
      h('span', { class: 'parts' }),
      name,
      'followsViewer mutedByViewer muteEndTime standing membershipEnded deletionPending locked',
      marks,
    ),
  );

/** @param {User} user */
const facts = ({ postCount, createTime, hasPassword }) =>
  h(
    'p',
    { class: 'muted' },
    postCount !== undefined && [t('{count, plural, one {# post.} other {# posts.}}', { count: postCount }), ' '],
    createTime && [...rich('Joined {day}.', { day: dayOf(createTime) }), ' '],
    !hasPassword && t('No password: anyone can post as this user.'),
  );

/** @param {string} name */
const searchLink = name =>
  h(
    'a',
    {
      href: `/search${query({ from: name })}`,
      'aria-label': t('Search posts by {name}', { name: displayName(name) }),
      title: t('Search'),
    },
    icon('search'),
  );

/** @param {{name: string, show?: string, place?: object}} parameters */
export async function profileView({ name: written, show, place }) {
  const user = await call('GET', path`/v1/users/${written}` + query({ viewer: me() }));
  const { name } = user;
  learnPeople(user, [user]);
  const isOwn = name === me();
  /** @param {Node | string} label @param {string} [value] @param {object} [more] attributes */
  const link = (label, value, more) =>
    h(
      'a',
      { href: `/@${name}${query({ show: value })}`, 'aria-current': show === value ? 'page' : null, ...more },
      label,
    );
  const list = show && Object.hasOwn(LISTS, show) ? LISTS[show](name) : postList(user, show === 'replies', place);
  const isOther = me() && !isOwn;
  const card = h(
    'section',
    { class: 'profile', 'data-user': name },
    withFields(h('div', { class: 'parts' }), name, 'header', headerPicture),
    h('div', { class: 'profile-top' }, avatar(name, true), isOwn ? ownActions(name) : isOther && otherActions(user)),
    names(name),
    withFields(h('div', { class: 'parts' }), name, 'about fields', now => [
      now.about && h('div', { class: 'about' }, contentOf({ text: now.about })),
      fieldList(now),
    ]),
    withFields(h('div', { class: 'figures-line' }), name, 'followeeCount followerCount postCount', now => [
      link(t('{count, plural, one {# following} other {# following}}', { count: now.followeeCount ?? 0 }), 'following'),
      link(followerCount(now), 'followers'),
      facts(now),
    ]),
    isOther && privateNote(name),
  );
  keepFresh(card, () => Promise.all([loadPeople([name]), isOther && loadRelationship(user)]), { after: 'write' });
  onChange(
    card,
    () => Boolean(completePerson(name).blockedByViewer),
    () => tell('redraw'),
  );
  const tabs = h(
    'nav',
    { class: 'views profile-tabs', 'aria-label': t('About {name}', { name: displayName(name) }) },
    link(t('Posts')),
    link(t('Replies'), 'replies'),
    link(t('Media'), 'media'),
    link(t('Likes'), 'likes'),
    isOwn && link(icon('bookmark'), 'bookmarks', { 'aria-label': t('Bookmarks'), title: t('Bookmarks') }),
    searchLink(name),
  );
  return {
    ...list,
    title: user.displayName || name,
    ready: Promise.all([
      list.ready ?? list.feed.ready,
      isOther && loadRelationship(user).catch(error => say(error.message)),
    ]),
    element: h('div', {}, card, tabs, list.feed.element),
  };
}
