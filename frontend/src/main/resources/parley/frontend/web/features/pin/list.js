/** Shows the pinned posts of a profile or a group above its feed. */
import { reportFault } from '../../base/async.js';
import { changed } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, icon } from '../../widgets/dom.js';
import { steadily } from '../../widgets/feed.js';
import { showPosts } from '../post/lists.js';
import { isInUse, meetPosts, mustLeave, postElement } from '../post/post.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */

/**
 * Adds the pins to the top of a started feed. Resolves when both have their posts.
 *
 * @param {import('../../widgets/feed.js').Feed} feed
 * @param {string} owner the name of a user or a group
 */
export function addPins(feed, owner) {
  /** @type {Entry[]} */
  let pins = [];
  async function reload() {
    const loaded = await meetPosts(await call('GET', path`/v1/pins/${owner}` + query({ viewer: me() })));
    pins = [...loaded, ...pins.filter(pin => isInUse(pin) && !loaded.some(other => other.index === pin.index))];
    changed();
  }
  /** A new pin must not push the button that made it off the screen. @param {() => void} change */
  function around(change) {
    const pressed = feed.element.querySelector('[data-menu]:focus');
    pressed ? steadily([pressed], change) : feed.above(change);
  }
  feed.element.prepend(
    showPosts(
      h('section', { class: 'list pins', 'aria-label': t('Pinned posts') }),
      () => pins.filter(pin => !mustLeave(pin, false)),
      pin => postElement(pin, { why: [icon('pin'), t('Pinned')], context: pin.group ? 'HOME' : 'ACCOUNT' }),
      around,
    ),
  );
  keepFresh(feed.element, reload);
  return Promise.all([feed.ready, reload().catch(reportFault)]); // the next round asks again
}
