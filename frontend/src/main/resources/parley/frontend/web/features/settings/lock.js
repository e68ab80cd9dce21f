/** The setting that locks the reader's account. */
import { t } from '../../i18n/translate.js';
import { community, refreshCommunity } from '../../store/community.js';
import { call, path } from '../../transport/call.js';
import { sure } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { savingAtOnce } from '../../widgets/saving.js';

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
  /** @param {import('../../widgets/saving.js').Values} body */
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
