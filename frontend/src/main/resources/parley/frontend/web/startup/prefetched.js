/** Holds the responses that `boot.js` has requested, for all modules that build the first view. */

/** @type {{token?: string, bodies: Map<string, Promise<string | undefined>>} | undefined} */
const prefetch = Reflect.get(globalThis, 'parleyPrefetch');

/**
 * Returns the promise of a path's body, if it was requested with this token. A failed request has no body.
 *
 * @param {string} path
 * @param {string} [token]
 */
export const prefetched = (path, token) => (prefetch?.token === token ? prefetch?.bodies.get(path) : undefined);

/** Forgets the responses, because they may be outdated. */
export const dropPrefetched = () => prefetch?.bodies.clear();
