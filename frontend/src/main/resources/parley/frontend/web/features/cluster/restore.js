/** Tells administrators which moment was restored and what to repeat, and lets them sign everybody out. */
import { exactly } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { call } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';

/** @typedef {{restoredTime?: string, signingOut?: boolean, signedOut?: boolean}} Restore */

/** @param {string} [time] */
export const restoredText = time =>
  time
    ? t('The community was restored to its state of {time}.', { time: exactly(time) })
    : t('The community was restored to an earlier state.');

/** @param {Restore} restore */
function signOutPart({ signingOut, signedOut }) {
  if (signingOut || signedOut) {
    return h('p', {}, signedOut ? t('Everyone has been signed out.') : t('Everyone is being signed out.'));
  }
  const effects = [
    t(
      'All browsers, apps, scripts and webhooks lose access, including yours. Scripts and webhooks then need new tokens.',
    ),
    t(
      'Authenticator apps from before the restore no longer work. If you use one, have a passkey or a recovery code ready.',
    ),
  ];
  const confirm = () =>
    ask(t('Sign everyone out?'), effects, t('Sign everyone out'), async () => {
      await call('POST', '/v1/restore/sign-out', {});
      part.replaceWith(signOutPart({ signingOut: true }));
    });
  const part = h(
    'div',
    {},
    h('p', {}, t('Sign-ins, tokens and webhooks that were ended later work again.')),
    actionButton('sign-out-everybody', t('Sign everyone out'), confirm),
  );
  return part;
}

/** @param {Restore} [restore] */
export function restoreNotice(restore) {
  if (!restore) {
    return '';
  }
  const steps = [
    t(
      'Later changes are lost. Check who can read and join, and repeat later suspensions, deletions and changes of roles.',
    ),
    t('Make new invitation links, and send unsent invitations again. The old links no longer work.'),
    t('If automatic deletion is paused, check its rules and the pending deletions, and resume it.'),
    t(
      'Ask members to set up their authenticator apps again, to check their scheduled posts, and to repeat later deletions, blocks and changes of passwords, passkeys and recovery codes.',
    ),
  ];
  return h(
    'details',
    { class: 'caution', 'data-restore': true, open: true },
    h('summary', {}, restoredText(restore.restoredTime)),
    h(
      'ul',
      {},
      steps.map(step => h('li', {}, step)),
    ),
    signOutPart(restore),
  );
}
