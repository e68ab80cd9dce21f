/** Recovery codes: how many are left, and the dialog that shows new ones. */
import { t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask, sure } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { save } from '../../widgets/download.js';
import { choice } from '../../widgets/form.js';
import { copyButton, showSecret } from '../../widgets/secret.js';
import { callFresh, factorHeading } from './changes.js';

/** @typedef {import('./changes.js').Factors} Factors */

const FEW_CODES = 3;

/** @param {string[]} codes */
function download(codes) {
  const title = `${t('Recovery codes')}: @${me()}, ${community.name || 'Parley'} (${location.host})`;
  save(new File([[title, '', ...codes, ''].join('\n')], 'recovery-codes.txt', { type: 'text/plain' }));
}

/** @param {string[]} codes */
function showCodes(codes) {
  const list = h('pre', { class: 'recovery-codes', dir: 'ltr' }, codes.join('\n'));
  const advice = h(
    'p',
    {},
    t('If you lose your passkey or phone, sign in with your password and one of these codes. Each works once.'),
    ' ',
    h('strong', {}, t('Parley can’t show them again.')),
  );
  return showSecret(
    t('Save your recovery codes'),
    [advice, list],
    copyButton(list, { autofocus: true }),
    actionButton('download-codes', t('Download'), () => download(codes), { type: 'button' }),
    h('button', { class: 'primary', value: 'saved', 'data-action': 'codes-saved' }, t('I’ve saved them')),
  );
}

/** @param {string} explanation */
async function renew(explanation) {
  if (await sure(t('Create new recovery codes?'), explanation, t('Create new codes'))) {
    await showCodes((await callFresh('POST', '/recovery-codes', {})).recoveryCodes);
  }
}

/**
 * Asks for a new factor, and then shows the codes that come with the first one. They are missing if a host died before
 * it sent them, or if another device was faster.
 *
 * @param {Factors} before
 * @param {{title: string, fields: unknown[], button: string, success: string}} dialog
 * @param {(values: Record<string, string>, endOtherSessions: boolean) => Promise<Factors>} register
 */
export async function addFactor(before, { title, fields, button, success }, register) {
  /** @type {string[] | undefined} */
  let codes;
  /** @param {Record<string, string>} values */
  async function submit(values) {
    codes = (await register(values, Boolean(values.endOtherSessions))).recoveryCodes;
    say(success);
  }
  const signOut = choice({ type: 'checkbox', name: 'endOtherSessions', checked: true }, t('Sign out other devices'));
  const isAdded = await ask(title, [...fields, !before.enabled && signOut], button, submit, 'primary');
  if (codes?.length) {
    await showCodes(codes);
  } else if (isAdded && !before.enabled) {
    await renew(t('Your account already has recovery codes. If you haven’t saved them, replace them now.'));
  }
}

/** @param {Factors} factors @param {import('./changes.js').Change} change */
export const recoveryPart = ({ recoveryCodesLeft: count = 0 }, change) =>
  h(
    'div',
    { 'data-factor': 'recovery-codes' },
    factorHeading(
      t('Recovery codes'),
      t('{count, plural, one {# code left} other {# codes left}}', { count }),
      actionButton('renew-codes', t('Renew'), () => change(() => renew(t('Your current codes will stop working.')))),
    ),
    count <= FEW_CODES && h('p', { class: 'caution' }, t('Renew your codes, so that you can’t be locked out.')),
  );
