/** Lists all announcements of the community and of the reader's groups. */
import { h } from '../dom.js';
import { Feed } from '../feed.js';
import { t } from '../i18n/translate.js';
import { call, query } from '../net.js';
import { meetPosts, postElement } from '../post/post.js';
import { hear, me } from '../session.js';
import { currentAnnouncements, learnAnnouncements } from './unread.js';

/** @typedef {import('./unread.js').Post} Post */

const ADDRESS = '/v1/announcements';

/** @param {{token?: string}} gap */
async function load({ token }) {
  const past = query({ viewer: me(), withPast: true, pageSize: 30, pageToken: token });
  const page = await call('GET', ADDRESS + past, { patience: Infinity });
  const items = learnAnnouncements(page);
  await meetPosts(items);
  return { items, next: page.nextPageToken };
}

/** The view at /announcements. */
export function announcementsView() {
  const title = t('Announcements');
  const feed = new Feed({
    label: title,
    nothing: t('No announcements yet. You’ll find news from administrators and from your groups here.'),
    // No filter has this context, so none hides an announcement here.
    render: (/** @type {Post} */ post) => postElement(post, { context: 'ANNOUNCEMENTS' }),
    key: (/** @type {Post} */ post) => Number(post.version ?? post.index),
    load,
    stillLoading: undefined,
  });
  feed.start();
  /** A corrected announcement moves to the top. */
  const addCurrent = async () => {
    await feed.ready;
    const posts = currentAnnouncements();
    await meetPosts(posts);
    feed.replace(posts);
  };
  /** @param {{detail: {author: string, index: number}}} event */
  const removed = ({ detail }) => feed.remove(detail.author, detail.index);
  return {
    title,
    ready: feed.ready,
    element: h('div', {}, h('h1', { tabindex: '-1' }, title), feed.element),
    end: hear({ announcements: addCurrent, removed, withdrawn: removed }),
  };
}
