/** The view to sign in. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { audience, community, isClosed, maySignUp } from '../../store/community.js';
import { path } from '../../transport/call.js';
import { onDemand } from '../../transport/modules.js';
import { h, say } from '../../widgets/dom.js';
import { field, form, passwordField, wrong } from '../../widgets/form.js';
import { signIn } from './credentials.js';
import { entrance, linkTo, notice, usernameInput } from './parts.js';
import { passkeySignIn } from './passkey-sign-in.js';
import { signOnButton } from './sign-on.js';
import '../../drafts/private.js'; // deletes what an earlier member has left in this browser

const importFormerMember = onDemand(() => import('./archive.js'));
const importOutbox = onDemand(() => import('../../drafts/outbox.js'));

/** @typedef {import('../../transport/call.js').Refused} Refused */

/**
 * Finds the username in `@uma` or `uma@host`, as `UserHandle` does. A name without a password never reaches that class.
 *
 * @param {string} typed
 * @returns {string}
 */
const signInName = typed => typed.normalize('NFKC').trim().replace(/^@/, '').split('@')[0].trim();

const orSignUp = () =>
  h(
    'p',
    { class: 'muted' },
    !maySignUp()
      ? t('New here? Ask an administrator for a link.')
      : community.joiners === 'APPROVED'
        ? rich('New here? <link>Ask to join</link>', { link: linkTo('/signup') })
        : rich('New here? <link>Sign up</link>', { link: linkTo('/signup') }),
  );

/**
 * Tells why a person cannot sign in. It shows their unsent posts, which would be out of place weeks later.
 *
 * @param {string} name
 * @param {string} password
 * @param {{message: string, metadata: {membership_ended?: string, erase_time?: string}}} refusal
 */
async function suspendedView(name, password, { message, metadata }) {
  const hasLeft = Boolean(metadata.membership_ended);
  const { holdBack } = await importOutbox();
  const posts = holdBack(name, hasLeft ? t('Your membership has ended.') : t('Your account was suspended.'));
  return entrance(
    hasLeft ? t('Membership ended') : metadata.erase_time ? t('Deletion pending') : t('Account suspended'),
    h('p', { class: 'notice sentence' }, message),
    hasLeft && (await importFormerMember()).formerMemberForm(name, password),
    posts.length > 0 && [
      h('p', {}, t('These posts weren’t sent. They stay in this browser:')),
      ...posts.map(({ text }) => h('blockquote', { class: 'text', dir: 'auto' }, text)),
    ],
    h('p', {}, h('button', { onclick: () => tell('redraw') }, t('Back'))),
  );
}

function passwordHint() {
  if (community.sendsEmail) {
    return !isClosed() && t('Leave empty if your account has none.');
  }
  return isClosed()
    ? t('Forgot it, or have none? Ask an administrator for a link.')
    : t('Leave empty if your account has none. Forgot it? Ask an administrator for a link.');
}

/**
 * In a closed community, strangers get this view at each address.
 *
 * @param {{name?: string, invitation?: string, go: import('./parts.js').Go}} parameters
 * @param {number} [kept] how many unsent posts this browser has for that name
 */
export function loginView({ name = '', invitation, go }, kept = 0) {
  const next = invitation ? path`/invite/${invitation}` : '/';
  // Any other address shows its own view after the sign-in.
  const leave = () => location.pathname === '/login' && go(next);
  const passkeys = passkeySignIn(leave);
  const view = entrance(
    t('Sign in'),
    isClosed() && notice(audience()),
    kept > 0 &&
      notice(
        t(
          '{count, plural, one {This browser keeps # unsent post until you sign in again.} other {This browser keeps # unsent posts until you sign in again.}}',
          { count: kept },
        ),
      ),
    signOnButton(location.pathname === '/login' ? next : location.pathname + location.search),
    form(
      [
        field(t('Username'), usernameInput({ value: name, autocomplete: 'username webauthn' })),
        passwordField(t('Password'), 'password', passwordHint()),
      ],
      t('Sign in'),
      async (/** @type {Record<string, string>} */ values) => {
        const name = signInName(values.name);
        if (!name) {
          throw wrong('name', t('Enter your username.'));
        }
        try {
          await signIn(name, values.password);
        } catch (error) {
          const refusal = /** @type {Refused} */ (error);
          if (refusal.reason !== 'ACCOUNT_SUSPENDED') {
            throw error;
          }
          view.element.replaceChildren(...(await suspendedView(name, values.password, refusal)).element.children);
          say([]); // the request to sign in again is void
          return view.element.querySelector('h1').focus();
        }
        leave();
      },
    ),
    passkeys.element,
    community.sendsEmail &&
      h(
        'p',
        { class: 'muted' },
        h('a', { href: '/forgot-password', 'data-action': 'forgot-password' }, t('Forgot your password?')),
      ),
    orSignUp(),
  );
  return { ...view, shown: passkeys.suggest, end: passkeys.stop };
}

/** Creates the form, and mentions the unsent posts of its name. @param {Parameters<typeof loginView>[0]} parameters */
export async function returningView(parameters) {
  const { name } = parameters;
  return loginView(parameters, name ? (await importOutbox()).unsent(name).length : 0);
}
