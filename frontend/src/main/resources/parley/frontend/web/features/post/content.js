/** Shows what a post, a message or a draft says: its text, files and warnings, and what other features add. */
import { follow } from '../../base/follow.js';
import { textOf } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { filterWarnings } from '../../store/filters.js';
import { editableOf, postOf, showsPost } from '../../store/posts.js';
import { isInWindow } from '../../store/scheduler.js';
import { me } from '../../transport/session.js';
import { documentList } from '../../widgets/documents.js';
import { h } from '../../widgets/dom.js';
import { keepingPlace } from '../../widgets/feed.js';
import { linked } from '../../widgets/links.js';
import { nameLabel } from '../../widgets/person.js';
import { pictureGrid } from '../../widgets/pictures.js';
import { previewCard } from './card.js';
import { parts } from './parts.js';

/** @typedef {import('./parts.js').Content} Content */
/** @typedef {import('../../store/posts.js').Entry} Entry */
/** @typedef {{open?: boolean, unfolded?: boolean, filterFold?: {unfolded?: boolean}}} Folds what the reader has opened */

const LONG_BYTES = 1_500;
const LONG_LINES = 16;
/** Word processors break lines with these. Browsers would join the words around them, or draw a box. */
const PASTED_LINE_BREAKS = /[\v\f\u0085\u2028\u2029]/g;

/** A long text shows its beginning and a button, so that it cannot fill others' pages. @param {Content} post @param {Folds} folds */
function textElements(post, folds) {
  const text = (textOf(post) ?? '').replace(PASTED_LINE_BREAKS, '\n');
  const isLong = !folds.open && (text.length > LONG_BYTES || text.split('\n', LONG_LINES + 1).length > LONG_LINES);
  const look = { class: isLong ? 'text long' : 'text', dir: 'auto', lang: post.language };
  const element = h('p', look, linked(text, post.mentions));
  const onclick = () => {
    folds.open = true;
    element.classList.remove('long');
    more.remove();
  };
  const more = isLong && h('button', { class: 'link', 'data-action': 'open', onclick }, t('Show more'));
  return [element, more];
}

/**
 * @param {Content} post
 * @param {string} [context] selects the reader's filters that apply, such as 'HOME'
 * @param {Folds} [folds] outlasts the elements
 */
export function contentOf(post, context, folds = post) {
  const grid = pictureGrid(post);
  const { whole, pictures } = filterWarnings(post, context);
  const sensitive = post.sensitive && (post.pictures?.[0]?.clip ? t('Sensitive content') : t('Sensitive pictures'));
  const veil = grid && !post.warning && (pictures || sensitive);
  const content = [
    ...textElements(post, folds),
    post.linkPreview && previewCard(post.linkPreview, Boolean(pictures || post.sensitive)),
    veil ? folded(folds, veil, grid) : grid,
    documentList(post),
    parts.map(part => part.body?.(post, context)),
  ]
    .flat()
    .filter(Boolean);
  const warned = post.warning ? folded(folds, post.warning, ...content) : content;
  if (!whole) {
    return warned;
  }
  folds.filterFold ??= {};
  return folded(folds.filterFold, whole, ...warned);
}

/**
 * Hides content behind a warning until the reader opens it.
 *
 * @param {Folds} folds
 * @param {unknown} warning
 * @param {unknown[]} content
 */
function folded(folds, warning, ...content) {
  const body = h('div', {}, content);
  const draw = () => {
    body.hidden = !folds.unfolded;
    button.textContent = folds.unfolded ? t('Hide') : t('Show');
    button.setAttribute('aria-expanded', Boolean(folds.unfolded));
  };
  const onclick = () => {
    folds.unfolded = !folds.unfolded;
    body.querySelector('[data-playing]')?.pause();
    draw();
  };
  const button = h('button', { 'data-action': 'unfold', onclick });
  draw();
  return [h('div', { class: 'warning' }, h('p', { dir: 'auto' }, warning), button), body];
}

/** Stands in for a post that was deleted, or that the reader may no longer read. */
export const missingPost = () => h('p', { class: 'missing' }, t('This post is no longer available.'));

/** @param {Content} post @param {Entry} entry */
function boostNote({ editTime }, { boost }) {
  if (boost && Date.parse(editTime) > Date.parse(boost.time ?? '')) {
    const user = nameLabel(boost.user);
    const words =
      boost.user === me() ? t('Edited after you boosted it.') : rich('Edited after {user} boosted it.', { user });
    return [h('p', { class: 'edited-later' }, words)];
  }
  return [];
}

/** Runs work once an element has left the window. @param {Element} element @param {() => void} work */
function onceOffScreen(element, work) {
  const observer = new IntersectionObserver(() => {
    if (!isInWindow(element)) {
      observer.disconnect();
      work();
    }
  });
  observer.observe(element);
}

/**
 * Creates the content of a stored post, which follows its edits.
 *
 * @param {Entry & Folds} entry
 * @param {string} [context] see {@link contentOf}
 * @param {(content: Element, post: Content) => void} [decorate] takes the content each time it is drawn
 */
export function currentContent(entry, context, decorate) {
  const element = showsPost(h('div', { class: 'content' }), entry);
  /** @type {string | undefined} what is drawn, apart from the link preview */
  let drawn;
  function select() {
    const post = postOf(entry);
    const { linkPreview, ...rest } = editableOf(post);
    return { linkPreview, words: JSON.stringify({ ...rest, text: textOf(post), isGone: post.isGone }) };
  }
  function draw() {
    const post = postOf(entry);
    if (element.contains(document.activeElement)) {
      element.closest('article').focus({ preventScroll: true });
    }
    element.replaceChildren(
      ...(post.isGone ? [missingPost()] : contentOf(post, context, entry)),
      ...boostNote(post, entry),
    );
    decorate?.(element, post);
  }
  return follow(element, select, ({ words }) => {
    const article = element.closest('article');
    if (!article) {
      draw();
    } else if (words === drawn && entry.author !== me() && isInWindow(article)) {
      onceOffScreen(article, () => keepingPlace(draw)); // a late card would push aside what the reader looks at
    } else {
      keepingPlace(draw);
    }
    drawn = words;
  });
}
