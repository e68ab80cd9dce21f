/** The calls and controls that all kinds of second factors share. */
import { t } from '../../i18n/translate.js';
import { call, path, Refused } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { confirmIdentity } from '../entrance/confirm-identity.js';

/**
 * @typedef {object} Passkey
 * @property {string} id
 * @property {string} label
 * @property {string} createTime
 * @property {string} [lastUseTime]
 * @property {boolean} [userVerified]
 * @property {boolean} [discoverable] undefined if the browser that created it did not tell
 *
 * @typedef {object} Factors a SecondFactors message
 * @property {boolean} [enabled]
 * @property {'OFF' | 'ON' | 'LOST_IN_RESTORE'} authenticator
 * @property {Passkey[]} [passkeys]
 * @property {number} [recoveryCodesLeft]
 * @property {string[]} [recoveryCodes]
 * @property {boolean} [required]
 * @property {boolean} [freshSignIn]
 *
 * @typedef {(dialog: () => Promise<unknown>, options?: {needsSignIn?: boolean}) => Promise<void>} Change
 *   opens a dialog that may change the factors, and then redraws them. It reports its own errors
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
 */
export async function callFresh(method, address, body) {
  const send = () => call(method, path`/v1/users/${me()}` + address, { body, limited: true });
  try {
    return await send();
  } catch (error) {
    if (error instanceof Refused && error.reason === 'FRESH_SIGN_IN_REQUIRED' && (await confirmIdentity())) {
      return send();
    }
    throw error;
  }
}

/** Creates the checkbox `endOtherSessions`, if the reader is adding the first factor. @param {Factors} factors */
export const otherSessionsChoice = ({ enabled }) =>
  !enabled && choice({ type: 'checkbox', name: 'endOtherSessions', checked: true }, t('Sign out other devices'));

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

/** Creates a button that copies the text of an element. @param {Element} source @param {object} [attributes] */
export function copyButton(source, attributes) {
  function onclick() {
    getSelection()?.selectAllChildren(source);
    // Pages without encryption have no navigator.clipboard.
    if (document.execCommand('copy')) {
      getSelection()?.removeAllRanges();
      button.textContent = t('Copied.');
    }
  }
  const button = h(
    'button',
    { type: 'button', 'data-action': 'copy', 'aria-live': 'polite', onclick, ...attributes },
    t('Copy'),
  );
  return button;
}
