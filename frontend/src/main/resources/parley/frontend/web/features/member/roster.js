/** Lists the members with their groups, for administrators. */
import { t } from '../../i18n/translate.js';
import { learnMembers } from '../../store/people.js';
import { call, query } from '../../transport/call.js';
import { stateOf } from '../standing/changes.js';

/** @typedef {import('../standing/changes.js').Member} Member */
/** @typedef {{q?: string, standing?: string, group?: string, noOtherGroup?: boolean}} Filter */

const SELECTION_MAX = 1_000;

/**
 * The values of a filter's `standing`. Hosts select by the `standing` in here, and the page by the `state`.
 *
 * @type {Map<string | undefined, {label: string, standing?: string, state?: string}>}
 */
export const KINDS = new Map();
KINDS.set('STAFF', { label: t('Staff') })
  .set('ADMINISTRATOR', { label: t('Administrators'), standing: 'ADMINISTRATOR', state: 'ADMINISTRATOR' })
  .set('SUSPENDED', { label: t('filter|Suspended'), standing: 'SUSPENDED', state: 'SUSPENDED' })
  .set('PENDING', { label: t('Deletion pending'), standing: 'SUSPENDED', state: 'DELETION_PENDING' })
  .set('FORMER', { label: t('Former members'), standing: 'SUSPENDED', state: 'FORMER_MEMBER' });

/**
 * Returns whether an action on a whole class includes this person. Its teacher stays at the school, and ending the
 * membership of a suspended person would allow a download.
 *
 * @param {Member} user
 */
export const isOrdinary = user => !user.staff && !user.standing;

/**
 * Loads one page. It has former members and pending deletions only if the filter asks for them, or for a name.
 *
 * @param {Filter} filter
 * @param {string} [pageToken]
 * @returns {Promise<{items: Member[], next?: string}>}
 */
export async function loadMembers({ q, standing, group, noOtherGroup }, pageToken) {
  const kind = KINDS.get(standing);
  const filter = { query: q, standing: kind?.standing, withGroups: true, group, noOtherGroup };
  /** @type {{users?: Member[], nextPageToken?: string}} */
  const page = await call('GET', `/v1/users${query({ ...filter, pageSize: 200, pageToken })}`);
  const items = (page.users ?? []).filter(user =>
    kind
      ? kind.state
        ? stateOf(user) === kind.state
        : user.staff
      : q || !(user.membershipEnded || user.deletionPending),
  );
  learnMembers(page, items);
  return { items, next: page.nextPageToken };
}

/**
 * Loads the first 1,000 members who match.
 *
 * @param {Filter} filter
 * @param {(user: Member) => boolean} isWanted
 */
export async function findMembers(filter, isWanted) {
  const found = [];
  let token;
  do {
    const page = await loadMembers(filter, token);
    found.push(...page.items.filter(isWanted));
    token = page.next;
  } while (token && found.length <= SELECTION_MAX);
  return { users: found.slice(0, SELECTION_MAX), hasMore: found.length > SELECTION_MAX };
}
