/** The dialogs that act on several members. Each change is a call of its own, with its own entry in the audit log. */
import { t } from '../../i18n/translate.js';
import { refreshCommunity } from '../../store/community.js';
import { call, path, query, Refused } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { choice, field, wrong } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { nameLabel } from '../../widgets/person.js';
import { eraseNowFields, requireTyped, sendDeletion, undoDeletion } from '../retention/pending.js';
import { endMembership, setStaff } from '../standing/changes.js';
import { deletionEffect, endingEffect, standingTag, waysBack, withdrawChosen } from './manage.js';
import { findMembers, isOrdinary } from './roster.js';

/** @typedef {import('./roster.js').Member} Member */
/** @typedef {import('../../store/groups.js').Group} Group */
/** @typedef {Record<string, string>} Values */

const PROBLEMS_SHOWN_MAX = 5;

/**
 * Lists people in a dialog. `apply` changes one after the other, and stops when the dialog closes. Those for whom it
 * fails stay in the list for the next attempt.
 *
 * @param {Member[]} users
 */
function batch(users) {
  const rows = new Map(users.map(user => [user, h('li', {}, nameLabel(user.name), ' ', standingTag(user))]));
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
        rows.delete(user);
        row.remove();
      } catch (error) {
        if (!(error instanceof Refused)) {
          throw error;
        }
        problems.push(t('Couldn’t change {name}: {reason}', { name: user.name, reason: error.message }));
      }
    }
    refreshCommunity();
    if (problems.length) {
      throw new Error(problems.slice(0, PROBLEMS_SHOWN_MAX).join('\n'));
    }
  }
  return { element, apply };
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
  change: (user, { now }, isOpen) => sendDeletion(user, { now, ifPending: user.deletionPending || undefined }, isOpen),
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
  change: (user, { group }) =>
    call('PUT', path`/v1/groups/${group}/members/${user.name}`, { body: { user: me() }, limited: true }),
});

/**
 * Returns the actions for a selection, by their names.
 *
 * @param {Group[]} groups
 * @param {Group} [shown] the group by which the list is filtered
 * @returns {Record<string, Action>}
 */
export const bulkActions = (groups, shown) => ({
  'end-memberships': {
    label: t('End membership'),
    fields: async () => [endingEffect(), await waysBack()],
    prepare: withdrawChosen,
    change: endMembership,
  },
  ...(groups.length > 0 && { 'add-to-group': addition(groups) }),
  ...(shown && {
    'remove-from-group': {
      label: t('Remove from group'),
      fields: () => [h('p', {}, h('bdi', {}, fullName(shown)))],
      change: user => call('DELETE', path`/v1/groups/${shown.name}/members/${user.name}` + query({ user: me() })),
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
  const act = async (/** @type {Values} */ values, /** @type {() => boolean} */ isOpen) => {
    await prepare?.(values, users);
    hasBegun = true;
    await people.apply(user => change(user, values, isOpen));
  };
  if (await ask(label, content, label, act, look)) {
    say(t('Accounts changed: {count}', { count: users.length }));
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
    ),
    /** @param {Values} values */
    apply: values => values.endMemberships && people.apply(endMembership),
  };
}
