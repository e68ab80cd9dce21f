/** Names the people of a conversation in one line of a list. */

import { list, locale } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { h } from '../../widgets/dom.js';
import { handle } from '../../widgets/person.js';
import { inOrder } from './message.js';

const NAMED_MAX = 3;

/**
 * Creates "Ben" for Ben Okafor @ben. A display name proves nothing, so any other username follows it.
 *
 * @param {string} name
 */
function shortName(name) {
  const words = displayName(name).split(/\s+/);
  const proven = words.find(word => word.toLowerCase() === name.toLowerCase());
  return proven ? h('bdi', {}, proven) : h('span', { class: 'person-link' }, h('bdi', {}, words[0]), handle(name));
}

/** Creates "Ben, Carla", or "Ben, Carla, Dan +2". @param {{people: string[], hiddenPeople?: number}} conversation */
export function shortTitle({ people, hiddenPeople = 0 }) {
  const named = inOrder(people).slice(0, NAMED_MAX);
  const others = people.length - named.length + hiddenPeople;
  return [
    ...list(named.map(shortName), { style: 'narrow' }),
    ...(others ? [` +${others.toLocaleString(locale)}`] : []),
  ];
}
