/** The ways in and out: signing in, signing up, following a link, and waiting for approval. */
import {
  audience,
  community,
  communityKnown,
  introduction,
  isClosed,
  isOperator,
  learnCommunity,
  maySignUp,
  refreshCommunity,
  takesPasswords,
} from './community.js';
import { ask, field, form, h, say, sure, wrong } from './dom.js';
import { groupAddress } from './group/labels.js';
import { addressQuestion, invitationName, invitedGroups, joinForm } from './group/invited.js';
import { rich, t } from './i18n/translate.js';
import { formerMemberForm } from './my-data/download.js';
import { call, path, query } from './net.js';
import { holdBack, isLimited, unsent, unsentMessages } from './outbox.js';
import { isWeak } from './password/strength.js';
import { me, renewing, setNewcomer, setSession, tell, token } from './session.js';
import { signOnButton } from './sign-on/views.js';
import { bytes, isBlank } from './text.js';

/** The host has written these settings into the page. */
const limits = document.documentElement.dataset;
const PASSWORD_BYTES_MIN = 8;
const PASSWORD_BYTES_MAX = 72;
const JOIN_REASON_CHARACTERS_MAX = 1_000;
const WAITING_POLL_MS = 5_000;
const LINK_ENDED = t('This link no longer works. Ask the person who sent it for a new one.');
const LINK_USED = t(
  'This link has already been used. If that was you, you already have an account. If not, tell the person who sent it.',
);
const LINK_MISTYPED = t(
  'This link isn’t valid. Check that it is complete and has no typos, or ask the person who sent it for a new one.',
);

const user = name => path`/v1/users/${name}`;

/** Turns a refusal with this status into an error about a field. */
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

/** Signs a user in. Throws an error for a form if that fails. */
export async function signIn(name, password) {
  if (!password) {
    if (isClosed()) {
      throw wrong('password', t('Enter your password.'));
    }
    const found = await explained(
      call('GET', user(name), { proving: true }),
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
    call('POST', `${user(name)}/tokens`, { body: { password, device: device() }, proving: true }),
    401,
    'password',
    t('Wrong username or password.'),
  );
  setSession(answer.name ?? name, answer.token); // the reader may have typed other capital letters
}

/** Signs the reader out, here or on all devices. */
export async function signOut(everywhere) {
  if (
    unsentMessages().length &&
    !(await sure(
      t('You have unsent messages'),
      t('Signing out deletes them, so that nobody finds them here.'),
      t('Sign out'),
    ))
  ) {
    return;
  }
  if (
    unsent().some(isLimited) &&
    !(await sure(
      t('You have unsent posts'),
      t('Signing out deletes them, so that nobody finds them here.'),
      t('Sign out'),
    ))
  ) {
    return;
  }
  if (
    unsent().some(post => !isLimited(post)) &&
    !(await sure(
      t('You have unsent posts'),
      t('They stay in this browser, and will be sent when you sign in here again.'),
      t('Sign out'),
    ))
  ) {
    return;
  }
  // Other calls may be refused before this one is answered. That must not look like an expired session.
  await renewing(endSession(everywhere));
}

/** @param {boolean} [everywhere] */
async function endSession(everywhere) {
  if (token()) {
    await call('DELETE', `${user(me())}/tokens${everywhere ? '?everywhere=true' : ''}`, { proving: true }).catch(
      error => {
        if (error.status !== 401) {
          // 401: the token has ended already
          throw error;
        }
      },
    );
  }
  setSession();
}

// ------------------------------------------------------------ parts of the views

/** Creates a view with the community's name above its content, and the community's text and rules below. */
export function entrance(title, ...content) {
  return {
    title,
    element: h(
      'div',
      { class: 'narrow' },
      community.name && h('p', { class: 'community-name' }, h('bdi', {}, community.name)),
      h('h1', { tabindex: '-1' }, title),
      ...content,
      h('div', { class: 'introduction' }, introduction()),
    ),
  };
}

const notice = (...words) => h('p', { class: 'notice' }, ...words);

/** @param {string} href */
const linkTo = href => parts => h('a', { href }, parts);

/** @param {string} [invitation] the code of a link to return to */
const orSignIn = invitation =>
  !me() &&
  h(
    'p',
    { class: 'muted' },
    rich('Already have an account? <link>Sign in</link>', { link: linkTo(`/login${query({ invitation })}`) }),
  );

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

const signOutButton = () =>
  h(
    'button',
    { 'data-action': 'sign-out', onclick: () => signOut().catch(error => say(error.message)) },
    t('Sign out'),
  );

const unencrypted = (...consequence) =>
  notice(h('strong', {}, t('This connection isn’t encrypted, so you can’t set a password here.')), ' ', consequence);

const USE_HTTPS = t('Open this page with https:// or ask an administrator.');

const newPasswordField = (label, name) =>
  field(
    label,
    h('input', { name, type: 'password', autocomplete: 'new-password', required: true }),
    t('{count, plural, one {At least # character.} other {At least # characters.}}', { count: PASSWORD_BYTES_MIN }),
  );

/** The field for a username. */
const usernameInput = attributes =>
  h('input', {
    name: 'name',
    autocomplete: 'username',
    autocapitalize: 'none',
    spellcheck: 'false',
    dir: 'ltr',
    required: true,
    ...attributes,
  });

/**
 * Finds the username in `@uma` or `uma@host`, as `UserHandle` does. A name without a password never reaches that class.
 *
 * @param {string} typed
 * @returns {string}
 */
const signInName = typed => typed.normalize('NFKC').trim().replace(/^@/, '').split('@')[0].trim();

/** @param {number | string} count */
const tooLong = count =>
  t('{count, plural, one {Too long: use at most # character.} other {Too long: use at most # characters.}}', { count });

/** Refuses a name that the cluster would refuse. */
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
  } else if (name.length > limits.nameBytesMax) {
    throw wrong('name', tooLong(limits.nameBytesMax));
  }
}

/** Refuses a password that the cluster would refuse, or that is easy to guess for those who know the user's `names`. */
export function checkNewPassword(field, typed, names = [me()]) {
  const password = typed.normalize(); // as hosts count it
  if (bytes(password) < PASSWORD_BYTES_MIN) {
    throw wrong(
      field,
      t('{count, plural, one {Too short: use at least # character.} other {Too short: use at least # characters.}}', {
        count: PASSWORD_BYTES_MIN,
      }),
    );
  } else if (Math.min(bytes(password), bytes(typed.normalize('NFKC'))) > PASSWORD_BYTES_MAX) {
    throw wrong(field, tooLong(PASSWORD_BYTES_MAX));
  } else if (isWeak(password, [...names, community.name])) {
    throw wrong(field, t('This password is too easy to guess. Try three or four unrelated words.'));
  }
}

/**
 * Returns a function that sends a call which works only once, and then signs in. A repeated call is refused, although
 * the first attempt has succeeded:
 *
 * 1. Dora signs up with a link for one person. The cluster commits that, and the frontend dies before it answers.
 * 2. The page sends the call again. The name is taken now, and the link is used up.
 * 3. The page signs in with Dora's password. That works, so the first attempt was hers.
 */
function entering() {
  let unsure = false;
  return async (answer, name, password) => {
    try {
      await answer;
    } catch (error) {
      unsure ||= error.unsure ?? true; // without a refusal, no host has answered
      if (!unsure || ![403, 409].includes(error.status)) {
        throw error;
      }
      return signIn(name, password).catch(() => Promise.reject(error));
    }
    unsure = true; // the reader sends the form again if the sign-in fails
    await signIn(name, password);
  };
}

// ------------------------------------------------------------ signing in

/** Tells why a person cannot sign in. It shows their unsent posts, which would be out of place weeks later. */
function suspendedView(name, password, { message, metadata }) {
  const hasLeft = Boolean(metadata.membership_ended);
  const posts = holdBack(name, hasLeft ? t('Your membership has ended.') : t('Your account was suspended.'));
  return entrance(
    hasLeft ? t('Membership ended') : t('Account suspended'),
    h('p', { class: 'notice sentence' }, message),
    hasLeft && formerMemberForm(name, password),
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

/** The view to sign in. In a closed community, strangers get it at each address. `go` shows another view. */
export function loginView({ name = '', invitation, go }) {
  const kept = name ? unsent(name).length : 0;
  const next = invitation ? path`/invite/${invitation}` : '/';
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
        field(t('Username'), usernameInput({ value: name })),
        field(
          t('Password'),
          h('input', { name: 'password', type: 'password', autocomplete: 'current-password' }),
          passwordHint(),
        ),
      ],
      t('Sign in'),
      async values => {
        const name = signInName(values.name);
        if (!name) {
          throw wrong('name', t('Enter your username.'));
        }
        try {
          await signIn(name, values.password);
        } catch (error) {
          if (error.reason !== 'ACCOUNT_SUSPENDED') {
            throw error;
          }
          view.element.replaceChildren(...suspendedView(name, values.password, error).element.children);
          say([]); // the request to sign in again is void
          return view.element.querySelector('h1').focus();
        }
        if (location.pathname === '/login') {
          go(next);
        } // any other address shows its own view now
      },
    ),
    community.sendsEmail &&
      h(
        'p',
        { class: 'muted' },
        h('a', { href: '/forgot-password', 'data-action': 'forgot-password' }, t('Forgot your password?')),
      ),
    orSignUp(),
  );
  return view;
}

// ------------------------------------------------------------ signing up

/**
 * Creates the form to sign up. It asks for a password unless others on the network could read it.
 *
 * @param invitation the code of a link, if any
 * @param done called when the new user is signed in
 * @param address where the link was mailed to, if anywhere
 */
function signupForm(invitation, done, address) {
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
        usernameInput({ maxlength: limits.nameBytesMax }),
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
    async ({ ownAddress, ...values }) => {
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

/** The view to sign up without a link. */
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

/** The view of a person who has asked to join. The page leaves it when an administrator has decided. */
export function waitingView() {
  const withdraw = () =>
    ask(
      t('Withdraw your request?'),
      [h('p', {}, t('This deletes your account. You can ask again later.'))],
      t('Delete account'),
      () => call('DELETE', user(me())).then(() => setSession()),
    );
  const view = entrance(
    t('Waiting for approval'),
    notice(
      isClosed()
        ? t('An administrator will look at your request. You can read and post after that.')
        : t('An administrator will look at your request. You can post after that.'),
    ),
    !isClosed() && h('p', {}, t('To read in the meantime, sign out.')),
    h(
      'div',
      { class: 'buttons start' },
      signOutButton(),
      h('button', { class: 'danger', onclick: withdraw }, t('Withdraw request')),
    ),
  );
  const timer = setInterval(() => view.element.isConnected && !document.hidden && refreshCommunity(), WAITING_POLL_MS);
  return { ...view, end: () => clearInterval(timer) };
}

// ------------------------------------------------------------ links

/** Hosts forget what an ended link was for, so the mail marks a link that the member has requested. */
const isRequestedLink = () => location.hash === '#reset';

/** @param {boolean} [isUsed] */
const endedResetView = isUsed =>
  entrance(
    isUsed ? t('Link already used') : t('Link expired'),
    notice(t('A link for a new password works once, for one hour.')),
    h('a', { class: 'button', href: '/forgot-password', 'data-action': 'forgot-password' }, t('Get a new link')),
  );

function newPasswordForm(name, invitation, done) {
  const enter = entering();
  return form(
    [
      field(t('Username'), usernameInput({ value: name, readonly: true })),
      newPasswordField(t('New password'), 'newPassword'),
    ],
    t('Set password'),
    async ({ newPassword }) => {
      checkNewPassword('newPassword', newPassword, [name]);
      const answer = call('PUT', `${user(name)}/password`, { body: { newPassword, invitation }, proving: true });
      try {
        await renewing(enter(answer, name, newPassword));
      } catch (error) {
        if (error.reason === 'INVITATION_ENDED' && isRequestedLink()) {
          return tell('redraw');
        }
        throw error;
      }
      done();
    },
  );
}

/** The view of a link. It lets a new member sign up, or a member choose a new password. */
export async function inviteView({ code, go }) {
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
  const leave = address => go(address, { replace: true }); // the back button would lead to a link that has ended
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
  if (forUser && takesPasswords && location.hash === '#setup') {
    return entrance(
      t('Choose your password'),
      h('p', { class: 'muted' }, t('Step {number} of {total}', { number: 1, total: 4 })),
      newPasswordForm(forUser, code, () => leave('/setup')),
    );
  }
  if (forUser) {
    return entrance(
      title,
      takesPasswords
        ? [notice(t('This signs you out on all other devices.')), newPasswordForm(forUser, code, () => leave('/'))]
        : unencrypted(USE_HTTPS),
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
    waits
      ? form([], t('Join'), joinWithoutWaiting)
      : groups.length && !takesPasswords
        ? unencrypted(USE_HTTPS)
        : signupForm(code, welcome, takesPasswords && invitation.emailAddress),
    !groups.length && orSignIn(),
  );
  view.element.classList.add('invited');
  return view;
}
