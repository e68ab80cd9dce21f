/** Shows what only the reader herself can change, such as her filters. */
import { catchUp, changed } from '../base/follow.js';
import { keepFresh } from '../store/scheduler.js';
import { showing } from './dom.js';

/**
 * Loads a value, and gives an element the children for it. It reloads after each of the reader's writes, in any tab.
 *
 * @template T
 * @param {HTMLElement} element takes the focus if the control that has it is replaced
 * @param {() => Promise<T>} load
 * @param {(value: T) => unknown} render
 * @param {Element} [scope] around the element. It reloads while any of this is on the screen
 */
export async function showingLoaded(element, load, render, scope = element) {
  let value = await load();
  async function reload() {
    value = await load();
    const hadFocus = element.contains(document.activeElement);
    changed();
    catchUp();
    if (hadFocus && !element.contains(document.activeElement)) {
      element.focus({ preventScroll: true });
    }
  }
  element.tabIndex = -1;
  keepFresh(scope, reload, { after: 'write' });
  return showing(element, () => value, render);
}
