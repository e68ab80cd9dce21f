/** Lists a person's posts that have pictures. */
import { h } from '../dom.js';
import { Feed } from '../feed.js';
import { t } from '../i18n/translate.js';
import { call, path, query } from '../net.js';
import { displayName } from '../people.js';
import { meetPosts, postElement } from '../post/post.js';
import { hear, me } from '../session.js';

/** @typedef {import('../post/post.js').Post} Post */

const PAGE_SIZE = 100;
const EMPTY_PAGES_MAX = 5;

/**
 * Creates the feed. Hosts have no index of posts with pictures, so it selects them from ordinary pages of posts. After
 * 500 posts without a picture, it reads on only if the reader asks.
 *
 * @param {string} name
 */
export function pictureFeed(name) {
  const more = h('button', { class: 'look-further', 'data-action': 'more', hidden: true }, t('Look in older posts'));
  let emptyPages = 0;

  async function awaitReader() {
    more.hidden = false;
    await new Promise(resolve => more.addEventListener('click', resolve, { once: true }));
    more.hidden = true;
    emptyPages = 0;
  }

  /** @param {{token?: string}} gap */
  async function load({ token }) {
    if (emptyPages === EMPTY_PAGES_MAX) {
      await awaitReader();
    }
    const address = path`/v1/users/${name}/posts` + query({ viewer: me(), pageSize: PAGE_SIZE, pageToken: token });
    /** @type {{posts?: (Post & {pictures?: unknown[]})[], nextPageToken?: string}} */
    const { posts = [], nextPageToken } = await call('GET', address, { patience: Infinity });
    const items = posts.filter(post => post.pictures?.length);
    emptyPages = items.length ? 0 : emptyPages + 1;
    await meetPosts(items);
    return { items, next: nextPageToken };
  }

  const feed = new Feed({
    label: t('Pictures by {name}', { name: displayName(name) }),
    nothing: t('{user} hasn’t posted a picture yet.', { user: displayName(name) }),
    render: (/** @type {Post} */ post) => postElement(post, { context: 'ACCOUNT' }),
    load,
  });
  feed.element.append(more);
  feed.start();
  const removed = (/** @type {CustomEvent} */ { detail }) => feed.remove(detail.author, detail.index);
  return { feed, end: hear({ removed }) };
}
