/** Suggests people, groups and hashtags while the reader types a search. */

import { parseQuery } from '../../base/search-query.js';
import { t } from '../../i18n/translate.js';
import { call, query } from '../../transport/call.js';
import { h, icon } from '../../widgets/dom.js';
import { fullName, groupAddress } from '../../widgets/group.js';
import { avatar, nameParts } from '../../widgets/person.js';
import { PEOPLE, QUICKLY } from '../completion/matches.js';
import { matchingTags } from './tags.js';

const EACH_MAX = 3;
const PAUSE_MS = 300;

/** @param {string} q */
async function people(q) {
  const names = (await PEOPLE.search(q.replace(/^@/, ''))).slice(0, EACH_MAX);
  return names.map(name =>
    h('a', { href: `/@${name}` }, avatar(name), h('span', { class: 'person-link' }, nameParts(name))),
  );
}

/** @param {string} q */
async function groups(q) {
  /** @type {{groups?: import('../../store/groups.js').Group[]}} */
  const page = await call('GET', `/v1/groups${query({ query: q, pageSize: EACH_MAX })}`, QUICKLY);
  return (page.groups ?? []).map(group =>
    h('a', { href: groupAddress(group.name) }, icon('group'), h('bdi', {}, fullName(group))),
  );
}

/** @param {string} q */
const tags = async q => (await matchingTags(q)).rows.slice(0, EACH_MAX);

/** Creates the list of links below a search field. @param {HTMLInputElement} input */
export function suggestionsFor(input) {
  const list = h('nav', { class: 'list search-suggestions', 'aria-label': t('Suggestions') });
  let turn = 0;
  input.addEventListener('input', async () => {
    const own = ++turn;
    await new Promise(resolve => setTimeout(resolve, PAUSE_MS));
    const q = input.value.trim();
    const isWanted = own === turn && q.length > 1 && !parseQuery(q).hasOperators;
    const sources = !isWanted ? [] : q.startsWith('#') ? [tags] : [people, groups, tags];
    const links = await Promise.all(sources.map(source => source(q).catch(() => []))); // the search itself reports errors
    if (own === turn) {
      list.replaceChildren(...links.flat());
    }
  });
  input.form?.addEventListener('submit', () => {
    turn++;
    list.replaceChildren();
  });
  return list;
}
