/** The views that need no sign-in: all posts, posts with a tag, and lists of people. */
import { isClosed, maySignUp, publicTitle } from './community.js';
import { h } from './dom.js';
import { Feed, placeOf } from './feed.js';
import { tagHeading } from './followed-tags/views.js';
import { highlight } from './full-text/highlight.js';
import { parseQuery } from './full-text/query.js';
import { rich, t } from './i18n/translate.js';
import { call, inTurn, path, query } from './net.js';
import { nameLabel, peopleFeed, personRow } from './people.js';
import { isFilteredOut } from './personal/matches.js';
import { meetPosts, postElement, postsFrom, refreshNumbers } from './post/post.js';
import { drawReactions } from './reactions.js';
import { keepFresh } from './refresh/schedule.js';
import { hear, me } from './session.js';
import { mayPostToEveryone } from './staff/rights.js';
import { ConversationFeed } from './timeline/conversation-feed.js';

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
  const context = address === '/v1/posts' ? 'PUBLIC' : group || address.endsWith('/home') ? 'HOME' : 'ACCOUNT';
  const source = postsFrom(address, { viewer: me(), ...more, withParents: context === 'HOME' });
  let newest; // the feed has all posts up to here; the reader's own may be newer, with others in between
  const load = async gap => {
    const page = await source(gap);
    newest = Math.max(newest ?? 0, ...page.items.slice(0, 1).map(placeOf));
    return page;
  };
  const options = { label, load, nothing, render: post => postElement(post, { context }) };
  const isHidden = post => isFilteredOut(post, context);
  const feed = context !== 'ACCOUNT' ? new ConversationFeed({ ...options, source, isHidden }) : new Feed(options);
  const posted = ({ detail }) =>
    (detail.group ? detail.group === group : ['/v1/posts', path`/v1/users/${detail.author}/posts`].includes(address)) &&
    !(more.withoutReplies && Number(detail.replyTo)) &&
    !(context === 'PUBLIC' && (detail.unlisted || detail.followersOf || !mayPostToEveryone())) &&
    feed.add([detail]);
  const removed = ({ detail }) => feed.remove(detail.author, detail.index);
  const showsNewest = () => feed.range?.before > newest;
  /** Resolves with whether there are new posts. At the top of the feed, the same call reloads the shown ones. */
  const poll = inTurn(async () => {
    if (newest === undefined) {
      return false;
    }
    const known = newest;
    const after = showsNewest() ? Math.min(feed.range.after, known) : known;
    const { items, next } = await load({ after, size: 50 }).catch(() => ({ items: [] })); // the next poll asks again
    const added = items.filter(post => placeOf(post) > known);
    feed.arrive(added.toReversed(), next && added.length === items.length ? known : undefined);
    drawReactions(feed.element);
    return added.length > 0;
  });
  const groupPost = ({ detail }) => detail.group === group && feed.element.isConnected && poll();
  const endListening = hear({ posted, removed, ...(group && { groupPost, withdrawn: removed }) });
  const endPolls = keepFresh(feed, () => POLL_MS, poll);
  const endNumbers = refreshNumbers(feed, range => showsNewest() || source(range));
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
export function tokenFeed(address, label, nothing, parameters, options) {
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
      const { posts = [], nextPageToken, indexBehind } = answer;
      await meetPosts(posts);
      const notice = indexBehind ? t('The search index is catching up with new posts. Still searching…') : '';
      return { items: posts, next: nextPageToken, notice };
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
