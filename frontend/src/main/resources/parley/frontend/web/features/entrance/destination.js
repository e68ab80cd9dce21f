/** Reads the address to which this tab returns after single sign-on. Neither hosts nor the provider see it. */
import { DESTINATION, recall, remember } from '../../base/storage.js';

/** Returns the address as a URL of this site, and forgets it. The default is the home timeline. */
export function takeDestination() {
  const address = recall(DESTINATION, 'sessionStorage') ?? '/';
  remember(DESTINATION, null, 'sessionStorage');
  return location.origin + address; // alone, a path such as //example.org would name another site
}
