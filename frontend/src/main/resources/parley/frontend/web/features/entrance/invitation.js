/** The view of a link. It lets a new member sign up, or a member choose a new password. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { audience, community, communityKnown, isOperator, learnCommunity } from '../../store/community.js';
import { call, path, query, Refused } from '../../transport/call.js';
import { isExposed, me, renewing, setNewcomer } from '../../transport/session.js';
import { h, say } from '../../widgets/dom.js';
import { field, form } from '../../widgets/form.js';
import { groupAddress } from '../../widgets/group.js';
import { Cancelled, entering } from './credentials.js';
import { invitationName, invitedGroups, joinForm } from './invited.js';
import { entrance, notice, orSignIn, signOutButton, USE_HTTPS, unencrypted, usernameInput } from './parts.js';
import { signOnButton } from './sign-on.js';
import { signupForm } from './sign-up.js';
import { checkNewPassword, newPasswordField } from './strength.js';

const LINK_ENDED = t('This link no longer works. Ask the person who sent it for a new one.');
const LINK_USED = t(
  'This link has already been used. If that was you, you already have an account. If not, tell the person who sent it.',
);
const LINK_MISTYPED = t(
  'This link isn’t valid. Check that it is complete and has no typos, or ask the person who sent it for a new one.',
);

/** Hosts forget what an ended link was for, so the mail marks a link that the member has requested. */
const isRequestedLink = () => location.hash === '#reset';

/** @param {boolean} [isUsed] */
const endedResetView = isUsed =>
  entrance(
    isUsed ? t('Link already used') : t('Link expired'),
    notice(t('A link for a new password works once, for one hour.')),
    h('a', { class: 'button', href: '/forgot-password', 'data-action': 'forgot-password' }, t('Get a new link')),
  );

/** @param {string} name @param {string} invitation @param {() => void} done */
function newPasswordForm(name, invitation, done) {
  const enter = entering(t('Your new password is set.'));
  return form(
    [
      field(t('Username'), usernameInput({ value: name, readonly: true })),
      newPasswordField(t('New password'), 'newPassword'),
    ],
    t('Set password'),
    async (/** @type {{newPassword: string}} */ { newPassword }) => {
      checkNewPassword('newPassword', newPassword, [name]);
      const answer = call('PUT', path`/v1/users/${name}/password`, {
        body: { newPassword, invitation },
        proving: true,
      });
      try {
        await renewing(enter(answer, name, newPassword));
      } catch (error) {
        if (error instanceof Cancelled) {
          say(t('Password changed. Sign in with your new password.')); // the link is used up
          return tell('login', name);
        }
        if (error instanceof Refused && error.reason === 'INVITATION_ENDED' && isRequestedLink()) {
          return tell('redraw');
        }
        throw error;
      }
      done();
    },
  );
}

/** @param {{code: string, go: import('./parts.js').Go}} parameters */
export async function inviteView({ code, go }) {
  if (isExposed()) {
    return entrance(isRequestedLink() ? t('Choose a new password') : t('You’re invited'), unencrypted(USE_HTTPS)); // the code is as secret as a password
  }
  const [{ invitation, invitationMistyped, invitationUsed }] = await Promise.all([
    call('GET', `/v1/community${query({ invitation: code })}`),
    communityKnown(),
  ]);
  if (!invitation && !invitationMistyped && isRequestedLink()) {
    return endedResetView(invitationUsed);
  }
  if (!invitation) {
    return entrance(
      invitationMistyped ? t('Check the link') : invitationUsed ? t('Link already used') : t('Link expired'),
      notice(invitationMistyped ? LINK_MISTYPED : invitationUsed ? LINK_USED : LINK_ENDED),
      me() ? h('a', { class: 'button', href: '/' }, t('Go to Home')) : orSignIn(),
    );
  }
  const { by, forUser, groups = [] } = invitation;
  const title = forUser ? t('Choose a new password') : t('You’re invited');
  const waits = !forUser && community.standing === 'WAITING';
  const leave = (/** @type {string} */ address) => go(address, { replace: true }); // the back button would lead to a link that has ended
  if (me() && !waits && groups.length) {
    const other = h('p', { class: 'muted' }, t('If this link is for somebody else, sign out first.'));
    const accept = await joinForm(groups, code, leave);
    return entrance(title, notice(invitedGroups(invitation)), accept, other, signOutButton());
  }
  if (me() && me() !== forUser && !waits) {
    const words = rich('This link works, but you’re signed in as {user}. Pass it on, or sign out to use it.', {
      user: me(),
    });
    return entrance(title, notice(words), signOutButton());
  }
  if (forUser && location.hash === '#setup') {
    return entrance(
      t('Choose your password'),
      h('p', { class: 'muted' }, t('Step {number} of {total}', { number: 1, total: 4 })),
      newPasswordForm(forUser, code, () => leave('/setup')),
    );
  }
  if (forUser) {
    return entrance(
      title,
      notice(t('This signs you out on all other devices.')),
      newPasswordForm(forUser, code, () => leave('/')),
    );
  }
  const welcome = async () => {
    if (!isOperator(by)) {
      await call('PUT', path`/v1/users/${me()}/followees/${by}`).catch(() => {}); // the account works without it
    }
    leave(groups.length ? groupAddress(groups[0]) : '/');
  };
  const joinWithoutWaiting = async () => {
    await call('POST', '/v1/users', { body: { name: me(), invitation: code } });
    await learnCommunity();
    setNewcomer(true);
    await welcome();
  };
  const inviter = invitationName(by, invitation.byDisplayName);
  const view = entrance(
    title,
    notice(
      isOperator(by) ? t('This link lets you join.') : rich('{user} invites you to join.', { user: inviter }),
      ' ',
      groups.length ? invitedGroups(invitation) : audience(),
    ),
    !waits && signOnButton(groups.length ? location.pathname : '/'),
    groups.length > 0 && orSignIn(code),
    waits ? form([], t('Join'), joinWithoutWaiting) : signupForm(code, welcome, invitation.emailAddress),
    !groups.length && orSignIn(),
  );
  view.element.classList.add('invited');
  return view;
}
