/** Signs in with a passkey alone: by a button, or from the suggestions that the browser shows at the username. */
import { t } from '../../i18n/translate.js';
import { community, communityKnown } from '../../store/community.js';
import { setSession } from '../../transport/session.js';
import { problemText } from '../../widgets/action.js';
import { h, say } from '../../widgets/dom.js';
import { form } from '../../widgets/form.js';
import { passkeyChallenge, requestToken } from './credentials.js';
import { getPasskey, passkeysWork } from './webauthn.js';

/** Half the lifetime of a challenge. */
const RENEWAL_MS = 300_000;

/** Creates a button that shows the errors of its action. @param {() => Promise<void>} action */
export function passkeyButton(action) {
  const element = form([], t('Sign in with a passkey'), action, { class: null, 'data-action': 'passkey' });
  element.className = 'passkey';
  return element;
}

/**
 * Creates the button, which stays hidden where passkeys do not work. `suggest` starts the suggestions, and `stop` ends
 * them.
 *
 * @param {() => void} done called when the reader is signed in
 */
export function passkeySignIn(done) {
  const element = h('div');
  let suggesting = new AbortController();
  let renewal = 0;

  /** @param {string} passkey */
  async function signIn(passkey) {
    const { name, token } = await requestToken({ passkey }).catch(error => {
      suggest();
      throw error.metadata?.membership_ended
        ? new Error(`${error.message} ${t('To download your data, sign in with your password.')}`)
        : error;
    });
    setSession(name, token);
    done();
  }

  function stop() {
    clearInterval(renewal);
    suggesting.abort();
  }

  /** @param {AbortSignal} signal */
  async function suggested(signal) {
    await communityKnown();
    const isOffered = passkeysWork(community) && (await PublicKeyCredential.isConditionalMediationAvailable?.());
    return isOffered ? getPasskey(await passkeyChallenge({}, true), { mediation: 'conditional', signal }) : undefined;
  }

  async function suggest() {
    stop();
    if (element.isConnected) {
      suggesting = new AbortController();
      // A new request would end the prompt of an open second step.
      renewal = setInterval(() => document.querySelector('dialog') || suggest(), RENEWAL_MS);
      const passkey = await suggested(suggesting.signal).catch(error =>
        console.info('The browser suggests no passkeys.', error),
      );
      if (passkey) {
        await signIn(passkey).catch(error => say(problemText(error)));
      }
    }
  }

  async function prompt() {
    stop();
    const passkey = await getPasskey(await passkeyChallenge());
    if (passkey) {
      await signIn(passkey);
    } else {
      suggest();
    }
  }

  communityKnown().then(() => passkeysWork(community) && element.append(passkeyButton(prompt)));
  return { element, suggest, stop };
}
