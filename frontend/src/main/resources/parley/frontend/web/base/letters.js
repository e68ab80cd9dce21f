/** The colour and the letters that stand for a person or a group without a picture. */
import { locale } from '../i18n/translate.js';

/** Skips emoji and punctuation, with which an avatar could look like a badge. */
const LETTER = /(?!\p{DI})[\p{L}\p{Nd}]\p{M}{0,2}/u;
const CLASS_NUMBER = /^\p{Nd}{1,2}\p{L}?$/u;

const TONES = 12;

/**
 * Returns the CSS class of a name's colour. LetterAvatar.java computes the same first choice for apps.
 *
 * @param {string} name
 * @param {string[]} [taken] classes to avoid while others are free
 */
export function toneOf(name, taken = []) {
  const hash = [...name.toLowerCase()].reduce((sum, letter) => (sum * 31 + (letter.codePointAt(0) ?? 0)) % 9973, 7);
  // Steps of five reach all tones, and skip the similar neighbours.
  const tones = Array.from({ length: TONES }, (_, step) => `tone-${(hash + 5 * step) % TONES}`);
  return tones.find(tone => !taken.includes(tone)) ?? tones[0];
}

/**
 * Returns the initials of the first and the last word, ignoring a remark in brackets.
 *
 * @param {string} displayName
 * @param {string} name stands in if the display name has no letters
 */
export function initialsOf(displayName, name) {
  const words = displayName.replace(/\s\(.*/s, '').split(/\s+/);
  const [first = name[0], ...others] = words.flatMap(word => word.match(LETTER) ?? []);
  const separator = /\p{sc=Arabic}/u.test(first) ? '\u200C' : ''; // joined letters would read as a word
  return [first, ...others.slice(-1)].join(separator).toLocaleUpperCase(locale);
}

/**
 * Returns "3b" for "Class 3b", whose initials "Class 3a" would share. Other groups get their initials.
 *
 * @param {{name: string, displayName?: string}} group
 */
export const groupLetters = ({ name, displayName = '' }) =>
  displayName.split(/\s+/).find(word => CLASS_NUMBER.test(word)) ?? initialsOf(displayName, name);
