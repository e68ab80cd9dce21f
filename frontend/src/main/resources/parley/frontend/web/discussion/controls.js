/** The controls that a post has only in its thread. */
import { h, icon, say } from '../dom.js';
import { groupAddress } from '../group/labels.js';
import { groupNamed, mayPost } from '../group/memberships.js';
import { t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { avatar } from '../people.js';
import { me, tell } from '../session.js';
import { menuItem } from '../shell/menu.js';

/** @typedef {import('../post/post.js').Post} Post */

/** Creates the heading with the back arrow. A thread that was opened from outside leads to its timeline. @param {Post} post */
export function threadHeader({ group }) {
  /** @param {Event} event */
  function onclick(event) {
    if (history.state?.hasPrevious) {
      event.preventDefault();
      event.stopPropagation(); // the router would follow the link
      history.back();
    }
  }
  const href = group ? groupAddress(group) : '/';
  const back = h(
    'a',
    { href, 'data-action': 'back', 'aria-label': t('Back'), title: t('Back'), onclick },
    icon('back'),
  );
  return h('div', { class: 'thread-header' }, back, t('Thread'));
}

/**
 * Creates a box that opens the form for a reply in its place. Returns null if the reader cannot reply.
 *
 * @param {Post} post
 * @param {HTMLElement} article
 */
export function replyBox({ group }, article) {
  if (!me() || (group && !mayPost(groupNamed(group)))) {
    return null;
  }
  const onclick = () => /** @type {HTMLElement} */ (article.querySelector('[data-action=reply]')).click();
  return h('button', { class: 'reply-box', onclick }, avatar(me()), t('Write your reply'));
}

/** Creates the menu item that mutes or unmutes a thread's notifications. @param {Post} post any post of the thread */
export function muteThreadItem({ index, threadMuted: isMuted = false }) {
  const label = () => (isMuted ? t('Unmute thread') : t('Mute thread'));
  async function toggle() {
    const mutes = !isMuted;
    await call(mutes ? 'PUT' : 'DELETE', path`/v1/users/${me()}/muted-threads/${index}`);
    isMuted = mutes;
    item.replaceChildren(icon('bell'), label());
    tell('outdated');
    say(
      mutes
        ? t('You won’t get notifications from this thread.')
        : t('You’ll get notifications from this thread again.'),
    );
  }
  const item = menuItem('mute-thread', 'bell', label(), () => toggle().catch(error => say(error.message)));
  return item;
}
