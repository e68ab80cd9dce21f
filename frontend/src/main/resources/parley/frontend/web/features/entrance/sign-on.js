/** The parts of other views that are about single sign-on. */
import { hear } from '../../base/events.js';
import { recall, remember, setDestination } from '../../base/storage.js';
import { rich, t } from '../../i18n/translate.js';
import { community, communityKnown } from '../../store/community.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';

const provider = () => /** @type {{signOnProvider?: string}} */ (community).signOnProvider ?? '';

// The provider's session outlasts a sign-out here, and the next person at this browser must not inherit it.
const SIGNED_OUT = 'sign-on.signed-out';
hear({ session: () => remember(SIGNED_OUT, !me() && provider() ? true : null) });

function providerSignOut() {
  const link = { href: '/oidc/sign-out', target: '_self' };
  return h('p', {}, h('a', link, rich('Also sign out of {provider}', { provider: provider() })));
}

/**
 * Creates the button that starts single sign-on. The element stays empty if the community has no provider.
 *
 * @param {string} destination the path and query of the view to show afterwards
 */
export function signOnButton(destination) {
  const element = h('div', { class: 'sign-on' });
  // On a slow connection, the sign-in view appears before the community's settings arrive.
  communityKnown().then(() => {
    if (provider()) {
      const link = {
        class: 'button primary',
        href: recall(SIGNED_OUT) ? '/oidc/start?prompt=login' : '/oidc/start',
        target: '_self', // the router leaves such links to the browser
        'data-action': 'sign-on',
        onclick: () => setDestination(destination),
      };
      element.append(
        h('a', link, rich('Continue with {provider}', { provider: provider() })),
        recall(SIGNED_OUT) ? providerSignOut() : '',
        h('p', { class: 'muted' }, t('or')),
      );
    }
  });
  return element;
}

/** Offers a linked account a fresh sign-in. The browser leaves the page for it, and returns to this view. */
export function signOnAgain() {
  async function leave() {
    setDestination(location.pathname + location.search);
    location.assign('/oidc/start?prompt=login');
  }
  const why = h('p', {}, t('This change needs a recent sign-in.'));
  return ask(t('Confirm it’s you'), [why], t('Continue'), leave, 'primary');
}

const passwordAdvice = () =>
  provider()
    ? rich('You sign in with {provider}. Change your password there.', { provider: provider() })
    : [
        t(
          'Your account uses single sign-on, which is turned off. Ask an administrator for a link that sets a password.',
        ),
      ];

/** Creates the section that replaces the password form in the settings of a linked account. */
export const signOnSettings = () => h('section', {}, h('h2', {}, t('Password')), h('p', {}, passwordAdvice()));

/** Creates the warning for an administrator who makes a password link for a linked account. */
export const unlinkWarning = () =>
  h('p', {}, t('A new password ends single sign-on for this account. It then keeps its access if its owner leaves.'));
