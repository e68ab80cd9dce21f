/** Matches rows with accounts, and imports them through the ordinary calls. Importing a row twice changes nothing. */
import { t } from '../../i18n/translate.js';
import { changePerson, knownOf, relationshipSubject, setBlocked, setFollowing, setMuted } from '../../store/people.js';
import { call, path, query, Refused } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { createList, listAddress, loadLists } from '../lists/dialogs.js';

/**
 * @typedef {import('../../base/csv.js').Kind} Kind
 * @typedef {import('../../base/csv.js').Row} Row
 * @typedef {{id: string, name: string}} User
 * @typedef {Row & {user: User}} Match
 * @typedef {Row & {reason: string}} Skipped
 */

/** Keeps the URL below the 8 KB that proxies accept. */
const NAMES_PER_CALL = 100;
const NAME_LENGTH_MAX = Number(document.documentElement.dataset.nameBytesMax ?? 64);

/** Returns the users by their names in lower case. @param {Row[]} rows */
async function findUsers(rows) {
  const names = [...new Set(rows.flatMap(({ name }) => (name && name.length <= NAME_LENGTH_MAX ? name : [])))];
  /** @type {Map<string, User>} */
  const found = new Map();
  while (names.length) {
    const batch = query({ names: names.splice(0, NAMES_PER_CALL) });
    for (const user of (await call('GET', `/v1/users:batchGet${batch}`)).users ?? []) {
      found.set(user.name.toLowerCase(), user);
    }
  }
  return found;
}

/** Matches by username alone, because a community that moves gets a new domain. @param {Row[]} rows @param {Kind} kind */
export async function matchRows(rows, kind) {
  const users = await findUsers(rows);
  /** @type {Match[]} */
  const matches = [];
  /** @type {Skipped[]} */
  const skipped = [];
  for (const row of rows) {
    const user = users.get(row.name?.toLowerCase() ?? '');
    if (!row.name) {
      skipped.push({ ...row, reason: t('This row has no address such as name@example.org.') });
    } else if (!user) {
      skipped.push({ ...row, reason: t('No account with this username was found here.') });
    } else if (kind === 'lists' && !row.list) {
      skipped.push({ ...row, reason: t('The name of the list is missing.') });
    } else if (kind !== 'lists' && user.name === me()) {
      skipped.push({ ...row, reason: t('This is your own account.') });
    } else {
      matches.push({ ...row, user });
    }
  }
  return { matches, skipped };
}

/** The result says whether a row waits for approval. @param {Kind} kind @returns {Promise<(match: Match) => Promise<boolean>>} */
async function rowImporter(kind) {
  const lists = new Map((kind === 'lists' ? await loadLists() : []).map(({ title, id }) => [title.normalize(), id]));
  return async ({ user, list, notify, hideBoosts, keepNotifications }) => {
    if (list && !lists.has(list)) {
      lists.set(list, (await createList({ title: list })).id);
    }
    if (kind === 'mutes') {
      await setMuted(user.name, true, keepNotifications);
    } else if (kind === 'blocks') {
      await setBlocked(user.name, true);
    } else if (user.name !== me()) {
      await setFollowing(user.name, true);
    }
    const waits = ['follows', 'lists'].includes(kind) && Boolean(knownOf(user.name).requestedByViewer);
    const body = { hideBoosts: hideBoosts || undefined, notify: (!waits && notify) || undefined };
    if (body.hideBoosts || body.notify) {
      const relationship = await call('PATCH', path`/v1/users/${me()}/relationships/${user.name}`, {
        body,
        subject: relationshipSubject(user.name),
      });
      changePerson(user.name, { relationship });
    }
    const id = lists.get(list);
    if (id && !waits) {
      await call('PATCH', listAddress(id), { body: { addMemberIds: [user.id] } });
    }
    return waits;
  };
}

/**
 * Imports one row at a time, and returns those that failed. Skips the rest once no host answers or the session ends.
 *
 * @param {Match[]} matches
 * @param {Kind} kind
 * @param {(done: number) => boolean} proceed called before each row; false cancels the rest
 */
export async function importRows(matches, kind, proceed) {
  const importRow = await rowImporter(kind);
  /** @type {Skipped[]} */
  const failed = [];
  /** @param {number} from @param {string} reason */
  const stopAt = (from, reason) => failed.concat(matches.slice(from).map(match => ({ ...match, reason })));
  for (const [i, match] of matches.entries()) {
    if (!proceed(i)) {
      return stopAt(i, t('You canceled the import.'));
    }
    try {
      if (await importRow(match)) {
        failed.push({ ...match, reason: t('Your follow request is waiting for approval.') });
      }
    } catch (error) {
      const { message, status } = /** @type {Error & {status?: number}} */ (error);
      if (!(error instanceof Refused) || status === 401) {
        return stopAt(i, message);
      }
      failed.push({ ...match, reason: message });
    }
  }
  return failed;
}
