/** Marks the terms of a search in a post that is already drawn. */

import { fold } from '../../base/search-query.js';
import { rich } from '../../i18n/translate.js';
import { h } from '../../widgets/dom.js';

/**
 * Returns a flag for each UTF-16 unit of a text: 1 if it belongs to a match. Never splits a letter from its accent.
 *
 * @param {string} text
 * @param {string[]} terms folded
 */
function matchedUnits(text, terms) {
  let folded = '';
  /** @type {{start: number, end: number}[]} where each unit of `folded` comes from */
  const sources = [];
  for (const { segment, index } of new Intl.Segmenter().segment(text)) {
    const part = folded.endsWith(' ') ? fold(segment).trimStart() : fold(segment);
    folded += part;
    sources.push(...Array(part.length).fill({ start: index, end: index + segment.length }));
  }
  const flags = new Uint8Array(text.length);
  for (const term of terms) {
    for (let at = folded.indexOf(term); at >= 0; at = folded.indexOf(term, at + term.length)) {
      flags.fill(1, sources[at].start, sources[at + term.length - 1].end);
    }
  }
  return flags;
}

/** @param {Node} node @returns {Text[]} */
const textNodes = node =>
  node.nodeType === node.TEXT_NODE ? [/** @type {Text} */ (node)] : [...node.childNodes].flatMap(textNodes);

/** Wraps the matches in `mark` elements. A phrase may cross a link. @param {Element} element @param {string[]} terms */
function mark(element, terms) {
  const flags = matchedUnits(element.textContent ?? '', terms);
  let offset = 0;
  for (const node of textNodes(element)) {
    const parts = [];
    for (let start = 0, end = 1; end <= node.length; end++) {
      if (end === node.length || flags[offset + end] !== flags[offset + start]) {
        const text = node.data.slice(start, end);
        parts.push(flags[offset + start] ? h('mark', {}, text) : text);
        start = end;
      }
    }
    offset += node.length;
    node.replaceWith(...parts);
  }
}

/**
 * Marks the terms in a post's text, content warning, file names and poll options. Shows each matching picture
 * description below the pictures, so a warning hides it with them.
 *
 * @param {Element} content
 * @param {{warning?: string, pictures?: {description?: string}[]}} post
 * @param {string[]} terms folded
 */
export function highlight(content, { warning, pictures = [] }, terms) {
  const notes = pictures
    .map(picture => picture.description ?? '')
    .filter(description => terms.some(term => fold(description).includes(term)))
    .map(text =>
      h(
        'p',
        { class: 'described' },
        rich('In a picture description: {text}', { text: h('span', { dir: 'auto' }, text) }),
      ),
    );
  content.querySelector('.pictures, .clip')?.after(...notes);
  const searched = '.text, .described span, .document bdi, .poll-option bdi';
  for (const element of content.querySelectorAll(`${searched}${warning ? ', .warning p' : ''}`)) {
    mark(element, terms);
  }
}
