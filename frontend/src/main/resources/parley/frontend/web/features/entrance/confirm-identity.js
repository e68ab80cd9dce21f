/** Signs the reader in again, for changes that need a fresh sign-in. The view and its dialogs stay as they are. */
import { t } from '../../i18n/translate.js';
import { community, refreshCommunity } from '../../store/community.js';
import { call, path } from '../../transport/call.js';
import { me, replaceToken, token } from '../../transport/session.js';
import { cancelButton, openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { form, passwordField, wrong } from '../../widgets/form.js';
import { Cancelled, passkeyChallenge, requestToken, tokenForPassword } from './credentials.js';
import { passkeyButton } from './passkey-sign-in.js';
import { getPasskey, passkeysWork } from './webauthn.js';

/** Returns the reader's passkeys that work here without the password. @returns {Promise<{id: string}[]>} */
async function ownPasskeys() {
  const { passkeys = [] } = passkeysWork(community) ? await call('GET', path`/v1/users/${me()}/second-factors`) : {};
  return passkeys.filter((/** @type {{userVerified?: boolean}} */ passkey) => passkey.userVerified);
}

/** Offers only these passkeys, because the browser may also have those of other accounts. @param {{id: string}[]} own */
async function byPasskey(own) {
  const allowCredentials = own.map(({ id }) => ({ type: 'public-key', id }));
  const passkey = await getPasskey(JSON.stringify({ ...JSON.parse(await passkeyChallenge()), allowCredentials }));
  return passkey ? (await requestToken({ name: me(), passkey })).token : undefined;
}

/** Returns no token if the reader cancels the second step. @param {string} password */
const byPassword = password =>
  tokenForPassword(me(), password, { refusal: t('That’s not your current password.') }).then(
    answer => answer.token,
    error => (error instanceof Cancelled ? undefined : Promise.reject(error)),
  );

/** Returns no token if the reader cancels. */
async function byDialog() {
  const passkeys = await ownPasskeys();
  /** @type {string | undefined} */
  let fresh;

  /** @param {{password: string}} values */
  async function submit({ password }) {
    if (!password) {
      throw wrong('password', t('Enter your password.'));
    }
    fresh = await byPassword(password);
    dialog.close();
  }

  async function usePasskey() {
    fresh = await byPasskey(passkeys);
    if (fresh) {
      dialog.close();
    }
  }

  const title = t('Confirm it’s you');
  const username = h('input', { type: 'text', autocomplete: 'username', value: me(), hidden: true });
  const element = form([username, passwordField(t('Password'), 'password')], t('Continue'), submit, {}, cancelButton());
  const { dialog, closed } = openDialog(
    title,
    h('h2', {}, title),
    h('p', {}, t('This change needs a recent sign-in.')),
    element,
    passkeys.length > 0 && passkeyButton(usePasskey),
  );
  dialog.classList.add('confirm-identity');
  await closed;
  return fresh;
}

/** Returns whether the session has a fresh token now; false if the reader has cancelled. */
export async function confirmIdentity() {
  const name = me();
  const fresh = await byDialog();
  if (!fresh || me() !== name) {
    return false;
  }
  const old = token();
  replaceToken(fresh);
  refreshCommunity(); // its event moves the push subscription to the new token
  await call('DELETE', path`/v1/users/${name}/tokens`, { bearer: old, proving: true }).catch(error =>
    console.info('The previous token may stay in the list of devices.', error),
  );
  return true;
}
