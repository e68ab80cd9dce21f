/** The Media tab of a profile or a group. */
import { t } from '../i18n/translate.js';
import { postElement } from '../post/post.js';
import { hear } from '../session.js';
import { tokenFeed } from '../timelines.js';

/**
 * Creates a feed of the posts with pictures or a clip.
 *
 * @param {string} address lists all posts of the profile or group
 * @param {string} context selects the reader's filters
 */
export function mediaFeed(address, context) {
  const render = (/** @type {import('../post/post.js').Post} */ post) => postElement(post, { context });
  const nothing = t('No pictures, videos or sound files yet.');
  const feed = tokenFeed(address, t('Media'), nothing, { onlyMedia: true }, { render });
  const removed = (/** @type {CustomEvent} */ { detail }) => feed.remove(detail.author, detail.index);
  return { feed, end: hear({ removed, withdrawn: removed }) };
}
