/** Lists the posts that a search finds. */
import { parseQuery } from '../../base/search-query.js';
import { rich, t } from '../../i18n/translate.js';
import { tokenFeed } from '../post/lists.js';
import { highlight } from './highlight.js';

/**
 * Creates the feed of a search, with its matches marked.
 *
 * @param {string} address
 * @param {string} q
 * @param {object} [parameters]
 */
export function searchFeed(address, q, parameters) {
  const { terms } = parseQuery(q);
  return tokenFeed(address, {
    label: t('Posts'),
    nothing: rich('No posts found for “{words}”.', { words: q }),
    parameters: { query: q, ...parameters },
    decorate: (content, post) => highlight(content, post, terms),
    stillLoading: t('Still searching older posts…'),
  });
}
