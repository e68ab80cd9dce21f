/** Reads and changes a person's standing and staff role. Each change names the state that the page has shown. */
import { learnMembers } from '../../store/people.js';
import { isInWindow, keepFresh } from '../../store/scheduler.js';
import { call, path, query } from '../../transport/call.js';

/** @typedef {import('../../store/people.js').Person} Member `isRemoved` marks an account that no longer exists */

const NAMES_PER_CALL = 100;

/** Returns the User.State of parley.proto. @param {Member} user @returns {string} */
export function stateOf({ standing = 'MEMBER', membershipEnded, deletionPending, wasMember }) {
  if (standing === 'WAITING') {
    return wasMember ? 'WAITING_MEMBER' : 'APPLICANT';
  }
  return deletionPending ? 'DELETION_PENDING' : membershipEnded ? 'FORMER_MEMBER' : standing;
}

/** Loads the present state of people. It names no viewer, so that no block hides one. @param {string[]} names */
export async function reloadMembers(names) {
  for (const wanted = [...new Set(names)]; wanted.length;) {
    const part = wanted.splice(0, NAMES_PER_CALL);
    /** @type {{users?: Member[]}} */
    const response = await call('GET', `/v1/users:batchGet${query({ names: part })}`);
    const present = part.map(name => response.users?.find(user => user.name === name) ?? { name, isRemoved: true });
    learnMembers(response, present);
  }
}

/** Keeps the people up to date whose rows, marked with `data-member`, are on the screen. @param {Element} list */
export const keepMembersFresh = list =>
  keepFresh(list, () => {
    const seen = [...list.querySelectorAll('[data-member]')].filter(row => isInWindow(row, innerHeight));
    return reloadMembers(seen.map(row => row.getAttribute('data-member') ?? ''));
  });

/** @param {Member} shown @param {string} standing @param {{rule?: number, membershipEnded?: boolean}} [more] */
export const setStanding = (shown, standing, more) =>
  call('PUT', path`/v1/users/${shown.name}/standing`, {
    body: { standing, ...more, ifState: stateOf(shown), ifStaff: Boolean(shown.staff) },
  });

/** @param {Member} shown */
export const endMembership = shown => setStanding(shown, 'SUSPENDED', { membershipEnded: true });

/** It never ends a suspension. @param {{name: string}} user */
export const restoreMembership = ({ name }) => setStanding({ name, membershipEnded: true }, 'MEMBER');

/** @param {Member} shown @param {boolean} staff */
export const setStaff = (shown, staff) =>
  call('PUT', path`/v1/users/${shown.name}/staff`, { body: { staff, ifState: stateOf(shown) } });
