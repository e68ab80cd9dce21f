/** Confines a fault of the page to the one item that causes it, so that its list and the stream go on. */

import { t } from '../i18n/translate.js';
import { h } from './dom.js';

/** @typedef {{index?: string, boost?: {index: string}, isUnreadable?: boolean}} Item */

/** @param {Item} item */
const placeholderOf = item =>
  h(
    'article',
    { class: 'unreadable', 'data-place': item.boost?.index ?? item.index, tabindex: '-1' },
    t('This can’t be shown here.'),
  );

/**
 * Wraps a function that creates the element of an item. If it throws, the error goes to the console, and the item gets
 * a placeholder.
 *
 * @template {(item: any, ...options: any[]) => any} Render
 * @param {Render} render
 * @returns {Render}
 */
export function withPlaceholder(render) {
  return /** @type {Render} */ (
    (item, ...options) => {
      try {
        return item.isUnreadable ? placeholderOf(item) : render(item, ...options);
      } catch (error) {
        reportError(error);
        return placeholderOf(item);
      }
    }
  );
}
