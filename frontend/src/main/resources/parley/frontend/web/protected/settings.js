/** The setting that locks the reader's account. */
import { community, refreshCommunity } from '../community.js';
import { choice, h, sure } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { savingAtOnce } from '../preferences/saving.js';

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
export function lockSettings({ name, locked }) {
  /** @param {import('../preferences/saving.js').Values} body */
  async function save(body) {
    if (body.locked || (await confirmUnlock())) {
      await call('PUT', path`/v1/users/${name}/locked`, { body });
      await refreshCommunity();
      return body;
    }
  }
  const lock = choice(
    { type: 'checkbox', name: 'locked' },
    t('Lock my account'),
    h('small', {}, t('You approve new followers, and can post to followers only. Your other posts stay visible.')),
  );
  return savingAtOnce(h('section', {}, h('h2', {}, t('Followers')), lock), { locked }, save);
}
