/** Decides whom a typed recipient means. A private message must never go to a guess. */
import { rich } from '../../i18n/translate.js';
import { meet } from '../../store/people.js';
import { call, query, Refused } from '../../transport/call.js';
import { isCut } from '../../transport/hosts.js';
import { me } from '../../transport/session.js';
import { nameLabel } from '../../widgets/person.js';
import { bestFirst, QUICKLY, searchUsers, wordsOf } from './matches.js';

/**
 * Has a name, a problem, or both.
 *
 * @typedef {object} Resolution
 * @property {string} [name] the username
 * @property {(string | Node)[]} [problem] why the message cannot go there
 * @property {string[]} [candidates] usernames among which the writer must choose
 */

const CANDIDATES_MAX = 6;
const USERNAME = /^[\w.-]+$/;

/** @param {import('./matches.js').User} found @returns {Resolution} */
function checked(found) {
  meet([found]);
  const { name } = found;
  const values = { user: nameLabel(name) };
  const problem = found.blockedByViewer
    ? rich('You’ve blocked {user}.', values)
    : found.hasPassword
      ? undefined
      : rich(
          '{user} has no password, so anybody could read this. Ask an administrator for a link that sets one.',
          values,
        );
  return { name, problem };
}

/** @param {string} typed @param {boolean} isUsername @returns {Promise<Resolution>} */
async function lookUp(typed, isUsername) {
  if (USERNAME.test(typed)) {
    const { users } = await call('GET', `/v1/users:batchGet${query({ names: typed, viewer: me() })}`, QUICKLY);
    if (users?.length) {
      return checked(users[0]);
    }
  }
  const { users, hasMore } = isUsername ? { users: [], hasMore: false } : await searchUsers(typed, 100);
  const others = users.filter(user => user.name !== me());
  if (!others.length) {
    return { problem: rich('There’s no account named {name}.', { name: typed }) };
  }
  const words = wordsOf(others[0].displayName ?? '');
  if (users.length === 1 && !hasMore && wordsOf(typed).every(word => words.includes(word))) {
    return checked(others[0]);
  }
  const names = others.map(user => user.name);
  return {
    problem: rich('Who do you mean by “{name}”?', { name: typed }),
    candidates: bestFirst(names, typed).slice(0, CANDIDATES_MAX),
  };
}

/**
 * Accepts a username, or whole words of a display name that match nobody else. Without a connection it accepts whatever
 * can be a username, so that the message can wait in the outbox. Never rejects.
 *
 * @param {string} typed
 * @param {boolean} isUsername true if it comes from a link or a list, so that no display name may stand in for it
 * @returns {Promise<Resolution>}
 */
export async function resolveName(typed, isUsername) {
  const unchecked = USERNAME.test(typed)
    ? { name: typed }
    : { problem: rich('Couldn’t look up “{name}” without a connection. Enter the username instead.', { name: typed }) };
  return isCut()
    ? unchecked
    : lookUp(typed, isUsername).catch(error => (error instanceof Refused ? { problem: [error.message] } : unchecked));
}
