/** Shows a post with its conversation: the posts that it answers above, and its replies below. */
import { hear, tell } from '../../base/events.js';
import { changed, follow, onChange } from '../../base/follow.js';
import { exactly } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { inbox } from '../../store/inbox.js';
import { displayName, unblockCount } from '../../store/people.js';
import { isGone, recheck } from '../../store/posts.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, showing, shownIf } from '../../widgets/dom.js';
import { unsentList } from '../compose/unsent.js';
import { loadRule } from '../policy/rules.js';
import { missingPost } from '../post/content.js';
import { postAddress } from '../post/labels.js';
import { meetPosts, mustLeave, postElement, postOrMissing } from '../post/post.js';
import { withWishes } from '../post/reactions.js';
import { muteThreadItem, replyBox, threadHeader } from './controls.js';
import { Replies } from './replies.js';
import { threadRule } from './rule.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */
/** @typedef {import('./replies.js').Reply} Reply */

const IN_THREAD = { inThread: true, context: 'THREAD' };
const PAGE_SIZE = 200;
const PAGE_SIZE_MAX = 1000;
const POLL_MS = 10_000;
const REPLIES_PER_POLL = 100; // longer threads are polled less often

/** Creates the line that says when a post was written, and how many people boost, quote and like it. @param {Entry} entry */
function factsOf(entry) {
  const { createTime } = entry;
  /** @param {number} count @param {string} text @param {string} show */
  const people = (count, text, show) =>
    count > 0 && [' · ', h('a', { href: `${postAddress(entry)}?show=${show}` }, text)];
  function counts() {
    const { boostCount = 0, quoteCount = 0, likeCount = 0 } = withWishes(entry);
    return [boostCount, quoteCount, likeCount];
  }
  return showing(h('p', { class: 'facts' }), counts, ([boosts, quotes, likes]) => [
    createTime && h('time', { datetime: createTime }, exactly(createTime)),
    people(boosts, t('{count, plural, one {# boost} other {# boosts}}', { count: boosts }), 'boosts'),
    people(quotes, t('{count, plural, one {# quote} other {# quotes}}', { count: quotes }), 'quotes'),
    people(likes, t('{count, plural, one {# like} other {# likes}}', { count: likes }), 'likes'),
  ]);
}

/**
 * Inserts each deleted reply before its first remaining descendant.
 *
 * @param {Reply[]} replies in reading order
 * @param {Reply[]} gaps the deleted replies
 */
function withGaps(replies, gaps) {
  const unplaced = new Map(gaps.map(gap => [gap.index, gap]));
  return replies.flatMap(reply => {
    const chain = [reply];
    for (let gap = unplaced.get(reply.replyTo ?? ''); gap; gap = unplaced.get(gap.replyTo ?? '')) {
      chain.unshift({ ...gap, isGap: true });
      unplaced.delete(gap.index);
    }
    return chain;
  });
}

/** @param {string} index @param {string} [pageToken] */
async function load(index, pageToken, pageSize = PAGE_SIZE) {
  const answer = await call('GET', path`/v1/posts/${index}/thread` + query({ viewer: me(), pageSize, pageToken }));
  const [ancestors, [post], replies] = await Promise.all(
    [answer.ancestors, answer.post && [answer.post], answer.replies].map(posts => meetPosts(answer, posts ?? [])),
  );
  return { ancestors, post, replies: withGaps(replies, answer.gaps ?? []), next: answer.nextPageToken };
}

/** Creates the post that the view is about. @param {Entry} post @param {ReturnType<typeof threadRule>} rule */
function largePost(post, rule) {
  const entry = { ...post, open: true };
  const article = postElement(entry, { ...IN_THREAD, menu: present => [muteThreadItem(present), rule.item()] });
  article.classList.add('large');
  article.removeAttribute('data-opens');
  article.querySelector('.reactions')?.before(factsOf(post));
  article.append(rule.note, replyBox(post, article) ?? '');
  return article;
}

/** The view of one post. @param {{index: string}} parameters */
export async function threadView({ index }) {
  const [{ ancestors, post, ...first }, firstRule] = await Promise.all([load(index), loadRule(index)]);
  const element = h('div', { class: 'feed', 'data-writes-to': post.group || null });
  const rule = threadRule(element, ancestors[0] ?? post, post, firstRule);
  const article = largePost(post, rule);
  const replies = new Replies(post.index);
  let next = first.next;
  /** @type {Reply[]} */
  let waiting = [];
  const fresh = h('button', { onclick: reveal });
  const more = actionButton('more', t('Show more replies'), showMore);
  const belongs = (/** @type {{replyTo?: string}} */ { replyTo }) => replyTo === post.index || replies.has(replyTo);
  const waitingCount = () =>
    waiting.filter(reply => !(reply.isGap || mustLeave(reply) || replies.has(reply.index))).length;

  async function showMore() {
    if (!replies.hasMore) {
      const page = await load(index, next);
      next = page.next;
      replies.append(page.replies);
    }
    replies.showMore();
    changed();
  }

  function reveal() {
    const shown = waiting
      .splice(0)
      .map(reply => replies.insert(reply))
      .find(Boolean);
    changed();
    shown?.focus({ preventScroll: true });
    shown?.scrollIntoView({ block: 'center' });
  }

  /** Loads new replies, which wait until the reader wants them. Resolves with true if some have come. */
  async function reload() {
    if (isGone(post)) {
      return false;
    }
    const before = replies.indexes;
    const waited = waitingCount();
    const page = await load(index, undefined, Math.min(before.length + (next ? 1 : PAGE_SIZE), PAGE_SIZE_MAX)).catch(
      error => {
        recheck([post.index]);
        throw error;
      },
    );
    // Replies after the loaded ones are not new while another page follows.
    const loaded = page.replies.findLastIndex(reply => replies.has(reply.index)) + 1;
    waiting = page.replies.slice(0, next ? loaded : undefined).filter(reply => !replies.has(reply.index));
    const listed = new Set(
      [...page.ancestors, ...page.replies.filter(reply => !reply.isGap)].map(entry => entry.index),
    );
    recheck([...ancestors.map(entry => entry.index), ...(page.next ? [] : before)].filter(known => !listed.has(known)));
    changed();
    return waitingCount() > waited;
  }

  /** A post that does not answer the one above it follows deleted or hidden ones. @param {Entry} below @param {number} at */
  const gapBefore = (below, at) =>
    Number(below.replyTo) > 0 && below.replyTo !== ancestors[at - 1]?.index && h('li', {}, missingPost());

  replies.append(first.replies);
  element.append(
    threadHeader(post),
    h('div', { class: 'fresh' }, fresh),
    h(
      'ol',
      { class: 'list above', 'aria-label': t('Conversation up to this post') },
      ancestors.flatMap((above, at) => [gapBefore(above, at), h('li', {}, postOrMissing(above, IN_THREAD))]),
      gapBefore(post, ancestors.length),
      h(
        'li',
        { 'aria-current': 'true' },
        h('h1', { tabindex: '-1', class: 'unseen' }, rich('Post by {name}', { name: displayName(post.author) })),
        postOrMissing(post, IN_THREAD, article),
      ),
    ),
    h('h2', { class: 'unseen' }, t('Replies')),
    unsentList(belongs),
    replies.element,
    more,
  );
  follow(fresh, waitingCount, count => {
    fresh.textContent = `↓ ${t('{count, plural, one {# new reply} other {# new replies}}', { count })}`;
    fresh.dataset.newPosts = count;
    fresh.hidden = !count;
  });
  shownIf(more, () => replies.hasMore || next);
  const job = keepFresh(element, reload, {
    pauseMs: () => POLL_MS * Math.ceil(replies.indexes.length / REPLIES_PER_POLL || 1),
  });
  onChange(element, () => inbox.newestIndex, job.soon); // the notification may be about a reply
  // A block has replaced posts with notices, or has kept them from loading.
  onChange(
    element,
    () => unblockCount,
    () => tell('redraw'),
  );
  return {
    title: t('Post by {name}', { name: displayName(post.author) }),
    group: post.group,
    element,
    feed: { reveal },
    shown: () => ancestors.length && !scrollY && article.scrollIntoView({ block: 'start', behavior: 'instant' }),
    end: hear({ posted: ({ detail }) => belongs(detail) && replies.insert(detail) }),
  };
}
