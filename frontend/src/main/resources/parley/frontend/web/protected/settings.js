/** The setting that locks the reader's account. */
import { community, refreshCommunity } from '../community.js';
import { choice, h, say, sure } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, path } from '../net.js';

const confirmUnlock = () =>
  sure(
    t('Unlock your account?'),
    [
      t('Anybody can then follow you without asking. They can’t read your earlier followers-only posts.'),
      community.followersOnlyDefault
        ? t('Your default stays “My followers”. Such posts are refused until you change it under “New posts”.')
        : '',
    ]
      .join(' ')
      .trim(),
    t('Unlock'),
  );

/** Creates the section of the settings. @param {{name: string, locked?: boolean}} user the reader */
export function lockSettings({ name, locked = false }) {
  const problem = h('p', { class: 'problem', role: 'alert' });
  let isSaving = false;

  /** @param {{target: HTMLInputElement}} event */
  async function onchange({ target }) {
    isSaving = true;
    problem.replaceChildren();
    try {
      if (!locked || (await confirmUnlock())) {
        await call('PUT', path`/v1/users/${name}/locked`, { body: { locked: !locked } });
        locked = !locked;
        await refreshCommunity();
        say(t('Saved'));
      }
    } catch (error) {
      problem.textContent = /** @type {Error} */ (error).message;
    }
    target.checked = locked;
    isSaving = false;
  }

  // A disabled checkbox would lose the focus.
  const onclick = (/** @type {Event} */ event) => isSaving && event.preventDefault();
  return h(
    'section',
    {},
    h('h2', {}, t('Followers')),
    choice(
      { type: 'checkbox', name: 'locked', checked: locked, onchange, onclick },
      t('Lock my account'),
      h('small', {}, t('You approve new followers, and can post to followers only. Your other posts stay visible.')),
    ),
    problem,
  );
}
