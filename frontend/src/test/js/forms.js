/** Forms and dialogs for the tabs of `browser.js`, and a member who uses them. */
import { settle } from './browser.js';

/** Adds what the test's DOM lacks of forms, dialogs and the focus. A dialog covers the pixels from 100 to 200. */
export function completeDom({ window }) {
  const { document } = window;
  const create = document.createElement.bind(document);
  Object.defineProperty(Object.getPrototypeOf(create('select')), 'value', { writable: true });
  window.FormData = class extends Map {
    constructor(form) {
      super([...form.querySelectorAll('[name]')].map(field => [field.getAttribute('name'), field.value]));
    }
  };
  document.createElement = tag => {
    const element = create(tag);
    element.focus = () => Object.assign(document, { activeElement: element });
    if (tag === 'form') {
      element.scrollIntoView = () => {};
      const all = () => element.querySelectorAll('input, textarea, select')[Symbol.iterator]();
      const get = (_, name) => (name === Symbol.iterator ? all : element.querySelector(`[name=${name}]`));
      element.elements = new Proxy({}, { get });
    } else if (tag === 'dialog') {
      element.getBoundingClientRect = () => ({ left: 100, right: 200, top: 100, bottom: 200 });
      element.showModal = () => element.setAttribute('open', '');
      element.close = returnValue => {
        Object.assign(element, { returnValue }).removeAttribute('open');
        element.dispatchEvent(new document.defaultView.Event('close'));
      };
    }
    return element;
  };
}

/** Returns the actions of a member in a tab. Their events reach the element, its ancestors, and then the window. */
export function memberIn(tab) {
  const { document } = tab.window;
  completeDom(tab);
  tab.window.Event = document.defaultView.Event;
  async function fire(target, type, fields = {}) {
    const event = Object.assign(new tab.window.Event(type, { bubbles: true, cancelable: true }), fields);
    target.dispatchEvent(event);
    const preventDefault = () => event.preventDefault();
    await tab.fire(type, { ...fields, target, preventDefault, defaultPrevented: event.defaultPrevented });
    return event;
  }
  const question = () => document.querySelector('dialog[aria-label="Discard your changes?"]');
  return {
    fire,
    isAsked: () => Boolean(question()),
    /** @param {'yes' | ''} value */
    answer(value) {
      question().close(value);
      return settle();
    },
    async type(field, text) {
      await fire(field, 'focusin');
      field.value = text;
      await fire(field, 'input');
    },
    /** Presses the pointer at one distance from the window's edge, and releases it at another. */
    async drag(pressed, from, released, to) {
      await fire(pressed, 'pointerdown', { clientX: from, clientY: 150 });
      await fire(released, 'click', { clientX: to, clientY: 150, button: 0 });
    },
    /** Returns whether the browser would ask before a reload. */
    async warns() {
      let isPrevented = false;
      await tab.fire('beforeunload', { preventDefault: () => (isPrevented = true) });
      return isPrevented;
    },
  };
}
