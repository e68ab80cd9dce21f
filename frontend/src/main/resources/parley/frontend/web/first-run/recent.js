/** A few recent posts of the community, for a reader whose Home has none. */
import { h } from '../dom.js';
import { Feed } from '../feed.js';
import { t } from '../i18n/translate.js';
import { postElement, postsFrom } from '../post/post.js';
import { hear, me } from '../session.js';

/** @typedef {{author: string, replyTo?: string, announcement?: boolean}} Post */

const SHOWN_MAX = 10;

/** Home has the announcements anyway, and a reply makes little sense alone. @param {Post} post */
const isSample = post => post.author !== me() && !post.announcement && !Number(post.replyTo);

/** Creates the section, which stays hidden if there are no such posts. */
export function recentPosts() {
  const title = t('Recent posts');
  const newest = postsFrom('/v1/posts', { viewer: me() });
  const feed = new Feed({
    label: title,
    render: (/** @type {any} */ post) => postElement(post, { context: 'PUBLIC' }),
    load: async () => ({ items: (await newest({ size: 50 })).items.filter(isSample).slice(0, SHOWN_MAX) }),
  });
  const element = h(
    'section',
    { class: 'suggested recent-posts', hidden: true },
    h('header', {}, h('h2', {}, title), h('a', { href: '/public' }, t('Show all posts'))),
    feed.element,
  );
  feed.start();
  const ready = feed.ready?.then(() => {
    element.hidden = Boolean(element.querySelector('.nothing'));
  });
  const end = hear({ removed: (/** @type {CustomEvent} */ { detail }) => feed.remove(detail.author, detail.index) });
  return { element, feed, ready, end };
}
