/** Keeps work that the reader cannot see out of the first frame. */
import { painted } from '../../base/async.js';
import { h } from '../../widgets/dom.js';

/** About the height of the shortest post. */
const POST_PX = 100;

/**
 * Wraps a feed's `render`, so that the items below the first screen are placeholders until `complete` is called.
 *
 * @template T
 * @param {(item: T) => Element} render
 */
export function firstScreen(render) {
  /** @type {Set<T>} */
  const deferred = new Set();
  let remaining = Math.ceil(innerHeight / POST_PX);
  return {
    /** @param {T} item */
    render(item) {
      if (remaining-- > 0) {
        return render(item);
      }
      deferred.add(item);
      const placeholder = h('div', {});
      placeholder.style.height = '100vh'; // keeps the feed from loading its next page
      return placeholder;
    },

    /** @param {{redraw: (test: (item: T) => boolean) => void}} feed */
    async complete(feed) {
      remaining = Infinity;
      await painted();
      feed.redraw(item => deferred.has(item));
      deferred.clear();
    },
  };
}
