/**
 * Chooses the host that the page talks to. The page learns all hosts' addresses in good times, and stores them. So it
 * needs no help when its own host does not answer.
 */
import { onDocument } from '../base/events.js';
import { changed } from '../base/follow.js';
import { recall, remember } from '../base/storage.js';
import { isUrl } from '../base/text.js';
import { isExposed } from './session.js';

/** A host that has not answered after this time counts as gone. */
export const ANSWER_MS = 8_000;
/** So does one that pauses a download or a stream for this long. */
export const SILENCE_MS = 15_000;

/** @type {string[]} the origins of frontends. The first one is in use */
let bases = [...new Set([location.origin, ...(recall('hosts') ?? []).filter(mayFailOverTo)])];
/** The number of hosts. They may share one address, and then the browser chooses among them. */
let hosts = bases.length;
let failures = 0; // since the last answer of a host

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

export const hostInUse = () => bases[0];

/** @param {string} base */
export function useHost(base) {
  bases = [...new Set([base, ...bases])];
}

/** Switches to the next host, unless another call has done so already. @param {string} base */
export function leaveHost(base) {
  if (base === bases[0]) {
    bases = [...bases.slice(1), base];
    failures++;
    setConnection(failures < hosts && navigator.onLine ? 'reconnecting' : 'cut');
  }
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
export const fileAddress = (file, attempt = 0) => bases[attempt % bases.length] + file;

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
