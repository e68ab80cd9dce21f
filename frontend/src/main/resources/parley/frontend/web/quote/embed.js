/**
 * Shows a quoted post inside the post that quotes it, or a placeholder. Hosts decide what the reader sees: this module
 * only keeps their newest answers, and asks again after an edit.
 */
import { h, icon } from '../dom.js';
import { anchors, drawEdits } from '../edits.js';
import { steadily } from '../feed.js';
import { t } from '../i18n/translate.js';
import { call, path, query } from '../net.js';
import { avatar, introduce, nameLink } from '../people.js';
import { postAddress } from '../post/labels.js';
import { contentOf } from '../post/post.js';
import { bus, me } from '../session.js';
import { textOf, timeOf } from '../text.js';

/** @typedef {import('../post/post.js').Post} Post */
/** @typedef {{state: 'SHOWN' | 'MUTED' | 'UNAVAILABLE' | 'DETACHED', post?: Post, isOutdated?: boolean}} Quote */
/** @typedef {{index?: string, quoteOf?: string, quote?: Quote}} Quoting a post, or a draft without an index */

const KNOWN_MAX = 2_000;

/** The newest answer about each quoted post, by its index. @type {Map<string, Quote>} */
const known = new Map();
/** The indexes of the quoted posts that are being loaded. @type {Set<string>} */
const loading = new Set();

/** Returns the index of the quoted post. Hosts send "0" for none. @param {Quoting | Post} [post] */
const quotedBy = post => (Number(post?.quoteOf) > 0 ? post?.quoteOf : undefined);

/** Counts change often, and a redraw would close what the reader has opened. @param {Quote} [quote] */
const versionOf = quote => JSON.stringify([quote?.state, quote?.post?.editTime, quote?.post?.quoteOf]);

/** @param {string} index @param {Quote} quote */
function learn(index, quote) {
  known.delete(index);
  known.set(index, quote);
  if (known.size > KNOWN_MAX) {
    known.delete(known.keys().next().value ?? '');
  }
  drawEdits(document, index);
}

/** Stores the quotes of posts that were just loaded, and loads the names of the quoted authors. @param {Quoting[]} posts */
export async function meetQuotes(posts) {
  await introduce(posts.flatMap(({ quote }) => quote?.post?.author ?? []));
  for (const post of posts) {
    const quoteOf = quotedBy(post);
    if (quoteOf && post.quote) {
      learn(quoteOf, post.quote);
    }
  }
}

/** Reads a post as the reader sees it. @param {string} index @returns {Promise<Post>} */
export const readPost = index => call('GET', path`/v1/posts/${index}` + query({ viewer: me() }));

/**
 * Loads a quote that came without its post, as in a live stream. Only the quoting post tells of a mute.
 *
 * @param {string | undefined} index of the quoting post
 * @param {string} quoteOf
 */
async function loadQuote(index, quoteOf) {
  if (loading.has(quoteOf)) {
    return;
  }
  loading.add(quoteOf);
  try {
    // A report's copy may outlast its post.
    const quoting = index ? await readPost(index).catch(() => undefined) : undefined;
    await meetQuotes([
      quoting && quotedBy(quoting) ? quoting : { quoteOf, quote: { state: 'SHOWN', post: await readPost(quoteOf) } },
    ]);
  } catch (error) {
    // After any other error, the next drawing tries again.
    if (/** @type {{status?: number}} */ (error).status === 404) {
      learn(quoteOf, { state: 'UNAVAILABLE' });
    }
  } finally {
    loading.delete(quoteOf);
  }
}

/** @param {unknown[]} words */
const note = (...words) => h('p', { class: 'quote-note' }, words);

/** Leaves a poll, a link preview and a further quote to the post's own page. @param {Post} post @param {string} [context] */
function quotedPost(post, context) {
  const { poll, quote, quoteOf, linkPreview, ...content } = post;
  const when = h('a', { href: postAddress(post), class: 'when' }, timeOf(post.createTime ?? post.authorTime));
  return [
    h('div', { class: 'byline' }, avatar(post.author), nameLink(post.author), when),
    ...contentOf({ ...content, text: textOf(post) }, context),
    poll && note(icon('poll'), poll.sheet ? t('sheet|Sign-up') : t('Poll')),
    poll?.sheet?.cancelled && note(icon('block'), t('Cancelled')),
    quotedBy(post) && note(icon('quote'), t('Quotes another post')),
  ].filter(Boolean);
}

/** @param {Quote | undefined} quote @param {string} [context] */
function partsOf(quote, context) {
  switch (quote?.state) {
    case 'SHOWN':
      return quotedPost(/** @type {Post} */ (quote.post), context);
    case 'MUTED': {
      const link = h('a', { href: postAddress(/** @type {Post} */ (quote.post)) }, t('Show'));
      return [note(t('This post is from someone you muted.'), link)];
    }
    case 'DETACHED':
      return [note(t('Its author removed this post from the quote.'))];
    case 'UNAVAILABLE':
      return [note(t('This post isn’t available.'))];
    default:
      return [note(t('Loading…'))];
  }
}

/** Opens the quoted post, where the router would open the quoting one. @param {MouseEvent} event */
function open(event) {
  const box = /** @type {Element} */ (event.currentTarget);
  const link = box.querySelector('.when');
  const control = /** @type {Element} */ (event.target).closest('a, button, form, .clip');
  const isPlain = !control && getSelection()?.isCollapsed;
  if (isPlain && link instanceof HTMLElement) {
    event.stopPropagation();
    link.click();
  }
}

/**
 * Fills an element with what a post quotes, and keeps it current.
 *
 * @param {HTMLElement} element
 * @param {Quoting} post
 * @param {string} [context] selects the reader's filters, as for the quoting post
 */
export function drawQuote(element, post, context) {
  const { index } = post;
  const quoteOf = quotedBy(post);
  let drawn = '';
  /** @returns {Quote | undefined} */
  function current() {
    const quote = quoteOf ? known.get(quoteOf) : /** @type {Quote} */ ({ state: 'DETACHED' });
    if (quoteOf && (!quote || quote.isOutdated)) {
      loadQuote(index, quoteOf);
    }
    return quote;
  }
  /** @param {Quote | undefined} quote */
  function draw(quote) {
    if (index) {
      post.quote ??= quote; // keeps the box for a placeholder, if the quote is detached later
    }
    drawn = versionOf(quote);
    element.dataset.state = quote?.state ?? '';
    element.toggleAttribute('data-own', Boolean(quote?.post && quote.post.author === me()));
    element.replaceChildren(...partsOf(quote, context));
  }
  function drawEdit() {
    const quote = current();
    if (drawn !== versionOf(quote)) {
      steadily(anchors(), () => draw(quote));
    }
  }
  // `drawEdits` also reaches the quotes of a view that returns to the page.
  Object.assign(element, { drawEdit }).dataset.follows = quoteOf ?? '';
  element.setAttribute('role', 'group');
  element.setAttribute('aria-label', t('Quoted post'));
  element.addEventListener('click', open);
  draw(current());
}

/** @param {string[]} types @param {(place: {author: string, index: string}) => void} listener */
function onNotice(types, listener) {
  for (const type of types) {
    bus.addEventListener(type, event => {
      const { author, index } = /** @type {CustomEvent} */ (event).detail;
      listener({ author, index: String(index ?? 0) });
    });
  }
}

/** @param {string} index @param {Quote} quote */
function outdate(index, quote) {
  quote.isOutdated = true;
  drawEdits(document, index);
}

onNotice(['edited'], ({ index }) => {
  const quote = known.get(index);
  if (quote) {
    outdate(index, quote);
  }
});
// Index 0 stands for an author who was deleted, blocked or muted.
onNotice(['removed', 'withdrawn'], ({ author, index }) => {
  for (const [quoted, quote] of [...known]) {
    if (quoted === index) {
      learn(quoted, { state: 'UNAVAILABLE' });
    } else if (index === '0' && quote.post?.author === author) {
      outdate(quoted, quote);
    }
  }
});
bus.addEventListener('session', () => known.clear()); // another reader has other rights
