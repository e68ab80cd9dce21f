/** Menus. A button with `data-menu` shows and hides the element that follows it. At most one menu is open. */
import { t } from '../i18n/translate.js';
import { actionButton } from './action.js';
import { h, icon } from './dom.js';

/** @type {HTMLElement | undefined} the button of the open menu */
let opener;

/**
 * Creates a menu of rare actions. Its first child is the button, which has the focus when an action starts.
 *
 * @param {(Element | null)[]} items
 * @returns {HTMLElement}
 */
export const actionMenu = (...items) => menuWith(h('div', { class: 'menu-items' }, items));

/** Does the same for a list that has the items already. @param {Element} list @returns {HTMLElement} */
export function menuWith(list) {
  const label = t('More actions');
  return h(
    'div',
    { class: 'action-menu' },
    h(
      'button',
      { type: 'button', 'data-menu': true, 'aria-expanded': 'false', 'aria-label': label, title: label },
      icon('more'),
    ),
    list,
  );
}

/**
 * @param {string} action
 * @param {string} picture the name of an icon
 * @param {string} label
 * @param {() => unknown} work
 * @param {Record<string, unknown>} [attributes]
 * @returns {HTMLElement}
 */
export const menuItem = (action, picture, label, work, attributes) =>
  actionButton(action, [icon(picture), label], work, attributes);

/** @param {Element | null} element */
const isInOpenMenu = element => opener?.contains(element) || opener?.nextElementSibling?.contains(element);

function close() {
  opener?.setAttribute('aria-expanded', 'false');
  opener = undefined;
}

/** @param {Event} event */
function onClick(event) {
  const target = /** @type {Element} */ (event.target);
  const button = target.closest('[data-menu][aria-expanded=false]');
  if (isInOpenMenu(target)) {
    opener?.focus({ preventScroll: true });
  }
  close();
  if (button instanceof HTMLElement) {
    opener = button;
    button.setAttribute('aria-expanded', 'true');
    button.nextElementSibling?.scrollIntoView({ block: 'nearest' });
  }
}

// This runs before an item's action, so a dialog that the action opens returns the focus to the menu's button.
addEventListener('click', onClick, { capture: true });
addEventListener('keydown', event => {
  if (event.key === 'Escape') {
    opener?.focus();
    close();
  }
});
// Safari does not focus a clicked button, so `focusout` would close the menu before the click on an item.
addEventListener('keyup', () => isInOpenMenu(document.activeElement) || close());
addEventListener('popstate', close);
