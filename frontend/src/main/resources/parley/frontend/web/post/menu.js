/** The menu with the rare actions on a post. */
import { write } from '../composer.js';
import { h, say, sure } from '../dom.js';
import { edit } from '../editor.js';
import { forManagers } from '../group/labels.js';
import { t } from '../i18n/translate.js';
import { removePost, report } from '../moderation.js';
import { call, path, unlessGone } from '../net.js';
import { blockPerson, mutePerson } from '../people.js';
import { pinButton } from '../pin/button.js';
import { offerFor, offerTitle, openIfAllowed, quoteIfAllowed } from '../policy/rules.js';
import { me, tell } from '../session.js';
import { actionMenu, menuItem } from '../shell/menu.js';
import { load } from '../shell/modules.js';
import { postAddress } from './labels.js';

/** @typedef {import('./post.js').Post} Post */

/** @param {Post} post */
async function remove(post) {
  if (
    !(await sure(t('Delete this post?'), t('This deletes the post for everyone. It can’t be undone.'), t('Delete')))
  ) {
    return;
  }
  try {
    await unlessGone(call('DELETE', path`/v1/users/${post.author}/posts/${post.index}`));
    tell('removed', { author: post.author, index: Number(post.index) });
    say(t('Post deleted'));
  } catch (error) {
    say(/** @type {Error} */ (error).message);
  }
}

/** Copies a selection, because pages without HTTPS have no `navigator.clipboard`. @param {string} text */
export function copyText(text) {
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  const field = h('textarea', { class: 'unseen', readonly: true }, text);
  field.style.position = 'fixed';
  document.body.append(field);
  field.focus({ preventScroll: true });
  field.setSelectionRange(0, text.length);
  const isCopied = document.execCommand('copy');
  field.remove();
  focused?.focus({ preventScroll: true });
  return isCopied;
}

/** @param {string} url */
function copyLink(url) {
  say(copyText(url) ? t('Link copied') : t('This browser can’t copy the link: {link}', { link: url }));
}

/** @param {Post} post */
function linkItems(post) {
  const url = location.origin + postAddress(post);
  const share = () => navigator.share?.({ url }).catch(error => error.name === 'AbortError' || copyLink(url));
  return [
    menuItem('copy-link', 'link', t('Copy link'), () => copyLink(url)),
    'share' in navigator ? menuItem('share', 'share', t('verb|Share'), share) : null,
  ];
}

/** Mutes or blocks an author, and takes their posts off the screen. @param {string} author @param {typeof mutePerson} action */
async function hideAuthor(author, action) {
  if (!(await action(author))) {
    return;
  }
  // A profile and a thread keep a muted person's posts, and search results follow no removals.
  const isThread = /^\/(@[^/]+|posts)\/\d/.test(location.pathname);
  if ([`/@${author}`, '/search'].includes(location.pathname) || (isThread && action === mutePerson)) {
    tell('redraw');
  } else {
    tell('removed', { author, index: 0 });
  }
}

/** Creates the item for the menu of the Boost button. @param {Post} post */
export function quoteItem(post) {
  const isLimited = post.viewerMayQuote === false;
  const quote = () => quoteIfAllowed(post, () => write().quote(post.index)).catch(error => say(error.message));
  return menuItem('quote', 'quote', isLimited ? t('Quotes limited') : t('verb|Quote'), quote, {
    class: isLimited && 'limited',
  });
}

/** A style hides "Detach" unless the post quotes the reader. @param {Post} post */
function detachItem(post) {
  const detach = () =>
    load('quote')
      .then(module => module.detach(post))
      .catch(error => say(error.message));
  return Number(post.quoteOf) > 0 && post.author !== me()
    ? menuItem('detach', 'close', t('Detach my post'), detach)
    : null;
}

/** @param {Post} post @param {HTMLElement} article */
function policyItem(post, article) {
  const title = post.author === me() && offerTitle(offerFor(post));
  const change = () =>
    load('policy')
      .then(module => module.changePolicies(post, article))
      .catch(error => say(error.message));
  return title ? menuItem('change-policy', 'people', title, change) : null;
}

/** @param {Post} post @param {() => void} correct */
const authorItems = (post, correct) => [
  menuItem('edit', 'write', t('Edit post'), correct, { 'aria-keyshortcuts': 'e' }),
  menuItem('remove', 'remove', t('Delete post'), () => remove(post), { class: 'danger' }),
];

/** @param {Post} post */
function readerItems(post) {
  const flag = menuItem('report', 'report', t('Report post'), () => report(post.author, post));
  const moderate = menuItem('moderate', 'remove', t('Delete post'), () => removePost(post), { class: 'danger' });
  if (post.group) {
    // Administrators can delete a group's post only after a report.
    flag.classList.add('if-administered');
    forManagers(moderate, post.group);
  } else {
    flag.classList.add('for-reporters');
    moderate.classList.add('for-administrators');
  }
  const user = `\u2066@${post.author}\u2069`; // left to right in any language
  return [
    menuItem('mute-author', 'mute', t('Mute {user}', { user }), () => hideAuthor(post.author, mutePerson)),
    menuItem('block-author', 'block', t('Block {user}', { user }), () => hideAuthor(post.author, blockPerson)),
    flag,
    moderate,
  ];
}

/**
 * @param {Post} post
 * @param {HTMLElement} article
 * @param {HTMLElement[]} viewItems what only the present view offers to a member
 */
export function postMenu(post, article, viewItems) {
  if (!me()) {
    return actionMenu(...linkItems(post));
  }
  const correct = () => openIfAllowed(article, post, () => edit(article, post, menu.firstChild));
  const menu = actionMenu(
    detachItem(post),
    ...linkItems(post),
    pinButton(post),
    ...viewItems,
    policyItem(post, article),
    ...(post.author === me() ? authorItems(post, correct) : readerItems(post)),
  );
  return menu;
}
