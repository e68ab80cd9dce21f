/** Decodes text files that do not state their encoding. */
import { language } from '../i18n/translate.js';

/** @typedef {{encoding: string, text: string, isUsual: boolean}} Decoding `isUsual` holds for the reader's own encoding */

/** The encodings in which Excel saves CSV files, where that is not Windows-1252. */
const CODE_PAGES = new Map(
  Object.entries({
    'windows-1250': 'cs hr hu pl ro sk sl',
    'windows-1251': 'be bg ru uk',
    'windows-1253': 'el',
    'windows-1254': 'az tr',
    'windows-1255': 'he',
    'windows-1256': 'ar fa ur',
    'windows-1257': 'et lt lv',
  }).flatMap(([encoding, languages]) => languages.split(' ').map(code => [code, encoding])),
);

/** Excel also saves as "CSV (Macintosh)" and "CSV (MS-DOS)". */
const WESTERN = ['windows-1252', 'macintosh', 'ibm850'];
/** The upper half of code page 850, which browsers lack. */
const IBM850 =
  'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐' +
  '└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\xad±‗¾¶§÷¸°¨·¹³²■\xa0';
const SYMBOL = '(?![\\p{L}\\p{M}\\s])[\\x80-\\u25ff]';
/** What a wrong encoding makes of accented letters, and names hardly have. */
const GARBLED = new RegExp(
  [
    '[\\x80-\\x9f\\ufffd]',
    `\\p{L}(?!·l|[’‘”“»«…–—°®™²³´،؛؟\\u200b-\\u2069])${SYMBOL}`, // Jos‚
    `(?![‚„“‘«»¿¡’´·\\u200b-\\u2069])${SYMBOL}\\p{Ll}`, // J”rg
    '\\p{Ll}{2}’[a-rt-z]', // Mar’a
    '\\p{Ll}(?![A-Z])\\p{Lu}|\\p{L}(?![A-Z])\\p{Lu}\\p{Ll}', // JosŽ, MŸller
    '[b-df-hj-np-tv-xB-DF-HJ-NP-TV-X]š[b-df-hj-np-tv-x]', // Jšrg
    '[a-zA-Z](?!\\p{sc=Latin})\\p{L}[a-zA-Z]', // Mьller
    '(?<!\\p{L})[À-ž]{4,}(?!\\p{L})', // áíáì
  ].join('|'),
  'u',
);

/** @param {string} text */
const foreignWords = text => text.split(/[ \t\r\n,;|"<>]+/).filter(word => /[^ -~]/.test(word));

/** Returns the words that suggest a wrong encoding. @param {string} text */
export const garbledWords = text => foreignWords(text).filter(word => GARBLED.test(word));

/** Returns a few of the words that depend on the encoding. @param {string} text */
export const sampleOf = text => [...new Set(foreignWords(text))].slice(0, 2).join(' ').slice(0, 30);

/** @param {Uint8Array} bytes @param {string} encoding */
const decode = (bytes, encoding) =>
  encoding === 'ibm850'
    ? Array.from(bytes, byte => (byte < 128 ? String.fromCharCode(byte) : IBM850[byte - 128])).join('')
    : new TextDecoder(encoding).decode(bytes);

/** @param {Uint8Array} bytes */
function unicodeEncoding(bytes) {
  if (bytes[0] === 0xff || bytes[1] === 0) {
    return 'utf-16le';
  }
  if (bytes[0] === 0xfe || bytes[0] === 0) {
    return 'utf-16be';
  }
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return 'utf-8';
  } catch {
    return undefined;
  }
}

/**
 * Returns the different texts that a file may hold, the likeliest first. Unicode has only one.
 *
 * @param {Uint8Array} bytes
 * @returns {Decoding[]}
 */
export function decodings(bytes) {
  const unicode = unicodeEncoding(bytes);
  if (unicode) {
    return [{ encoding: unicode, text: decode(bytes, unicode), isUsual: true }];
  }
  const usual = CODE_PAGES.get(language) ?? CODE_PAGES.get(navigator.language.split('-')[0]) ?? WESTERN[0];
  return [...new Set([usual, ...WESTERN, ...CODE_PAGES.values()])]
    .map(encoding => ({ encoding, text: decode(bytes, encoding), isUsual: encoding === usual }))
    .filter(({ text }, i, all) => all.findIndex(other => other.text === text) === i)
    .map(decoding => ({ decoding, faults: garbledWords(decoding.text).length }))
    .sort((a, b) => a.faults - b.faults)
    .map(({ decoding }) => decoding);
}
