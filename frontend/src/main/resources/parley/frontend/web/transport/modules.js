/**
 * Loads the page's modules on demand. Scripts come only from the page's own host, which may die or be upgraded. So the
 * page fetches all of them in the background once somebody uses it.
 *
 * If that host fails first, the page reopens at another one. At another address, the member must sign in again.
 */
import { t } from '../i18n/translate.js';
import { cluster } from './call.js';
import { fileAddress } from './hosts.js';

const PROBE_MS = 3_000;

/** @type {(() => Promise<unknown>)[]} */
const importers = [];

/** A module did not load. Browsers remember that until the page is loaded again: see {@link restart}. */
export class LoadError extends Error {}

/**
 * Declares a module that loads when it is first needed, and returns the function that loads it.
 *
 * @template T
 * @param {() => Promise<T>} importer
 * @returns {() => Promise<T>}
 */
export function onDemand(importer) {
  importers.push(importer);
  return () =>
    importer().catch(cause => {
      throw new LoadError(t('Can’t reach Parley right now. Please try again.'), { cause });
    });
}

/** Loads all declared modules, and those that they declare. A failure is reported when a view needs its module. */
export async function loadAll() {
  for (let count = 0; count < importers.length;) {
    count = importers.length;
    await Promise.allSettled(importers.map(importer => importer()));
  }
}

/** Loads the current address again, from another host if the page's own is down. Rejects if no host answers. */
export async function restart() {
  await cluster(); // switches to a host that answers
  const own = await fetch('/livez', { signal: AbortSignal.timeout(PROBE_MS) }).catch(() => undefined);
  if (own?.ok) {
    location.reload();
  } else {
    location.replace(fileAddress(location.pathname + location.search));
  }
}

/** Downloads a data file of the page from its own host. @param {string} file @param {number} timeoutMs */
export async function ownJson(file, timeoutMs) {
  const response = await fetch(location.origin + file, { signal: AbortSignal.timeout(timeoutMs) });
  if (!response.ok) {
    throw new Error(`${response.url} has status ${response.status}`);
  }
  return response.json();
}
