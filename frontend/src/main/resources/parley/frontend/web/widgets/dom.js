/** Creates elements from data, so that no text is ever read as markup. */
import { follow } from '../base/follow.js';
import { ago, exactly } from '../base/text.js';
import { locale, rich } from '../i18n/translate.js';

/** These show names, codes and times. A browser that translates the page would make others of them. */
const AS_IT_IS = ['bdi', 'code', 'kbd', 'pre', 'time'];

/** @param {unknown} value */
const isPresent = value => value !== undefined && value !== null && value !== false;

/**
 * Creates an element with attributes, listeners (`onclick`, ...) and children. Leaves out absent values.
 *
 * @param {string} tag
 * @param {Record<string, any>} [attributes]
 * @param {any[]} children
 * @returns {any}
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  if (AS_IT_IS.includes(tag)) {
    element.translate = false;
  }
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      element.addEventListener(name.slice(2), value);
    } else if (isPresent(value)) {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  element.append(...children.flat().filter(isPresent));
  return element;
}

/**
 * Gives an element the children for a selected value, now and after each change of that value: see {@link follow}.
 *
 * @template T
 * @param {any} element
 * @param {() => T} select
 * @param {(value: T) => unknown} render returns children as {@link h} takes them
 * @returns {any} the element
 */
export const showing = (element, select, render) =>
  follow(element, select, value => element.replaceChildren(...[render(value)].flat(2).filter(isPresent)));

/** Hides an element while a condition does not hold. @param {Element} element @param {() => unknown} test */
export const shownIf = (element, test) => follow(element, test, isShown => element.toggleAttribute('hidden', !isShown));

/** Returns an icon from index.html. Screen readers skip it, so the element around it needs a label. @param {string} name */
export function icon(name) {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const use = document.createElementNS('http://www.w3.org/2000/svg', 'use');
  use.setAttribute('href', `#icon-${name}`);
  svg.setAttribute('aria-hidden', 'true');
  svg.append(use);
  return svg;
}

/** Returns whether the middle of an element is in the window, and nothing covers it. @param {Element | null} element */
export function isOnScreen(element) {
  const box = element?.getBoundingClientRect();
  return Boolean(
    box?.height && element?.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2)),
  );
}

/** Changes a text only if it differs, because screen readers would repeat it. @param {Element} element @param {string} text */
export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

/** A modal dialog covers the rest of the page, and hides it from screen readers. */
export const topDialog = () => [...document.querySelectorAll('dialog[open]')].at(-1);

let silence = 0;
const echo = h('p', { class: 'said', role: 'alert' });

/**
 * Shows a short message for some seconds. An open dialog shows a copy, which ends with it.
 *
 * @param {any} message a text, or an array of texts and elements
 * @param {boolean} [unseen] whether only screen readers get it, because others see the change itself
 */
export function say(message, unseen = false) {
  const status = /** @type {HTMLElement} */ (document.getElementById('said'));
  status.classList.toggle('unseen', unseen);
  clearTimeout(silence);
  status.replaceChildren(...[message].flat());
  echo.remove();
  if (status.textContent) {
    echo.textContent = status.textContent;
    echo.classList.toggle('unseen', unseen);
    topDialog()?.append(echo);
    silence = setTimeout(() => say([]), 3000 + 60 * status.textContent.length);
  }
}

/** @param {number} [number] */
export const badge = number => (number ? Math.min(number, 99).toLocaleString(locale) + (number > 99 ? '+' : '') : '');

/**
 * Shows a number inside a link, which a screen reader reads as "Notifications, 3 new".
 *
 * @param {Element} element
 * @param {number | undefined} number
 * @param {'new' | 'open'} [kind] whether it counts unread items, or requests that wait for a decision
 */
export function drawCount(element, number, kind = 'new') {
  const values = { count: number, number: document.createTextNode(badge(number)) };
  const words =
    kind === 'open'
      ? rich('{count, plural, one {{number} open} other {{number} open}}', values)
      : rich('{count, plural, one {{number} new} other {{number} new}}', values);
  const hideWords = (/** @type {Node | string} */ part) =>
    part === values.number ? part : h('span', { class: 'unseen' }, part);
  element.replaceChildren(...(number ? [', ', ...words].map(hideWords) : []));
}

/** Creates a time that is updated while it is shown. Its tooltip has the exact time. @param {string} time */
export function timeOf(time) {
  const date = new Date(time);
  return h('time', { datetime: time, title: exactly(time), 'data-ago': true }, ago(date));
}

setInterval(() => {
  for (const element of document.querySelectorAll('time[data-ago]')) {
    setText(element, ago(new Date(element.getAttribute('datetime') ?? '')));
  }
}, 20_000);

/** Copies a selection, because pages without HTTPS have no `navigator.clipboard`. @param {string} text */
export function copyText(text) {
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  const field = h('textarea', { class: 'unseen', readonly: true }, text);
  field.style.position = 'fixed';
  document.body.append(field);
  field.focus({ preventScroll: true });
  field.setSelectionRange(0, text.length);
  const isCopied = document.execCommand('copy');
  field.remove();
  focused?.focus({ preventScroll: true });
  return isCopied;
}

/** Gives an element these children. Those that it has already are not touched, so they keep the focus. @param {Element} parent @param {Element[]} children */
export function setChildren(parent, children) {
  for (const child of [...parent.children].filter(child => !children.includes(child))) {
    child.remove();
  }
  children.forEach((child, at) => {
    if (parent.children[at] !== child) {
      parent.insertBefore(child, parent.children[at] ?? null);
    }
  });
}

/** @type {WeakMap<Element, {id: unknown, json: string}>} */
const rows = new WeakMap();

/**
 * Gives a list one row for each value. A row stays until its value changes. If it has the focus then, the focus moves to
 * the row with the same `id`, or else to the one in its place.
 *
 * @template {{id?: unknown}} T
 * @param {Element} list
 * @param {T[]} values
 * @param {(value: T) => HTMLElement} create
 */
export function setRows(list, values, create) {
  const before = /** @type {HTMLElement[]} */ ([...list.children]);
  const at = before.findIndex(row => row.contains(document.activeElement));
  const after = values.map(value => {
    const json = JSON.stringify(value);
    const row = before.find(row => rows.get(row)?.json === json) ?? create(value);
    rows.set(row, { id: value.id, json });
    return row;
  });
  setChildren(list, after);
  if (at >= 0 && !list.contains(document.activeElement)) {
    const same = after.find(row => rows.get(row)?.id === rows.get(before[at])?.id);
    (same ?? after[at] ?? after.at(-1) ?? document.querySelector('h1'))?.focus({ preventScroll: true });
  }
}

/**
 * Creates elements with a module that loads on demand. Once it has loaded, they are there at once. Until then, a
 * placeholder stands in, and shows a failure.
 *
 * @template Module
 * @param {() => Promise<Module>} importer
 */
export function lateElements(importer) {
  /** @type {Module | undefined} */
  let module;
  const load = async () => (module ??= await importer());
  /** @param {(module: Module) => Element} render @returns {Element} */
  function create(render) {
    if (module) {
      return render(module);
    }
    const placeholder = h('p', { class: 'muted' });
    load().then(
      loaded => placeholder.replaceWith(render(loaded)),
      error => placeholder.append(error.message),
    );
    return placeholder;
  }
  return { load, create };
}
