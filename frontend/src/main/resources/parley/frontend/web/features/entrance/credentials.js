/** Exchanges a password, a second factor or a passkey for a session. */
import { t } from '../../i18n/translate.js';
import { isClosed } from '../../store/community.js';
import { call, path } from '../../transport/call.js';
import { onDemand } from '../../transport/modules.js';
import { setSession } from '../../transport/session.js';
import { wrong } from '../../widgets/form.js';

const importSecondStep = onDemand(() => import('./second-step.js'));

/** The reader has closed the dialog of the second step. */
export class Cancelled extends Error {}

/**
 * Returns the options for `getPasskey`.
 *
 * @param {{name?: string, ticket?: string}} [body] empty for a passkey that signs in by itself
 * @returns {Promise<string>}
 */
export const passkeyChallenge = async (body = {}, inBackground = false) =>
  (await call('POST', '/v1/passkey-challenges', { body, proving: true, inBackground })).json;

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

/** Names, by their signs in the user agent. The first match counts. */
const BROWSERS = { Edg: 'Edge', OPR: 'Opera', Firefox: 'Firefox', Chrome: 'Chrome', Safari: 'Safari' };
const SYSTEMS = {
  Android: 'Android',
  iPhone: 'iPhone',
  iPad: 'iPad',
  Windows: 'Windows',
  Mac: 'macOS',
  Linux: 'Linux',
};

/** Matches the result of {@link device}, and its translations. Stored passkeys and sign-ins have both. */
const DEVICE = new RegExp(
  `^(?:(${Object.values(BROWSERS).join('|')})|Browser|Navegador|Navigateur|Tarayıcı|متصفح)` +
    `(?: (?:on |auf |en |sur |على |[(])(${Object.values(SYSTEMS).join('|')})[)]?)?$`,
);

/** Names this browser, so that people recognize it among their devices. Hosts store the name, so it is English. */
export function device() {
  const [browser = 'Browser', system] = [BROWSERS, SYSTEMS].map(
    names => Object.entries(names).find(([sign]) => navigator.userAgent.includes(sign))?.[1],
  );
  return system ? `${browser} on ${system}` : browser;
}

/** Translates the name of a browser. A name that an app or a person has chosen stays. @param {string} stored */
export function deviceName(stored) {
  if (stored === 'Web browser (single sign-on)') {
    return t('Web browser (single sign-on)'); // named by the host's SignInFlow
  }
  const [isBrowser, browser = t('Browser'), system] = DEVICE.exec(stored.replace(/\p{Cf}/gu, '')) ?? [];
  return !isBrowser ? stored : system ? t('{browser} on {system}', { browser, system }) : browser;
}

/**
 * Calls SignIn. A code or a passkey works once, so a call that is repeated at another host may find it used up.
 *
 * @param {{name?: string, password?: string} & Partial<import('./second-step.js').Proof>} credentials
 * @returns {Promise<{name?: string, token: string}>}
 */
export async function requestToken({ name, ...proof }) {
  try {
    return await call('POST', name ? path`/v1/users/${name}/tokens` : '/v1/tokens', {
      body: { ...proof, device: device() },
      proving: true,
      limited: Boolean(proof.code),
    });
  } catch (error) {
    const { unsure, reason = '' } = /** @type {{unsure?: boolean, reason?: string}} */ (error);
    if (unsure && ['CODE_ALREADY_USED', 'WRONG_CODE'].includes(reason)) {
      throw wrong('code', t('The connection was interrupted, which may have used up this code. Try the next one.'));
    } else if (unsure && reason === 'PASSKEY_REFUSED') {
      throw new Error(t('The connection was interrupted. Try your passkey again.'));
    }
    throw error;
  }
}

/**
 * Gets a token for a password. If the account has a second factor, a dialog asks for it.
 *
 * @param {string} name
 * @param {string} password
 * @param {{note?: string, refusal?: string}} texts for that dialog, and for a wrong password
 */
export const tokenForPassword = (name, password, { note, refusal = t('Wrong username or password.') }) =>
  requestToken({ name, password }).catch(async error => {
    if (error.reason === 'SECOND_FACTOR_REQUIRED') {
      const { askForSecondFactor } = await importSecondStep();
      return askForSecondFactor(error.metadata, proof => requestToken({ name, ...proof }), note);
    }
    throw error.status === 401 ? wrong('password', refusal) : error;
  });

/**
 * Signs a user in. Throws an error for a form if that fails.
 *
 * @param {string} name
 * @param {string} [password]
 * @param {string} [note] says what has happened, if a second factor is needed
 */
export async function signIn(name, password, note) {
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
  const answer = await tokenForPassword(name, password, { note });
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
 * @param {string} [note] see {@link signIn}
 * @returns {(answer: Promise<unknown>, name: string, password?: string) => Promise<void>}
 */
export function entering(note) {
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
      return signIn(name, password, note).catch(other => Promise.reject(other instanceof Cancelled ? other : error));
    }
    unsure = true; // the reader sends the form again if the sign-in fails
    await signIn(name, password, note);
  };
}
