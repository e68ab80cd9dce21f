/** The dialogs that act on several members. Each change is a call of its own, with its own entry in the audit log. */
import { t } from '../../i18n/translate.js';
import { removeMember, setMember } from '../../store/groups.js';
import { Refused } from '../../transport/call.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { choice, field, wrong } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { badges, nameLabel } from '../../widgets/person.js';
import { eraseNowFields, requireTyped, sendDeletion, undoDeletion } from '../retention/pending.js';
import { endMembership, restoreMembership, setStaff, stateOf } from '../standing/changes.js';
import { isStateChanged } from '../standing/dialogs.js';
import { lossNotice, standingTag } from '../standing/labels.js';
import { deletionEffect, endingEffect, waysBack, withdrawChosen } from './manage.js';
import { findMembers, isOrdinary } from './roster.js';

/** @typedef {import('../standing/changes.js').Member} Member */
/** @typedef {import('../../store/groups.js').Group} Group */
/** @typedef {Record<string, string>} Values */

const PROBLEMS_SHOWN_MAX = 5;

/**
 * Lists people in a dialog. `apply` changes one after the other, and stops when the dialog closes. Those for whom it
 * fails stay in the list for the next attempt, unless they are no longer in the state that the list shows.
 *
 * @param {Member[]} users
 */
function batch(users) {
  const rows = new Map(
    users.map(user => [user, h('li', {}, nameLabel(user.name), badges(user.name), ' ', standingTag(user))]),
  );
  /** @type {Member[]} */
  const done = [];
  const element = h('ul', { class: 'batch', tabindex: '0', 'aria-label': t('Members') }, [...rows.values()]);
  /** @param {(user: Member) => Promise<unknown>} change */
  async function apply(change) {
    const problems = [];
    for (const [user, row] of rows) {
      if (!element.isConnected) {
        throw new DOMException('The dialog was closed.', 'AbortError');
      }
      try {
        await change(user);
        done.push(user);
      } catch (error) {
        if (!(error instanceof Refused)) {
          throw error;
        }
        problems.push(t('Couldn’t change {name}: {reason}', { name: user.name, reason: error.message }));
        if (!isStateChanged(error)) {
          continue;
        }
      }
      rows.delete(user);
      row.remove();
    }
    if (problems.length) {
      throw new Error(problems.slice(0, PROBLEMS_SHOWN_MAX).join('\n'));
    }
  }
  return { element, apply, done };
}

/**
 * @typedef {object} Action
 * @property {string} label
 * @property {(users: Member[]) => Promise<unknown[]> | unknown[]} [fields]
 * @property {(values: Values, users: Member[]) => unknown} [prepare] runs before the first change
 * @property {(user: Member, values: Values, isOpen: () => boolean) => Promise<unknown>} change
 * @property {string} [look]
 */

/** Returns what the reader types to erase these accounts at once. @param {Member[]} users */
const nameOrCount = users => (users.length === 1 ? users[0].name : String(users.length));

/** @type {Action} */
const DELETION = {
  label: t('Delete accounts'),
  fields: users => [...deletionEffect(users), ...eraseNowFields(nameOrCount(users))],
  prepare: (values, users) => values.now && requireTyped(values, nameOrCount(users)),
  change: (user, { now }, isOpen) =>
    sendDeletion(user, { now, ifPending: user.deletionPending, ifState: stateOf(user) }, isOpen),
};

/** @type {Action} */
const ENDING = {
  label: t('End membership'),
  fields: async users => [endingEffect(), lossNotice(users), await waysBack()],
  prepare: withdrawChosen,
  change: endMembership,
};

/** @type {Action} */
const RESTORATION = {
  label: t('Restore membership'),
  look: 'primary',
  fields: () => [t('They can sign in and post again.')],
  change: restoreMembership,
};

/** The actions for accounts whose deletion is pending. @type {Record<string, Action>} */
export const PENDING_ACTIONS = {
  'undo-deletions': { label: t('Undo deletion'), look: 'primary', change: undoDeletion },
  'remove-accounts': DELETION,
};

/** @param {Group[]} groups @returns {Action} */
const addition = groups => ({
  label: t('Add to group'),
  look: 'primary',
  fields: () => {
    const options = groups.map(group => h('option', { value: group.name }, fullName(group)));
    const select = h('select', { name: 'group' }, h('option', { value: '' }, t('Choose…')), options);
    return [field(t('Add to group'), select, t('The managers are notified of everyone you add.'))];
  },
  prepare: ({ group }) => {
    if (!group) {
      throw wrong('group', t('This can’t be empty.'));
    }
  },
  change: (user, { group }) => setMember(group, user.name),
});

/**
 * Returns the actions for a selection, by their names.
 *
 * @param {Member[]} users
 * @param {Group[]} groups
 * @param {Group} [shown] the group by which the list is filtered
 * @returns {Record<string, Action>}
 */
export const bulkActions = (users, groups, shown) => ({
  ...(users.every(user => user.membershipEnded)
    ? { 'restore-memberships': RESTORATION }
    : { 'end-memberships': ENDING }),
  ...(groups.length > 0 && { 'add-to-group': addition(groups) }),
  ...(shown && {
    'remove-from-group': {
      label: t('Remove from group'),
      fields: () => [h('p', {}, h('bdi', {}, fullName(shown)))],
      change: user => removeMember(shown.name, user.name),
    },
  }),
  'make-staff': { label: t('Mark as staff'), look: 'primary', change: user => setStaff(user, true) },
  'remove-accounts': DELETION,
});

/** Asks, and then applies an action. Returns whether it has reached anybody. @param {Action} action @param {Member[]} users */
export async function confirmFor({ label, fields, prepare, change, look }, users) {
  const people = batch(users);
  let hasBegun = false;
  const content = [
    h('strong', {}, t('Selected: {count}', { count: users.length })),
    people.element,
    ...((await fields?.(users)) ?? []),
  ];
  const run = async (/** @type {Values} */ values, /** @type {() => boolean} */ isOpen) => {
    await prepare?.(values, users);
    hasBegun = true;
    await people.apply(user => change(user, values, isOpen));
  };
  if (await ask(label, content, label, run, look)) {
    say(t('Accounts changed: {count}', { count: people.done.length }));
  }
  return hasBegun;
}

/**
 * Creates the part of "Delete group" that lists who is in no other group, and offers to end their membership. Returns
 * null if there is nobody.
 *
 * @param {string} group
 */
export async function leaversOf(group) {
  const found = await findMembers({ group, noOtherGroup: true }, isOrdinary);
  if (!found.users.length) {
    return null;
  }
  const people = batch(found.users);
  const count = found.users.length;
  return {
    element: h(
      'fieldset',
      { class: 'stacked caution' },
      h('legend', {}, t('In no other group: {count}', { count })),
      people.element,
      found.hasMore && h('p', {}, t('These are only the first {count}.', { count })),
      choice(
        { type: 'checkbox', name: 'endMemberships' },
        t('Also end their membership'),
        h('small', {}, t('Otherwise they still read announcements and posts to everyone.')),
      ),
      h('small', {}, t('Undoing the deletion won’t restore these memberships. You can restore them under Members.')),
    ),
    /** @param {Values} values */
    apply: values => values.endMemberships && people.apply(endMembership),
  };
}
