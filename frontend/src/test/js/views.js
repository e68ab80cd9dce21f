/** Gives the test's DOM what whole views need. It has no layout, no fields of forms, and no focus. */
import { Browser } from './browser.js';

const { Element, HTMLElement, HTMLSelectElement } = new Browser().open().window.document.defaultView;
const { querySelector } = Element.prototype;
Object.assign(Element.prototype, {
  getBoundingClientRect: () => ({ top: 100, bottom: 200 }),
  querySelector(selector) {
    return querySelector.call(this, selector.replace(':focus-visible', '.focused'));
  },
});
Object.defineProperty(HTMLSelectElement.prototype, 'value', { value: '', writable: true });
Object.defineProperty(HTMLElement.prototype, 'elements', {
  get() {
    return Object.fromEntries([...this.querySelectorAll('[name]')].map(field => [field.getAttribute('name'), field]));
  },
});
