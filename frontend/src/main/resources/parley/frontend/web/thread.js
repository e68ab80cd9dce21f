/** Shows a post with its conversation: the posts that it answers above, and its replies below. */
import { muteThreadItem, replyBox, threadHeader } from './discussion/controls.js';
import { h } from './dom.js';
import { rich, t } from './i18n/translate.js';
import { call, path, query } from './net.js';
import { displayName } from './people.js';
import { loadRule } from './policy/rules.js';
import { threadRule } from './policy/thread.js';
import { meetPosts, postElement } from './post/post.js';
import { drawReactions, numbersOf } from './reactions.js';
import { missingPost, Replies, showMissing } from './replies.js';
import { keepFresh } from './refresh/schedule.js';
import { bus, me } from './session.js';
import { exactly } from './text.js';
import { unsentList } from './unsent.js';

const IN_THREAD = { inThread: true, context: 'THREAD' };
const PAGE_SIZE = 200;
const PAGE_SIZE_MAX = 1000;
const POLL_MS = 10_000;
const REPLIES_PER_POLL = 100; // longer threads are polled less often

/** Shows when a post was written, and how many people boost and like it. */
function drawFacts(element, { author, index, createTime, quoteCount: quotes = 0 }) {
  const { boosts, likes } = numbersOf(index);
  const people = (number, text, show) =>
    number > 0 ? [' · ', h('a', { href: `/@${author}/${index}?show=${show}` }, text)] : [];
  element.replaceChildren(
    createTime ? h('time', { datetime: createTime }, exactly(createTime)) : '',
    ...people(boosts, t('{count, plural, one {# boost} other {# boosts}}', { count: boosts }), 'boosts'),
    ...people(quotes, t('{count, plural, one {# quote} other {# quotes}}', { count: quotes }), 'quotes'),
    ...people(likes, t('{count, plural, one {# like} other {# likes}}', { count: likes }), 'likes'),
  );
}

/**
 * Inserts each deleted reply before its first remaining descendant.
 *
 * @param {{index: string, replyTo: string}[]} replies in reading order
 * @param {{index: string, replyTo: string}[]} gaps the deleted replies
 * @returns {{index: string, replyTo: string, isGap?: boolean}[]}
 */
function withGaps(replies, gaps) {
  const unplaced = new Map(gaps.map(gap => [gap.index, gap]));
  return replies.flatMap(reply => {
    const chain = [reply];
    for (let gap; (gap = unplaced.get(chain[0].replyTo)); unplaced.delete(gap.index)) {
      chain.unshift({ ...gap, isGap: true });
    }
    return chain;
  });
}

async function load(index, pageToken, pageSize = PAGE_SIZE) {
  const answer = await call('GET', path`/v1/posts/${index}/thread` + query({ viewer: me(), pageSize, pageToken }));
  const { ancestors = [], post, replies = [], gaps = [] } = answer;
  await meetPosts([...ancestors, ...(post ? [post] : []), ...replies]);
  return { ancestors, post, replies: withGaps(replies, gaps), next: answer.nextPageToken };
}

/**
 * Returns the known replies that a thread's first page would have if they still existed.
 *
 * @param {string[]} known indexes in reading order
 * @param {{post: {index: string}, replies: {index: string, replyTo: string, isGap?: boolean}[], next?: string}} page
 * @param {Set<string>} written the reader's new replies, which may be shown before their place
 * @returns {string[]}
 */
function deletedReplies(known, { post, replies, next }, written) {
  const there = new Set(replies.filter(reply => !reply.isGap).map(reply => reply.index));
  const lastThere = known.findLastIndex(index => there.has(index));
  const lastBranch = Number(replies.findLast(reply => reply.replyTo === post.index)?.index);
  const isCovered = (index, at) => !next || Number(index) < lastBranch || (at < lastThere && !written.has(index));
  return known.filter((index, at) => !there.has(index) && isCovered(index, at));
}

/** The view of one post. */
export async function threadView({ index }) {
  const [{ ancestors, post, ...first }, firstRule] = await Promise.all([load(index), loadRule(index)]);
  const rule = threadRule({ ancestors, post }, firstRule);
  const replies = new Replies(post.index);
  let next = first.next;
  let waiting = [];
  const written = new Set();

  const article = postElement({ ...post, open: true }, { ...IN_THREAD, menuItems: [muteThreadItem(post), rule.item] });
  const facts = h('p', { class: 'facts' });
  article.classList.add('large');
  article.removeAttribute('data-opens');
  article.querySelector('.reactions')?.before(facts);
  article.append(rule.note, replyBox(post, article) ?? '');

  const fresh = h('button', { 'data-new-posts': '0', hidden: true, onclick: reveal });
  const more = h('button', { 'data-action': 'more', onclick: showMore }, t('Show more replies'));
  const outbox = unsentList(entry => entry.replyTo === post.index || replies.has(entry.replyTo));

  function draw() {
    drawFacts(facts, post);
    waiting = waiting.filter(reply => !replies.has(reply.index));
    const number = waiting.filter(reply => !reply.isGap).length;
    fresh.textContent = `↓ ${t('{count, plural, one {# new reply} other {# new replies}}', { count: number })}`;
    fresh.dataset.newPosts = number;
    fresh.hidden = !number;
    more.hidden = !replies.hasMore && !next;
  }

  async function showMore() {
    if (!replies.hasMore) {
      const page = await load(index, next);
      next = page.next;
      replies.append(page.replies);
    }
    replies.showMore();
    draw();
  }

  function reveal() {
    const shown = waiting.map(reply => replies.insert(reply)).find(Boolean);
    draw();
    shown?.focus({ preventScroll: true });
    shown?.scrollIntoView({ block: 'center' });
  }

  let asking = false;
  let asked = Date.now();

  /** Loads new replies, which wait until the reader wants them, and new numbers. Resolves with true if replies have come. */
  async function refresh() {
    if (asking || document.hidden || !element.isConnected) {
      return;
    }
    asking = true;
    const before = replies.indexes;
    const waited = waiting.length;
    try {
      const page = await load(index, undefined, Math.min(before.length + (next ? 1 : PAGE_SIZE), PAGE_SIZE_MAX));
      // Replies after the loaded ones are not new while another page follows.
      const loaded = page.replies.map(reply => replies.has(reply.index)).lastIndexOf(true) + 1;
      waiting = next ? page.replies.slice(0, loaded) : page.replies;
      deletedReplies(before, page, written).forEach(known => replies.remove(known));
      rule.follow(page);
      drawReactions(element);
      draw();
      return waiting.length > waited;
    } catch (error) {
      if (error.status === 404) {
        showMissing(article);
        endRefreshing();
      } // otherwise the next attempt tells more
    } finally {
      asking = false;
      asked = Date.now();
    }
  }

  const listeners = {
    inboxChanged: () => Date.now() - asked > POLL_MS / 5 && refresh(), // the notification may be about a reply
    outbox: () => outbox.draw(),
    refused: rule.refresh,
    connection: () => outbox.draw(),
    policy: rule.refresh,
    wish: () => drawFacts(facts, post),
    posted: ({ detail }) => {
      if (detail.replyTo === post.index || replies.has(detail.replyTo)) {
        written.add(detail.index);
        replies.insert(detail);
        draw();
      }
    },
    removed: ({ detail }) =>
      detail.index
        ? replies.remove(String(detail.index))
        : element.querySelectorAll(`article[data-author="${CSS.escape(detail.author)}"]`).forEach(showMissing),
  };
  Object.entries(listeners).forEach(([type, listener]) => bus.addEventListener(type, listener));

  // A post that does not answer the one above it follows deleted or hidden ones.
  const gapBefore = (below, at) =>
    Number(below.replyTo) > 0 && below.replyTo !== ancestors[at - 1]?.index && h('li', {}, missingPost());

  const element = h(
    'div',
    { class: 'feed', 'data-writes-to': post.group || null },
    threadHeader(post),
    h('div', { class: 'fresh' }, fresh),
    h(
      'ol',
      { class: 'list above', 'aria-label': t('Conversation up to this post') },
      ancestors.flatMap((above, at) => [gapBefore(above, at), h('li', {}, postElement(above, IN_THREAD))]),
      gapBefore(post, ancestors.length),
      h(
        'li',
        { 'aria-current': 'true' },
        h('h1', { tabindex: '-1', class: 'unseen' }, rich('Post by {name}', { name: displayName(post.author) })),
        article,
      ),
    ),
    h('h2', { class: 'unseen' }, t('Replies')),
    outbox,
    replies.element,
    more,
  );
  const pauseMs = () => POLL_MS * Math.ceil(replies.indexes.length / REPLIES_PER_POLL || 1);
  const endRefreshing = keepFresh({ element }, pauseMs, refresh);
  replies.append(first.replies);
  rule.draw();
  draw();
  return {
    title: t('Post by {name}', { name: displayName(post.author) }),
    group: post.group,
    element,
    feed: { reveal },
    shown: () => {
      if (ancestors.length && !scrollY) {
        article.scrollIntoView({ block: 'start', behavior: 'instant' });
      }
    },
    end: () => {
      endRefreshing();
      Object.entries(listeners).forEach(([type, listener]) => bus.removeEventListener(type, listener));
    },
  };
}
