/** The views that need no sign-in: all posts, posts of a person or with a tag, and lists of people. */
import { isClosed, maySignUp, publicTitle } from './community.js';
import { h, icon } from './dom.js';
import { Feed, placeOf } from './feed.js';
import { tagHeading } from './followed-tags/views.js';
import { highlight } from './full-text/highlight.js';
import { parseQuery } from './full-text/query.js';
import { rich, t } from './i18n/translate.js';
import { addressTo } from './message.js';
import { manageButton, standingTag } from './member/manage.js';
import { report } from './moderation.js';
import { call, inTurn, path, query } from './net.js';
import {
  avatar,
  badges,
  blockButton,
  displayName,
  followButton,
  followerCount,
  handle,
  learnFollows,
  meet,
  muteButton,
  nameLabel,
  peopleFeed,
  personRow,
} from './people.js';
import { fieldList, headerPicture } from './profile/details.js';
import { relationshipControls } from './personal/controls.js';
import { withPins } from './pin/list.js';
import { contentOf, meetPosts, postElement, postsFrom, refreshNumbers, whileSeen } from './post/post.js';
import { followerRow, lockMark, requestsLink } from './protected/followers.js';
import { hear, me, tell } from './session.js';
import { mayPostToEveryone } from './staff/rights.js';
import { dayOf } from './text.js';
import { listsButton } from './user-lists/dialogs.js';

const POLL_MS = 10_000;

/**
 * Creates a feed of posts that polls for new ones while it is on the screen. `seenIndex` returns how far it was read.
 *
 * @param {string} address
 * @param {string} label
 * @param {unknown} nothing
 * @param {object} [more]
 * @param {string} [group] the group that the address lists. Its feed also polls when the stream brings one of its posts
 */
export function pollingFeed(address, label, nothing, more = {}, group = undefined) {
  const source = postsFrom(address, { viewer: me(), ...more });
  let newest; // the feed has all posts up to here; the reader's own may be newer, with others in between
  const load = async gap => {
    const page = await source(gap);
    newest = Math.max(newest ?? 0, ...page.items.slice(0, 1).map(placeOf));
    return page;
  };
  const context = address === '/v1/posts' ? 'PUBLIC' : group || address.endsWith('/home') ? 'HOME' : 'ACCOUNT';
  const feed = new Feed({ label, load, nothing, render: post => postElement(post, { context }) });
  const posted = ({ detail }) =>
    (detail.group ? detail.group === group : ['/v1/posts', path`/v1/users/${detail.author}/posts`].includes(address)) &&
    !(more.withoutReplies && Number(detail.replyTo)) &&
    !(context === 'PUBLIC' && (detail.unlisted || detail.followersOf || !mayPostToEveryone())) &&
    feed.add([detail]);
  const removed = ({ detail }) => feed.remove(detail.author, detail.index);
  const poll = inTurn(async () => {
    if (newest !== undefined) {
      const after = newest;
      const page = await load({ after, size: 50 }).catch(() => ({ items: [] })); // the next poll asks again
      feed.arrive(page.items.toReversed(), page.next ? after : undefined);
    }
  });
  const groupPost = ({ detail }) => detail.group === group && feed.element.isConnected && poll();
  const endListening = hear({ posted, removed, ...(group && { groupPost, withdrawn: removed }) });
  const endPolls = whileSeen(feed, POLL_MS, poll);
  const endNumbers = refreshNumbers(feed, source);
  return {
    feed,
    // A filter may hide the newest posts. They count as read at the top of the feed.
    seenIndex: () => (feed.isCaughtUp ? (newest ?? 0) : Math.min(newest ?? 0, feed.readIndex)),
    end: () => {
      endPolls();
      endNumbers();
      endListening();
    },
  };
}

/** The view of all posts. */
export function publicView({ place }) {
  const title = publicTitle();
  const label = isClosed() ? t('Everyone’s posts') : t('Public timeline');
  const { feed, end } = pollingFeed('/v1/posts', label, t('No posts yet.'));
  feed.start(place);
  return {
    title,
    feed,
    end,
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, title),
      !me() &&
        h(
          'p',
          { class: 'notice' },
          maySignUp()
            ? rich(
                'This timeline shows everyone’s posts. <signup>Sign up</signup> to post and follow people, or <signin>sign in</signin>.',
                {
                  signup: parts => h('a', { href: '/signup' }, parts),
                  signin: parts => h('a', { href: '/login' }, parts),
                },
              )
            : rich('This timeline shows everyone’s posts. <signin>Sign in</signin> to post and follow people.', {
                signin: parts => h('a', { href: '/login' }, parts),
              }),
        ),
      feed.element,
    ),
  };
}

/** Creates a feed from a call that returns pages of posts with tokens. */
function tokenFeed(address, label, nothing, parameters, options) {
  const feed = new Feed({
    label,
    nothing,
    render: post => postElement(post, { context: 'PUBLIC' }),
    ...options,
    load: async ({ token }) => {
      const answer = await call(
        'GET',
        address + query({ viewer: me(), pageSize: 30, pageToken: token, ...parameters }),
        {
          patience: Infinity,
        },
      );
      const { posts = [], nextPageToken } = answer;
      await meetPosts(posts);
      return { items: posts, next: nextPageToken };
    },
  });
  feed.start();
  return feed;
}

/** The view of all posts with a tag. */
export function tagView({ tag }) {
  const feed = tokenFeed(
    '/v1/posts:search',
    t('Posts with {tag}', { tag: `#${tag}` }),
    rich('No posts with {tag} yet.', { tag: `#${tag}` }),
    { tag },
  );
  return {
    title: `#${tag}`,
    feed,
    element: h('div', {}, tagHeading(tag), feed.element),
  };
}

/** The view of the people who like or boost a post. */
export function reactorsView({ name, index, show }) {
  const [title, reaction] = show === 'boosts' ? [t('Boosted by'), 'boost'] : [t('Liked by'), 'like'];
  const feed = peopleFeed(title, path`/v1/posts/${index}/reactions/${reaction}`, t('No one yet.'));
  return {
    title,
    feed,
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, title),
      h('p', {}, h('a', { href: `/@${name}/${index}` }, rich('Back to the post by {user}', { user: nameLabel(name) }))),
      feed.element,
    ),
  };
}

/** The lists of a person's page, by the `show` in its address. */
const LISTS = {
  following: name =>
    peopleFeed(
      t('People {name} follows', { name: displayName(name) }),
      path`/v1/users/${name}/followees`,
      rich('{user} isn’t following anyone yet.', { user: nameLabel(name) }),
    ),
  followers: name =>
    peopleFeed(
      t('Followers of {name}', { name: displayName(name) }),
      path`/v1/users/${name}/followers`,
      rich('{user} has no followers yet.', { user: nameLabel(name) }),
      {},
      name === me() ? followerRow : personRow,
    ),
  likes: name =>
    tokenFeed(
      path`/v1/users/${name}/reactions/like`,
      t('Posts {name} likes', { name: displayName(name) }),
      rich('{user} hasn’t liked a post yet.', { user: nameLabel(name) }),
    ),
  bookmarks: name =>
    tokenFeed(
      path`/v1/users/${name}/reactions/bookmark`,
      t('Your bookmarks'),
      t('Posts that you bookmark appear here. Only you can see them.'),
    ),
};

/** Creates the buttons against a person who disturbs. */
function personActions(user) {
  const { name } = user;
  const changed = ({ isRemoved } = {}) => tell('redraw', isRemoved && '/community?show=members');
  return h(
    'span',
    { class: 'actions' },
    listsButton(user),
    muteButton(user),
    blockButton(user, changed),
    h('button', { class: 'link if-administered', 'data-report': name, onclick: () => report(name) }, t('verb|Report')),
    manageButton(name, changed, { look: 'link' }),
  );
}

/** Creates the link that leads to the reader's conversation with a person, or to a new one. */
const messageButton = name =>
  h(
    'a',
    {
      class: 'button',
      href: addressTo([name]),
      'data-action': 'message',
      'aria-label': t('Message {name}', { name: displayName(name) }),
    },
    icon('envelope'),
    h('span', {}, t('verb|Message')),
  );

/** The view of a person: profile, posts, likes, and who follows whom. */
export async function userView({ name: written, show, place }) {
  const user = await call('GET', path`/v1/users/${written}` + query({ viewer: me() }));
  const { name } = user;
  meet([user]);
  learnFollows([user]);
  const mine = name === me();
  const here = `/@${name}`;
  const link = (label, value) =>
    h('a', { href: value ? `${here}?show=${value}` : here, 'aria-current': show === value ? 'page' : null }, label);
  let list;
  if (Object.hasOwn(LISTS, show ?? '')) {
    list = { feed: LISTS[show](name) };
  } else {
    list = pollingFeed(
      path`/v1/users/${name}/posts`,
      show === 'replies'
        ? t('Posts and replies by {name}', { name: displayName(name) })
        : t('Posts by {name}', { name: displayName(name) }),
      mine
        ? t('Your posts appear here, and in your followers’ home timelines. Posts in groups don’t appear here.')
        : user.blockedByViewer
          ? rich('You’ve blocked {user}.', { user: nameLabel(name) })
          : rich('{user} hasn’t posted yet.', { user: nameLabel(name) }),
      show === 'replies' ? {} : { withBoosts: true, withoutReplies: true },
    );
    list.feed.start(place);
    list = show === 'replies' ? list : withPins(list, name);
  }
  return {
    ...list,
    title: user.displayName || user.name,
    element: h(
      'div',
      {},
      h(
        'section',
        { class: 'profile', 'data-user': user.name },
        headerPicture(user),
        avatar(user.name, true),
        h(
          'div',
          { class: 'who' },
          h('h1', { tabindex: '-1' }, h('bdi', {}, user.displayName || user.name)),
          handle(name),
          ' ',
          badges(name),
          ' ',
          user.followsViewer && h('span', { class: 'tag' }, t('follows you')),
          ' ',
          user.standing !== 'ADMINISTRATOR' && standingTag(user),
          lockMark(user),
        ),
        mine
          ? h(
              'a',
              { class: 'button', href: '/settings', 'aria-label': t('Settings') },
              icon('settings'),
              h('span', {}, t('Settings')),
            )
          : me() && !user.blockedByViewer && h('div', { class: 'buttons' }, messageButton(name), followButton(user)),
        user.about && h('div', { class: 'about' }, contentOf({ text: user.about })),
        fieldList(user),
        h(
          'p',
          { class: 'figures-line' },
          link(t('{count, plural, one {# following} other {# following}}', { count: user.followeeCount }), 'following'),
          link(followerCount(user), 'followers'),
          mine && requestsLink(user),
          me() && !mine && personActions(user),
        ),
        h(
          'p',
          { class: 'muted' },
          user.postCount !== undefined && [
            t('{count, plural, one {# post.} other {# posts.}}', { count: user.postCount }),
            ' ',
          ],
          user.createTime && [...rich('Joined {day}.', { day: dayOf(user.createTime) }), ' '],
          !user.hasPassword && t('No password: anyone can post as this user.'),
        ),
        me() && !mine && relationshipControls(user),
      ),
      h(
        'nav',
        { class: 'views', 'aria-label': t('About {name}', { name: displayName(name) }) },
        link(t('Posts')),
        link(t('Replies'), 'replies'),
        link(t('Likes'), 'likes'),
        mine && link(t('Bookmarks'), 'bookmarks'),
        h(
          'a',
          {
            href: `/search?from=${encodeURIComponent(user.name)}`,
            'aria-label': t('Search posts by {name}', { name: displayName(name) }),
            title: t('Search'),
          },
          icon('search'),
        ),
      ),
      list.feed.element,
    ),
  };
}

/** Creates a form that leads to the view at `action`, with the words as `q`. */
export function searchForm(words, label, more, action = '/search') {
  return h(
    'form',
    { class: 'search', role: 'search', action, method: 'get' },
    h('input', {
      type: 'search',
      name: 'q',
      value: words,
      'aria-label': label,
      placeholder: label,
      autocomplete: 'off',
    }),
    more,
    h('button', { class: 'primary' }, t('verb|Search')),
  );
}

/**
 * Creates the feed of a search, with its matches marked.
 *
 * @param {string} address
 * @param {string} q
 * @param {object} [parameters]
 */
export function searchFeed(address, q, parameters) {
  const { terms } = parseQuery(q);
  return tokenFeed(
    address,
    t('Posts'),
    rich('No posts found for “{words}”.', { words: q }),
    { query: q, ...parameters },
    {
      render: post => postElement(post, { context: 'PUBLIC', decorate: content => highlight(content, post, terms) }),
      stillLoading: t('Still searching older posts…'),
    },
  );
}

/** The view of people to follow. Those who have posted recently come first. */
export function peopleView() {
  const lately = h('section', { hidden: true }, h('h2', {}, t('Recently active')));
  const suggest = async () => {
    const { posts = [] } = await call('GET', '/v1/posts?pageSize=200');
    const names = [...new Set(posts.map(post => post.author))].filter(name => name !== me()).slice(0, 50);
    const { users = [] } = names.length
      ? await call(
          'GET',
          `/v1/users:batchGet?${new URLSearchParams([...names.map(name => ['names', name]), ...(me() ? [['viewer', me()]] : [])])}`,
        )
      : {};
    const strangers = users.filter(user => !user.followedByViewer).slice(0, 8);
    lately.append(h('div', { class: 'list' }, strangers.map(personRow)));
    lately.hidden = !strangers.length;
  };
  const feed = peopleFeed(t('Everyone'), '/v1/users', t('No one has signed up yet.'));
  const form = searchForm('', t('Find people'), h('input', { type: 'hidden', name: 'show', value: 'people' }));
  const suggested = suggest().catch(() => {}); // the list of everyone works without it
  return {
    title: t('People'),
    feed,
    ready: Promise.all([suggested, feed.ready]),
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, t('People')),
      form,
      lately,
      h('section', {}, h('h2', {}, t('Everyone')), feed.element),
    ),
  };
}
