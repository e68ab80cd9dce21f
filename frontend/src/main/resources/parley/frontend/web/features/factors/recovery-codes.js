/** Recovery codes: how many are left, and the dialog that shows new ones. */
import { t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { me } from '../../transport/session.js';
import { openDialog, sure } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { save } from '../../widgets/download.js';
import { callFresh, copyButton, factorHeading } from './changes.js';

/** @typedef {import('./changes.js').Factors} Factors */

const FEW_CODES = 3;

/** @param {string[]} codes */
function download(codes) {
  const title = `${t('Recovery codes')}: @${me()}, ${community.name || 'Parley'} (${location.host})`;
  save(new File([[title, '', ...codes, ''].join('\n')], 'recovery-codes.txt', { type: 'text/plain' }));
}

/** Resolves to whether the reader has confirmed that the codes are saved. @param {string[]} codes */
async function openCodes(codes) {
  const title = t('Save your recovery codes');
  const list = h('pre', { class: 'recovery-codes', dir: 'ltr' }, codes.join('\n'));
  const { dialog, closed } = openDialog(
    title,
    h('h2', {}, title),
    h(
      'p',
      {},
      t('If you lose your passkey or phone, sign in with your password and one of these codes. Each works once.'),
      ' ',
      h('strong', {}, t('Parley can’t show them again.')),
    ),
    list,
    h(
      'form',
      { method: 'dialog', class: 'buttons' },
      copyButton(list, { autofocus: true }),
      h('button', { type: 'button', 'data-action': 'download-codes', onclick: () => download(codes) }, t('Download')),
      h('button', { class: 'primary', value: 'saved', 'data-action': 'codes-saved' }, t('I’ve saved them')),
    ),
  );
  dialog.addEventListener('cancel', (/** @type {Event} */ event) => event.preventDefault());
  return (await closed) === 'saved';
}

/**
 * Shows new codes until the reader confirms or is signed out. Browsers close any dialog at the second Escape, and so
 * does the router when a required setup ends. The dialog then opens again.
 *
 * @param {string[]} codes
 */
async function showCodes(codes) {
  const owner = me();
  const warn = (/** @type {Event} */ event) => event.preventDefault();
  addEventListener('beforeunload', warn);
  for (let isSaved = false; !isSaved && me() === owner; ) {
    isSaved = await openCodes(codes);
  }
  removeEventListener('beforeunload', warn);
}

/** @param {string} explanation */
async function renew(explanation) {
  if (await sure(t('Create new recovery codes?'), explanation, t('Create new codes'))) {
    await showCodes((await callFresh('POST', '/recovery-codes', {})).recoveryCodes);
  }
}

/**
 * Shows the codes that come with the first factor. They are missing if a host died before it sent them, or if another
 * device was faster.
 *
 * @param {Factors} before
 * @param {Factors | undefined} after the response of the call that has added a factor, if there was one
 */
export async function showFirstCodes(before, after) {
  if (after?.recoveryCodes?.length) {
    await showCodes(after.recoveryCodes);
  } else if (after && !before.enabled) {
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
      h(
        'button',
        {
          'data-action': 'renew-codes',
          onclick: () => change(() => renew(t('Your current codes will stop working.'))),
        },
        t('Renew'),
      ),
    ),
    count <= FEW_CODES && h('p', { class: 'caution' }, t('Renew your codes, so that you can’t be locked out.')),
  );
