/** The views that need no sign-in: all posts, posts of a person or with a tag, a search, and lists of people. */
import { h, icon } from './dom.js';
import { Feed, placeOf } from './feed.js';
import { tagHeading } from './followed-tags/views.js';
import { highlight } from './full-text/highlight.js';
import { parseQuery } from './full-text/query.js';
import { searchTips } from './full-text/tips.js';
import { addressTo } from './message.js';
import { manageButton, report, standingTag } from './moderation.js';
import { call, inTurn, path, query } from './net.js';
import { avatar, blockButton, followButton, meet, muteButton, peopleFeed, personRow } from './people.js';
import { relationshipControls } from './personal/controls.js';
import { withPins } from './pin/list.js';
import { contentOf, meetPosts, postElement, postsFrom, refreshNumbers, whileSeen } from './post.js';
import { hear, me, tell } from './session.js';
import { count, dayOf } from './text.js';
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
    (detail.group
      ? detail.group === group
      : ['/v1/posts', path`/v1/users/${detail.author}/posts`].includes(address)) &&
    !(more.withoutReplies && Number(detail.replyTo)) &&
    !(context === 'PUBLIC' && detail.unlisted) &&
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
  const { feed, end } = pollingFeed('/v1/posts', 'Public timeline', 'No posts yet.');
  feed.start(place);
  return {
    title: 'Public',
    feed,
    end,
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, 'Public'),
      !me() &&
        h(
          'p',
          { class: 'notice' },
          'This timeline shows everyone’s posts. ',
          h('a', { href: '/signup' }, 'Sign up'),
          ' to post and follow people, or ',
          h('a', { href: '/login' }, 'sign in'),
          '.',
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
    `Posts with #${tag}`,
    ['No posts with ', h('bdi', {}, `#${tag}`), ' yet.'],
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
  const [title, reaction] = show === 'boosts' ? ['Boosted by', 'boost'] : ['Liked by', 'like'];
  const feed = peopleFeed(title, path`/v1/posts/${index}/reactions/${reaction}`, 'No one yet.');
  return {
    title,
    feed,
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, title),
      h('p', {}, h('a', { href: `/@${name}/${index}` }, 'Back to the post by ', h('bdi', {}, name))),
      feed.element,
    ),
  };
}

/** The lists of a person's page, by the `show` in its address. */
const LISTS = {
  following: name =>
    peopleFeed(`People ${name} follows`, path`/v1/users/${name}/followees`, [
      h('bdi', {}, name),
      ' isn’t following anyone yet.',
    ]),
  followers: name =>
    peopleFeed(`Followers of ${name}`, path`/v1/users/${name}/followers`, [
      h('bdi', {}, name),
      ' has no followers yet.',
    ]),
  likes: name =>
    tokenFeed(path`/v1/users/${name}/reactions/like`, `Posts ${name} likes`, [
      h('bdi', {}, name),
      ' hasn’t liked a post yet.',
    ]),
  bookmarks: name =>
    tokenFeed(
      path`/v1/users/${name}/reactions/bookmark`,
      'Your bookmarks',
      'Posts that you bookmark appear here. Only you can see them.',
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
    h('button', { class: 'link if-administered', 'data-report': name, onclick: () => report(name) }, 'Report'),
    manageButton(name, changed, { look: 'link' }),
  );
}

/** Creates the link that leads to the reader's conversation with a person, or to a new one. */
const messageButton = name =>
  h(
    'a',
    { class: 'button', href: addressTo([name]), 'data-action': 'message', 'aria-label': `Message ${name}` },
    icon('envelope'),
    h('span', {}, 'Message'),
  );

/** The view of a person: profile, posts, likes, and who follows whom. */
export async function userView({ name: written, show, place }) {
  const user = await call('GET', path`/v1/users/${written}` + query({ viewer: me() }));
  const { name } = user;
  meet([user]);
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
      show === 'replies' ? `Posts and replies by ${name}` : `Posts by ${name}`,
      mine
        ? 'Your posts appear here, and in your followers’ home timelines.'
        : user.blockedByViewer
          ? ['You’ve blocked ', h('bdi', {}, name), '.']
          : [h('bdi', {}, name), ' hasn’t posted yet.'],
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
        avatar(user.name, true),
        h(
          'div',
          { class: 'who' },
          h('h1', { tabindex: '-1' }, h('bdi', {}, user.displayName || user.name)),
          h('bdi', { class: 'handle' }, `@${user.name}`),
          ' ',
          user.followsViewer && h('span', { class: 'tag' }, 'follows you'),
          ' ',
          standingTag(user),
        ),
        mine
          ? h(
              'a',
              { class: 'button', href: '/settings', 'aria-label': 'Settings' },
              icon('settings'),
              h('span', {}, 'Settings'),
            )
          : me() && !user.blockedByViewer && h('div', { class: 'buttons' }, messageButton(name), followButton(user)),
        user.about && h('div', { class: 'about' }, contentOf({ text: user.about })),
        h(
          'p',
          { class: 'figures-line' },
          link(`${Number(user.followeeCount ?? 0).toLocaleString('en')} following`, 'following'),
          link(count(user.followerCount, 'follower'), 'followers'),
          me() && !mine && personActions(user),
        ),
        h(
          'p',
          { class: 'muted' },
          user.postCount !== undefined && `${count(user.postCount, 'post')}. `,
          user.createTime && `Joined ${dayOf(user.createTime)}. `,
          !user.hasPassword && 'No password: anyone can post as this user.',
        ),
        me() && !mine && relationshipControls(user),
      ),
      h(
        'nav',
        { class: 'views', 'aria-label': `About ${name}` },
        link('Posts'),
        link('Replies', 'replies'),
        link('Likes', 'likes'),
        mine && link('Bookmarks', 'bookmarks'),
        h(
          'a',
          {
            href: `/search?from=${encodeURIComponent(user.name)}`,
            'aria-label': `Search posts by ${name}`,
            title: 'Search',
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
    h('button', { class: 'primary' }, 'Search'),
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
    'Posts',
    ['No posts found for “', h('bdi', {}, q), '”.'],
    { query: q, ...parameters },
    {
      render: post => postElement(post, { context: 'PUBLIC', decorate: content => highlight(content, post, terms) }),
      stillLoading: 'Still searching older posts…',
    },
  );
}

/** The view of a search for posts and people. `from` limits it to the posts of one person. */
export function searchView({ q = '', from = '', show }) {
  const form = searchForm(
    q,
    from ? `Search posts by ${from}` : 'Search posts and people',
    from && h('input', { type: 'hidden', name: 'from', value: from }),
  );
  const view = {
    title: q ? `Search: ${q}` : 'Search',
    element: h('div', {}, h('h1', { tabindex: '-1' }, 'Search'), form),
  };
  if (!q.trim()) {
    view.element.append(
      h('p', { class: 'muted' }, 'Find posts that contain all of your words', from ? '.' : ', and people by name.'),
      searchTips(true),
    );
    view.shown = () => form.elements.q.focus();
    return view;
  }
  view.element.append(searchTips(false));
  const link = (label, value) =>
    h('a', { href: `/search${query({ q, show: value })}`, 'aria-current': show === value ? 'page' : null }, label);
  if (!from) {
    view.element.append(h('nav', { class: 'views', 'aria-label': 'Results' }, link('Posts'), link('People', 'people')));
  }
  if (show === 'people') {
    view.feed = peopleFeed('People', '/v1/users', ['No people found for “', h('bdi', {}, q), '”.'], { query: q });
  } else {
    // Frontends of older releases refuse `operators`, so other searches leave it out.
    view.feed = searchFeed('/v1/posts:search', q, { author: from, operators: parseQuery(q).hasOperators });
  }
  view.element.append(view.feed.element);
  return view;
}

/** The view of people to follow. Those who have posted recently come first. */
export function peopleView() {
  const lately = h('section', { hidden: true }, h('h2', {}, 'Recently active'));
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
  const feed = peopleFeed('Everyone', '/v1/users', 'No one has signed up yet.');
  const form = searchForm('', 'Find people', h('input', { type: 'hidden', name: 'show', value: 'people' }));
  const suggested = suggest().catch(() => {}); // the list of everyone works without it
  return {
    title: 'People',
    feed,
    ready: Promise.all([suggested, feed.ready]),
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, 'People'),
      form,
      lately,
      h('section', {}, h('h2', {}, 'Everyone'), feed.element),
    ),
  };
}
