/** Shows a quoted post inside the post that quotes it, or a placeholder. */
import { follow } from '../../base/follow.js';
import { textOf } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { knownOf } from '../../store/people.js';
import { postAt } from '../../store/posts.js';
import { h, icon, timeOf } from '../../widgets/dom.js';
import { keepingPlace } from '../../widgets/feed.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { contentOf } from '../post/content.js';
import { postAddress } from '../post/labels.js';

/** @typedef {import('../../store/posts.js').Post} Post */
/** @typedef {{index?: string, quoteOf?: string}} Quoting a post, or a draft without an index */

/** Returns the index of the quoted post. Hosts send "0" for none. @param {Record<string, any>} post @returns {string} */
const quotedBy = post => (Number(post.quoteOf) > 0 ? post.quoteOf : '');

/** Returns a Quote.State of parley.proto, or nothing while the post is being loaded. @param {Quoting} quoting */
function stateOf(quoting) {
  const quoted = quotedBy(quoting) && postAt(quotedBy(quoting));
  if (!quoted || quoted.isGone) {
    return quoted === '' ? 'DETACHED' : quoted && 'UNAVAILABLE';
  }
  const { state, at = 0 } = (quoting.index && postAt(quoting.index)?.quote) || {};
  return state === 'MUTED' || (knownOf(quoted.author).mutedAt ?? 0) > at ? 'MUTED' : 'SHOWN';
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

/** @param {string | undefined} state @param {any} post @param {string} [context] */
function partsOf(state, post, context) {
  switch (state) {
    case 'SHOWN':
      return quotedPost(post, context);
    case 'MUTED':
      return [note(t('This post is from someone you muted.'), h('a', { href: postAddress(post) }, t('Show')))];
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
 * Creates the box with what a post quotes. It follows the store, but not the counts: a redraw would close what the
 * reader has opened.
 *
 * @param {Quoting} quoting
 * @param {string} [context] selects the reader's filters, as for the quoting post
 * @returns {HTMLElement}
 */
export function quoteBox(quoting, context) {
  const box = h('div', { class: 'quote', role: 'group', 'aria-label': t('Quoted post'), onclick: open });
  const quoted = () => (quotedBy(quoting) && postAt(quotedBy(quoting))) || {};
  /** @param {string | undefined} state */
  function draw(state) {
    box.dataset.state = state ?? '';
    box.replaceChildren(...partsOf(state, quoted(), context));
  }
  return follow(
    box,
    () => [stateOf(quoting), quoted().editTime, quoted().quoteOf, quoted().poll?.sheet?.cancelled],
    ([state]) => (box.isConnected ? keepingPlace(() => draw(state)) : draw(state)),
  );
}
