/** Ends the session, after a warning about what is still unsent. */
import { isLimited, pending, unsent, unsentMessages } from '../../drafts/outbox.js';
import { isUploaded, problemOf } from '../../drafts/pending.js';
import { t } from '../../i18n/translate.js';
import { call, path, query } from '../../transport/call.js';
import { me, renewing, setSession, token } from '../../transport/session.js';
import { sure } from '../../widgets/dialog.js';

/** Signs the reader out, here or on all devices. @param {boolean} [everywhere] */
export async function signOut(everywhere) {
  const incomplete = pending().filter(entry => !isUploaded(entry));
  if (
    incomplete.some(entry => !problemOf(entry)) &&
    !(await sure(t('A file is still uploading'), t('If you sign out now, it won’t be sent.'), t('Sign out')))
  ) {
    return;
  }
  if (
    unsentMessages().length &&
    !(await sure(
      t('You have unsent messages'),
      t('Signing out deletes them, so that nobody finds them here.'),
      t('Sign out'),
    ))
  ) {
    return;
  }
  if (
    unsent().some(isLimited) &&
    !(await sure(
      t('You have unsent posts'),
      t('Signing out deletes them, so that nobody finds them here.'),
      t('Sign out'),
    ))
  ) {
    return;
  }
  if (
    unsent().some(post => !isLimited(post) && !incomplete.includes(post)) &&
    !(await sure(
      t('You have unsent posts'),
      t('They stay in this browser, and will be sent when you sign in here again.'),
      t('Sign out'),
    ))
  ) {
    return;
  }
  // Other calls may be refused before this one is answered. That must not look like an expired session.
  await renewing(endSession(everywhere));
}

/** @param {boolean} [everywhere] */
async function endSession(everywhere) {
  if (token()) {
    await call('DELETE', path`/v1/users/${me()}/tokens` + query({ everywhere }), { proving: true }).catch(error => {
      // 401 means that the token has ended already.
      if (error.status !== 401) {
        throw error;
      }
    });
  }
  setSession();
}
