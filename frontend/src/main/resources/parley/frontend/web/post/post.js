/** Shows one post, and loads posts for lists. */

import { receiptRow } from '../announcement/receipts.js';
import { composer, hasReplyDraft } from '../composer.js';
import { documentList } from '../document/list.js';
import { h, icon, say } from '../dom.js';
import { followEdits, learnEdit } from '../edits.js';
import { groupNamed, isManager } from '../group/memberships.js';
import { rich, t } from '../i18n/translate.js';
import { linked } from '../links.js';
import { withPlaceholder } from '../live/placeholder.js';
import { call, query } from '../net.js';
import { avatar, introduce, meet, nameLabel, userLink } from '../people.js';
import { filterWarnings, isFilteredOut } from '../personal/matches.js';
import { pictureGrid } from '../pictures.js';
import { learnPins } from '../pin/button.js';
import { openIfAllowed } from '../policy/rules.js';
import { comparePolls } from '../poll/refresh.js';
import { loadSheets, pollOf } from '../poll/view.js';
import { previewCard } from '../preview/card.js';
import { drawReactions, learn, reactionsTo } from '../reactions.js';
import { keepFresh } from '../refresh/schedule.js';
import { me, tell } from '../session.js';
import { load } from '../shell/modules.js';
import { exactly, moment, textOf } from '../text.js';
import { audienceMark, byline, labels, postAddress } from './labels.js';
import { postMenu, quoteItem } from './menu.js';

/** @typedef {Record<string, any>} Content the text, files and poll of a post, a message or a draft */
/** @typedef {Content & {index: string, author: string}} Post a Post of parley.proto */
/** @typedef {import('../feed.js').Feed} Feed */
/** @typedef {{before?: number, after?: number, oldest?: boolean, size?: number}} Range */

const LONG_BYTES = 1_500;
const LONG_LINES = 16;
const NUMBERS_MS = 20_000;
/** Word processors break lines with these. Browsers would join the words around them, or draw a box. */
const PASTED_LINE_BREAKS = /[\v\f\u0085\u2028\u2029]/g;

/** Loaded with the first quote. @type {typeof import('../quote/embed.js') | undefined} */
let quotes;
const loadQuotes = async () => (quotes ??= await load('quoted'));

/** @param {Content} post */
const hasQuote = post => Number(post.quoteOf) > 0 || Boolean(post.quote);

/** @param {Content} post @param {string} [context] */
function quoteIn(post, context) {
  const box = h('div', { class: 'quote' });
  const draw = () => quotes?.drawQuote(box, post, context);
  quotes ? draw() : loadQuotes().then(draw, error => box.append(error.message));
  return box;
}

/**
 * Creates the text, files, poll and quote of a post. A long text shows its beginning and a button, so that it cannot fill
 * others' pages.
 *
 * @param {Content} post
 * @param {string} [context] selects the reader's filters that apply, such as 'HOME'
 */
export function contentOf(post, context) {
  const text = (textOf(post) ?? '').replace(PASTED_LINE_BREAKS, '\n');
  const long = !post.open && (text.length > LONG_BYTES || text.split('\n', LONG_LINES + 1).length > LONG_LINES);
  const look = { class: long ? 'text long' : 'text', dir: 'auto', lang: post.language };
  const element = h('p', look, linked(text, post.mentions));
  const more =
    long &&
    h(
      'button',
      {
        class: 'link',
        'data-action': 'open',
        onclick: () => {
          post.open = true;
          element.classList.remove('long');
          more.remove();
        },
      },
      t('Show more'),
    );
  const grid = pictureGrid(post);
  const { whole, pictures } = filterWarnings(post, context);
  const sensitive = post.sensitive && (post.pictures?.[0]?.clip ? t('Sensitive content') : t('Sensitive pictures'));
  const veil = grid && !post.warning && (pictures || sensitive);
  const shownGrid = veil ? folded(post, veil, grid) : grid;
  const card = post.linkPreview && previewCard(post.linkPreview, Boolean(pictures || post.sensitive));
  const content = [element, more, card, shownGrid, documentList(post), pollOf(post)].flat().filter(Boolean);
  if (hasQuote(post)) {
    content.push(quoteIn(post, context));
  }
  const warned = post.warning ? folded(post, post.warning, ...content) : content;
  if (!whole) {
    return warned;
  }
  post.filterFold ??= {};
  return folded(post.filterFold, whole, ...warned);
}

/**
 * Creates the content of a post that follows its edits.
 *
 * @param {Post} post
 * @param {HTMLElement} edited an element that gets the words "edited 14:05"
 * @param {Function} [decorate] takes the content each time it is drawn
 * @param {string} [context] see {@link contentOf}
 */
export function currentContent(post, edited, decorate, context) {
  const element = h('div', { class: 'content' });
  return followEdits(element, post, () => {
    const { editTime, boost } = post;
    if (element.contains(document.activeElement)) {
      element.closest('article').focus({ preventScroll: true });
    }
    element.replaceChildren(...contentOf(post, context));
    decorate?.(element);
    if (editTime) {
      edited.title = t('Edited {time}', { time: exactly(editTime) });
      edited.replaceChildren(...rich('edited {time}', { time: h('time', { datetime: editTime }, moment(editTime)) }));
    }
    if (Date.parse(editTime) > Date.parse(boost?.time)) {
      const words =
        boost.user === me()
          ? t('Edited after you boosted it.')
          : rich('Edited after {user} boosted it.', { user: nameLabel(boost.user) });
      element.append(h('p', { class: 'edited-later' }, words));
    }
  });
}

/**
 * Hides content behind a warning until the reader opens it.
 *
 * @param {{unfolded?: boolean}} post
 * @param {unknown} warning
 * @param {unknown[]} content
 */
function folded(post, warning, ...content) {
  const body = h('div', {}, content);
  const draw = () => {
    body.hidden = !post.unfolded;
    button.textContent = post.unfolded ? t('Hide') : t('Show');
    button.setAttribute('aria-expanded', Boolean(post.unfolded));
  };
  const button = h('button', {
    'data-action': 'unfold',
    onclick: () => {
      post.unfolded = !post.unfolded;
      body.querySelector('[data-playing]')?.pause();
      draw();
    },
  });
  draw();
  return [h('div', { class: 'warning' }, h('p', { dir: 'auto' }, warning), button), body];
}

/**
 * Lets the reader reply to a post, or says why that is not possible.
 *
 * @param {HTMLElement} article
 * @param {Post} post
 * @param {HTMLElement} button
 */
function answer(article, post, button) {
  if (!me()) {
    return tell('login', '');
  }
  const group = groupNamed(post.group);
  if (group.managersOnly && !isManager(group)) {
    return say(t('Only managers can post in this group.'));
  }
  openIfAllowed(article, post, () => openReply(article, post, button), hasReplyDraft(post));
}

/**
 * Opens a form for a reply below a post, or moves to the open one, and returns it. Escape leads back to the button.
 *
 * @param {HTMLElement} article
 * @param {Post} post
 * @param {HTMLElement} button
 */
function openReply(article, post, button) {
  const close = () => {
    form.remove();
    button.setAttribute('aria-expanded', 'false');
    button.focus();
  };
  let form = /** @type {ReturnType<typeof composer>} */ (article.querySelector('[data-answer]'));
  if (!form) {
    form = composer({ answered: post, done: close });
    form.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
      if (event.key === 'Escape' && !event.defaultPrevented) {
        close();
      }
    });
    article.append(form);
    button.setAttribute('aria-expanded', 'true');
  }
  form.elements.text.focus();
  form.scrollIntoView({ block: 'nearest' });
  return form;
}

/**
 * Creates a post with its author, for a {@link Feed}.
 *
 * @param {Post} post
 * @param {object} [options]
 * @param {unknown} [options.why] a line above the post that explains why it is shown
 * @param {boolean} [options.inThread] whether the page already shows the answered post
 * @param {Function} [options.decorate] see {@link currentContent}
 * @param {string} [options.context] see {@link contentOf}
 * @param {HTMLElement[]} [options.menuItems] see {@link postMenu}
 */
function createPost(post, { why, inThread, decorate, context = 'HOME', menuItems = [] } = {}) {
  if (isFilteredOut(post, context)) {
    return h('div', { hidden: true });
  }
  const boostedBy = post.boost && [
    icon('boost'),
    h('span', {}, rich('{user} boosted', { user: userLink(post.boost.user) })),
  ];
  const edited = h('span', { class: 'edited' });
  const article = h(
    'article',
    {
      class: 'post',
      'data-place': post.boost?.index ?? post.index,
      'data-post': post.index,
      'data-author': post.author,
      'data-state': post.state,
      'data-opens': postAddress(post),
      tabindex: '-1',
    },
    (why ?? boostedBy) && h('div', { class: 'why' }, why ?? boostedBy),
    h('a', { class: 'face', href: `/@${post.author}`, tabindex: '-1', 'aria-hidden': 'true' }, avatar(post.author)),
    byline(post),
    audienceMark(post),
    currentContent(post, edited, decorate, context),
    labels(post, edited, inThread),
    receiptRow(post),
  );
  const reply = (/** @type {{currentTarget: HTMLElement}} */ event) => answer(article, post, event.currentTarget);
  const row = reactionsTo(post, reply, quoteItem(post));
  row.append(postMenu(post, article, menuItems));
  article.append(row);
  return article;
}

export const postElement = withPlaceholder(createPost);

/**
 * Returns a function that loads pages of posts for a {@link Feed}.
 *
 * @param {string} address
 * @param {Record<string, unknown>} more further parameters of the call
 * @param {(answer: any) => unknown} extra takes each answer
 * @returns {(range: Range) => Promise<{items: Post[], parents: Post[], next?: string}>}
 */
export function postsFrom(address, { withParents, ...more } = {}, extra = () => {}) {
  return async ({ before, after, oldest, size = 30 }) => {
    const range = { 'range.before': before, 'range.after': after, 'range.oldest': oldest };
    const parameters = { ...more, pageSize: size, ...range, withUsers: true, withParents };
    const answer = await call('GET', address + query(parameters), { patience: Infinity });
    const { posts = [], parents = [], users, nextPageToken } = answer;
    meet(users);
    await meetPosts([...posts, ...parents]);
    extra(answer);
    return { items: posts, parents, next: nextPageToken };
  };
}

/**
 * Refreshes the numbers of the posts on the screen, with one call for all. The cluster does not report new likes by
 * itself. Returns a function that ends it.
 *
 * @param {Feed} feed
 * @param {ReturnType<typeof postsFrom>} load
 */
export function refreshNumbers(feed, load) {
  const reload = async () => {
    const { range } = feed;
    if (range) {
      await load(range);
      drawReactions(feed.element);
    }
  };
  return keepFresh(feed, () => NUMBERS_MS, reload);
}

/** Prepares posts to be shown: stores their numbers and edits, and loads the names of their authors. @param {Post[]} posts */
export async function meetPosts(posts) {
  learn(posts);
  learnPins(posts);
  comparePolls(posts);
  posts.filter(post => post.editTime).forEach(learnEdit);
  await Promise.all([
    introduce(posts.flatMap(post => (post.boost ? [post.author, post.boost.user] : [post.author]))),
    // If its module does not load, each sheet or quote says so.
    posts.some(post => post.poll?.sheet) && loadSheets().catch(() => {}),
    posts.some(hasQuote) &&
      loadQuotes().then(
        module => module.meetQuotes(posts),
        () => {},
      ),
  ]);
}
