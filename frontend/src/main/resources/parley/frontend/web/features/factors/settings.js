/** The section of the settings in which the reader manages second factors. */

import { t } from '../../i18n/translate.js';
import { problemText } from '../../widgets/action.js';
import { h, say } from '../../widgets/dom.js';
import { confirmIdentity } from '../entrance/confirm-identity.js';
import { authenticatorPart } from './authenticator.js';
import { loadFactors } from './changes.js';
import { passkeysPart } from './passkeys.js';
import { recoveryPart } from './recovery-codes.js';

/** @typedef {import('./changes.js').Factors} Factors */

const TITLE = t('Two-factor authentication');

/** Creates the section for an account with single sign-on. */
export const providerFactors = () =>
  h(
    'section',
    {},
    h('h2', {}, TITLE),
    h('p', {}, t('Your single sign-on provider decides whether you need a second factor.')),
  );

/** @param {Factors} factors */
function summary({ enabled, required }) {
  if (required) {
    return t('Administrators and staff of this community must have a second factor.');
  }
  return enabled
    ? t('Your password alone doesn’t sign you in.')
    : t('Add a second factor, so that a stolen password can’t open your account.');
}

/**
 * Creates the section, which redraws itself after each change.
 *
 * @param {() => Promise<unknown>} [onchange] called when the factors may have changed
 * @returns {Promise<HTMLElement>}
 */
export async function factorSettings(onchange) {
  let factors = await loadFactors();
  const heading = h('h2', { tabindex: '-1' });
  const content = h('div');
  const section = h('section', { class: 'factors' }, heading, content);

  function draw() {
    const hadFocus = content.contains(document.activeElement);
    heading.replaceChildren(TITLE, ' ', factors.enabled ? h('span', { class: 'tag' }, t('two-factor|On')) : '');
    content.replaceChildren(
      h('p', {}, summary(factors)),
      passkeysPart(factors, change),
      authenticatorPart(factors, change),
      factors.enabled ? recoveryPart(factors, change) : '',
    );
    if (hadFocus) {
      heading.focus({ preventScroll: true });
    }
  }

  async function reload() {
    const drawn = JSON.stringify({ ...factors, freshSignIn: undefined });
    [factors] = await Promise.all([loadFactors(), onchange?.()]);
    // After a cancelled dialog, its button keeps the focus.
    if (JSON.stringify({ ...factors, freshSignIn: undefined }) !== drawn) {
      draw();
    }
  }

  /** @type {import('./changes.js').Change} */
  async function change(dialog, { needsSignIn = true } = {}) {
    try {
      if (!needsSignIn || factors.freshSignIn || (await confirmIdentity())) {
        await dialog();
      }
    } finally {
      if (section.isConnected) {
        reload().catch(error => say(problemText(error))); // an error of the dialog does not wait for this
      }
    }
  }

  draw();
  return section;
}
