/** Keeps the address to which this tab returns after single sign-on. Neither hosts nor the provider see it. */
import { recall, remember } from '../storage.js';

const KEY = 'sign-on.destination';

/** @param {string} address */
export const setDestination = address => remember(KEY, address, 'sessionStorage');

/** Returns the address as a URL of this site, and forgets it. The default is the home timeline. */
export function takeDestination() {
  const address = recall(KEY, 'sessionStorage') ?? '/';
  remember(KEY, null, 'sessionStorage');
  return location.origin + address; // alone, a path such as //example.org would name another site
}
