/** The controls that a post has only in its thread. */
import { t } from '../../i18n/translate.js';
import { groupNamed, mayPost } from '../../store/groups.js';
import { changePost } from '../../store/posts.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, icon, say } from '../../widgets/dom.js';
import { groupAddress } from '../../widgets/group.js';
import { avatar } from '../../widgets/person.js';

/** @typedef {import('../../store/posts.js').Entry} Post */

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

/** Describes the menu item that mutes or unmutes a thread's notifications. @param {Record<string, any>} post any post of the thread */
export function muteThreadItem({ index, threadMuted }) {
  async function run() {
    await call(threadMuted ? 'DELETE' : 'PUT', path`/v1/users/${me()}/muted-threads/${index}`);
    changePost(index, { threadMuted: !threadMuted });
    say(
      threadMuted
        ? t('You’ll get notifications from this thread again.')
        : t('You won’t get notifications from this thread.'),
    );
  }
  return {
    rank: 4,
    action: 'mute-thread',
    icon: 'bell',
    label: threadMuted ? t('Unmute thread') : t('Mute thread'),
    run,
  };
}
