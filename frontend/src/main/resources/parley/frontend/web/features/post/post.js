/** Shows one post with its author and its buttons. It follows the store. */
import { follow } from '../../base/follow.js';
import { rich } from '../../i18n/translate.js';
import { isFilteredOut } from '../../store/filters.js';
import { introduce } from '../../store/people.js';
import { isGone, isMutedSince, learnPosts, placeOf, postOf } from '../../store/posts.js';
import { h, icon } from '../../widgets/dom.js';
import { avatar, userLink } from '../../widgets/person.js';
import { withPlaceholder } from '../../widgets/placeholder.js';
import { currentContent, missingPost } from './content.js';
import { audienceMark, byline, labels, postAddress } from './labels.js';
import { postMenu } from './menu.js';
import { parts } from './parts.js';
import { reactionsTo } from './reactions.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */

/**
 * @typedef {object} Options
 * @property {unknown} [why] a line above the post that explains why it is shown
 * @property {boolean} [inThread] whether the page already shows the answered post
 * @property {string} [context] see {@link contentOf}
 * @property {Parameters<typeof currentContent>[2]} [decorate] see {@link currentContent}
 * @property {import('./parts.js').Part['menu']} [menu] what only the present view offers to a member
 */

/** Returns whether the reader writes a reply or an edit in a post. It then stays, whatever happens to it. @param {Entry} entry */
export const isInUse = ({ index }) => Boolean(document.querySelector(`[data-post="${index}"] .composer`));

/** Returns whether a post must leave a list, whose host `hidesMuted` authors or not. @param {Entry} entry */
export const mustLeave = (entry, hidesMuted = true) =>
  (isGone(entry) || (hidesMuted && isMutedSince(entry))) && !isInUse(entry);

/** @param {Entry} entry @param {Options} [options] @returns {HTMLElement} */
function createPost(entry, { why, inThread, decorate, context = 'HOME', menu } = {}) {
  const { index, author, boost } = entry;
  if (isFilteredOut(postOf(entry), context)) {
    return h('div', { hidden: true });
  }
  const reason =
    why ?? (boost && [icon('boost'), h('span', {}, rich('{user} boosted', { user: userLink(boost.user) }))]);
  const article = h(
    'article',
    {
      class: 'post',
      'data-place': placeOf(entry),
      'data-post': index,
      'data-author': author,
      'data-state': postOf(entry).state,
      'data-opens': postAddress(entry),
      tabindex: '-1',
    },
    reason && h('div', { class: 'why' }, reason),
    h('a', { class: 'face', href: `/@${author}`, tabindex: '-1', 'aria-hidden': 'true' }, avatar(author)),
    byline(entry),
    audienceMark(entry),
    currentContent(entry, context, decorate),
    labels(entry, inThread),
    parts.map(part => part.footer?.(entry)),
  );
  article.append(
    h(
      'div',
      { class: 'reactions', 'data-reactions': index },
      reactionsTo(entry, article),
      postMenu(entry, article, menu),
    ),
  );
  return article;
}

export const postElement = withPlaceholder(createPost);

/**
 * Creates a post that a line replaces once it is gone, for a place that must not close up.
 *
 * @param {Entry} entry
 * @param {Options} [options]
 * @param {HTMLElement} [chosen] the article of a post that the reader has opened. It stays despite a mute
 */
export function postOrMissing(entry, options, chosen) {
  const isMissing = () => mustLeave(entry, !chosen);
  const article = chosen ?? postElement(entry, options);
  return isMissing() ? missingPost() : follow(article, isMissing, is => is && article.replaceWith(missingPost()));
}

/**
 * Stores the posts of a response, loads what they need to be drawn in one step, and returns their entries.
 *
 * @param {Record<string, any>} response
 * @param {import('../../store/posts.js').Post[]} [posts]
 */
export async function meetPosts(response, posts = response.posts ?? []) {
  const entries = learnPosts(response, posts);
  const names = posts.flatMap(({ author, boost, quote }) =>
    [author, boost?.user ?? [], quote?.post?.author ?? []].flat(),
  );
  // If its module does not load, each part says so.
  await Promise.allSettled([introduce(names), ...parts.map(part => part.prepare?.(posts))]);
  return entries;
}
