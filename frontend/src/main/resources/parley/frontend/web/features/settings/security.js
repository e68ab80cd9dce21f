/** The settings for the reader's password, second factors, and the devices that are signed in. */
import { tell } from '../../base/events.js';
import { dayOf } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { call, path } from '../../transport/call.js';
import { expireSession, me, renewing, token } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, say } from '../../widgets/dom.js';
import { field, form, passwordField } from '../../widgets/form.js';
import { showingLoaded } from '../../widgets/loaded.js';
import { deviceName, explained, signIn } from '../entrance/credentials.js';
import { signOnSettings } from '../entrance/sign-on.js';
import { signOut } from '../entrance/sign-out.js';
import { checkNewPassword } from '../entrance/strength.js';
import { factorSettings, providerFactors } from '../factors/settings.js';
import { emailSettings } from './email.js';
import { revokeToken, scriptSettings, tokenRow } from './script-tokens.js';

/** @typedef {import('../../store/people.js').Person} User */
/** @typedef {{id: string, device?: string, current?: boolean, createTime: string, script?: boolean, scoped?: boolean, scopes?: string[]}} Token */

/**
 * Replaces the token that a new password has ended. If the reader does not give the second factor, the session ends.
 *
 * @param {string} name
 * @param {string} password
 */
async function signInAgain(name, password) {
  try {
    await signIn(name, password, t('Your new password is set.'));
    say(t('Password changed'));
  } catch {
    expireSession();
    say(t('Password changed. Sign in with your new password.'));
    tell('login', name);
  }
}

/** @param {User} mine */
function passwordForm({ name, displayName }) {
  /** @param {Record<string, string>} body */
  async function change(body) {
    checkNewPassword('newPassword', body.newPassword, [name, displayName]);
    const answer = call('PUT', path`/v1/users/${name}/password`, { body, proving: true });
    const changed = explained(answer, 401, 'oldPassword', t('That’s not your current password.'));
    await renewing(changed.then(() => signInAgain(name, body.newPassword)));
  }
  const fields = [
    h('input', { type: 'text', autocomplete: 'username', value: name, hidden: true }),
    passwordField(t('Current password'), 'oldPassword'),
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
const passwordSettings = mine =>
  h('section', {}, h('h2', {}, t('Password')), mine.hasPassword ? passwordForm(mine) : missingPassword(mine.name));

/** Sums up a token's scopes, and then names them exactly. @param {string[]} scopes */
function limitedRights(scopes) {
  const has = (/** @type {RegExp} */ pattern) => scopes.some(scope => pattern.test(scope));
  const rights = [
    t('Limited access'),
    has(/^(read|profile)/) && t('right|Read'),
    has(/^write(:statuses)?$/) && t('right|Post'),
    has(/^(follow|write(?!:statuses|:media))/) && t('right|Make changes'),
    has(/^push$/) && t('Notifications'),
  ];
  const exact = scopes.length > 0 && h('bdi', { translate: 'no' }, `(${scopes.join(' ')})`);
  return [rights.filter(Boolean).join(' · '), ' ', exact];
}

/** @param {Token} token */
function deviceRow({ id, device: stored = '', current, createTime, scoped, scopes = [] }) {
  const device = deviceName(stored);
  const label = device ? t('Sign out on {device}', { device }) : t('Sign out on unknown device');
  return h(
    'li',
    { 'data-token': id },
    h(
      'span',
      {},
      device ? h('bdi', {}, device) : t('Unknown device'),
      ' ',
      current && h('span', { class: 'tag' }, t('this device')),
      h('small', { 'data-rights': '' }, scoped ? limitedRights(scopes) : t('Whole account')),
      h('small', {}, t('Signed in {date}', { date: dayOf(createTime) })),
    ),
    !current && actionButton('revoke', t('Sign out'), () => revokeToken(id), { 'aria-label': label }),
  );
}

/** @param {Element} page a new factor or a new sign-in anywhere on it changes the tokens */
async function tokenSections(page) {
  /** @returns {Promise<Token[]>} */
  const load = async () => (await call('GET', path`/v1/users/${me()}/tokens`)).tokens ?? [];
  /** @param {string} look @param {(token: Token) => unknown} row */
  const list = (look, row) => showingLoaded(h('ul', { class: look }), load, tokens => tokens.map(row), page);
  const [devices, scripts] = await Promise.all([
    list('devices', it => !it.script && deviceRow(it)),
    list('devices script-tokens', it => it.script === true && tokenRow(it)),
  ]);
  const everywhere = actionButton('sign-out-everywhere', t('Sign out on all devices'), () => signOut(true));
  return [h('section', {}, h('h2', {}, t('Devices')), devices, everywhere), scriptSettings(scripts)];
}

/** Loads the content of the page. @param {User} mine */
export async function securitySettings(mine) {
  const page = h('div', {}, mine.singleSignOn ? signOnSettings() : passwordSettings(mine));
  if (token()) {
    const sections = await Promise.all([
      mine.singleSignOn ? providerFactors() : factorSettings(),
      // A server that has stopped sending email may still hold an address to remove.
      community.sendsEmail ? [] : emailSettings(mine),
      tokenSections(page),
    ]);
    page.append(...sections.flat());
  }
  return page;
}
