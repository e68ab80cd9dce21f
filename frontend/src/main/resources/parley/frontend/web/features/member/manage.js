/** The dialogs in which administrators act on one person. */
import { reportFault } from '../../base/async.js';
import { tell } from '../../base/events.js';
import { formatNumber } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { community, isClosed, refreshCommunity } from '../../store/community.js';
import { displayName, knownOf, learnMembers, personNamed } from '../../store/people.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, say, showing } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { nameLabel } from '../../widgets/person.js';
import { linksForMany, linkWords, withdraw } from '../invitation/list.js';
import { passwordLink } from '../invitation/passwords.js';
import { ruleField, ticked } from '../moderation/dialogs.js';
import {
  erasedList,
  eraseNow,
  eraseNowFields,
  requireTyped,
  sendDeletion,
  undoDeletion,
} from '../retention/pending.js';
import { endMembership, reloadMembers, setStaff, setStanding, stateOf } from '../standing/changes.js';
import { askToChange, choose, menuButton, readmit } from '../standing/dialogs.js';
import { lossNotice } from '../standing/labels.js';

/** @typedef {import('../standing/changes.js').Member} Member */
/** @typedef {Record<string, string>} Values */
/** @typedef {[label: string, act: (user: Member) => Promise<unknown>, success?: string]} Action */

/** @param {Values} values */
const ruleIn = values => Number(values.rule ?? 0);

/** Shows how a person could come back under another name. The links that it lists have a box to withdraw them. */
export async function waysBack() {
  if (community.joiners === 'EVERYBODY') {
    return h('p', { class: 'caution' }, t('Everyone can sign up here, so they can come back under another name.'));
  }
  const links = await linksForMany();
  return (
    links.length > 0 &&
    h(
      'fieldset',
      { class: 'stacked caution' },
      h('legend', {}, t('These links could let them back in under another name. Withdraw:')),
      links.map(link =>
        choice({ type: 'checkbox', name: `link-${link.index}`, value: link.index }, ...linkWords(link)),
      ),
    )
  );
}

/** @param {Values} values */
export async function withdrawChosen(values) {
  for (const index of ticked(values, 'link-')) {
    await withdraw(index);
  }
}

const LOSES_LINKS = t('All links that they made stop working.');

/** @param {Member} user */
async function suspend(user) {
  const effect = h(
    'p',
    {},
    t('They’re signed out everywhere, and can’t sign in until an administrator ends the suspension. Their posts stay.'),
    !isClosed() && [' ', t('They can still read, as everyone can.')],
  );
  return askToChange(
    rich('Suspend {name}?', { name: nameLabel(user.name) }),
    [effect, lossNotice([user]), ruleField(t('They see the rule when they try to sign in.')), await waysBack()],
    t('Suspend'),
    values => setStanding(user, 'SUSPENDED', { rule: ruleIn(values) }).then(() => withdrawChosen(values)),
  );
}

/** @param {Member} user */
function endSuspension(user) {
  const title = rich('End the suspension of {name}?', { name: nameLabel(user.name) });
  const change = () => setStanding(user, 'MEMBER');
  return askToChange(title, [t('They can sign in and post again.')], t('End suspension'), change, 'primary');
}

/** Explains the end of a membership. */
export const endingEffect = () =>
  h(
    'p',
    {},
    t(
      'Former members can’t sign in, but can download their own writing with their password. Their posts stay. You can undo this.',
    ),
    community.signOnProvider && [' ', t('If they use single sign-on, send them a link for a new password afterwards.')],
    !isClosed() && [' ', t('They can still read, as everyone can.')],
  );

/** @param {Member} user */
async function askToEnd(user) {
  const title = rich('End the membership of {name}?', { name: nameLabel(user.name) });
  return askToChange(title, [endingEffect(), lossNotice([user]), await waysBack()], t('End membership'), values =>
    endMembership(user).then(() => withdrawChosen(values)),
  );
}

/** @param {Member} user */
const staffLabel = user => (user.staff ? t('Remove from staff') : t('Mark as staff'));

/** @param {Member} user */
function switchStaff(user) {
  const effect = user.staff
    ? [t('They stay a member.'), user.standing !== 'ADMINISTRATOR' && ` ${LOSES_LINKS}`]
    : t(
        'Staff have a badge, and can invite people to the groups that they manage. They get no administrator’s rights.',
      );
  const change = () => setStaff(user, !user.staff);
  return askToChange(nameLabel(user.name), [h('p', {}, effect)], staffLabel(user), change, 'primary');
}

/** @param {Member} user */
function promote(user) {
  const effects = [
    t('Administrators let people in, read reports, and delete posts and accounts.'),
    t('They can take over a member’s account with a link for a new password. They can also suspend you.'),
  ];
  const title = rich('Make {name} an administrator?', { name: nameLabel(user.name) });
  return askToChange(title, effects, t('Make administrator'), () => setStanding(user, 'ADMINISTRATOR'), 'primary');
}

/** @param {Member} user */
function demote(user) {
  const effect = user.staff
    ? t('They stay staff. Their invitations to groups that they manage keep working. Their other links stop working.')
    : `${t('They stay a member.')} ${LOSES_LINKS}`;
  const title = rich('Remove {name} as administrator?', { name: nameLabel(user.name) });
  return askToChange(title, [effect], t('Remove'), () => setStanding(user, 'MEMBER'));
}

/** @param {Member} user */
const clearProfile = ({ name }) =>
  askToChange(
    rich('Clear the profile of {name}?', { name: nameLabel(name) }),
    [t('This deletes their display name, bio, extra fields and pictures. It can’t be undone.'), ruleField()],
    t('Clear profile'),
    values =>
      call('PATCH', path`/v1/users/${name}`, {
        body: { displayName: '', about: '', picture: '0', rule: ruleIn(values) },
      }),
  );

/** Explains the deletion of accounts, with their totals. @param {Member[]} users */
export function deletionEffect(users) {
  const number = formatNumber(users.reduce((sum, user) => sum + (user.postCount ?? 0), 0));
  return [
    h(
      'p',
      { 'data-undoable': true },
      t('Access ends now, and posts stay visible. You can undo this for seven days. Then the following is erased:'),
    ),
    erasedList([
      t('Posts to everyone: {number}', { number }),
      t('All other posts, private messages and files'),
      t('Profile, follows and group memberships'),
    ]),
    h('div', { 'data-undoable': true }, lossNotice(users, true)),
  ];
}

/** Deletes another person's account, or declines a request to join. Returns whether it did. @param {Member} user */
export async function removeAccount(user) {
  const ifState = stateOf(user);
  const waits = ifState === 'APPLICANT';
  const name = nameLabel(user.name);
  return askToChange(
    waits ? rich('Decline the request of {name}?', { name }) : rich('Delete the account of {name}?', { name }),
    waits
      ? [t('This deletes the account. The username is free again, so they can ask once more.'), ruleField()]
      : [...deletionEffect([user]), ruleField(), await waysBack(), ...eraseNowFields(user.name)],
    waits ? t('Decline') : t('Delete account'),
    async (values, isOpen) => {
      if (values.now) {
        requireTyped(values, user.name);
      }
      await sendDeletion(user, { now: waits || values.now, rule: values.rule, ifState }, isOpen);
      await withdrawChosen(values);
    },
  );
}

/** @param {Member} user */
const signOutEverywhere = ({ name }) =>
  askToChange(
    rich('Sign {name} out on all devices?', { name: nameLabel(name) }),
    [t('Use this for a lost phone. All their browsers, apps and scripts lose access. They can sign in again at once.')],
    t('Sign out on all devices'),
    () => call('DELETE', path`/v1/users/${name}/tokens` + query({ everywhere: true })),
  );

/** Helps a member who has lost her second factor. @param {Member} user */
function removeSecondFactor({ name }) {
  const effect = t(
    'This removes their passkeys, authenticator app and recovery codes. Their password alone then signs them in. They’re notified.',
  );
  const advice = t(
    'First check who is asking, in person or by calling them. A thief with their password would ask for this, too.',
  );
  const refusal = t('Only an operator can remove the second factor of a present or former administrator: {command}', {
    command: `parley member ${name} --remove-second-factor`,
  });
  const title = rich('Remove the second factor of {name}?', { name: nameLabel(name) });
  return askToChange(title, [effect, h('p', { class: 'caution' }, advice)], t('Remove'), () =>
    call('DELETE', path`/v1/users/${name}/second-factors`).catch(error => {
      throw error.reason === 'OPERATORS_ONLY' ? new Error(refusal) : error;
    }),
  );
}

/** @type {Map<string, Action>} */
const WHILE_PENDING = new Map([
  ['undo-deletion', [t('Undo deletion'), undoDeletion, t('The deletion was undone.')]],
  ['clear-profile', [t('Clear profile'), clearProfile, t('Profile cleared')]],
  ['erase-now', [t('Erase now'), eraseNow, t('Account deleted')]],
]);

/** Returns what an administrator can do to this person: a label, a function, and the words for its success. @param {Member} user */
function actionsFor(user) {
  const { standing, hasPassword, membershipEnded } = user;
  const isMember = stateOf(user) === 'MEMBER';
  const isAdministrator = standing === 'ADMINISTRATOR';
  const isActive = hasPassword && (isMember || isAdministrator);
  const isSuspended = standing === 'SUSPENDED' && !membershipEnded;
  /** @type {Record<string, Action | false | undefined>} */
  const actions = {
    staff: isActive && [staffLabel(user), switchStaff, t('The role was changed.')],
    approve: standing === 'WAITING' && [t('Approve'), user => setStanding(user, 'MEMBER'), t('Approved')],
    readmit: membershipEnded && [t('Restore membership'), readmit, t('They can sign in and post again.')],
    'end-membership': (isActive || isSuspended) && [t('End membership'), askToEnd, t('Membership ended')],
    suspend: (isActive || membershipEnded) && [t('Suspend'), suspend, t('status|Suspended')],
    'end-suspension': isSuspended && [t('End suspension'), endSuspension, t('Suspension ended')],
    promote: hasPassword && isMember && [t('Make administrator'), promote, t('Made administrator')],
    demote: isAdministrator && [t('Remove as administrator'), demote, t('Removed as administrator')],
    'password-link': !isAdministrator && [t('Link for a new password'), passwordLink],
    'sign-out-member': isActive && [t('Sign out on all devices'), signOutEverywhere, t('Signed out on all devices')],
    'remove-second-factor': user.hasSecondFactor &&
      !isAdministrator && [t('Remove second factor'), removeSecondFactor, t('Second factor removed')],
    'clear-profile': [t('Clear profile'), clearProfile, t('Profile cleared')],
    'remove-account': [t('Delete account'), removeAccount, t('Account deleted')],
  };
  const isAllowed = (/** @type {string} */ name) => user.name !== me() || name === 'staff';
  return new Map(
    Object.entries(actions).flatMap(([name, action]) => (action && isAllowed(name) ? [[name, action]] : [])),
  );
}

/** These stand apart, in order of severity. */
const DESTRUCTIVE = ['demote', 'clear-profile', 'end-membership', 'suspend', 'remove-account', 'erase-now'];

/**
 * Offers all that an administrator can do to a person. Administrators can only mark themselves as staff.
 *
 * @param {string} name
 * @param {(user: Member) => unknown} changed gets the person after a change
 * @param {boolean} [isReported] puts the sanctions first
 */
export async function managePerson(name, changed, isReported = false) {
  const user = await call('GET', path`/v1/users/${name}`);
  const actions = user.deletionPending ? WHILE_PENDING : actionsFor(user);
  learnMembers(user, [user]);
  /** @param {string} value @param {string} [look] */
  const button = (value, look) => menuButton(value, actions.get(value)?.[0], look);
  const ordinary = [...actions.keys()].filter(value => !DESTRUCTIVE.includes(value)).map(value => button(value));
  const destructive = DESTRUCTIVE.filter(value => actions.has(value)).map(value => button(value, 'danger'));
  const sanctions =
    destructive.length > 0 &&
    h('fieldset', { class: 'menu destructive' }, h('legend', {}, t('Restrict or delete')), destructive);
  const chosen = await choose(
    t('Manage {name}', { name: displayName(name) }),
    isReported ? [sanctions, ordinary] : [ordinary, sanctions],
    h('h2', {}, rich('Manage {name}', { name: nameLabel(name) })),
    !user.hasPassword &&
      h('p', { class: 'muted' }, t('A name without a password can’t be suspended, or be an administrator.')),
  );
  const [, run, success] = actions.get(chosen) ?? [];
  if ((await run?.(user)) && success) {
    refreshCommunity();
    await reloadMembers([name]).catch(reportFault); // the next round asks again
    say(run === removeAccount && knownOf(name).deletionPending ? t('Deletion pending') : success);
    tell('outdated');
    changed(personNamed(name));
  }
}

/**
 * Creates a button for {@link managePerson}. It gives way to a note when the account is gone.
 *
 * @param {string} name
 * @param {() => unknown} changed
 * @param {{label?: (Node | string)[], look?: string, isReported?: boolean}} [options] a label must name the person
 */
export function manageButton(name, changed, { label, look = '', isReported } = {}) {
  // Voice control needs the visible text within the accessible name, in every language.
  const content = label ?? [t('Manage'), h('span', { class: 'unseen' }, ' ', nameLabel(name))];
  const attributes = { class: `for-administrators ${look}`, 'data-manage': name };
  const button = actionButton('manage', content, () => managePerson(name, changed, isReported), attributes);
  const note = isReported
    ? h('span', { class: 'tag' }, t('account deleted'))
    : h('p', { class: 'outcome' }, t('Deleted'));
  const isRemoved = () => knownOf(name).isRemoved;
  return showing(h('div', { class: 'parts' }), isRemoved, isGone => {
    if (document.activeElement === button) {
      button.closest('article')?.focus({ preventScroll: true });
    }
    return isGone ? note : button;
  });
}
