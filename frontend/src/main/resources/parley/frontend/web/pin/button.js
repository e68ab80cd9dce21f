/** Pins and unpins posts. The event `pins` names the user or group whose pins the reader has changed. */
import { actionButton, icon, say } from '../dom.js';
import { forManagers } from '../group/labels.js';
import { t } from '../i18n/translate.js';
import { call, path, query } from '../net.js';
import { me, tell } from '../session.js';

/** @typedef {{index: string, author: string, group?: string, pinned?: boolean}} Post */

/** @type {Map<string, string>} the owner of each known pin, by the index of its post */
const owners = new Map();

/** @param {Post} post */
const ownerOf = post => post.group || post.author;

/** @param {Element} button */
function draw(button) {
  const isPinned = owners.has(button.getAttribute('data-pin') ?? '');
  const label = button.hasAttribute('data-for-managers') ? t('Pin in group') : t('Pin to profile');
  button.toggleAttribute('data-pinned', isPinned);
  button.replaceChildren(icon('pin'), isPinned ? t('Unpin') : label);
}

const drawAll = () => document.querySelectorAll('[data-pin]').forEach(draw);

/** Notes the pins among loaded posts. A missing `pinned` means nothing, because streams never set it. @param {Post[]} posts */
export function learnPins(posts) {
  for (const post of posts.filter(one => one.pinned && (one.group || one.author === me()))) {
    owners.set(post.index, ownerOf(post));
  }
}

/** Takes the complete list of an owner's pins. @param {string} owner @param {Post[]} posts */
export function replacePins(owner, posts) {
  for (const [index, name] of owners) {
    if (name === owner) {
      owners.delete(index);
    }
  }
  learnPins(posts);
  drawAll();
}

/** @param {Post} post @param {boolean} wasPinned */
async function toggle(post, wasPinned) {
  const address = path`/v1/posts/${post.index}/pin`;
  if (wasPinned) {
    await call('DELETE', address + query({ user: me() }));
    owners.delete(post.index);
    say(t('Post unpinned'));
  } else {
    await call('PUT', address, { body: { user: me() }, limited: true });
    owners.set(post.index, ownerOf(post));
    say(post.group ? t('Pinned to the top of the group') : t('Pinned to the top of your profile'));
  }
  drawAll();
  tell('pins', ownerOf(post));
  tell('outdated');
}

/** Creates the menu item for the author of a public post, or for the managers of a post's group. @param {Post} post */
export function pinButton(post) {
  if (!post.group && post.author !== me()) {
    return null;
  }
  /** @type {HTMLElement} */
  const button = actionButton('pin', '', () => toggle(post, button.hasAttribute('data-pinned')), {
    'data-pin': post.index,
  });
  draw(post.group ? forManagers(button, post.group) : button);
  return button;
}
