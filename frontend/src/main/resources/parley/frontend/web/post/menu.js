/** The menu with the rare actions on a post. */
import { say, sure } from '../dom.js';
import { edit } from '../editor.js';
import { forManagers } from '../group/labels.js';
import { t } from '../i18n/translate.js';
import { removePost, report } from '../moderation.js';
import { call, path, unlessGone } from '../net.js';
import { pinButton } from '../pin/button.js';
import { me, tell } from '../session.js';
import { actionMenu, menuItem } from '../shell/menu.js';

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
  return [flag, moderate];
}

/** Creates the menu for a signed-in reader. @param {Post} post @param {HTMLElement} article */
export function postMenu(post, article) {
  const correct = () => edit(article, post, menu.firstChild);
  const menu = actionMenu(pinButton(post), ...(post.author === me() ? authorItems(post, correct) : readerItems(post)));
  return menu;
}
