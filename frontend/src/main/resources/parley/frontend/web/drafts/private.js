/** Stores unsent messages and group posts. They belong to the signed-in user, and leave the browser with this user. */
import { hear } from '../base/events.js';
import { keys, remember } from '../base/storage.js';
import { me } from '../transport/session.js';

/** All keys of such values begin with this. */
export const PRIVATE = 'private.';

/** Returns the key for a value of the signed-in user. */
export const privateKey = name => `${PRIVATE}${me()} ${name}`; // names have no spaces

/** Returns whether a key is private, and belongs to somebody who is not signed in. */
export const isForeign = key => key.startsWith(PRIVATE) && !(me() && key.startsWith(privateKey('')));

/** Stores a value as `remember` does, unless its user has signed out. An upload or a call may end after that. */
export const rememberOwn = (key, value, storage) => remember(key, isForeign(key) ? null : value, storage);

function dropForeign() {
  for (const storage of ['localStorage', 'sessionStorage']) {
    keys(PRIVATE, storage)
      .filter(isForeign)
      .forEach(key => remember(key, null, storage));
  }
}

hear({ session: dropForeign });
dropForeign();
