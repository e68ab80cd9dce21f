/** Lists all announcements of the community and of the reader's groups. */
import { onChange } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { isSilenced } from '../../store/posts.js';
import { call, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { Feed } from '../../widgets/feed.js';
import { meetPosts, mustLeave, postElement } from '../post/post.js';
import { currentAnnouncements, learnAnnouncements } from './unread.js';

/** @typedef {import('./unread.js').Post} Post */

const ADDRESS = '/v1/announcements';

/** @param {{token?: string}} gap */
async function load({ token }) {
  const past = query({ viewer: me(), withPast: true, pageSize: 30, pageToken: token });
  const page = await call('GET', ADDRESS + past, { patience: Infinity });
  const items = learnAnnouncements(page);
  await meetPosts(page);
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
    isGone: (/** @type {Post} */ post) => mustLeave(post, isSilenced(post)),
    load,
  });
  feed.start();
  // A corrected announcement moves to the top.
  onChange(
    feed.element,
    () => currentAnnouncements().map(post => post.version),
    () => feed.ready?.then(() => feed.replace(currentAnnouncements())),
  );
  return {
    title,
    ready: feed.ready,
    element: h('div', {}, h('h1', { tabindex: '-1' }, title), feed.element),
  };
}
