/** Finds the people, hashtags and emoji that match what a reader has typed. Case and accents do not matter. */

import { fold } from '../../base/search-query.js';
import { displayName, meet, metNames } from '../../store/people.js';
import { call, query } from '../../transport/call.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { linksIn } from '../../widgets/links.js';
import { isOfficial } from '../../widgets/rights.js';

const importEmoji = onDemand(() => import('../emoji/search.js'));

/** @typedef {import('../../store/people.js').Person} User */

const PAGES_MAX = 10;

/** Somebody waits for these calls while typing. */
export const QUICKLY = { patience: 5_000 };

/**
 * Searches usernames and display names. It continues past the short pages of a large community, and includes staff
 * even if older accounts fill the result.
 *
 * @param {string} words
 * @param {number} number how many are enough
 * @returns {Promise<{users: User[], hasMore: boolean}>}
 */
export async function searchUsers(words, number) {
  /** @param {object} more @returns {Promise<{users?: User[], nextPageToken?: string}>} */
  const search = more =>
    call('GET', `/v1/users${query({ query: words, pageSize: number, ...more, viewer: me() })}`, QUICKLY);
  const users = [];
  let pageToken;
  let pages = 0;
  do {
    const page = await search({ pageToken });
    users.push(...(page.users ?? []));
    pageToken = page.nextPageToken;
  } while (pageToken && users.length < number && ++pages < PAGES_MAX);
  if (pageToken) {
    const found = new Set(users.map(user => user.name));
    const { users: staff = [] } = await search({ staff: true });
    users.push(...staff.filter(user => !found.has(user.name)));
  }
  meet(users);
  return { users, hasMore: Boolean(pageToken) };
}

/** Returns the folded words of a name. @param {string} text @returns {string[]} */
export const wordsOf = text => fold(text).match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];

/**
 * Sorts usernames. Staff and administrators come first, so that an imitator is not the default choice. Exact matches
 * follow. A match inside a word comes last for everybody: "ben" means ben rather than Reuben.
 *
 * @param {string[]} names
 * @param {string} typed
 */
export function bestFirst(names, typed) {
  const [start] = wordsOf(typed);
  /** @param {string} name */
  function rank(name) {
    const begins = wordsOf(`${name} ${displayName(name)}`).some(word => word.startsWith(start));
    const exactness = [fold(name) === fold(typed), fold(displayName(name)) === fold(typed), true].indexOf(true);
    return (begins || exactness === 0 ? 0 : 6) + (isOfficial(name) ? 0 : 3) + exactness;
  }
  return names
    .map(name => ({ name, rank: rank(name) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ name }) => name);
}

/**
 * A source of suggestions, each list with the best first.
 *
 * @template [Value=string]
 * @typedef {object} Source
 * @property {(typed: string) => Value[]} known answers at once, from what the page has shown
 * @property {(typed: string) => Promise<Value[]>} search also asks the cluster
 */

/** @param {string[]} names @param {string} typed */
function matchingPeople(names, typed) {
  const words = fold(typed).split(' ');
  const fits = (/** @type {string} */ text) => words.every(word => text.includes(word));
  return bestFirst(
    [...new Set(names)].filter(name => name !== me() && fits(fold(`${name} ${displayName(name)}`))),
    typed,
  );
}

/** @type {Source} */
export const PEOPLE = {
  known: typed => matchingPeople(metNames(), typed),
  async search(typed) {
    const met = metNames();
    const { users } = await searchUsers(typed, 100);
    const followed = users.filter(user => user.followedByViewer).map(user => user.name);
    return matchingPeople([...followed, ...met, ...users.map(user => user.name)], typed);
  },
};

const shownTags = () => [...document.querySelectorAll('.text a[href^="/tags/"]')].map(link => link.textContent ?? '');

/** Returns each matching hashtag once, in an author's spelling. @param {string[]} texts @param {string} typed */
function matchingTags(texts, typed) {
  const wanted = fold(typed);
  const tags = texts
    .flatMap(text => linksIn(text, () => undefined))
    .flatMap(link => (/^[#\uFF03]/.test(link.text) ? [String(link.text).slice(1)] : []))
    .filter(tag => fold(tag).includes(wanted));
  const rank = (/** @type {string} */ tag) => (fold(tag) === wanted ? 0 : fold(tag).startsWith(wanted) ? 1 : 2);
  return [...new Map(tags.map(tag => [tag.toLowerCase(), tag])).values()].sort((a, b) => rank(a) - rank(b));
}

/**
 * Hosts keep no list of hashtags, so this reads the newest matching posts. It finds the exact tag at any age.
 *
 * @param {string} typed
 * @param {string[]} [known] further texts with hashtags
 */
export async function searchTags(typed, known = []) {
  const searches = [
    { tag: typed, pageSize: 1 },
    { query: `#${typed}`, pageSize: 50 },
    { query: `# ${typed}`, pageSize: 20 },
  ];
  /** @type {{posts?: {text?: string}[]}[]} */
  const pages = await Promise.all(
    searches.map(search => call('GET', `/v1/posts:search${query({ ...search, viewer: me() })}`, QUICKLY)),
  );
  const texts = pages.flatMap(page => page.posts ?? []).map(post => post.text ?? '');
  return matchingTags([...known, ...texts], typed);
}

/** @type {Source} */
export const TAGS = {
  known: typed => matchingTags(shownTags(), typed),
  search: typed => searchTags(typed, shownTags()),
};

/** @type {import('../emoji/search.js').EmojiIndex | undefined} */
let emoji;

/** @type {Source<import('../emoji/search.js').Emoji>} */
export const EMOJI = {
  known: typed => emoji?.search(typed) ?? [],
  async search(typed) {
    emoji = await (await importEmoji()).loadEmoji();
    return emoji.search(typed);
  },
};
