/**
 * Translates the page's texts. The English text is the key, and must be one string literal (design/contributors/web-ui.md).
 *
 * The host chooses the language: it sets `lang` and `dir`, and adds a script with the catalogue, which runs before all
 * modules. English needs no catalogue, and replaces one that did not load.
 */
import { english, parse } from './message.js';

/** @typedef {import('./message.js').Part} Part */
/** @typedef {string | Node} Piece */
/** @typedef {Record<string, Piece | number | false | null | undefined | unknown[] | ((parts: Piece[]) => unknown)>} Values */

/** @type {Record<string, string> | undefined} */
const catalogue = Reflect.get(globalThis, 'parleyCatalogue');
const root = document.documentElement;
if (!catalogue) {
  Object.assign(root, { lang: 'en', dir: 'ltr' });
}

/** The language of the page, such as "de". */
export const language = root.lang;

/** The locale for `Intl`. It has the browser's region if the browser knows the page's language: "de-CH". */
export const locale =
  [navigator.language, ...(navigator.languages ?? [])]
    .map(tag => /^[a-z]+(-[A-Z]{2}\b|-\d{3}\b)?/.exec(tag)?.[0])
    .find(tag => tag?.split('-')[0] === language) ?? (language === 'en' ? 'en-GB' : language);

const numbers = new Intl.NumberFormat(locale);
const ownPlurals = new Intl.PluralRules(locale);
const englishPlurals = new Intl.PluralRules('en');

/** @type {Map<string, Part[]>} */
const parsed = new Map();

/**
 * @param {string} key
 * @param {Values} values
 * @param {(text: string) => Piece} isolate keeps a value's direction from reordering the sentence
 */
function format(key, values, isolate) {
  const translation = catalogue?.[key];
  const plurals = translation ? ownPlurals : englishPlurals;
  const message = parsed.get(key) ?? parse(translation || english(key));
  parsed.set(key, message);

  /** @param {Part[]} parts @param {number} [count] @returns {unknown[]} */
  const fill = (parts, count) =>
    parts.map(part => {
      if (typeof part === 'string') {
        return part;
      }
      const value = part.name === '#' ? count : values[part.name];
      if (part.branches) {
        const number = Number(value ?? 0); // JSON has 64-bit numbers as strings, and omits 0
        const { branches } = part;
        return fill(branches[`=${number}`] ?? branches[plurals.select(number)] ?? branches.other, number);
      } else if (typeof value === 'function') {
        return value(flatten(fill(part.children ?? [], count)));
      } else if (typeof value === 'number') {
        return numbers.format(value);
      }
      return value && typeof value === 'string' ? isolate(value) : value;
    });
  return flatten(fill(message));
}

/** @param {unknown[]} pieces */
const flatten = pieces => /** @type {Piece[]} */ (pieces.flat(Infinity).filter(Boolean));

/** Keeps a value from reordering a right-to-left text around it. @param {string} text */
export const isolated = text => (root.dir === 'rtl' ? `\u2068${text}\u2069` : text);

/**
 * Returns a text in the page's language.
 *
 * @param {string} key
 * @param {Values} [values] strings, or numbers, which are formatted
 */
export function t(key, values = {}) {
  const text = format(key, values, isolated).join('');
  // Inside another text, the first letter sets the direction. A leading value must not.
  return text.startsWith('\u2068') ? `\u200F${text}` : text;
}

/**
 * Returns a text that contains elements.
 *
 * @param {string} key
 * @param {Values} [values] a string becomes a `bdi`. The value of a tag is a function that gets the tag's content
 */
export const rich = (key, values = {}) =>
  format(key, values, textContent => Object.assign(document.createElement('bdi'), { textContent, translate: false }));

/**
 * Returns the items with the words between them: "ann, bob and carol".
 *
 * @template T
 * @param {T[]} items
 * @param {Intl.ListFormatOptions} [options]
 * @returns {(T | string)[]}
 */
export function list(items, options) {
  const words = items.map(item => (typeof item === 'string' && item) || 'x'); // Spanish has "y" or "e" by the next word
  let next = 0;
  return new Intl.ListFormat(language === 'en' ? 'en-GB' : locale, options) // the English texts have no serial comma
    .formatToParts(words)
    .flatMap(part => (part.type === 'element' ? items[next++] : part.value));
}
