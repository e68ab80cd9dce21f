/** Loads the emoji with their names in the page's language, finds them, and remembers which ones the writer uses. */
import { fold } from '../../base/search-query.js';
import { recall } from '../../base/storage.js';
import { privateKey, rememberOwn } from '../../drafts/private.js';
import { language, t } from '../../i18n/translate.js';
import { ownJson } from '../../transport/modules.js';

/**
 * An emoji in `data/`, which src/test/js/emoji/generate.js writes. Spaces separate shortcodes and keywords. Shortcodes
 * are English in all languages.
 *
 * @typedef {[emoji: string, name: string, shortcodes: string, keywords: string, hasTones?: 1]} Row
 */

const RECENT_MAX = 18;
const DOWNLOAD_MS = 30_000;

/** The language of the names. */
export const [namesLanguage] = language.split('-');

/** Returns the writer's skin tone: one of Unicode's five modifiers, or an empty string. @returns {string} */
export const skinTone = () => recall(privateKey('skin-tone')) ?? '';

/** @param {string} tone */
export const setSkinTone = tone => rememberOwn(privateKey('skin-tone'), tone);

/** @returns {string[]} without skin tones, the newest first */
const recentlyUsed = () => recall(privateKey('recent-emoji')) ?? [];

/** Returns the folded words of a text, each after a space. @param {string} text */
const words = text =>
  ` ${fold(text)
    .replace(/[\s_:,]+/g, ' ')
    .trim()}`;

export class Emoji {
  #hasTones;
  #titles;
  #words;

  /** @param {Row} row */
  constructor([plain, name, shortcodes, keywords, hasTones]) {
    this.plain = plain;
    this.name = name;
    this.#hasTones = hasTones;
    this.#titles = [...shortcodes.split(' '), name].map(words);
    this.#words = `${this.#titles.join('')}${words(keywords)}`;
  }

  /** The emoji in the writer's skin tone. */
  get text() {
    const tone = this.#hasTones && skinTone();
    return tone ? this.plain.replace(/^(.)\uFE0F?/u, `$1${tone}`) : this.plain;
  }

  /** Records that the writer has chosen it, and returns its text. */
  use() {
    rememberOwn(privateKey('recent-emoji'), [...new Set([this.plain, ...recentlyUsed()])].slice(0, RECENT_MAX));
    return this.text;
  }

  /**
   * Returns how well it matches, from 0 for its whole name or shortcode to 3 for keywords; -1 for not at all.
   *
   * @param {string} wanted as {@link words} returns it
   */
  rank(wanted) {
    return [
      this.#titles.includes(wanted),
      this.#titles.some(title => title.startsWith(wanted)),
      this.#titles.some(title => title.includes(wanted)),
      wanted.split(/(?= )/).every(word => this.#words.includes(word)),
    ].indexOf(true);
  }
}

export class EmojiIndex {
  #all;

  /** @param {Row[][]} categories */
  constructor(categories) {
    this.categories = categories.map(rows => rows.map(row => new Emoji(row)));
    this.#all = this.categories.flat();
  }

  get recent() {
    return recentlyUsed().flatMap(plain => this.#all.find(emoji => emoji.plain === plain) ?? []);
  }

  /** Finds emoji by the beginnings of words, the best first. Among equals, recent ones lead. @param {string} typed */
  search(typed) {
    const wanted = words(typed);
    return [...new Set([...this.recent, ...this.#all])]
      .map(emoji => ({ emoji, rank: emoji.rank(wanted) }))
      .filter(({ rank }) => rank >= 0)
      .sort((a, b) => a.rank - b.rank)
      .map(({ emoji }) => emoji);
  }
}

/** @type {Promise<EmojiIndex> | undefined} */
let loading;

/** The data is no module, so neither the background load nor the saved page includes it. */
async function download() {
  return new EmojiIndex((await ownJson(`/features/emoji/data/${namesLanguage}.json`, DOWNLOAD_MS)).categories);
}

/** Downloads the emoji once. After a failure, the next call tries again. */
export function loadEmoji() {
  loading ??= download().catch(cause => {
    loading = undefined;
    throw new Error(t('Can’t reach Parley right now. Please try again.'), { cause });
  });
  return loading;
}
