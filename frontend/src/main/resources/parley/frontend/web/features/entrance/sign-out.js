/** Ends the session, after a warning about what is still unsent. */
import { allUnsent, pending, unsent } from '../../drafts/outbox.js';
import { isUploaded, problemOf } from '../../drafts/pending.js';
import { isPrivate, storedDrafts } from '../../drafts/records.js';
import { t } from '../../i18n/translate.js';
import { call, path, query } from '../../transport/call.js';
import { me, renewing, setSession, token } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';

const PATIENCE_MS = 5_000;

/** Signs the reader out, here or on all devices. @param {boolean} [everywhere] */
export function signOut(everywhere) {
  const incomplete = pending().filter(entry => !isUploaded(entry));
  const effects = [
    incomplete.some(entry => !problemOf(entry)) &&
      t('A file is still uploading. If you sign out now, it won’t be sent.'),
    [...allUnsent(), ...storedDrafts()].some(isPrivate) &&
      t(
        'You have unsent messages, or unsent posts for a group or your followers. Signing out deletes them, so that nobody finds them here.',
      ),
    unsent().some(post => !isPrivate(post) && !incomplete.includes(post)) &&
      t('Your unsent posts for everyone stay in this browser, and will be sent when you sign in here again.'),
  ].flatMap(words => (words ? h('p', {}, words) : []));
  // Other calls may be refused before this one is answered. That must not look like an expired session.
  const run = () => renewing(endSession(everywhere));
  return effects.length ? ask(t('Sign out?'), effects, t('Sign out'), run) : run();
}

/** @param {boolean} [everywhere] */
async function endSession(everywhere) {
  if (token()) {
    await call('DELETE', path`/v1/users/${me()}/tokens` + query({ everywhere }), {
      proving: true,
      patience: PATIENCE_MS,
    }).catch(error => {
      if (!(error.status || everywhere)) {
        // A member who leaves a shared computer must not stay signed in. The browser forgets the token.
        say(t('Can’t reach Parley. You’re signed out here, but Settings will still list this device.'));
      } else if (error.status !== 401) {
        throw error; // 401 means that the token has ended already
      }
    });
  }
  setSession();
}
