/** Stores the signed-in user, for all tabs of this browser. */
import { tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { onElsewhere, recall, remember } from '../base/storage.js';

const KEPT_MS = 7 * 24 * 60 * 60_000;

let session = recall('session');

/** Returns the name of the signed-in user, or undefined. */
export const me = () => session?.name;

/** Returns whether others can read this page's connection, and the operator does not accept that. The host has written it into the page. */
export const isExposed = () => document.documentElement.dataset.takesPasswords === 'false';

/** Returns the access token, unless the connection would expose it. Users without a password have none. */
export const token = () => (isExposed() ? undefined : session?.token);

/** Returns whether the user has signed up in this browser, and has not been welcomed yet. */
export const isNewcomer = () => Boolean(me() && recall(`newcomer.${me()}`));

/** @param {boolean} value */
export const setNewcomer = value => remember(`newcomer.${me()}`, value || null);

let renewal = Promise.resolve();

/** Replaces or ends the token by `work`, a promise. Until it settles, an error about the old token signs nobody out. */
export function renewing(work) {
  renewal = work.catch(() => {}); // the caller gets the error
  return work;
}

/** Returns whether the user is signed out, now that this token has ended. A new token may have replaced it. */
export async function hasEnded(used) {
  await renewal;
  return used === token();
}

function changeSession(next) {
  session = next;
  remember('session', session);
  tell('session');
  changed();
}

/** Signs a user in, or out if there is no name. */
export const setSession = (name, token) => changeSession(name ? { name, token } : null);

/** Signs out a user who has not asked for it. That user stays the {@link keeper} for a while. */
export const expireSession = () => changeSession({ keptFor: me(), keptUntil: Date.now() + KEPT_MS });

/** Returns the only user whose private data this browser may keep, or undefined. */
export const keeper = () => me() ?? (session?.keptUntil > Date.now() ? session.keptFor : undefined);

/** Gives the signed-in user another token. This tab keeps its views. */
export function replaceToken(token) {
  session = { ...session, token };
  remember('session', session);
}

onElsewhere('session', value => {
  session = value;
  tell('session');
  changed();
});
