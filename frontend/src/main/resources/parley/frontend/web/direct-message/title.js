/** Names the people of a conversation in one line of a list. */
import { h } from '../dom.js';
import { list, locale } from '../i18n/translate.js';
import { inOrder } from '../message.js';
import { called, displayName, handle } from '../people.js';

const NAMED_MAX = 3;

/**
 * Creates "Ben" for Ben Okafor @ben. A display name proves nothing, so a word of it stands alone only if it is also the
 * username.
 *
 * @param {string} name
 */
function shortName(name) {
  const word = displayName(name)
    .split(/\s+/)
    .find(one => one.toLowerCase() === name.toLowerCase());
  return word ? h('bdi', {}, word) : h('span', { class: 'person-link' }, called(name), handle(name));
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
