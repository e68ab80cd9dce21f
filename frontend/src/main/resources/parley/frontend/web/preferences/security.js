/** The settings for the reader's password, and for the devices that are signed in. */
import { actionButton, field, form, h, say } from '../dom.js';
import { explained, signIn } from '../entrance/credentials.js';
import { signOut } from '../entrance/sign-out.js';
import { rich, t } from '../i18n/translate.js';
import { call, path, unlessGone } from '../net.js';
import { checkNewPassword } from '../password/strength.js';
import { me, renewing } from '../session.js';
import { dayOf } from '../text.js';

/** @typedef {import('../profile/details.js').User} User */
/** @typedef {{id: string, device?: string, current?: boolean, createTime: string}} Token */

/** @param {User} mine */
function passwordForm({ name, displayName }) {
  /** @param {Record<string, string>} body */
  async function change(body) {
    checkNewPassword('newPassword', body.newPassword, [name, displayName]);
    const answer = call('PUT', path`/v1/users/${name}/password`, { body, proving: true });
    const changed = explained(answer, 401, 'oldPassword', t('That’s not your current password.'));
    await renewing(changed.then(() => signIn(name, body.newPassword)));
    say(t('Password changed'));
  }
  const fields = [
    h('input', { type: 'text', autocomplete: 'username', value: name, hidden: true }),
    field(
      t('Current password'),
      h('input', { name: 'oldPassword', type: 'password', autocomplete: 'current-password' }),
    ),
    field(
      t('New password'),
      h('input', { name: 'newPassword', type: 'password', autocomplete: 'new-password' }),
      t('At least 8 characters. Signs you out on all other devices.'),
    ),
  ];
  return form(fields, t('Change password'), change);
}

/** @param {string} name */
const missingPassword = name =>
  h(
    'p',
    {},
    rich(
      'Your account has no password, so anyone can post as you or delete it. To set one, ask an administrator for a link, or an operator to run {command}.',
      { command: h('code', {}, `parley account ${name}`) },
    ),
  );

/** @param {User} mine */
export const passwordSettings = mine =>
  h('section', {}, h('h2', {}, t('Password')), mine.hasPassword ? passwordForm(mine) : missingPassword(mine.name));

/** @param {Token} token */
function deviceRow({ id, device, current, createTime }) {
  async function revoke() {
    await unlessGone(call('DELETE', path`/v1/users/${me()}/tokens/${id}`));
    row.closest('section').querySelector('h2').focus({ preventScroll: true });
    row.remove();
  }
  const label = device ? t('Sign out on {device}', { device }) : t('Sign out on unknown device');
  const row = h(
    'li',
    { 'data-token': id },
    h(
      'span',
      {},
      device ? h('bdi', {}, device) : t('Unknown device'),
      ' ',
      current && h('span', { class: 'tag' }, t('this device')),
      h('small', {}, t('Signed in {date}', { date: dayOf(createTime) })),
    ),
    !current && actionButton('revoke', t('Sign out'), revoke, { 'aria-label': label }),
  );
  return row;
}

export async function deviceSettings() {
  const { tokens = [] } = await call('GET', path`/v1/users/${me()}/tokens`);
  return h(
    'section',
    {},
    h('h2', { tabindex: '-1' }, t('Devices')),
    h('ul', { class: 'devices' }, tokens.map(deviceRow)),
    actionButton('sign-out-everywhere', t('Sign out on all devices'), () => signOut(true)),
  );
}
