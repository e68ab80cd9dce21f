/** Lists, adds, renames and removes the reader's passkeys. */
import { dayOf } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { path, unlessGone } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { device, deviceName } from '../entrance/credentials.js';
import { createPasskey, passkeysWork } from '../entrance/webauthn.js';
import { callFresh, factorHeading, lastFactorWarning } from './changes.js';
import { addFactor } from './recovery-codes.js';

/** @typedef {import('./changes.js').Factors} Factors */
/** @typedef {Record<string, any>} Passkey of parley.proto */
/** @typedef {import('./changes.js').Change} Change */

/** A label has up to 200 bytes, and a UTF-16 unit takes up to three. */
const LABEL_LENGTH_MAX = 66;

/** @param {string} value */
const labelField = value =>
  field(t('Name'), h('input', { name: 'label', value, maxlength: LABEL_LENGTH_MAX, autocomplete: 'off', dir: 'auto' }));

/** @param {Record<string, string>} values @param {boolean} endOtherSessions */
async function register({ label }, endOtherSessions) {
  // The device would keep a passkey that the host then refuses.
  if (!label.trim()) {
    throw wrong('label', t('This can’t be empty.'));
  }
  const options = await callFresh('POST', '/passkey-options', {});
  const passkey = await createPasskey(options.json);
  if (!passkey) {
    throw new Error(t('No passkey was created. Try again, or use another device or security key.'));
  }
  return callFresh('POST', '/passkeys', { passkey, label, endOtherSessions });
}

/** @param {Factors} factors */
function add(factors) {
  const fields = [
    h('p', {}, t('Choose a name that you’ll recognize. Your browser then asks where to save the passkey.')),
    labelField(deviceName(device())),
  ];
  const dialog = { title: t('Add a passkey'), fields, button: t('Continue'), success: t('Passkey added') };
  return addFactor(factors, dialog, register);
}

/** @param {Passkey} passkey */
const rename = ({ id, label }) =>
  ask(
    t('Rename passkey'),
    [labelField(deviceName(label))],
    t('Save'),
    body => body.label === deviceName(label) || callFresh('PATCH', path`/passkeys/${id}`, body),
    'primary',
  );

/** @param {Passkey} passkey @param {Factors} factors */
const remove = ({ id, label }, factors) =>
  ask(
    rich('Remove the passkey “{name}”?', { name: deviceName(label) }),
    [h('p', {}, t('It will no longer sign you in.')), lastFactorWarning(factors)],
    t('Remove'),
    () => unlessGone(callFresh('DELETE', path`/passkeys/${id}`)),
  );

/** @param {Passkey} passkey @param {Factors} factors @param {Change} change */
function passkeyRow(passkey, factors, change) {
  const { id, label, createTime, lastUseTime, userVerified, discoverable = true } = passkey; // some browsers do not tell
  return h(
    'li',
    { 'data-passkey': id },
    h(
      'span',
      {},
      h('bdi', {}, deviceName(label)),
      h(
        'small',
        {},
        t('Added {date}', { date: dayOf(createTime) }),
        ' · ',
        lastUseTime ? t('Last used {date}', { date: dayOf(lastUseTime) }) : t('Not used yet'),
      ),
      !(userVerified && discoverable) && h('small', {}, t('Works only together with your password.')),
    ),
    actionMenu(
      menuItem('rename-passkey', 'write', t('Rename'), () => change(() => rename(passkey), { needsSignIn: false })),
      menuItem('remove-passkey', 'remove', t('Remove'), () => change(() => remove(passkey, factors))),
    ),
  );
}

/** Returns why this page cannot add a passkey. */
function obstacle() {
  const domain = community.passkeyDomain;
  if (!domain) {
    return t('Passkeys need an HTTPS address, and this community has none.');
  }
  return location.hostname === domain && window.isSecureContext
    ? t('This browser doesn’t support passkeys.')
    : t('To add a passkey, open this community at {address}.', { address: `https://${domain}` });
}

/** @param {Factors} factors @param {Change} change */
export function passkeysPart(factors, change) {
  const works = passkeysWork(community);
  const rows = (factors.passkeys ?? []).map(passkey => passkeyRow(passkey, factors, change));
  return h(
    'div',
    { 'data-factor': 'passkeys' },
    factorHeading(
      t('Passkeys'),
      works ? t('Sign in with your fingerprint, face, PIN or security key.') : obstacle(),
      works &&
        actionButton('add-passkey', t('Add'), () => change(() => add(factors)), { 'aria-label': t('Add a passkey') }),
    ),
    rows.length > 0 && h('ul', { class: 'devices' }, rows),
  );
}
