/** The hashtags in the view of a search. */

import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { BEGUN_TAG } from '../../widgets/links.js';
import { searchTags } from '../completion/matches.js';

const TAGS_MAX = 12;

/** @param {string} tag */
const tagLink = tag => h('a', { class: 'button', href: path`/tags/${tag}` }, h('bdi', {}, `#${tag}`));

/** Creates links to the hashtags of the newest posts that the reader may read. */
export async function tagsInUse() {
  const address = `/v1/tags:trending${query({ pageSize: TAGS_MAX, viewer: me() })}`;
  const { tags = [] } = await call('GET', address);
  return { rows: tags.map(tagLink) };
}

/** Creates links to the hashtags that match a query of one word, with or without its #. @param {string} q */
export async function matchingTags(q) {
  const word = q.trim().replace(/^[#\uFF03]/, '');
  const tags = BEGUN_TAG.exec(`#${word}`)?.[1] === word ? await searchTags(word) : [];
  return { rows: tags.slice(0, TAGS_MAX).map(tagLink) };
}
