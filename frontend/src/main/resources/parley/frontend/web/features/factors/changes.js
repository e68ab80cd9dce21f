/** The calls and controls that all kinds of second factors share. */
import { t } from '../../i18n/translate.js';
import { call, path, Refused } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { confirmIdentity } from '../entrance/confirm-identity.js';
import { signOnAgain } from '../entrance/sign-on.js';

/** @typedef {Record<string, any> & {passkeys?: Record<string, any>[]}} Factors a SecondFactors of parley.proto */
/**
 * @typedef {(dialog: () => Promise<unknown>, options?: {needsSignIn?: boolean}) => Promise<void>} Change
 *   opens a dialog that may change the factors, and then redraws them
 */

/** @returns {Promise<Factors>} */
export const loadFactors = () => call('GET', path`/v1/users/${me()}/second-factors`);

/**
 * Makes a call that needs a fresh sign-in. If the last one has become too old, the reader signs in again above the open
 * dialog, and the call is repeated.
 *
 * @param {string} method
 * @param {string} address below the reader's own
 * @param {object} [body]
 * @param {import('../../transport/call.js').Options} [options]
 */
export async function callFresh(method, address, body, options) {
  const send = () => call(method, path`/v1/users/${me()}` + address, { body, limited: true, ...options });
  try {
    return await send();
  } catch (error) {
    if (error instanceof Refused && error.reason === 'FRESH_SIGN_IN_REQUIRED') {
      if ((await call('GET', path`/v1/users/${me()}`)).singleSignOn) {
        await signOnAgain();
      } else if (await confirmIdentity()) {
        return send();
      }
    }
    throw error;
  }
}

/** Creates the warning before a removal, if the reader has only one factor. @param {Factors} factors */
export const lastFactorWarning = ({ passkeys = [], authenticator, required }) =>
  passkeys.length + Number(authenticator !== 'OFF') === 1 &&
  !required &&
  h(
    'p',
    { class: 'caution' },
    t('This turns off two-factor authentication. Your password alone will sign you in, and your recovery codes end.'),
  );

/**
 * Creates the heading of one kind of factor, with its state and its buttons.
 *
 * @param {string} title
 * @param {string} state
 * @param {...unknown} buttons
 */
export const factorHeading = (title, state, ...buttons) =>
  h('div', { class: 'factor-heading' }, h('div', {}, h('h3', {}, title), h('small', {}, state)), buttons);
