/** Sets up, replaces and turns off the authenticator app. */
import { t } from '../../i18n/translate.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { qrCode } from '../../widgets/qr-code.js';
import { copyButton } from '../../widgets/secret.js';
import { callFresh, factorHeading, lastFactorWarning } from './changes.js';
import { addFactor } from './recovery-codes.js';

/** @typedef {import('./changes.js').Factors} Factors */

/** @param {{secret: string, uri: string, qrCode: {rows: string[]}}} created an AuthenticatorSecret */
function secretElement({ secret, uri, qrCode: { rows } }) {
  // The groups have no spaces between them, which some apps would refuse in a pasted key.
  const key = h(
    'code',
    { dir: 'ltr' },
    secret.match(/.{1,4}/g)?.map(group => h('span', {}, group)),
  );
  return h(
    'div',
    { class: 'authenticator-secret' },
    h('div', { role: 'img', 'aria-label': t('QR code') }, qrCode(rows)),
    h('a', { href: uri }, t('Open in an app on this device')),
    h('div', { class: 'setup-key' }, h('small', {}, t('Or enter this key in the app:')), copyButton(key), key),
  );
}

/** @param {Factors} factors */
async function setUp(factors) {
  const created = await callFresh('POST', '/authenticator-secrets', {});
  const input = h('input', { name: 'code', inputmode: 'numeric', autocomplete: 'one-time-code', dir: 'ltr' });
  const fields = [
    h(
      'p',
      { tabindex: '-1', autofocus: true }, // a phone's keyboard would cover the QR code
      t('Scan this QR code with your authenticator app.'),
      factors.authenticator === 'ON' && ` ${t('Codes from your previous setup will stop working.')}`,
    ),
    secretElement(created),
    field(t('6-digit code from the app'), input),
  ];
  const title = t('Set up an authenticator app');
  const dialog = { title, fields, button: t('Turn on'), success: t('Authenticator app turned on') };
  await addFactor(factors, dialog, ({ code }, endOtherSessions) => {
    if (!code.trim()) {
      throw wrong('code', t('This can’t be empty.'));
    }
    return callFresh('PUT', '/authenticator', { secret: created.secret, code, endOtherSessions }).catch(error => {
      throw error.reason === 'WRONG_CODE'
        ? wrong('code', t('That code is wrong. Enter the app’s current code, and check your phone’s clock.'))
        : error;
    });
  });
}

/** @param {Factors} factors */
const turnOff = factors =>
  ask(
    t('Turn off the authenticator app?'),
    [h('p', {}, t('Its codes will no longer sign you in.')), lastFactorWarning(factors)],
    t('Turn off'),
    () => callFresh('DELETE', '/authenticator'),
  );

/** @param {Factors} factors @param {import('./changes.js').Change} change */
export function authenticatorPart(factors, change) {
  const { authenticator } = factors;
  const start = () => change(() => setUp(factors));
  const isOn = authenticator === 'ON';
  return h(
    'div',
    { 'data-factor': 'authenticator', 'data-state': authenticator },
    factorHeading(
      t('Authenticator app'),
      isOn ? t('Turned on') : t('Get one-time codes from an app on your phone.'),
      !isOn && actionButton('set-up-authenticator', t('Set up'), start),
      authenticator !== 'OFF' &&
        actionMenu(
          isOn ? menuItem('replace-authenticator', 'write', t('Replace'), start) : null,
          menuItem('turn-off-authenticator', 'remove', t('Turn off'), () => change(() => turnOff(factors))),
        ),
    ),
    authenticator === 'LOST_IN_RESTORE' &&
      h(
        'p',
        { class: 'caution' },
        t('The server was restored from a backup, so your app’s codes no longer work. Set it up again.'),
      ),
  );
}
