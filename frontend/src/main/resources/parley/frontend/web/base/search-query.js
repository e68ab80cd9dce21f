/** Reads a query as the hosts do. A browser test compares this module with `TextFolding` and `SearchQuery`. */

const OPTIONAL_MARKS = String.raw`\p{sc=Latn}\p{sc=Grek}\p{sc=Cyrl}\p{sc=Arab}\p{sc=Hebr}`;
const LETTER = new RegExp(`[${OPTIONAL_MARKS}]`, 'gu');
const IGNORED = new RegExp(String.raw`\p{Cf}|\u0640|(?=\p{Mn})(?!\u3099|\u309A)[${OPTIONAL_MARKS}\p{sc=Zinh}]`, 'gu');
const REPLACEMENTS = new Map(
  [
    ['Ł', 'L'],
    ['Ø', 'O'],
    ['ĐÐ', 'D'],
    ['Ħ', 'H'],
    ['Æ', 'AE'],
    ['Œ', 'OE'],
    ['ẞ', 'SS'],
    ['\u0671', '\u0627'],
    ['\u0629', '\u0647'],
    ['\u0649\u06CC', '\u064A'],
    ['\u06A9', '\u0643'],
    ['‘’‚‛ʼʻ′‹›\u05F3', "'"],
    ['“”„‟«»\u05F4', '"'],
    ['‐‒–—―−\u05BE', '-'],
  ].flatMap(([characters, plain]) => [...characters].map(character => [character, plain])),
);

const TOKEN = /\(?"([^"]+)"[.,;:!?)]*|[^ ]+/g;
const OPENING = /^(\.\.\.)?["'([{¿¡「『【《]*/;
const CLOSING = /["')\]}.,;:!?。、」』】》।\u060C\u061B\u061F]+$/;

const OPERATORS = [
  /^HAS:(MEDIA|IMAGE|POLL|LINK|EMBED|VIDEO|AUDIO|QUOTE)$/,
  /^IS:(REPLY|SENSITIVE)$/,
  /^IN:(ALL|LIBRARY|PUBLIC)$/,
  /^LANGUAGE:[A-Z]{2,3}([-_][A-Z0-9]+)*$/,
  /^FROM:@?[^@,]+(@.*|,)?$/,
];

/** Unicode encodes the digits of each script in a run from 0 to 9. @param {string} digit */
function asciiDigit(digit) {
  const code = digit.codePointAt(0) ?? 0;
  let zero = code;
  while (/\p{Nd}/u.test(String.fromCodePoint(zero - 1))) {
    zero--;
  }
  return String((code - zero) % 10);
}

/** Returns a text in capitals, without accents and invisible characters. @param {string} text */
export function fold(text) {
  return text
    .replaceAll('´', "'")
    .normalize('NFKC')
    .toUpperCase()
    .replace(IGNORED, '')
    .replace(/\p{Nd}/gu, asciiDigit)
    .replace(LETTER, letter => [...letter.normalize('NFD')][0])
    .replace(/\P{ASCII}/gu, character => REPLACEMENTS.get(character) ?? character)
    .replace(/\s+/g, ' ');
}

/** @param {string} word folded */
function isOperator(word) {
  const day = word.match(/^(?:BEFORE|AFTER|DURING):(\d{4}-\d\d-\d\d)$/)?.[1];
  // Browsers turn 30 February into a day of March.
  return day ? Boolean(new Date(day).toJSON()?.startsWith(day)) : OPERATORS.some(pattern => pattern.test(word));
}

/**
 * @param {string} text a query as it was typed
 * @returns {{terms: string[], hasOperators: boolean}} `terms` are the folded words and phrases
 */
export function parseQuery(text) {
  /** @type {Set<string>} */
  const terms = new Set();
  let hasOperators = false;
  for (const [word, phrase] of fold(text).matchAll(TOKEN)) {
    if (phrase?.trim()) {
      terms.add(phrase.trim());
    } else if (isOperator(word.replace(/^[+-]/, ''))) {
      hasOperators = true;
    } else {
      terms.add(word.replace(OPENING, '').replace(CLOSING, '') || word);
    }
  }
  const words = [...terms].filter(term => (term.length > 1 && term !== '""') || !CLOSING.test(term));
  return { terms: words.length ? words : [...terms], hasOperators };
}
