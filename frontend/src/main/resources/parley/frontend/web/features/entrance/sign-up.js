/** The form to sign up, and its view for visitors without a link. */
import { isBlank } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { community, communityKnown, isClosed, takesPasswords } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { setNewcomer } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { field, form, wrong } from '../../widgets/form.js';
import { entering, explained } from './credentials.js';
import { addressQuestion } from './invited.js';
import { entrance, notice, orSignIn, USE_HTTPS, unencrypted, usernameInput } from './parts.js';
import { signOnButton } from './sign-on.js';
import { checkNewPassword, newPasswordField } from './strength.js';

/** The host has written this setting into the page. */
const NAME_BYTES_MAX = Number(document.documentElement.dataset.nameBytesMax);
const JOIN_REASON_CHARACTERS_MAX = 1_000;

/** Refuses a name that the cluster would refuse. @param {string} name */
function checkName(name) {
  const [other] = name.match(/[^A-Za-z0-9_.-]/u) ?? [];
  if (!name) {
    throw wrong('name', t('Enter a username.'));
  } else if (other) {
    throw wrong(
      'name',
      /\s/.test(other)
        ? t('Usernames can’t contain spaces: use a–z, digits, _ - .')
        : t('Usernames can’t contain “{character}”: use a–z, digits, _ - .', { character: other }),
    );
  } else if (name.length > NAME_BYTES_MAX) {
    throw wrong(
      'name',
      t('{count, plural, one {Too long: use at most # character.} other {Too long: use at most # characters.}}', {
        count: NAME_BYTES_MAX,
      }),
    );
  }
}

/**
 * Creates the form to sign up. It asks for a password unless others on the network could read it.
 *
 * @param {string | undefined} invitation the code of a link, if any
 * @param {() => unknown} done called when the new user is signed in
 * @param {string} [address] where the link was mailed to, if anywhere
 */
export function signupForm(invitation, done, address) {
  const asks = !invitation && community.joiners === 'APPROVED';
  if (!takesPasswords && (asks || isClosed())) {
    return unencrypted(USE_HTTPS);
  }
  const enter = entering();
  const element = form(
    [
      field(
        t('Your name'),
        h('input', { name: 'displayName', autocomplete: 'name', dir: 'auto', required: true }),
        t('As others know you, in any alphabet. You can change it later.'),
      ),
      field(
        t('Username'),
        usernameInput({ maxlength: NAME_BYTES_MAX }),
        t('a–z, digits, _ - . You can’t change it later.'),
      ),
      takesPasswords && newPasswordField(t('Password'), 'password'),
      address && addressQuestion(address),
      asks &&
        field(
          t('Why do you want to join?'),
          h('textarea', { name: 'joinReason', rows: '3', dir: 'auto', maxlength: JOIN_REASON_CHARACTERS_MAX }),
          t('Only administrators read this. It’s erased when they decide.'),
        ),
    ],
    asks ? t('Ask to join') : takesPasswords ? t('Sign up') : t('Sign up without a password'),
    async (/** @type {Record<string, string>} */ { ownAddress, ...values }) => {
      const name = values.name.trim();
      const displayName = values.displayName.trim();
      if (isBlank(displayName)) {
        throw wrong('displayName', t('Enter your name.'));
      }
      checkName(name);
      if (takesPasswords) {
        checkNewPassword('password', values.password, [name, displayName]);
      }
      if (address && !ownAddress) {
        throw new Error(t('Choose yes or no.'));
      }
      const answer = call('POST', '/v1/users', {
        body: { ...values, name, displayName, invitation, useInvitedAddress: ownAddress === 'yes' || undefined },
        proving: true,
        limited: asks,
      });
      await explained(enter(answer, name, values.password), 409, 'name', t('That username is taken. Try another.'));
      setNewcomer(true);
      await done();
    },
  );
  return [
    !takesPasswords &&
      unencrypted(
        t('Without one, anyone can post as you or delete your account, and you can’t add one later.'),
        ' ',
        t('For an account of your own, open this page with https:// or ask an administrator.'),
      ),
    element,
  ];
}

/** @param {{go: import('./parts.js').Go}} context */
export async function signupView({ go }) {
  await communityKnown();
  const { joiners } = community;
  if (joiners === 'INVITED') {
    return entrance(
      t('Sign up'),
      signOnButton('/'),
      community.signOnProvider
        ? notice(t('To join with a password, ask an administrator for a link.'))
        : notice(t('You need a link to join. Ask an administrator for one.')),
      orSignIn(),
    );
  }
  return entrance(
    joiners === 'APPROVED' ? t('Ask to join') : t('Sign up'),
    signOnButton('/'),
    signupForm(undefined, () => go('/')),
    orSignIn(),
  );
}
