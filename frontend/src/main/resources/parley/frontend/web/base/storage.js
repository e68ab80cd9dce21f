/** Stores small values in the browser. The page works without them if storage is forbidden or full. */

export function recall(key, storage = 'localStorage') {
  try {
    return JSON.parse(window[storage].getItem(`parley.${key}`));
  } catch {
    return null;
  }
}

/** Stores a value, or deletes it if it is undefined or null. Returns whether the browser accepted it. */
export function remember(key, value, storage = 'localStorage') {
  try {
    if (value === undefined || value === null) {
      window[storage].removeItem(`parley.${key}`);
    } else {
      window[storage].setItem(`parley.${key}`, JSON.stringify(value));
    }
    return true;
  } catch {
    return false;
  }
}

/** Returns the keys that begin with a prefix. */
export function keys(prefix, storage = 'localStorage') {
  try {
    return Object.keys(window[storage])
      .filter(key => key.startsWith(`parley.${prefix}`))
      .map(key => key.slice(7));
  } catch {
    return [];
  }
}

/** Calls the listener when another tab changes such a value. */
export function onElsewhere(prefix, listener) {
  addEventListener('storage', event => {
    if (event.key?.startsWith(`parley.${prefix}`)) {
      listener(event.newValue && JSON.parse(event.newValue), event.key.slice(7));
    }
  });
}

/** Sends a value to the other tabs, and leaves nothing behind. They hear it, and then null. */
export function tellTabs(key, value) {
  remember(key, value);
  remember(key, null);
}

/** The key of the address to which this tab returns after single sign-on. */
export const DESTINATION = 'sign-on.destination';

/** @param {string} address */
export const setDestination = address => remember(DESTINATION, address, 'sessionStorage');
