/** Lists the members with their groups, for administrators. */
import { t } from '../../i18n/translate.js';
import { meet } from '../../store/people.js';
import { call, pages, query } from '../../transport/call.js';

/**
 * A User of parley.proto.
 *
 * @typedef {object} Member
 * @property {string} name
 * @property {string} id
 * @property {string} [standing]
 * @property {boolean} [membershipEnded]
 * @property {boolean} [deletionPending]
 * @property {boolean} [wasMember]
 * @property {number} [postCount]
 * @property {boolean} [hasPassword]
 * @property {boolean} [hasSecondFactor]
 * @property {boolean} [singleSignOn]
 * @property {boolean} [staff]
 * @property {string[]} [groups]
 * @property {string} [createTime]
 * @property {boolean} [isRemoved] set by the page when it has deleted the account
 */
/** @typedef {{q?: string, standing?: string, group?: string, noOtherGroup?: boolean}} Filter */

const SELECTION_MAX = 1_000;

/** @param {Member} user */
const hasLeft = user => user.membershipEnded || user.deletionPending;

/**
 * The values of a filter's `standing`. Hosts select by the `standing` in here, and the page by `has`.
 *
 * @type {Map<string | undefined, {label: string, standing?: string, has: (user: Member) => unknown}>}
 */
export const KINDS = new Map();
KINDS.set('STAFF', { label: t('Staff'), has: user => user.staff })
  .set('ADMINISTRATOR', { label: t('Administrators'), standing: 'ADMINISTRATOR', has: () => true })
  .set('SUSPENDED', { label: t('filter|Suspended'), standing: 'SUSPENDED', has: user => !hasLeft(user) })
  .set('PENDING', { label: t('Deletion pending'), standing: 'SUSPENDED', has: user => user.deletionPending })
  .set('FORMER', { label: t('Former members'), standing: 'SUSPENDED', has: user => user.membershipEnded });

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
  const { users = [], nextPageToken } = await call('GET', `/v1/users${query({ ...filter, pageSize: 200, pageToken })}`);
  const items = users.filter(kind?.has ?? (user => q || !hasLeft(user)));
  meet(items);
  return { items, next: nextPageToken };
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

/** Loads all groups of the community, by name. */
export async function loadGroups() {
  /** @type {import('../../store/groups.js').Group[]} */
  const all = [];
  for await (const { groups = [] } of pages('/v1/groups')) {
    all.push(...groups);
  }
  return new Map(all.map(group => [group.name, group]));
}
