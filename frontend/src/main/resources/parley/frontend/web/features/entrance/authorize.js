/** Adds passkeys to the page that authorizes an app (`SignInPage`). Its other forms work without scripts. */
import { explain } from '../../i18n/errors.js';
import { t } from '../../i18n/translate.js';
import { getPasskey, passkeysWork } from './webauthn.js';

const form = /** @type {HTMLFormElement} */ (document.querySelector('form.passkey'));
const problem = /** @type {HTMLElement} */ (form.querySelector('.problem'));

/** @returns {Promise<string>} */
async function challenge() {
  const response = await fetch('/v1/passkey-challenges', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ name: form.username?.value, ticket: form.password_ticket?.value }),
  }).catch(() => undefined);
  const { json, reason, metadata = {} } = (await response?.json().catch(() => undefined)) ?? {};
  if (!json) {
    throw new Error(explain(reason, metadata) ?? t('Can’t reach Parley right now. Please try again.'));
  }
  return json;
}

form.hidden = !passkeysWork(form.dataset);
form.addEventListener('submit', async event => {
  event.preventDefault();
  problem.textContent = '';
  try {
    const passkey = await getPasskey(await challenge());
    if (passkey) {
      form.passkey.value = passkey;
      if (form.access) {
        form.access.value = document.querySelector('[name=access]:checked')?.getAttribute('value') ?? 'asked';
      }
      form.submit();
    }
  } catch (error) {
    problem.textContent = /** @type {Error} */ (error).message;
  }
});
