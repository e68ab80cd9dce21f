/** The buttons below each post. They change at once, and `drafts/outbox.js` tells the cluster. */
import { tell } from '../../base/events.js';
import { follow } from '../../base/follow.js';
import { shortly } from '../../base/text.js';
import { wish, wished } from '../../drafts/outbox.js';
import { t } from '../../i18n/translate.js';
import { postOf, withReaction } from '../../store/posts.js';
import { me } from '../../transport/session.js';
import { act } from '../../widgets/action.js';
import { h, icon } from '../../widgets/dom.js';
import { itemList } from './menu.js';
import { parts } from './parts.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */

/** @type {Record<string, {label: string, key: string, number?: string, counted?: (count: number) => string}>} */
const BUTTONS = {
  reply: {
    label: t('verb|Reply'),
    key: 'r',
    number: 'replyCount',
    counted: count => t('{count, plural, one {Reply, # reply} other {Reply, # replies}}', { count }),
  },
  boost: {
    label: t('verb|Boost'),
    key: 'b',
    number: 'boostCount',
    counted: count => t('{count, plural, one {Boost, # boost} other {Boost, # boosts}}', { count }),
  },
  like: {
    label: t('verb|Like'),
    key: 'l',
    number: 'likeCount',
    counted: count => t('{count, plural, one {Like, # like} other {Like, # likes}}', { count }),
  },
  bookmark: { label: t('verb|Bookmark'), key: 's' },
};

/** Returns a post with the reader's wishes, which the cluster may not know yet. @param {Entry} entry */
export const withWishes = entry =>
  ['boost', 'like', 'bookmark'].reduce(
    (post, reaction) => {
      const isOn = wished(reaction, entry.index);
      return isOn === undefined ? post : withReaction(post, reaction, isOn);
    },
    /** @type {Record<string, any>} */ (postOf(entry)),
  );

/** @param {Entry} entry @param {string} reaction @returns {boolean} */
const isOn = (entry, reaction) => withWishes(entry).viewerReactions?.includes(reaction.toUpperCase()) ?? false;

/** @param {Entry} entry @param {string} reaction */
const toggle = (entry, reaction) => wish(reaction, entry.index, !isOn(entry, reaction));

/** @param {Entry} entry @param {string} action @param {Record<string, unknown>} attributes */
function countingButton(entry, action, attributes) {
  const { label, key, number = '', counted } = BUTTONS[action];
  const count = h('span', { 'aria-hidden': 'true' });
  const look = { 'data-action': action, 'aria-keyshortcuts': key, title: label, ...attributes };
  const button = h('button', look, icon(action), count);
  return follow(
    button,
    () => [withWishes(entry)[number] ?? 0, isOn(entry, action)],
    ([shown, isPressed]) => {
      count.textContent = shortly(shown);
      button.setAttribute('aria-label', shown ? counted?.(shown) : label);
      if (action !== 'reply') {
        button.setAttribute('aria-pressed', isPressed);
      }
    },
  );
}

/** Creates the button that offers to boost or quote a post. @param {Entry} entry @param {HTMLElement} article */
function boostMenu(entry, article) {
  const { label, key } = BUTTONS.boost;
  const items = itemList(entry, article, post => [
    {
      rank: 0,
      action: 'toggle-boost',
      icon: 'boost',
      label: isOn(entry, 'boost') ? t('Undo boost') : label,
      run: () => toggle(entry, 'boost'),
      attributes: { 'aria-keyshortcuts': key },
    },
    ...parts.flatMap(part => part.boostMenu?.(post) ?? []),
  ]);
  const opener = { 'data-menu': true, 'aria-expanded': 'false', 'aria-keyshortcuts': null };
  return h('div', { class: 'boost-menu' }, countingButton(entry, 'boost', opener), items);
}

/** Creates the buttons of a post. @param {Entry} entry @param {HTMLElement} article */
export function reactionsTo(entry, article) {
  /** @param {string} action @param {(button: HTMLElement) => unknown} work @param {object} [attributes] */
  function button(action, work = () => toggle(entry, action), attributes) {
    const onclick = () => (me() ? act(element, () => work(element)) : tell('login', ''));
    const element = countingButton(entry, action, { onclick, ...attributes });
    return element;
  }
  const reply = (/** @type {HTMLElement} */ opener) =>
    parts.find(part => part.reply)?.reply?.(postOf(entry), article, opener);
  return [
    button('reply', reply, { 'aria-expanded': 'false' }),
    !(entry.group || entry.followersOf) && (me() ? boostMenu(entry, article) : button('boost')),
    button('like'),
    button('bookmark'),
  ];
}
