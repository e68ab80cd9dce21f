/** The view of a person: the profile, and below it their posts, media, likes or follows. */
import { h, icon } from '../dom.js';
import { rich, t } from '../i18n/translate.js';
import { standingTag } from '../member/manage.js';
import { call, path, query } from '../net.js';
import {
  avatar,
  badges,
  displayName,
  followerCount,
  handle,
  learnFollows,
  meet,
  nameLabel,
  peopleFeed,
  personRow,
} from '../people.js';
import { withPins } from '../pin/list.js';
import { contentOf } from '../post/post.js';
import { followerRow, lockMark } from '../protected/followers.js';
import { me } from '../session.js';
import { dayOf } from '../text.js';
import { mediaFeed } from '../timeline/media.js';
import { pollingFeed, tokenFeed } from '../timelines.js';
import { otherActions, ownActions } from './actions.js';
import { fieldList, headerPicture } from './details.js';

/** @typedef {import('./details.js').User} User */
/** @typedef {{feed: import('../feed.js').Feed, ready?: Promise<unknown>, end?: () => void}} List */

/** The lists other than posts, by the `show` of the address. @type {Record<string, (name: string) => List>} */
const LISTS = {
  media: name => mediaFeed(path`/v1/users/${name}/posts`, 'ACCOUNT'),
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
    feed: tokenFeed(
      path`/v1/users/${name}/reactions/like`,
      t('Posts {name} likes', { name: displayName(name) }),
      rich('{user} hasn’t liked a post yet.', { user: nameLabel(name) }),
    ),
  }),
  bookmarks: name => ({
    feed: tokenFeed(
      path`/v1/users/${name}/reactions/bookmark`,
      t('Your bookmarks'),
      t('Posts that you bookmark appear here. Only you can see them.'),
    ),
  }),
};

/** @param {User} user @param {boolean} withReplies @param {object} [place] @returns {List} */
function postList({ name, blockedByViewer }, withReplies, place) {
  const list = pollingFeed(
    path`/v1/users/${name}/posts`,
    withReplies
      ? t('Posts and replies by {name}', { name: displayName(name) })
      : t('Posts by {name}', { name: displayName(name) }),
    name === me()
      ? t('Your posts appear here, and in your followers’ home timelines. Posts in groups don’t appear here.')
      : blockedByViewer
        ? rich('You’ve blocked {user}.', { user: nameLabel(name) })
        : rich('{user} hasn’t posted yet.', { user: nameLabel(name) }),
    withReplies ? {} : { withBoosts: true, withoutReplies: true },
  );
  list.feed.start(place);
  return withReplies ? list : withPins(list, name);
}

/** @param {User} user */
const names = user =>
  h(
    'div',
    { class: 'who' },
    h('h1', { tabindex: '-1' }, h('bdi', {}, user.displayName || user.name)),
    handle(user.name),
    ' ',
    badges(user.name),
    ' ',
    user.followsViewer && h('span', { class: 'tag' }, t('follows you')),
    ' ',
    user.standing !== 'ADMINISTRATOR' && standingTag(user),
    lockMark(user),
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
  /** @type {User} */
  const user = await call('GET', path`/v1/users/${written}` + query({ viewer: me() }));
  const { name } = user;
  meet([user]);
  learnFollows([user]);
  const isOwn = name === me();
  /** @param {Node | string} label @param {string} [value] @param {object} [more] attributes */
  const link = (label, value, more) =>
    h(
      'a',
      { href: `/@${name}${query({ show: value })}`, 'aria-current': show === value ? 'page' : null, ...more },
      label,
    );
  const list = show && Object.hasOwn(LISTS, show) ? LISTS[show](name) : postList(user, show === 'replies', place);
  const other = me() && !isOwn ? otherActions(user) : undefined;
  const card = h(
    'section',
    { class: 'profile', 'data-user': name },
    headerPicture(user),
    h('div', { class: 'profile-top' }, avatar(name, true), isOwn ? ownActions(user) : other?.buttons),
    names(user),
    user.about && h('div', { class: 'about' }, contentOf({ text: user.about })),
    fieldList(user),
    h(
      'div',
      { class: 'figures-line' },
      link(t('{count, plural, one {# following} other {# following}}', { count: user.followeeCount }), 'following'),
      link(followerCount(user), 'followers'),
      facts(user),
    ),
    other?.note,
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
    ready: Promise.all([list.ready ?? list.feed.ready, other?.ready]),
    element: h('div', {}, card, tabs, list.feed.element),
  };
}
