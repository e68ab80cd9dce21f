/** Runs WebAuthn's ceremonies with the API's JSON, which Safari 16.4 can neither parse nor write by itself. */
import { t } from '../../i18n/translate.js';

/** @type {AbortController | undefined} A browser runs one ceremony at a time, so each ends the previous one. */
let running;

/** @param {string} text in base64url */
const decode = text => Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), it => it.charCodeAt(0));

/** @param {ArrayBuffer} buffer */
const encode = buffer =>
  btoa(String.fromCharCode(...new Uint8Array(buffer)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '');

/** @param {{id: string}[]} [descriptors] */
const decodeIds = descriptors => descriptors?.map(each => ({ ...each, id: decode(each.id) }));

/** Returns whether this browser can use the community's passkeys at this address. @param {{passkeyDomain?: string}} community */
export const passkeysWork = community =>
  Boolean(window.PublicKeyCredential) && community.passkeyDomain === location.hostname;

/**
 * @template {AuthenticatorResponse} Response
 * @param {(signal: AbortSignal) => Promise<Credential | null>} prompt
 * @param {(response: Response) => object} toJson
 * @param {AbortSignal} [signal]
 */
async function run(prompt, toJson, signal) {
  if (signal?.aborted) {
    return undefined;
  }
  running?.abort();
  const own = new AbortController();
  running = own;
  signal?.addEventListener('abort', () => own.abort());
  const credential = /** @type {PublicKeyCredential | null} */ (
    await prompt(own.signal).catch(cause => {
      // Browsers give one error for a cancelled prompt, a timeout and a missing passkey.
      if (own.signal.aborted || ['NotAllowedError', 'AbortError'].includes(cause.name)) {
        return null;
      }
      throw new Error(
        cause.name === 'InvalidStateError'
          ? t('This device already has a passkey for your account.')
          : t('Your browser couldn’t use a passkey ({error}). Try another browser or device.', { error: cause.name }),
        { cause },
      );
    })
  );
  if (!credential) {
    return undefined;
  }
  const { id, rawId, type, response } = credential;
  const rk = credential.getClientExtensionResults?.().credProps?.rk;
  return JSON.stringify({
    id,
    rawId: encode(rawId),
    type,
    clientExtensionResults: rk === undefined ? {} : { credProps: { rk } },
    response: { clientDataJSON: encode(response.clientDataJSON), ...toJson(/** @type {Response} */ (response)) },
  });
}

/**
 * Asks the browser for a new passkey.
 *
 * @param {string} optionsJson from CreatePasskeyOptions
 * @returns {Promise<string | undefined>} the response for AddPasskey; undefined if the reader has cancelled
 */
export function createPasskey(optionsJson) {
  const options = JSON.parse(optionsJson);
  const publicKey = {
    ...options,
    challenge: decode(options.challenge),
    user: { ...options.user, id: decode(options.user.id) },
    excludeCredentials: decodeIds(options.excludeCredentials),
  };
  return run(
    signal => navigator.credentials.create({ publicKey, signal }),
    (/** @type {AuthenticatorAttestationResponse} */ response) => ({
      attestationObject: encode(response.attestationObject),
      transports: response.getTransports?.() ?? [],
    }),
  );
}

/**
 * Asks the browser to sign a challenge with a passkey.
 *
 * @param {string} optionsJson from CreatePasskeyChallenge
 * @param {{mediation?: CredentialMediationRequirement, signal?: AbortSignal}} [how]
 * @returns {Promise<string | undefined>} the response for SignIn; undefined if the reader or the signal has cancelled
 */
export function getPasskey(optionsJson, { mediation, signal } = {}) {
  const options = JSON.parse(optionsJson);
  const publicKey = {
    ...options,
    challenge: decode(options.challenge),
    allowCredentials: decodeIds(options.allowCredentials),
  };
  return run(
    signal => navigator.credentials.get({ publicKey, mediation, signal }),
    (/** @type {AuthenticatorAssertionResponse} */ response) => ({
      authenticatorData: encode(response.authenticatorData),
      signature: encode(response.signature),
      userHandle: response.userHandle?.byteLength ? encode(response.userHandle) : undefined,
    }),
    signal,
  );
}
