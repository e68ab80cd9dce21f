/** Exchanges a username and a password for a session. */
import { isClosed } from '../community.js';
import { wrong } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { setSession } from '../session.js';

/**
 * Turns a refusal with this status into an error about a field.
 *
 * @template T
 * @param {Promise<T>} answer
 * @param {number} status
 * @param {string} field
 * @param {string} message
 */
export const explained = (answer, status, field, message) =>
  answer.catch(error => {
    throw error.status === status ? wrong(field, message) : error;
  });

/** Names this browser, so that people recognize it among their devices. */
function device() {
  const agent = navigator.userAgent;
  const browser = [
    ['Edg', 'Edge'],
    ['OPR', 'Opera'],
    ['Firefox', 'Firefox'],
    ['Chrome', 'Chrome'],
    ['Safari', 'Safari'],
  ].find(([sign]) => agent.includes(sign));
  const system = [
    ['Android', 'Android'],
    ['iPhone', 'iPhone'],
    ['iPad', 'iPad'],
    ['Windows', 'Windows'],
    ['Mac', 'macOS'],
    ['Linux', 'Linux'],
  ].find(([sign]) => agent.includes(sign));
  const name = browser?.[1] ?? t('Browser');
  return system ? t('{browser} on {system}', { browser: name, system: system[1] }) : name;
}

/**
 * Signs a user in. Throws an error for a form if that fails.
 *
 * @param {string} name
 * @param {string} [password]
 */
export async function signIn(name, password) {
  if (!password) {
    if (isClosed()) {
      throw wrong('password', t('Enter your password.'));
    }
    const found = await explained(
      call('GET', path`/v1/users/${name}`, { proving: true }),
      404,
      'name',
      t('There’s no account with that username.'),
    );
    if (found.singleSignOn) {
      throw wrong('name', t('This account uses single sign-on, and has no password here.'));
    }
    if (found.hasPassword) {
      throw wrong('password', t('Enter your password.'));
    }
    return setSession(found.name);
  }
  const answer = await explained(
    call('POST', path`/v1/users/${name}/tokens`, { body: { password, device: device() }, proving: true }),
    401,
    'password',
    t('Wrong username or password.'),
  );
  setSession(answer.name ?? name, answer.token); // the reader may have typed other capital letters
}

/**
 * Returns a function that sends a call which works only once, and then signs in. A repeated call is refused, although
 * the first attempt has succeeded:
 *
 * 1. Dora signs up with a link for one person. The cluster commits that, and the frontend dies before it answers.
 * 2. The page sends the call again. The name is taken now, and the link is used up.
 * 3. The page signs in with Dora's password. That works, so the first attempt was hers.
 *
 * @returns {(answer: Promise<unknown>, name: string, password?: string) => Promise<void>}
 */
export function entering() {
  let unsure = false;
  return async (answer, name, password) => {
    try {
      await answer;
    } catch (error) {
      const refusal = /** @type {{unsure?: boolean, status: number}} */ (error);
      unsure ||= refusal.unsure ?? true; // without a refusal, no host has answered
      if (!unsure || ![403, 409].includes(refusal.status)) {
        throw error;
      }
      return signIn(name, password).catch(() => Promise.reject(error));
    }
    unsure = true; // the reader sends the form again if the sign-in fails
    await signIn(name, password);
  };
}
