/** Creates lists of posts. They hold entries, and lose those whose posts are gone. */
import { inTurn, reportFault } from '../../base/async.js';
import { hear } from '../../base/events.js';
import { follow } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { isFilteredOut } from '../../store/filters.js';
import { placeOf, postOf } from '../../store/posts.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { setChildren } from '../../widgets/dom.js';
import { Feed } from '../../widgets/feed.js';
import { ConversationFeed } from './conversation-feed.js';
import { meetPosts, mustLeave, postElement } from './post.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */
/** @typedef {{before?: number, after?: number, oldest?: boolean, size?: number}} Range */
/** @typedef {(range: Range) => Promise<{items: Entry[], parents: Entry[], next?: string}>} Source */

/**
 * @typedef {object} List
 * @property {string} label
 * @property {unknown} nothing replaces an empty list
 * @property {string} [context] selects the reader's filters
 * @property {boolean} [keepsMuted] whether hosts list the posts of muted people here
 * @property {Record<string, any>} [parameters] of the call
 */

const POLL_MS = 10_000;

/**
 * Returns a function that loads pages of posts for a {@link Feed}.
 *
 * @param {string} address
 * @param {Record<string, unknown>} more further parameters of the call
 * @param {(answer: any) => unknown} extra takes each answer
 * @returns {Source}
 */
export function postsFrom(address, { withParents, ...more } = {}, extra = () => {}) {
  return async ({ before, after, oldest, size = 30 }) => {
    const range = { 'range.before': before, 'range.after': after, 'range.oldest': oldest };
    const parameters = { ...more, pageSize: size, ...range, withUsers: true, withParents };
    const answer = await call('GET', address + query(parameters), { patience: Infinity });
    const [items, parents] = await Promise.all([meetPosts(answer), meetPosts(answer, answer.parents ?? [])]);
    extra(answer);
    return { items, parents, next: answer.nextPageToken };
  };
}

/**
 * Creates a feed that polls for new posts while it is on the screen. `seenIndex` returns how far it was read.
 *
 * @param {string} address
 * @param {List & {takes?: (own: Entry) => unknown}} list `takes` says whether the reader's new post belongs in it
 */
export function pollingFeed(address, { label, nothing, context = 'HOME', keepsMuted, parameters, takes }) {
  const source = postsFrom(address, { viewer: me(), ...parameters, withParents: context === 'HOME' });
  /** The feed has all posts up to here. The reader's own may be newer, with others in between. */
  let newest = -1;
  /** @type {Source} */
  const load = async gap => {
    const page = await source(gap);
    newest = Math.max(newest, 0, ...page.items.slice(0, 1).map(placeOf));
    return page;
  };
  const options = {
    label,
    load,
    nothing,
    render: (/** @type {Entry} */ entry) => postElement(entry, { context }),
    isGone: (/** @type {Entry} */ entry) => mustLeave(entry, !keepsMuted),
  };
  const isHidden = (/** @type {Entry} */ entry) => isFilteredOut(postOf(entry), context);
  const feed = context === 'ACCOUNT' ? new Feed(options) : new ConversationFeed({ ...options, source, isHidden });
  /** Resolves with whether there are new posts. At the top of the feed, the same call reloads the shown ones. */
  const poll = inTurn(async () => {
    if (newest < 0) {
      return false;
    }
    const known = newest;
    const { before = 0, after = known } = feed.range ?? {};
    const range = { after: before > known ? Math.min(after, known) : known, size: 50 };
    const { items = [], next = '' } = (await load(range).catch(reportFault)) ?? {}; // the next poll asks again
    const added = items.filter(entry => placeOf(entry) > known);
    feed.arrive(added.toReversed(), next && added.length === items.length ? known : undefined);
    return added.length > 0;
  });
  keepFresh(feed.element, poll, { pauseMs: POLL_MS });
  return {
    feed,
    poll,
    // A filter may hide the newest posts. They count as read at the top of the feed.
    seenIndex: () => (feed.isCaughtUp ? newest : Math.min(newest, feed.readIndex)),
    end: hear({ posted: ({ detail }) => takes?.(detail) && feed.add([detail]) }),
  };
}

/**
 * Creates and starts a feed from a call that returns pages of posts with tokens.
 *
 * @param {string} address
 * @param {List & Pick<import('./post.js').Options, 'decorate'> & {stillLoading?: string}} list
 */
export function tokenFeed(address, { context = 'PUBLIC', keepsMuted, parameters, decorate, ...options }) {
  const feed = new Feed({
    ...options,
    render: (/** @type {Entry} */ entry) => postElement(entry, { context, decorate }),
    isGone: (/** @type {Entry} */ entry) => mustLeave(entry, !keepsMuted),
    load: async (/** @type {{token?: string}} */ { token }) => {
      const page = query({ viewer: me(), pageSize: 30, pageToken: token, ...parameters });
      const answer = await call('GET', address + page, { patience: Infinity });
      const notice = answer.indexBehind ? t('The search index is catching up with new posts. Still searching…') : '';
      return { items: await meetPosts(answer), next: answer.nextPageToken, notice };
    },
  });
  feed.start();
  return feed;
}

/** Creates the Media tab of a profile or a group. @param {string} address lists all its posts @param {string} context */
export const mediaFeed = (address, context) =>
  tokenFeed(address, {
    label: t('Media'),
    nothing: t('No pictures, videos or sound files yet.'),
    context,
    keepsMuted: context === 'ACCOUNT',
    parameters: { onlyMedia: true },
  });

/**
 * Shows a few posts in an element, without pages. The articles that stay are not touched, so they keep the focus.
 *
 * @param {HTMLElement} element is hidden while there are none
 * @param {() => Entry[]} select
 * @param {(entry: Entry) => HTMLElement} render
 * @param {(change: () => void) => void} [around] makes each change
 */
export function showPosts(element, select, render, around = change => change()) {
  /** @type {Map<string, HTMLElement>} */
  let articles = new Map();
  function draw() {
    const hadFocus = element.contains(document.activeElement);
    articles = new Map(select().map(entry => [entry.index, articles.get(entry.index) ?? render(entry)]));
    setChildren(element, [...articles.values()]);
    element.hidden = !articles.size;
    if (hadFocus && !element.contains(document.activeElement)) {
      /** @type {HTMLElement | null} */ (
        document.querySelector('main article') ?? document.querySelector('main h1')
      )?.focus({ preventScroll: true });
    }
  }
  return follow(
    element,
    () => select().map(entry => entry.index),
    () => around(draw),
  );
}
