/** Finds the name, hashtag or emoji that a reader has begun to type. Each function takes the text before the caret. */
import { metNames } from '../../store/people.js';
import { BEGUN_NAME, BEGUN_TAG } from '../../widgets/links.js';

/**
 * @typedef {object} Begun
 * @property {string} typed without its first sign
 * @property {number} start where the completion replaces the text
 * @property {boolean} [isTag]
 * @property {boolean} [isEmoji]
 */

/** The colon begins a word, unlike in "12:30" or an address. ":D" and ":-p" are finished smileys. */
const BEGUN_EMOJI = /(?<=^|[\s(\p{Extended_Pictographic}\p{Emoji_Modifier}]|\uFE0F):([\p{L}+][\p{L}\p{M}\p{N}_-]+):?$/u;

/** @param {string} word */
const isUsername = word => metNames().some(name => name.toLowerCase() === word.toLowerCase());

/** Reads a post. "@Frau We" is one name, but "@ben we" is finished. @param {string} text @returns {Begun | null} */
export function begunInText(text) {
  const emoji = BEGUN_EMOJI.exec(text);
  if (emoji) {
    return { typed: emoji[1], start: emoji.index, isEmoji: true };
  }
  const tag = BEGUN_TAG.exec(text);
  const match = tag ?? BEGUN_NAME.exec(text);
  const [first, second] = match?.[1].split(' ') ?? [];
  return match && !(second && isUsername(first)) ? { typed: match[1], start: match.index, isTag: Boolean(tag) } : null;
}

/** Reads a list of usernames, which spaces may separate. @param {string} text @returns {Begun | null} */
export function begunInList(text) {
  const match = /(?:([^\s,;@]+) )?(@?([^\s,;@]+))$/.exec(text);
  if (!match) {
    return null;
  }
  const [both, before, last, typed] = match;
  return before && last === typed && text[match.index - 1] !== '@' && !isUsername(before)
    ? { typed: both, start: match.index }
    : { typed, start: text.length - last.length };
}

/** Reads a field that has one name. @param {string} text @returns {Begun | null} */
export function begunAlone(text) {
  const typed = text.trim().replace(/^[@\uFF20]/, '');
  return typed ? { typed, start: 0 } : null;
}
