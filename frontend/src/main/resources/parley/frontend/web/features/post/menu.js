/** The menu with the rare actions on a post. Other features add to it in `parts.js`. */
import { tell } from '../../base/events.js';
import { t } from '../../i18n/translate.js';
import { completePerson, knownOf } from '../../store/people.js';
import { deletePost, postOf } from '../../store/posts.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { copyText, h, say, showing } from '../../widgets/dom.js';
import { menuItem, menuWith } from '../../widgets/menu.js';
import { postAddress } from './labels.js';
import { parts } from './parts.js';

const importRelations = onDemand(() => import('../../widgets/relations.js'));

/** @typedef {import('../../store/posts.js').Post} Post */
/** @typedef {import('../../store/posts.js').Entry} Entry */
/** @typedef {import('./parts.js').MenuItem} MenuItem */

/** Says that a post is deleted, and leaves its own page. @param {Pick<Post, 'author' | 'index'>} post */
export function afterDeletion(post) {
  say(t('Post deleted'));
  if (location.pathname === postAddress(post)) {
    tell('redraw', `/@${post.author}`);
  }
}

/** Lets an author delete a post. Returns whether she did. @param {Pick<Post, 'author' | 'index'>} post */
export async function deleteOwn(post) {
  const effect = h('p', {}, t('This deletes the post for everyone. It can’t be undone.'));
  const isDeleted = await ask(t('Delete this post?'), [effect], t('Delete'), () => deletePost(post));
  if (isDeleted) {
    afterDeletion(post);
  }
  return isDeleted;
}

/** @param {Post} post */
function copyLink(post) {
  const link = location.origin + postAddress(post);
  say(copyText(link) ? t('Link copied') : t('This browser can’t copy the link: {link}', { link }));
}

/** @param {Post} post */
const share = post =>
  navigator
    .share?.({ url: location.origin + postAddress(post) })
    .catch(error => error.name === 'AbortError' || copyLink(post));

/** @type {(MenuItem | false)[]} */
const LINK_ITEMS = [
  { rank: 2, action: 'copy-link', icon: 'link', label: t('Copy link'), run: copyLink },
  'share' in navigator && { rank: 2, action: 'share', icon: 'share', label: t('verb|Share'), run: share },
];

/** @param {Post} post @returns {MenuItem[]} */
function memberItems({ author }) {
  if (author === me()) {
    const attributes = { class: 'danger' };
    return [{ rank: 9, action: 'remove', icon: 'remove', label: t('Delete post'), run: deleteOwn, attributes }];
  }
  const user = `\u2066@${author}\u2069`; // left to right in any language
  const isMuted = knownOf(author).mutedByViewer;
  const label = isMuted ? t('Unmute {user}', { user }) : t('Mute {user}', { user });
  const mute = async () => (await importRelations()).mutePerson(author, !isMuted);
  const block = async () => (await importRelations()).blockPerson(author);
  return [
    { rank: 7, action: 'mute-author', icon: 'mute', label, run: mute },
    { rank: 7, action: 'block-author', icon: 'block', label: t('Block {user}', { user }), run: block },
  ];
}

/**
 * Creates the items of a menu, which follow the store.
 *
 * @param {Entry} entry
 * @param {HTMLElement} article
 * @param {(post: Post) => (MenuItem | false)[]} itemsOf
 */
export const itemList = (entry, article, itemsOf) =>
  showing(
    h('div', { class: 'menu-items' }),
    () => itemsOf(postOf(entry)).filter(item => item !== false),
    items =>
      items
        .sort((a, b) => a.rank - b.rank)
        .map(item =>
          menuItem(item.action, item.icon, item.label, () => item.run(postOf(entry), article), item.attributes),
        ),
  );

/** @param {Entry} entry @param {HTMLElement} article @param {import('./parts.js').Part['menu']} viewItems */
export function postMenu(entry, article, viewItems) {
  const sources = me() ? [...parts.map(part => part.menu), viewItems, memberItems] : [];
  const menu = menuWith(
    itemList(entry, article, post => [...LINK_ITEMS, ...sources.flatMap(source => source?.(post) ?? [])]),
  );
  // Lists do not tell whether the reader has muted an author.
  menu.addEventListener('click', () => me() && completePerson(entry.author), { once: true });
  return menu;
}
