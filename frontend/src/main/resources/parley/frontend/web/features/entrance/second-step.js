/** The dialog that asks for a second factor, after the cluster has accepted a password. */
import { t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { Refused } from '../../transport/call.js';
import { cancelButton, openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field, form, wrong } from '../../widgets/form.js';
import { Cancelled, passkeyChallenge } from './credentials.js';
import { getPasskey, passkeysWork } from './webauthn.js';

/** @typedef {{ticket: string, code?: string, passkey?: string}} Proof the fields of a SignInRequest */

/** @param {string} label @param {string} hint @param {object} attributes */
const codeField = (label, hint, attributes) =>
  field(
    label,
    h('input', {
      name: 'code',
      dir: 'ltr',
      autocapitalize: 'none',
      spellcheck: 'false',
      required: true,
      ...attributes,
    }),
    hint,
  );

/** @type {Record<string, {offer: string, content: () => HTMLElement}>} by the names in SECOND_FACTOR_REQUIRED */
const METHODS = {
  authenticator: {
    offer: t('Use your authenticator app'),
    content: () =>
      codeField(t('One-time code'), t('Enter the six digits from your authenticator app.'), {
        autocomplete: 'one-time-code',
        inputmode: 'numeric',
      }),
  },
  passkey: {
    offer: t('Use a passkey or security key'),
    content: () => h('p', {}, t('Continue with your passkey or security key.')),
  },
  recovery_code: {
    offer: t('Use a recovery code'),
    content: () =>
      codeField(t('Recovery code'), t('Enter one of the codes that you saved. Each works once.'), {
        autocomplete: 'off',
      }),
  },
};

const lostAdvice = () =>
  h(
    'details',
    { class: 'lost-factors' },
    h('summary', {}, t('Lost access?')),
    h(
      'p',
      {},
      t(
        'Ask an administrator to remove your second factors. If you are or were an administrator, ask the person who runs the server.',
      ),
    ),
    community.contact && h('p', { class: 'text', dir: 'auto' }, community.contact),
  );

/**
 * Asks for a second factor until `send` accepts one, and returns its result. Throws {@link Cancelled}, or the refusal
 * of an expired ticket.
 *
 * @template T
 * @param {Record<string, string>} required the metadata of SECOND_FACTOR_REQUIRED
 * @param {(proof: Proof) => Promise<T>} send
 * @param {string} [note] says what has happened so far
 * @returns {Promise<T>}
 */
export async function askForSecondFactor({ name, ticket, methods }, send, note) {
  const owned = Object.keys(METHODS).filter(method => methods.split(' ').includes(method));
  const usable = owned.filter(method => method !== 'passkey' || passkeysWork(community));
  const title = t('Use your second factor');
  const step = h('div');
  /** @type {Promise<T> | undefined} */
  let outcome;

  /** @param {{code?: string}} values */
  async function prove({ code }) {
    if (code === undefined) {
      const passkey = await getPasskey(await passkeyChallenge({ name, ticket }));
      return passkey ? { ticket, passkey } : undefined;
    } else if (!code.trim()) {
      throw wrong('code', t('Enter the code.'));
    }
    return { ticket, code };
  }

  /** @param {{code?: string}} values */
  async function submit(values) {
    try {
      const proof = await prove(values);
      if (!proof) {
        return;
      }
      outcome = Promise.resolve(await send(proof));
    } catch (error) {
      if (!(error instanceof Refused && error.reason === 'SIGN_IN_EXPIRED')) {
        throw error;
      }
      outcome = Promise.reject(error);
      outcome.catch(() => {}); // the caller gets it once the dialog has closed
    }
    dialog.close();
  }

  /** @param {string} method */
  function draw(method) {
    const element = form([METHODS[method].content()], t('Continue'), submit, {}, cancelButton());
    step.replaceChildren(element, ...usable.filter(other => other !== method).map(offer));
    element.querySelector('input, .primary').focus();
    return element;
  }

  /** @param {string} method */
  function offer(method) {
    const onclick = () => (method === 'passkey' ? draw(method).requestSubmit() : draw(method));
    return h('button', { class: 'link', 'data-method': method, onclick }, METHODS[method].offer);
  }

  const { dialog, closed } = openDialog(
    title,
    h('h2', {}, title),
    note && h('p', { class: 'notice' }, note),
    usable.length < owned.length && h('p', {}, t('Passkeys don’t work in this browser, or at this address.')),
    step,
    lostAdvice(),
  );
  dialog.classList.add('second-step');
  if (usable.length) {
    draw(usable[0]);
  } else {
    step.append(h('div', { class: 'buttons' }, cancelButton()));
  }
  await closed;
  return outcome ?? Promise.reject(new Cancelled(t('To sign in, you also need your second factor.')));
}
