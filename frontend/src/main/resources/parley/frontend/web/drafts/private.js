/**
 * Stores what only its author may read, such as unsent messages and group posts. A sign-out deletes it. After an expired
 * session it waits for its author, until somebody else signs in or a week has passed.
 */
import { hear } from '../base/events.js';
import { keys, remember } from '../base/storage.js';
import { keeper, me } from '../transport/session.js';

/** All keys of such values begin with this. */
export const PRIVATE = 'private.';

const SWEEP_MS = 60 * 60_000;

/** Returns the key for a value of a user. Usernames have no spaces. @param {string} name */
export const privateKey = (name, user = me()) => `${PRIVATE}${user} ${name}`;

/** Returns whether a key is private, and this browser must not keep its value. @param {string} key */
export const isForeign = key => key.startsWith(PRIVATE) && !(keeper() && key.startsWith(privateKey('', keeper())));

/**
 * Stores a value as `remember` does, unless its user has signed out. An upload or a call may end after that.
 *
 * @param {string} key
 * @param {unknown} value
 * @param {string} [storage]
 */
export const rememberOwn = (key, value, storage) => remember(key, isForeign(key) ? null : value, storage);

function dropForeign() {
  for (const storage of ['localStorage', 'sessionStorage']) {
    for (const key of keys(PRIVATE, storage).filter(isForeign)) {
      remember(key, null, storage);
    }
  }
}

hear({ session: dropForeign });
setInterval(dropForeign, SWEEP_MS);
dropForeign();
