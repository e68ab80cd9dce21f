/** A few recent posts of the community, for a reader whose Home has none. */
import { t } from '../../i18n/translate.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { Feed } from '../../widgets/feed.js';
import { postsFrom } from '../post/lists.js';
import { mustLeave, postElement } from '../post/post.js';

/** @typedef {import('../../store/posts.js').Entry} Post */

const SHOWN_MAX = 10;

/** Home has the announcements anyway, and a reply makes little sense alone. @param {Post} post */
const isSample = post => post.author !== me() && !post.announcement && !Number(post.replyTo);

/** Creates the section, which stays hidden if there are no such posts. */
export function recentPosts() {
  const title = t('Recent posts');
  const newest = postsFrom('/v1/posts', { viewer: me() });
  const feed = new Feed({
    label: title,
    isGone: (/** @type {Post} */ post) => mustLeave(post),
    render: (/** @type {Post} */ post) => postElement(post, { context: 'PUBLIC' }),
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
  return { element, feed, ready };
}
