/** The settings for the reader's email address, and for what is mailed to it. */
import { language, rich, t } from '../../i18n/translate.js';
import { community, refreshCommunity } from '../../store/community.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { choice, field, form, passwordField, wrong } from '../../widgets/form.js';
import { savingAtOnce } from '../../widgets/saving.js';
import { explained } from '../entrance/credentials.js';

/** @typedef {Record<string, any>} Email of parley.proto */
/** @typedef {(email: Email) => void} Changed */

const SWITCHES = /** @type {const} */ ([
  ['announcements', t('Announcements')],
  ['messages', t('Messages')],
  ['mentions', t('Replies and mentions')],
]);

const resource = () => path`/v1/users/${me()}/email`;

/** @param {string} address */
const addressElement = address => h('bdi', { dir: 'ltr' }, address);

/** @param {Email} email @param {boolean} needsPassword @param {Changed} changed */
async function askForAddress(email, needsPassword, changed) {
  const value = email.pendingAddress ?? (email.paused ? email.address : email.suggestedAddress);
  const fields = [
    field(t('Email address'), h('input', { name: 'address', type: 'email', autocomplete: 'email', dir: 'ltr', value })),
    needsPassword && passwordField(t('Current password'), 'password'),
  ];
  let result = email;
  /** @param {Record<string, string>} body */
  async function send(body) {
    await call('PATCH', path`/v1/users/${me()}/preferences`, { body: { deviceLocale: language } });
    const answer = call('POST', `${resource()}/verification`, { body, proving: true, limited: true });
    result = await explained(answer, 401, 'password', t('That’s not your current password.'));
  }
  if (await ask(email.address ? t('Change address') : t('Add address'), fields, t('Send code'), send, 'primary')) {
    changed(result);
  }
}

/** @param {Changed} changed */
async function askToRemove(changed) {
  const effect = h('p', {}, t('You will get no more emails, and can’t reset your password yourself.'));
  if (await ask(t('Remove your email address?'), [effect], t('Remove'), () => call('DELETE', resource()))) {
    changed({});
  }
}

/** @param {string} address @param {Changed} changed */
function codeForm(address, changed) {
  const input = h('input', { name: 'code', inputmode: 'numeric', autocomplete: 'one-time-code', dir: 'ltr' });
  const hint = rich('A code is on its way to {address}. It works for one hour.', { address: addressElement(address) });
  /** @param {Record<string, string>} body */
  async function confirm(body) {
    if (!body.code.trim()) {
      throw wrong('code', t('This can’t be empty.'));
    }
    const email = await call('PUT', resource(), { body }).catch(async error => {
      // An attempt whose answer was lost may have used the code.
      const stored = error.unsure && (await call('GET', resource()));
      return stored?.address === address ? stored : Promise.reject(error);
    });
    changed(email);
    say(t('Email address confirmed'));
  }
  return form([field(t('Code from the email'), input, hint)], t('Confirm address'), confirm);
}

/** @param {Email} email */
function switches(email) {
  const element = h(
    'fieldset',
    { class: 'stacked' },
    h('legend', {}, t('Email me what I haven’t read')),
    SWITCHES.map(([name, label]) => choice({ type: 'checkbox', name }, label)),
  );
  return savingAtOnce(element, email, body => call('PATCH', resource(), { body }));
}

/** @param {Email} email @param {boolean} needsPassword @param {Changed} changed */
function content(email, needsPassword, changed) {
  const { address, pendingAddress, codeEnded, paused } = email;
  const isChanging = pendingAddress || codeEnded;
  const cancel = async () => changed(await call('DELETE', `${resource()}/verification`));
  const changeLabel = isChanging ? t('Send a new code') : address ? t('Change address') : t('Add address');
  return [
    address && h('p', {}, h('strong', {}, addressElement(address))),
    h(
      'p',
      { class: 'muted' },
      t('For unread notifications and help with signing in. Other members can’t see your address.'),
    ),
    paused &&
      h(
        'p',
        { class: 'notice' },
        t('Emails are paused, because this mailbox wasn’t found. Change the address, or confirm it again.'),
      ),
    codeEnded &&
      h(
        'p',
        { class: 'notice' },
        t('Your new address wasn’t confirmed, because the code expired or was wrong too often.'),
      ),
    pendingAddress && codeForm(pendingAddress, changed),
    h(
      'div',
      { class: 'buttons start' },
      community.sendsEmail &&
        actionButton('change-email', changeLabel, () => askForAddress(email, needsPassword, changed)),
      isChanging && actionButton('cancel-email', t('Cancel the change'), cancel),
      address && actionButton('remove-email', t('Remove'), () => askToRemove(changed)),
    ),
    address && community.sendsEmail && switches(email),
  ].filter(Boolean);
}

/**
 * Loads the section of the settings. If the server sends no email, it only shows an address that is left to remove.
 *
 * @param {Record<string, any>} mine
 */
export async function emailSettings({ singleSignOn }) {
  const heading = h('h2', { tabindex: '-1' }, t('Email address'));
  const section = h('section', { 'data-email': true });
  /** @type {Changed} */
  function draw(email) {
    section.hidden = !community.sendsEmail && !email.address;
    section.replaceChildren(heading, ...content(email, !singleSignOn, changed));
  }
  /** @type {Changed} */
  function changed(email) {
    draw(email);
    (section.querySelector('[name=code]') ?? heading).focus();
    refreshCommunity();
  }
  draw(await call('GET', resource()));
  return section;
}
