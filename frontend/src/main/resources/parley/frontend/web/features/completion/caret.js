/** Places a popup at a position in a text field. */
import { h } from '../../widgets/dom.js';

const MARGIN_PX = 6;
const COPIED = ['font', 'padding', 'direction', 'unicode-bidi', 'text-align', 'white-space', 'overflow-wrap'];

/**
 * Measures a position in an invisible copy of the field, because browsers do not tell where a caret is.
 *
 * @param {HTMLTextAreaElement | HTMLInputElement} field
 * @param {number} offset in the field's value
 */
function measure(field, offset) {
  const box = field.getBoundingClientRect();
  if (field instanceof HTMLInputElement) {
    return box;
  }
  const style = getComputedStyle(field);
  const rest = h('span', {}, field.value.slice(offset));
  const copy = h('div', {}, field.value.slice(0, offset), rest);
  for (const property of COPIED) {
    copy.style.setProperty(property, style.getPropertyValue(property));
  }
  Object.assign(copy.style, {
    position: 'fixed',
    visibility: 'hidden',
    width: `${field.clientWidth}px`,
    left: `${box.left + field.clientLeft}px`,
    top: `${box.top + field.clientTop - field.scrollTop}px`,
  });
  document.body.append(copy);
  const [line = box] = rest.getClientRects();
  copy.remove();
  return line;
}

/**
 * Puts the popup below the position, or above it if the window or a phone's keyboard leaves more room there.
 *
 * @param {HTMLElement} popup
 * @param {HTMLTextAreaElement | HTMLInputElement} field
 * @param {number} offset in the field's value
 */
export function placeAt(popup, field, offset) {
  const { top, bottom, left, right } = measure(field, offset);
  const { offsetTop, height } = visualViewport ?? { offsetTop: 0, height: innerHeight };
  const [above, below] = [top - offsetTop, offsetTop + height - bottom].map(room => room - 2 * MARGIN_PX);
  const isBelow = below >= Math.min(above, popup.scrollHeight);
  popup.style.maxHeight = `${isBelow ? below : above}px`;
  const wanted = field.matches(':dir(rtl)') ? right - popup.offsetWidth : left;
  const last = document.documentElement.clientWidth - popup.offsetWidth - MARGIN_PX;
  popup.style.left = `${Math.max(MARGIN_PX, Math.min(wanted, last))}px`;
  popup.style.top = `${isBelow ? bottom + MARGIN_PX : top - MARGIN_PX - popup.offsetHeight}px`;
}
