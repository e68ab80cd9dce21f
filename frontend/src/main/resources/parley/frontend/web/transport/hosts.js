/**
 * Chooses the host that the page talks to. The page learns all hosts' addresses in good times, and stores them. So it
 * needs no help when its own host does not answer.
 */
import { sleep } from '../base/async.js';
import { onDocument } from '../base/events.js';
import { changed } from '../base/follow.js';
import { recall, remember } from '../base/storage.js';
import { isUrl } from '../base/text.js';
import { isExposed } from './session.js';

/** A host that has not answered after this time counts as gone. */
export const ANSWER_MS = 8_000;
/** So does one that pauses a download or a stream for this long. */
export const SILENCE_MS = 15_000;
/** A host ends each call after this time, as in `HttpRequestCalls.java`. */
const DEADLINE_MS = 30_000;
/** An answer is late after this time. */
export const LATE_MS = 1_000;

/** @type {string[]} the origins of frontends. The first one is in use */
let bases = [...new Set([location.origin, ...(recall('hosts') ?? []).filter(mayFailOverTo)])];
/** The number of hosts. They may share one address, and then the browser chooses among them. */
let hosts = bases.length;
let failures = 0; // since the last answer of a host
/** @type {Map<string, number>} by host: how often something has arrived from it */
const arrivals = new Map();
/** @type {Map<string, Promise<string | undefined>>} by host: the running {@link checkHost} */
const checks = new Map();
/** @type {Set<(base: string) => void>} */
const goneListeners = new Set();

/** The running uploads. They can fill the link, so that a healthy host seems silent. */
export const uploads = { running: 0 };

/** @typedef {'connecting' | 'connected' | 'live' | 'reconnecting' | 'cut'} State live while a stream works; cut if no host answers */

/** @type {{state: State}} */
export const connection = { state: 'connecting' };

/** Returns whether posts must wait until a host can be reached. */
export const isCut = () => connection.state === 'reconnecting' || connection.state === 'cut';

/** @param {State} state */
export function setConnection(state) {
  if (state === 'live') {
    failures = 0;
  }
  if (state !== connection.state) {
    connection.state = state;
    changed();
  }
}

/** Notes that a host has answered a call. */
export function noteAnswer() {
  failures = 0;
  setConnection(connection.state === 'live' ? 'live' : 'connected');
}

/**
 * Returns whether another host may get what this page sends. A page on a host's own machine has passwords and tokens
 * even without HTTPS, and must not carry them to another machine.
 *
 * @param {string} base
 */
function mayFailOverTo(base) {
  const isProtected = /^(https:|http:\/\/(localhost|127(\.\d+){3}|\[::1\])(:|$))/.test(base);
  return isProtected || isExposed() || document.documentElement.dataset.takesPlaintext !== 'false';
}

/** Returns the host in use, or the one so many places after it. */
export const hostInUse = (skipped = 0) => bases[skipped % bases.length];

/** @param {string} base */
export function useHost(base) {
  bases = [...new Set([base, ...bases])];
}

/** Switches to the next host, unless another call has done so already. @param {string} base */
export function leaveHost(base) {
  if (base === bases[0]) {
    bases = [...bases.slice(1), base];
    noteFailures(++failures);
  }
}

/** Shows that so many attempts in a row have failed. @param {number} count */
export const noteFailures = count => setConnection(count < hosts && navigator.onLine ? 'reconnecting' : 'cut');

/** Notes that something has arrived from a host. @param {string} base */
export const noteLife = base => arrivals.set(base, (arrivals.get(base) ?? 0) + 1);

/** Returns a test for whether a host has shown a sign of life since now, or has an excuse. @param {string} base */
export function lifeOf(base) {
  const before = arrivals.get(base);
  const isExcused = uploads.running > 0;
  return () => isExcused || arrivals.get(base) !== before;
}

/**
 * Calls `act` whenever {@link checkHost} finds this host gone. Returns a function that ends this.
 *
 * @param {string} base
 * @param {() => void} act
 */
export function onGone(base, act) {
  const listener = (/** @type {string} */ gone) => gone === base && act();
  goneListeners.add(listener);
  return () => goneListeners.delete(listener);
}

/** Resolves with the host if its frontend runs, with or without a primary. @param {string} base @param {AbortSignal} signal */
async function probe(base, signal) {
  const response = await fetch(`${base}/livez`, { cache: 'no-store', signal });
  await response.text(); // frees the connection
  if (response.status >= 500) {
    throw new Error('A proxy cannot reach the host.');
  }
  noteLife(base);
  return base;
}

/**
 * Calls `keepAlive` as long as a host says that it can reach a primary, but only until the host's own deadline for a
 * call has passed. Returns a function that ends this.
 *
 * @param {string} base
 * @param {() => void} keepAlive
 */
export function whileReady(base, keepAlive) {
  const controller = new AbortController();
  const { signal } = controller;
  (async () => {
    for (let waitedMs = 0; waitedMs < DEADLINE_MS - ANSWER_MS && !signal.aborted; waitedMs += ANSWER_MS / 2) {
      await sleep(ANSWER_MS / 2);
      if (!signal.aborted && (await isReady(base, signal)) && !signal.aborted) {
        keepAlive();
      }
    }
  })();
  return () => controller.abort();
}

/** @param {string} base @param {AbortSignal} signal */
const isReady = (base, signal) =>
  fetch(`${base}/readyz`, { cache: 'no-store', signal })
    .then(response => response.text().then(() => response.ok))
    .catch(() => false);

/**
 * Resolves with the first host that answers, or with nothing. The second is asked only if the first fails or is late:
 * all tabs of a lost host check at once, and each probe costs a TLS handshake.
 *
 * @param {string[]} others
 * @param {AbortSignal} signal
 */
function probeInTurn([first, second], signal) {
  const answer = probe(first, signal);
  const spare = Promise.race([answer, sleep(LATE_MS)])
    .catch(() => undefined)
    .then(host => host ?? (second ? probe(second, signal) : answer));
  return Promise.any([answer, spare]).catch(() => undefined);
}

/**
 * Leaves a host that stays silent although another one has answered.
 *
 * @param {string} base
 * @param {Promise<string | undefined>} answering
 */
async function leaveIfSilent(base, answering) {
  const isAlive = lifeOf(base);
  const began = Date.now();
  const other = await answering;
  if (!other) {
    return;
  }
  const graceMs = Math.max(LATE_MS, Date.now() - began); // a slow link delays all hosts
  const due = Date.now() + graceMs;
  await sleep(graceMs);
  // The timers of a tab that was frozen can fire before it reads what has arrived meanwhile.
  const wasFrozen = Date.now() - due > LATE_MS / 2;
  if (!isAlive() && !wasFrozen) {
    if (base === bases[0]) {
      bases = [...new Set([other, ...bases.slice(1), base])];
    }
    for (const listener of goneListeners) {
      listener(base);
    }
  }
}

/**
 * Finds out whether a late host is gone, or the link or the cluster is slow. Resolves with another host as soon as one
 * answers, or with nothing. Example (`late-host.test.js`):
 *
 * 1. Host 1 is late, so the tab requests `/livez` from hosts 1 and 2.
 * 2. Host 2 answers after 0.1 s, so the link works. Otherwise host 3 is asked: two addresses may lead to one machine.
 * 3. After another second, nothing at all has arrived from host 1. The tab moves to host 2.
 *
 * @param {string} base
 * @returns {Promise<string | undefined>}
 */
export async function checkHost(base) {
  const others = bases.filter(other => other !== base);
  if (others.length && !checks.has(base)) {
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), ANSWER_MS);
    // A failed probe is only a missing sign of life.
    probe(base, controller.signal).catch(() => {});
    const answering = probeInTurn(others, controller.signal);
    checks.set(base, answering);
    answering.then(() => clearTimeout(timer));
    leaveIfSilent(base, answering).finally(() => {
      checks.delete(base);
      controller.abort();
    });
  }
  return checks.get(base);
}

/** Takes the hosts of GetCluster. @param {{webAddress?: string}[]} listed */
export function learnHosts(listed) {
  const learnt = listed
    .flatMap(({ webAddress }) => webAddress || [])
    .map(address => (/^https?:/.test(address) ? address : `${location.protocol}//${address}`))
    .filter(isUrl) // browsers refuse some names that machines can resolve, such as web.1
    .map(address => new URL(address).origin)
    .filter(base => (location.protocol === 'http:' || base.startsWith('https:')) && mayFailOverTo(base));
  if (learnt.length) {
    learnt.sort(() => Math.random() - 0.5);
    bases = [...new Set([bases[0], location.origin, ...learnt])];
    hosts = Math.max(bases.length, learnt.length);
    remember('hosts', learnt);
  }
}

/** Returns how many hosts may have a file. */
export const hostCount = () => bases.length;

/** Returns whether a host, with or without its port, has this cluster's page. @param {string} host */
export const isOwnHost = host =>
  bases.map(base => new URL(base)).some(own => [own.host, own.hostname].includes(host.toLowerCase()));

/** Returns the address of a file. Further attempts go to other hosts. @param {string} file */
export const fileAddress = (file, attempt = 0) => hostInUse(attempt) + file;

/**
 * Waits, but no longer than until the network or the reader is back.
 *
 * @param {number} ms
 * @param {string[]} more further events of the document that end the wait
 * @returns {Promise<Event | undefined>} the event that has ended it
 */
export function delay(ms, ...more) {
  return new Promise(resolve => {
    const timer = setTimeout(done, ms);
    const stopListening = onDocument(['visibilitychange', ...more], done);
    addEventListener('online', done);
    /** @param {Event} [event] */
    function done(event) {
      clearTimeout(timer);
      stopListening();
      removeEventListener('online', done);
      resolve(event);
    }
  });
}

/** Waits before the next attempt: briefly until all hosts were tried, and then ever longer. @param {number} attempt */
export const pause = attempt =>
  delay(Math.min(15_000, 100 * 2 ** Math.max(0, attempt - hosts + 1)) * (0.5 + Math.random()));
