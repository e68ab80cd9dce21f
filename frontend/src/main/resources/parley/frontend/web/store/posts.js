/**
 * Owns the posts that the page shows. Responses, live events and the reader's own actions change them here, and every
 * view follows. Example:
 *
 * 1. A search returns post 500. The store keeps it, and the list gets an {@link Entry}.
 * 2. Bob deletes it. The stream is silent, because the reader does not follow him.
 * 3. In the next round, no list has brought the post again. It is on the screen, so the store asks for it.
 * 4. The response lacks it. It is now *gone*, and leaves all lists.
 */
import { hear } from '../base/events.js';
import { call, knownAt, path, query, tick, unlessGone } from '../transport/call.js';
import { me } from '../transport/session.js';
import { knownOf, meet } from './people.js';
import { afterViews, began, isInWindow } from './scheduler.js';
import { Table } from './table.js';

/** @typedef {Record<string, any> & {index: string, author: string}} Post a Post of parley.proto. Its `quote` has only a state */

/**
 * Stands for a post in a list. It has the index, and the facts by which lists arrange posts. None of these can change.
 *
 * @typedef {object} Entry
 * @property {string} index
 * @property {string} author
 * @property {number} at the tick at which the list was read
 * @property {{user: string, index: string, time?: string}} [boost]
 * @property {string} [replyTo]
 * @property {string} [replyToAuthor]
 * @property {string} [group]
 * @property {string} [followersOf]
 * @property {string} [createTime]
 * @property {boolean} [announcement]
 * @property {boolean} [unlisted]
 * @property {boolean} [isUnreadable]
 */

const FACTS =
  'index author boost replyTo replyToAuthor group followersOf createTime announcement unlisted isUnreadable';
/** What an edit or a link preview can change. Streams, quotes and writes have these, but no counts. */
const EDITABLE = 'text warning pictures sensitive language mentions editTime corrected filtered linkPreview quoteOf';
const COUNTS = { like: 'likeCount', boost: 'boostCount' };
const SPREAD_MS = 3_000;

/** @param {Record<string, any>} post @param {string} fields */
const pick = (post, fields) => Object.fromEntries(fields.split(' ').map(field => [field, post[field]]));

/** Returns the parts of a post that an edit can change. @param {Post} post */
export const editableOf = post => pick(post, EDITABLE);

/** @param {Post} post @param {number} at */
const entryOf = (post, at) => /** @type {Entry} */ ({ ...pick(post, FACTS), at });

/** Returns the index of a post in a list. For a boosted post this is the index of the boost. @param {Partial<Entry>} entry */
export const placeOf = ({ boost, index }) => Number(boost?.index ?? index);

/** By index. A boost has a row without fields. @type {Table<Record<string, any>>} */
const posts = new Table(async indexes => {
  const response = await call('GET', `/v1/posts:batchGet${query({ indexes, viewer: me(), withUsers: true })}`);
  const found = learnPosts(response).map(placeOf);
  for (const index of indexes.filter(index => !found.includes(Number(index)))) {
    posts.put(index, { isGone: true }, knownAt(response));
  }
});

/** By the index of their posts. They have rows of their own, because they also come without those. @type {Table<Record<string, any>>} */
export const polls = new Table(indexes => posts.load(indexes));

/** @type {WeakSet<object>} the outdated rows that were requested */
const asked = new WeakSet();

/** Returns the present version of a post, or undefined while it is being loaded. @param {string} index */
export function postAt(index) {
  const post = posts.get(index);
  if (!post || post.isOutdated) {
    posts.want(index, Boolean(post?.isOutdated && !asked.has(post)));
    asked.add(post ?? {});
  }
  const whole = post?.index && polls.get(index) ? { ...post, poll: polls.get(index) } : post;
  return post && isHiddenAuthor(post, posts.knownAt(index)) ? { isGone: true } : whole;
}

/** Returns an entry's post. It has no text while it is being loaded, and once it `isGone`. @param {Entry} entry @returns {Post} */
export function postOf(entry) {
  const post = postAt(entry.index);
  return post?.index ? /** @type {Post} */ (post) : { ...entry, ...post };
}

/** @param {{author?: string}} post @param {number} at */
const isHiddenAuthor = ({ author = '' }, at) => (knownOf(author).goneAt ?? 0) > at;

/** Returns whether a post or its boost was deleted, or the reader may no longer read it. @param {Entry} entry */
export const isGone = ({ index, author, boost }) =>
  Boolean(posts.get(index)?.isGone || isHiddenAuthor({ author }, posts.knownAt(index))) ||
  Boolean(
    boost && (posts.get(boost.index)?.isGone || isHiddenAuthor({ author: boost.user }, posts.knownAt(boost.index))),
  );

/** Returns whether the reader has muted its author or booster since its list was read. Hosts apply older mutes. @param {Entry} entry */
export const isMutedSince = ({ author, boost, at }) =>
  [author, boost?.user ?? author].some(name => (knownOf(name).mutedAt ?? 0) > at);

/** Returns whether a new mute hides an announcement. Anybody can manage a group, so only those of groups. @param {Entry} entry */
export const isSilenced = entry =>
  Boolean(entry.group) && isMutedSince(entry) && !knownOf(entry.author).muteKeepsNotifications;

/** Splits off a post's boost, poll and quoted post, which have rows of their own. @param {Post} post @param {number} at */
function rowOf({ boost, quote, poll, ...post }, at, hasCounts = false) {
  if (poll && (hasCounts || !polls.get(post.index))) {
    polls.put(post.index, poll, at);
  }
  if (boost) {
    posts.put(boost.index, {}, at);
  }
  if (quote?.post) {
    learnText(quote.post, at);
  } else if (quote?.state === 'UNAVAILABLE') {
    posts.put(post.quoteOf, { isGone: true }, at);
  }
  return { ...post, quote: quote && { state: quote.state, at } };
}

/**
 * Stores the posts of a response that had the reader as its viewer, and returns their entries.
 *
 * @param {Record<string, any>} response
 * @param {Post[]} [listed]
 */
export function learnPosts(response, listed = response.posts ?? []) {
  const at = knownAt(response);
  meet(response.users, at);
  return /** @type {Post[]} */ (listed).map(post => {
    posts.put(post.index, rowOf(post, at, true), at);
    if (posts.get(post.index)?.lacksCounts) {
      outdate(post.index); // a later response has quoted it, and has overtaken this one
    }
    return entryOf(post, at);
  });
}

/** A link preview follows its post or edit, and does not change the time. @param {Record<string, any>} post */
const rank = post => 2 * (Date.parse(post.editTime) || 0) + (post.linkPreview ? 1 : 0);

/** Stores a post that came without counts, and returns its entry. @param {Post} post */
export function learnText(post, at = tick()) {
  const row = rowOf(post, at);
  const known = posts.get(post.index);
  if (!known || (known.isGone && !post.isLive)) {
    // A new post has no likes yet. An older one needs its counts, and every quote its state.
    const isOutdated = post.isLive && Boolean(post.boost || Number(post.quoteOf));
    posts.put(post.index, { ...row, isOutdated, lacksCounts: !post.isLive }, at);
  } else if (!known.isGone && (rank(post) > rank(known) || isHiddenAuthor(known, posts.knownAt(post.index)))) {
    posts.put(post.index, { ...known, ...editableOf(post) }, at);
  } else if (!known.isGone && at >= posts.knownAt(post.index) && rank(post) === rank(known)) {
    posts.amend(post.index, editableOf(post), at);
  }
  return entryOf(post, at);
}

/** Stores a post that has just been written, by the reader or in the stream, and returns its entry. @param {Post} post */
export const learnNew = post => learnText({ ...post, isLive: true });

/** Stores a change that the reader has made. @param {string} index @param {Record<string, any>} change */
export function changePost(index, change) {
  const post = posts.get(index);
  if (post) {
    posts.put(index, { ...post, ...change });
  }
}

/** Returns a post as it is with a reaction of the reader. @param {Record<string, any>} post @param {string} reaction @param {boolean} isOn */
export function withReaction(post, reaction, isOn) {
  /** @type {string[]} */
  const own = post.viewerReactions ?? [];
  const name = reaction.toUpperCase();
  if (own.includes(name) === isOn) {
    return post;
  }
  const count = Reflect.get(COUNTS, reaction);
  return {
    ...post,
    viewerReactions: isOn ? [...own, name] : own.filter(other => other !== name),
    ...(count && { [count]: Math.max(0, (post[count] ?? 0) + (isOn ? 1 : -1)) }),
  };
}

/** Stores a reaction that the cluster has confirmed. @param {string} index @param {string} reaction @param {boolean} isOn */
export const learnReaction = (index, reaction, isOn) =>
  changePost(index, withReaction(posts.get(index) ?? {}, reaction, isOn));

/** Loads posts now, and resolves when the store has them. @param {string[]} indexes */
export const loadPosts = indexes => posts.load(indexes);

/** Asks whether posts still exist that their list no longer brings. @param {string[]} indexes */
export function recheck(indexes) {
  for (const index of indexes.filter(index => !posts.get(index)?.isGone)) {
    posts.want(index);
  }
}

/** Notes that a post has changed. It is loaded when a view shows it. @param {string} index */
export function outdate(index) {
  if (posts.get(index)?.index) {
    changePost(index, { isOutdated: true });
  }
}

/** Notes that a post or a boost no longer exists. @param {string} index */
export const forgetPost = index => posts.put(index, { isGone: true });

/** @param {Pick<Post, 'author' | 'index'>} post @param {string} [rule] the rule that a moderator names */
export async function deletePost({ author, index }, rule) {
  await unlessGone(call('DELETE', path`/v1/users/${author}/posts/${index}` + query({ rule })));
  forgetPost(index);
}

/** Keeps an entry's post up to date while an element is on the screen. @template {Element} E @param {E} element @param {Entry} entry */
export function showsPost(element, entry) {
  element.setAttribute('data-shows', String(placeOf(entry)));
  return element;
}

// One request brings all posts on the screen that no list has brought in this round, and those around them.
afterViews(() => {
  const indexOf = (/** @type {Element} */ element) => element.getAttribute('data-shows') ?? '';
  const stale = [...document.querySelectorAll('[data-shows]')].filter(
    element => posts.knownAt(indexOf(element)) < began.round,
  );
  if (stale.some(element => isInWindow(element))) {
    recheck(stale.filter(element => isInWindow(element, innerHeight)).map(indexOf));
  }
});

hear({
  live: ({ detail: { removed, edited, amended } }) => {
    const { index = '' } = edited ?? amended ?? {};
    if (posts.get(index)?.isLive) {
      // It may wait behind the button, and should have its card by then. All followers get this notice together.
      setTimeout(() => postAt(index), Math.random() * SPREAD_MS);
    }
    outdate(index);
    if (Number(removed?.index)) {
      forgetPost(String(removed?.index));
    }
  },
});
