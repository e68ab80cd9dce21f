/** Stores the signed-in user, for all tabs of this browser. */
import { tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { onElsewhere, recall, remember } from '../base/storage.js';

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

/** Signs a user in, or out if there is no name. */
export function setSession(name, token) {
  session = name ? { name, token } : null;
  remember('session', session);
  tell('session');
  changed();
}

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
