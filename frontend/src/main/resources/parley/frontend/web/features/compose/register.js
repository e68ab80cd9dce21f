/** Lets members answer, quote and edit posts. */
import { changed } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { groupNamed, isManager } from '../../store/groups.js';
import { me } from '../../transport/session.js';
import { say } from '../../widgets/dom.js';
import { openIfAllowed, quoteIfAllowed } from '../policy/rules.js';
import { addToPosts } from '../post/parts.js';
import { composer, hasReplyDraft, write } from './composer.js';
import { edit } from './editor.js';

/** @typedef {import('../../store/posts.js').Post} Post */

/**
 * Opens a form for a reply below a post, or moves to the open one, and returns it. Escape leads back to the button.
 *
 * @param {Post} post
 * @param {HTMLElement} article
 * @param {HTMLElement} button
 */
function openReply(post, article, button) {
  const close = () => {
    form.remove();
    button.setAttribute('aria-expanded', 'false');
    button.focus();
    changed(); // the post may have stayed only for this form
  };
  let form = /** @type {ReturnType<typeof composer>} */ (article.querySelector('[data-answer]'));
  if (!form) {
    form = composer({ answered: post, done: close });
    form.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
      if (event.key === 'Escape' && !event.defaultPrevented) {
        close();
      }
    });
    article.append(form);
    button.setAttribute('aria-expanded', 'true');
  }
  form.elements.text.focus();
  form.scrollIntoView({ block: 'nearest' });
  return form;
}

addToPosts({
  reply(post, article, button) {
    const group = groupNamed(post.group);
    return group.managersOnly && !isManager(group)
      ? say(t('Only managers can post in this group.'))
      : openIfAllowed(article, post, () => openReply(post, article, button), hasReplyDraft(post));
  },
  boostMenu: ({ viewerMayQuote }) => [
    {
      rank: 1,
      action: 'quote',
      icon: 'quote',
      label: viewerMayQuote === false ? t('Quotes limited') : t('verb|Quote'),
      run: post => quoteIfAllowed(post, () => write().quote(post.index)),
      attributes: { class: viewerMayQuote === false && 'limited' },
    },
  ],
  menu: ({ author }) => [
    author === me() && {
      rank: 6,
      action: 'edit',
      icon: 'write',
      label: t('Edit post'),
      run: (post, article) => openIfAllowed(article, post, () => edit(article, post)),
      attributes: { 'aria-keyshortcuts': 'e' },
    },
  ],
});
