/** Decides what the reader's filters do to a post. The hosts do the matching. */

import { t } from '../i18n/translate.js';
import { me } from '../transport/session.js';

/**
 * @typedef {{id: string, text: string, wholeWord?: boolean}} Keyword
 * @typedef {object} Filter
 * @property {string} id
 * @property {string} title
 * @property {string[]} contexts
 * @property {'WARN' | 'HIDE' | 'BLUR'} action
 * @property {string} [expireTime]
 * @property {Keyword[]} [keywords]
 * @typedef {{author?: string, filtered?: {filter: Filter}[]}} Post
 */

/** @param {Post} post @param {string | undefined} context @param {string[]} actions */
const matching = ({ author, filtered = [] }, context = '', ...actions) =>
  filtered
    .map(match => match.filter)
    .filter(filter => author !== me() && filter.contexts.includes(context) && actions.includes(filter.action));

/**
 * Returns whether a list leaves the post out. A link preview or an edit may have added the match since the post arrived.
 * A thread folds such a post instead, to keep its replies in place.
 *
 * @param {Post} post
 * @param {string} [context]
 */
export const isFilteredOut = (post, context) => context !== 'THREAD' && matching(post, context, 'HIDE').length > 0;

/**
 * Returns the warnings that stand in place of the whole post, and of its pictures. Each may be empty.
 *
 * @param {Post} post
 * @param {string} [context]
 */
export function filterWarnings(post, context) {
  const [whole] = matching(post, context, 'WARN', 'HIDE');
  const [pictures] = matching(post, context, 'BLUR');
  return {
    whole: whole ? t('This post matches your filter “{title}”.', { title: whole.title }) : '',
    pictures: pictures ? t('Your filter “{title}” hides the pictures.', { title: pictures.title }) : '',
  };
}
