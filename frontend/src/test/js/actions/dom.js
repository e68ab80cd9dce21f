/** Gives the test's DOM what a whole page needs: the phases of events, controls, forms, dialogs and the focus. */
import { Event, EventTarget, HTMLClasses, parseHTML } from 'linkedom/worker';

const { Element, HTMLElement, HTMLInputElement, HTMLSelectElement, HTMLTextAreaElement } = {
  ...HTMLClasses,
  Element: parseHTML('').Element,
};
const CONTROLS = 'input, textarea, select, button';

/** @type {WeakMap<object, {type: string, listener: Function, capture: boolean, once: boolean}[]>} */
const listeners = new WeakMap();
/** @type {WeakMap<object, object>} stands for the window of each document */
const windows = new WeakMap();

const isCapture = options => options === true || Boolean(options?.capture);

/** Adds methods and accessors to a class. */
const extend = ({ prototype }, members) =>
  Object.defineProperties(prototype, Object.getOwnPropertyDescriptors(members));

extend(EventTarget, {
  addEventListener(type, listener, options) {
    this.removeEventListener(type, listener, options);
    listeners.get(this).push({ type, listener, capture: isCapture(options), once: Boolean(options?.once) });
  },
  removeEventListener(type, listener, options) {
    const isOther = it => it.type !== type || it.listener !== listener || it.capture !== isCapture(options);
    listeners.set(this, (listeners.get(this) ?? []).filter(isOther));
  },
  dispatchEvent(event) {
    const path = [];
    for (let node = this; node; node = node.parentNode ?? windows.get(node)) {
      path.push(node);
    }
    event.target = this;
    const rising = event.bubbles ? path : [this];
    for (const [node, capture] of [...path.toReversed().map(it => [it, true]), ...rising.map(it => [it, false])]) {
      event.currentTarget = node;
      const found = event.cancelBubble ? [] : (listeners.get(node) ?? []);
      for (const { listener, once } of found.filter(it => it.type === event.type && it.capture === capture)) {
        if (once) {
          node.removeEventListener(event.type, listener, capture);
        }
        if (!event._stopImmediatePropagationFlag) {
          listener.call(node, event);
        }
      }
    }
    return !event.defaultPrevented;
  },
});

/** Dispatches an event that bubbles. Returns false if a listener has cancelled it. */
export const fire = (target, type, fields) =>
  target.dispatchEvent(Object.assign(new Event(type, { bubbles: true, cancelable: true }), fields));

/** Defines a property that stands for an attribute. */
const flag = name => ({
  get() {
    return this.hasAttribute(name);
  },
  set(isSet) {
    this.toggleAttribute(name, Boolean(isSet));
  },
});
Object.defineProperties(HTMLElement.prototype, { checked: flag('checked'), open: flag('open') });

for (const name of ['matches', 'querySelector', 'querySelectorAll']) {
  const original = Element.prototype[name];
  Element.prototype[name] = function (selector) {
    return original.call(this, selector.replace(/:focus(-visible|-within)?/g, '.never'));
  };
}

const control = {
  get form() {
    return this.closest('form');
  },
  get defaultValue() {
    return this.getAttribute('value') ?? this.textContent;
  },
  get value() {
    return this.typed ?? (this.matches('[type=checkbox]:not([value])') ? 'on' : this.defaultValue);
  },
  set value(text) {
    this.typed = String(text);
  },
  get selectionStart() {
    return this.value.length;
  },
  get selectionEnd() {
    return this.value.length;
  },
  validity: { valid: true },
  checkValidity: () => true,
  setSelectionRange() {},
  select() {},
};
extend(HTMLInputElement, control);
extend(HTMLTextAreaElement, control);
extend(HTMLSelectElement, control);
extend(HTMLSelectElement, {
  get defaultValue() {
    return (this.querySelector('option[selected]') ?? this.querySelector('option'))?.value ?? '';
  },
  get selectedOptions() {
    return [...this.options].filter(option => option.value === this.value);
  },
});

extend(HTMLElement, {
  getBoundingClientRect: () => ({ top: 100, bottom: 200, left: 0, right: 100, x: 0, y: 100, width: 100, height: 100 }),
  scrollIntoView() {},
  get elements() {
    const all = [...this.querySelectorAll(CONTROLS)];
    const isFirst = it => !it.matches('[type=radio]') || it.checked;
    return Object.assign(all, Object.fromEntries(all.filter(it => it.name && isFirst(it)).map(it => [it.name, it])));
  },
  get control() {
    return this.querySelector(CONTROLS);
  },
  focus() {
    this.ownerDocument.activeElement = this;
    fire(this, 'focusin');
  },
  click() {
    activate(this);
  },
  requestSubmit(submitter) {
    if (fire(this, 'submit', { submitter }) && this.getAttribute('method') === 'dialog') {
      this.closest('dialog').close(submitter?.getAttribute('value') ?? '');
    }
  },
  showModal() {
    this.open = true;
  },
  close(returnValue = '') {
    if (this.open) {
      Object.assign(this, { open: false, returnValue });
      setImmediate(() => this.dispatchEvent(new Event('close')));
    }
  },
});

/** Clicks an element, with the effects that a click has in a browser. @param {object} [fields] of the event */
export function activate(element, fields) {
  if (element.matches(':disabled')) {
    return;
  }
  const isChoice = element.matches('[type=checkbox], [type=radio]');
  const group = element.matches('[type=radio]')
    ? [...(element.form ?? element.ownerDocument).querySelectorAll(`[type=radio][name="${element.name}"]`)]
    : [element];
  const before = group.map(it => it.checked);
  for (const it of isChoice ? group : []) {
    it.checked = it === element && (it.type === 'radio' || !it.checked);
  }
  if (!fire(element, 'click', { button: 0, ...fields })) {
    group.forEach((it, i) => {
      it.checked = before[i];
    });
  } else if (group.some((it, i) => it.checked !== before[i])) {
    fire(element, 'input');
    fire(element, 'change');
  } else if (element.matches('form button:not([type=button])') && element.isConnected) {
    element.closest('form').requestSubmit(element);
  }
}

/** Prepares the window of a tab of `browser.js`. Returns the target of its events. */
export function completeWindow(tab) {
  const { window } = tab;
  const target = new EventTarget();
  windows.set(window.document, target);
  tab.fire = async (type, fields) => fire(target, type, fields);
  const enter = (state, _, address = window.location) => {
    window.history.state = state;
    window.location.href = new URL(address, window.location).href;
  };
  Object.assign(window.document, { activeElement: window.document.body, elementFromPoint: () => null });
  Object.assign(window.location, { reload() {} });
  Object.assign(window.navigator, { userAgent: 'Firefox', languages: ['en'] });
  Object.assign(window, {
    ...{ Blob, Event, File, HTMLElement, TextDecoder, atob, btoa, structuredClone },
    addEventListener: target.addEventListener.bind(target),
    removeEventListener: target.removeEventListener.bind(target),
    console: { ...console, info() {} },
    history: { pushState: enter, replaceState: enter },
    innerWidth: 1_200,
    isSecureContext: true,
    matchMedia: () => ({ addEventListener() {} }),
    requestAnimationFrame() {},
    ResizeObserver: class {
      observe() {}
      disconnect() {}
    },
    FormData: class extends Map {
      constructor(form) {
        const isSent = it =>
          it.name && !it.matches(':disabled, button, :is([type=checkbox], [type=radio]):not([checked])');
        super(form.elements.filter(isSent).map(it => [it.name, it.value]));
      }
    },
  });
  return target;
}
