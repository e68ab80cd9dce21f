/** The dialogs in which administrators act on one person. */
import { tell } from '../../base/events.js';
import { formatNumber } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { community, isClosed, refreshCommunity } from '../../store/community.js';
import { displayName, meet } from '../../store/people.js';
import { call, path, query, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask, openDialog } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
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
import { endMembership, readmit, setStaff, setStanding } from '../standing/changes.js';
import { removeSecondFactor } from './factor.js';

/** @typedef {import('./roster.js').Member} Member */
/** @typedef {Record<string, string>} Values */
/** @typedef {[label: string, act: (user: Member) => Promise<unknown>, success?: string]} Action */

/** @type {Record<string, string>} */
const STANDINGS = { ADMINISTRATOR: t('administrator'), SUSPENDED: t('suspended'), WAITING: t('waiting') };

/** @param {Values} values */
const ruleIn = values => Number(values.rule ?? 0);

/** Shows how a person could come back under another name. The links that it lists have a box to withdraw them. */
export async function waysBack() {
  if (/** @type {{joiners?: string}} */ (community).joiners === 'EVERYBODY') {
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
  return ask(
    rich('Suspend {name}?', { name: nameLabel(user.name) }),
    [
      h(
        'p',
        {},
        t(
          'They’re signed out everywhere, and can’t sign in until an administrator ends the suspension. Their posts stay.',
        ),
        !isClosed() && [' ', t('They can still read, as everyone can.')],
        user.standing === 'ADMINISTRATOR' && [' ', t('They’re no longer an administrator.'), ' ', LOSES_LINKS],
      ),
      ruleField(t('They see the rule when they try to sign in.')),
      await waysBack(),
    ],
    t('Suspend'),
    async (/** @type {Values} */ values) => {
      await withdrawChosen(values);
      await setStanding(user, 'SUSPENDED', ruleIn(values));
    },
  );
}

/** @param {Member} user */
function endSuspension(user) {
  const effect = h('p', {}, t('They can sign in and post again.'));
  const title = rich('End the suspension of {name}?', { name: nameLabel(user.name) });
  return ask(title, [effect], t('End suspension'), () => setStanding(user, 'MEMBER'), 'primary');
}

const hasSignOn = () => Boolean(/** @type {{signOnProvider?: string}} */ (community).signOnProvider);

/** Explains the end of a membership. */
export const endingEffect = () =>
  h(
    'p',
    {},
    t(
      'Former members can’t sign in, but can download their own writing with their password. Their posts stay. You can undo this.',
    ),
    hasSignOn() && [' ', t('If they use single sign-on, send them a link for a new password afterwards.')],
    !isClosed() && [' ', t('They can still read, as everyone can.')],
  );

/** @param {Member} user */
async function askToEnd(user) {
  const title = rich('End the membership of {name}?', { name: nameLabel(user.name) });
  return ask(title, [endingEffect(), await waysBack()], t('End membership'), async (/** @type {Values} */ values) => {
    await withdrawChosen(values);
    await endMembership(user);
    refreshCommunity();
  });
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
  const act = () => setStaff(user, !user.staff).then(refreshCommunity);
  return ask(nameLabel(user.name), [h('p', {}, effect)], staffLabel(user), act, 'primary');
}

/** @param {Member} user */
function promote(user) {
  const effect = h(
    'p',
    {},
    t('Administrators let people in, read reports, and delete posts and accounts.'),
    ' ',
    t('They can take over a member’s account with a link for a new password. They can also suspend you.'),
  );
  const title = rich('Make {name} an administrator?', { name: nameLabel(user.name) });
  return ask(title, [effect], t('Make administrator'), () => setStanding(user, 'ADMINISTRATOR'), 'primary');
}

/** @param {Member} user */
function demote(user) {
  const effect = user.staff
    ? t('They stay staff. Their invitations to groups that they manage keep working. Their other links stop working.')
    : [t('They stay a member.'), ' ', LOSES_LINKS];
  const title = rich('Remove {name} as administrator?', { name: nameLabel(user.name) });
  return ask(title, [h('p', {}, effect)], t('Remove'), () => setStanding(user, 'MEMBER'));
}

/** @param {Member} user */
function clearProfile(user) {
  return ask(
    rich('Clear the profile of {name}?', { name: nameLabel(user.name) }),
    [
      h('p', {}, t('This deletes their display name, bio, extra fields and pictures. It can’t be undone.')),
      ruleField(),
    ],
    t('Clear profile'),
    async (/** @type {Values} */ values) => {
      const body = { displayName: '', about: '', picture: '0', rule: ruleIn(values) };
      await call('PATCH', path`/v1/users/${user.name}`, { body });
      meet([Object.assign(user, { displayName: '', about: '', picture: undefined, header: undefined, fields: [] })]);
    },
  );
}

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
  ];
}

/** Deletes another person's account, or declines a request to join. Returns whether it did. @param {Member} user */
export async function removeAccount(user) {
  // Another administrator may have let the person in. Declining would then delete a member.
  const read = async () => (await unlessGone(call('GET', path`/v1/users/${user.name}`))) ?? user;
  const present = await read();
  const waits = present.standing === 'WAITING' && !present.wasMember;
  const name = nameLabel(user.name);
  return ask(
    waits ? rich('Decline the request of {name}?', { name }) : rich('Delete the account of {name}?', { name }),
    waits
      ? [h('p', {}, t('This deletes the account. The username is free again, so they can ask once more.')), ruleField()]
      : [...deletionEffect([present]), ruleField(), await waysBack(), ...eraseNowFields(user.name)],
    waits ? t('Decline') : t('Delete account'),
    async (/** @type {Values} */ values, /** @type {() => boolean} */ isOpen) => {
      if (values.now) {
        requireTyped(values, user.name);
      }
      if (present.standing === 'WAITING' && (await read()).standing !== 'WAITING') {
        throw new Error(t('Decided already'));
      }
      const now = waits || values.now;
      await withdrawChosen(values);
      await sendDeletion(user, { now, rule: values.rule }, isOpen);
      Object.assign(user, now ? { isRemoved: true } : { deletionPending: true, standing: 'SUSPENDED' });
      refreshCommunity();
    },
  );
}

/** @param {Member} user */
function signOutEverywhere(user) {
  const effect = t(
    'Use this for a lost phone. All their browsers, apps and scripts lose access. They can sign in again at once.',
  );
  return ask(
    rich('Sign {name} out on all devices?', { name: nameLabel(user.name) }),
    [h('p', {}, effect)],
    t('Sign out on all devices'),
    async () => {
      await call('DELETE', path`/v1/users/${user.name}/tokens` + query({ everywhere: true }));
    },
  );
}

/** @param {Member} user */
async function keepAccount(user) {
  await undoDeletion(user);
  const kept = await call('GET', path`/v1/users/${user.name}`);
  meet([Object.assign(user, { standing: undefined, deletionPending: false }, kept)]);
  refreshCommunity();
  return true;
}

/** @param {Member} user */
async function eraseAccount(user) {
  user.isRemoved = await eraseNow(user);
  return user.isRemoved;
}

/** @type {Map<string, Action>} */
const WHILE_PENDING = new Map([
  ['undo-deletion', [t('Undo deletion'), keepAccount, t('The deletion was undone.')]],
  ['clear-profile', [t('Clear profile'), clearProfile, t('Profile cleared')]],
  ['erase-now', [t('Erase now'), eraseAccount, t('Account deleted')]],
]);

/** Returns what an administrator can do to this person: a label, a function, and the words for its success. @param {Member} user */
function actionsFor(user) {
  const { standing = '', hasPassword, membershipEnded } = user;
  const isMember = !(standing in STANDINGS);
  const isAdministrator = standing === 'ADMINISTRATOR';
  const isActive = hasPassword && (isMember || isAdministrator);
  const isSuspended = standing === 'SUSPENDED' && !membershipEnded;
  /** @type {Record<string, Action | false | undefined>} */
  const actions = {
    staff: isActive && [staffLabel(user), switchStaff, t('The role was changed.')],
    approve: standing === 'WAITING' && [
      t('Approve'),
      user => setStanding(user, 'MEMBER').then(() => true),
      t('Approved'),
    ],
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

/** @param {string} name @param {boolean} isReported */
async function manage(name, isReported) {
  const user = await call('GET', path`/v1/users/${name}`);
  const actions = user.deletionPending ? WHILE_PENDING : actionsFor(user);
  meet([user]);
  /** @param {string} value @param {string} [look] */
  const button = (value, look) => h('button', { value, class: look, 'data-action': value }, actions.get(value)?.[0]);
  const ordinary = [...actions.keys()].filter(value => !DESTRUCTIVE.includes(value)).map(value => button(value));
  const destructive = DESTRUCTIVE.filter(value => actions.has(value)).map(value => button(value, 'danger'));
  const { closed } = openDialog(
    t('Manage {name}', { name: displayName(name) }),
    h('h2', {}, rich('Manage {name}', { name: nameLabel(name) })),
    !user.hasPassword
      ? h('p', { class: 'muted' }, t('A name without a password can’t be suspended, or be an administrator.'))
      : '',
    h(
      'form',
      { method: 'dialog', class: 'menu' },
      !isReported && ordinary,
      destructive.length > 0 &&
        h('fieldset', { class: 'menu destructive' }, h('legend', {}, t('Restrict or delete')), destructive),
      isReported && ordinary,
      h('button', { value: '', class: 'link' }, t('Cancel')),
    ),
  );
  const [, act, success] = actions.get(await closed) ?? [];
  if ((await act?.(user)) && success) {
    say(act === removeAccount && user.deletionPending ? t('Deletion pending') : success);
    return user;
  }
}

/**
 * Offers all that an administrator can do to a person. Administrators can only mark themselves as staff.
 *
 * @param {string} name
 * @param {(user: Member) => void} changed gets the person after a change
 * @param {boolean} [isReported] puts the sanctions first
 */
export async function managePerson(name, changed, isReported = false) {
  const user = await manage(name, isReported).catch(error => say(error.message));
  if (user) {
    tell('outdated');
    changed(user);
  }
}

/**
 * Creates a button for {@link managePerson}.
 *
 * @param {string} name
 * @param {(user: Member) => void} changed
 * @param {{label?: (Node | string)[], look?: string, isReported?: boolean}} [options] a label must name the person
 */
export function manageButton(name, changed, { label, look = '', isReported } = {}) {
  const attributes = {
    class: `for-administrators ${look}`,
    'data-manage': name,
    onclick: () => managePerson(name, changed, isReported),
  };
  // Voice control needs the visible text within the accessible name, in every language.
  const content = label ?? [t('Manage'), h('span', { class: 'unseen' }, ' ', nameLabel(name))];
  return h('button', attributes, content);
}

/** Creates a tag for any standing but that of a plain member. @param {Member} user */
export function standingTag({ standing = '', membershipEnded, deletionPending }) {
  if (deletionPending) {
    return h('span', { class: 'tag', 'data-standing': 'PENDING' }, t('Deletion pending'));
  }
  return membershipEnded
    ? h('span', { class: 'tag', 'data-standing': 'FORMER' }, t('Membership ended'))
    : standing in STANDINGS && h('span', { class: 'tag', 'data-standing': standing }, STANDINGS[standing]);
}
