/**
 * Talks to the cluster. When a host is gone, the page continues at another one.
 *
 * The page learns all hosts' addresses in good times, and stores them. So it needs no help when its own host does not
 * answer. Every call of the interface may be repeated, at any host.
 *
 * Requests keep the default `credentials`, although the API reads no cookie: "omit" would open a second connection.
 */
import { explain } from './i18n/errors.js';
import { t } from './i18n/translate.js';
import { EventStreamParser } from './live/event-stream.js';
import { isUrl } from './shell/url.js';
import { dropPrefetched, prefetched } from './startup/prefetched.js';
import { recall, remember } from './storage.js';
import { hasEnded, isExposed, me, tell, token } from './session.js';

const ANSWER_MS = 8_000;
/**
 * In a crowd, or after two timeouts in a row, hosts are more likely busy than gone. A stream then waits longer to open,
 * because each new attempt would lose its place in the queue.
 */
const BUSY_ANSWER_MS = 60_000;
const SILENCE_MS = 15_000;
const HIDDEN_MS = 60_000;
const UPLOAD_SILENCE_MS = 60_000;
/** A stream of a crowd tries the page's own host so often before it fails over. */
const ORIGIN_ATTEMPTS = 4;
const ORIGIN_PAUSE_MS = 2_000;
const INPUT_EVENTS = ['pointerdown', 'keydown'];
/** After this time, a host that has taken a crowd of streams answers quickly again. */
const SETTLING_MS = 20_000;

/** The fields of requests that give access to an account or the community, as in `Secrets.java`. */
const SECRET_FIELD = /^(password|oldPassword|newPassword|ticket|passkey|secret|code|invitation)$/;

/** The addresses of frontends. The first one is in use. */
let bases = [...new Set([location.origin, ...(recall('hosts') ?? []).filter(mayFailOverTo)])];
/** The number of hosts. They may share one address, and then the browser chooses among them. */
let hosts = bases.length;
let failures = 0; // since the last answer of a host

/**
 * The connection, as the page shows it. `state` is one of: connecting, connected, live (new posts appear by
 * themselves), reconnecting, cut (no host answers).
 */
export const connection = { state: 'connecting' };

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

/**
 * Throws what the host would answer, before a secret leaves on a connection that exposes it.
 *
 * @param {string} address
 * @param {object} [body]
 * @param {string} [bearer]
 */
export function refuseExposedSecrets(address, body, bearer) {
  if (isExposed()) {
    const fields = [...new URLSearchParams(address.split('?')[1]), ...Object.entries(body ?? {})];
    if (bearer || fields.some(([name, value]) => value && SECRET_FIELD.test(name))) {
      throw new Refused(403, { reason: 'INSECURE_CONNECTION' });
    }
  }
}

/** Returns whether posts must wait until a host can be reached. */
export const isCut = () => connection.state === 'reconnecting' || connection.state === 'cut';

/**
 * The cluster has understood a call, but refuses it. The message is translated. Code branches on `reason`, an
 * ErrorReason of parley.proto, whose values are in `metadata`.
 */
export class Refused extends Error {
  /** @param {number} status @param {Record<string, any>} [answer] */
  constructor(status, { error, code, field, reason, metadata = {} } = {}) {
    super(explain(reason, metadata) ?? (error || t('Something went wrong (status {status}).', { status })));
    Object.assign(this, { status, code, field: field?.replace(/_(\w)/g, (_, letter) => letter.toUpperCase()) });
    this.reason = reason;
    this.metadata = metadata;
  }
}

/** During a rolling upgrade, another host may know a call that this one does not. @param {Refused} refused */
const needsNewerHost = ({ reason }) => reason === 'UNKNOWN_FIELD' || reason === 'UNKNOWN_PATH';

function report(state) {
  if (state !== connection.state) {
    connection.state = state;
    tell('connection');
  }
}

/** Switches to the next host, unless another call has done so already. */
function leave(base) {
  if (base === bases[0]) {
    bases.push(bases.shift());
    failures++;
    report(failures < hosts && navigator.onLine ? 'reconnecting' : 'cut');
  }
}

/**
 * Waits, but no longer than until the network or the reader is back.
 *
 * @param {number} ms
 * @param {string[]} more further events of the document that end the wait
 * @returns {Promise<Event | undefined>} the event that has ended it
 */
function delay(ms, ...more) {
  const events = ['visibilitychange', ...more];
  return new Promise(resolve => {
    const timer = setTimeout(done, ms);
    /** @param {Event} [event] */
    function done(event) {
      clearTimeout(timer);
      removeEventListener('online', done);
      events.forEach(name => document.removeEventListener(name, done));
      resolve(event);
    }
    addEventListener('online', done);
    events.forEach(name => document.addEventListener(name, done));
  });
}

/**
 * Waits before the next attempt. Pauses are short until all hosts were tried, and then grow. They differ between pages.
 */
function pause(attempt) {
  return delay(Math.min(15_000, 100 * 2 ** Math.max(0, attempt - hosts + 1)) * (0.5 + Math.random()));
}

/** Whether the reader has a role in a group. */
export let hasGroups = Boolean(recall('hasGroups'));

/** @param {boolean} value */
export function setHasGroups(value) {
  hasGroups = value;
  remember('hasGroups', value || null);
}

const headers = more => ({ ...(token() && { Authorization: `Bearer ${token()}`, 'Parley-Features': 'groups' }), ...more });

/** Notes that a host has answered, and returns the answer. */
function accept(answer) {
  failures = 0;
  if (connection.state !== 'live') {
    report('connected');
  }
  return answer;
}

async function refusal(response) {
  return new Refused(response.status, await response.json().catch(() => undefined));
}

/** Returns a signal that aborts a download once `keepAlive` has not been called for a while. */
function idleTimeout() {
  const controller = new AbortController();
  let timer;
  const keepAlive = () => {
    clearTimeout(timer);
    timer = setTimeout(() => controller.abort(), SILENCE_MS);
  };
  keepAlive();
  return { signal: controller.signal, keepAlive };
}

/**
 * Calls the cluster, at any host that answers. Throws {@link Refused} if the cluster refuses the call. Its `unsure`
 * says that an earlier attempt may have succeeded. Throws another error if no host has answered for `patience`
 * milliseconds.
 *
 * @param {string} method
 * @param {string} path
 * @param {{body?: object, key?: string, bearer?: string, patience?: number, proving?: boolean, limited?: boolean, isWanted?: Function, read?: Function}} [options]
 * @param bearer a token to send in place of the session's
 * @param limited whether the cluster limits how many of such things there are. Status 429 is then a refusal, and does
 *     not mean that a host is busy
 * @param isWanted asked before each attempt. If it returns false, the call ends with an error
 * @param read reads a response that is not JSON. It may take any time while it keeps calling its second argument
 */
export async function call(
  method,
  path,
  { body, key, bearer, read, patience = 30_000, proving = false, limited = false, isWanted = () => true } = {},
) {
  refuseExposedSecrets(path, body, bearer);
  const end = Date.now() + patience;
  if (method !== 'GET') {
    dropPrefetched();
  }
  for (let attempt = 0, unsure = false; ; attempt++) {
    if (!isWanted()) {
      throw new Error('The call is no longer wanted.');
    }
    const base = bases[0];
    const used = token();
    const idle = read && idleTimeout();
    const signal = idle?.signal ?? AbortSignal.timeout(ANSWER_MS);
    try {
      const early = attempt === 0 && prefetched(path, used);
      const json = early && (await early);
      if (json) {
        return accept(JSON.parse(json));
      }
      const response = await fetch(base + path, {
        method,
        headers: headers({
          ...(body && { 'Content-Type': 'application/json' }),
          ...(bearer && { Authorization: `Bearer ${bearer}` }),
          ...(key && { 'Idempotency-Key': key }),
        }),
        body: body && JSON.stringify(body),
        // With 'no-store', Chrome repeats the CORS preflight for each call. The responses forbid caching anyway.
        cache: base === location.origin || read ? 'no-store' : 'default',
        signal,
      });
      if (response.ok) {
        return accept(await (read ? read(response, idle.keepAlive) : response.json()));
      }
      const refused = await refusal(response);
      if (
        (response.status !== 429 || limited) &&
        (response.status < 500 || response.status === 501) &&
        !needsNewerHost(refused)
      ) {
        refused.unsure = unsure;
        if (refused.status === 401 && !proving && (await hasEnded(used))) {
          tell('unproven'); // the token has ended, the name has got a password, or the community was closed
        } else if (refused.status === 403) {
          tell('denied');
        }
        throw refused;
      }
    } catch (error) {
      if (error instanceof Refused) {
        throw error;
      }
    }
    unsure = true;
    leave(base);
    if (Date.now() > end) {
      throw new Error(t('Can’t reach Parley right now. Please try again.'));
    }
    await pause(attempt);
  }
}

/** Resolves with nothing if a call finds nothing. An earlier attempt, or another person, may have removed it. */
export const unlessGone = answer =>
  answer.catch(error => {
    if (error.status !== 404) {
      throw error;
    }
  });

/**
 * Returns a function that runs `work`, never twice at once. All requests during one run share the next run. The work
 * handles its own errors.
 */
export function inTurn(work) {
  let running = Promise.resolve();
  let next;
  return () =>
    (next ??= running.then(() => {
      next = undefined;
      return (running = work());
    }));
}

/** Yields all pages of a list. */
export async function* pages(address) {
  let pageToken;
  do {
    const page = await call('GET', address + query({ pageSize: 1_000, pageToken }));
    yield page;
    pageToken = page.nextPageToken;
  } while (pageToken);
}

/**
 * Uploads a file to the host in use, and never repeats it. If a file could end one host, repeating would end them all.
 * So the reader decides about another attempt. Throws {@link Refused}, or an error that `isGone` if the host has not
 * answered.
 *
 * @param progress gets the part that was sent, from 0 to 1
 */
export async function upload(address, file, { progress, signal }) {
  await call('GET', path`/v1/users/${me()}`);
  signal.throwIfAborted();
  const base = bases[0];
  const used = token();
  const request = new XMLHttpRequest(); // fetch reports no progress of uploads
  const abort = () => request.abort();
  signal.addEventListener('abort', abort);
  let silence;
  const wait = () => {
    clearTimeout(silence);
    silence = setTimeout(abort, UPLOAD_SILENCE_MS);
  };
  await new Promise(resolve => {
    request.open('POST', base + address);
    request.responseType = 'json';
    Object.entries(headers({ 'Content-Type': file.type })).forEach(([name, value]) =>
      request.setRequestHeader(name, value),
    );
    request.upload.onprogress = ({ loaded, total }) => {
      wait();
      progress(loaded / total);
    };
    request.onloadend = resolve;
    wait();
    request.send(file);
  });
  clearTimeout(silence);
  signal.removeEventListener('abort', abort);
  if (request.status === 200) {
    return request.response;
  } else if (request.status) {
    if (request.status === 401 && (await hasEnded(used))) {
      tell('unproven');
    }
    // Hosts refuse a large file with a reason. A bare 413 comes from a proxy.
    if (request.status === 413 && !request.response?.reason) {
      throw new Refused(413, {
        error: t('This file is too large for the server’s proxy. Choose a smaller one, or ask the operator to raise the limit.'),
      });
    }
    throw new Refused(request.status, request.response ?? undefined);
  }
  signal.throwIfAborted();
  leave(base);
  throw Object.assign(new Error(t('The server stopped responding during the upload.')), { isGone: true });
}

/** Returns how many hosts may have a file. */
export const hostCount = () => bases.length;

/** Returns whether a host, with or without its port, has this cluster's page. */
export const isOwnHost = host =>
  bases.map(base => new URL(base)).some(own => [own.host, own.hostname].includes(host.toLowerCase()));

/** Returns the address of a file. Further attempts go to other hosts. */
export const fileAddress = (file, attempt = 0) => bases[attempt % bases.length] + file;

/** Builds a path from any values: path`/v1/users/${name}`. */
export function path(strings, ...values) {
  return strings.reduce((all, string, i) => all + encodeURIComponent(values[i - 1]) + string);
}

/** Builds a query string. Leaves out absent values. */
export function query(values) {
  const pairs = Object.entries(values).flatMap(([name, value]) => [value || []].flat().map(one => [name, one]));
  return pairs.length ? `?${new URLSearchParams(pairs)}` : '';
}

/** Returns the state of the cluster. Also learns the addresses of its frontends. */
export async function cluster() {
  const answer = await call('GET', '/v1/cluster');
  const learnt = [];
  for (const host of answer.hosts ?? []) {
    const address = /^https?:/.test(host.webAddress) ? host.webAddress : `${location.protocol}//${host.webAddress}`;
    // Browsers refuse some names that machines can resolve, such as web.1.
    if (host.webAddress && isUrl(address)) {
      const base = new URL(address).origin;
      if ((location.protocol === 'http:' || base.startsWith('https:')) && mayFailOverTo(base)) {
        learnt.push(base);
      }
    }
  }
  if (learnt.length) {
    learnt.sort(() => Math.random() - 0.5);
    bases = [...new Set([bases[0], location.origin, ...learnt])];
    hosts = Math.max(bases.length, learnt.length);
    remember('hosts', learnt);
  }
  return answer;
}

/** Yields server-sent events, each with the host's `retryMs`. Throws if nothing arrives for a while, not even a heartbeat. */
async function* eventsOf(response, abort) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  const parser = new EventStreamParser();
  for (;;) {
    const watchdog = setTimeout(abort, SILENCE_MS);
    const { done, value } = await reader.read().finally(() => clearTimeout(watchdog));
    if (done) {
      return;
    }
    yield* parser.push(value).map(event => ({ ...event, retryMs: parser.retryMs }));
  }
}

/** Runs the page's own code for an event. A fault in it is no failure of the connection, and a retry would repeat it. */
function isolated(work) {
  try {
    return work();
  } catch (error) {
    reportError(error);
  }
}

// Browsers keep the pages behind their Back button, with open connections and without timers. Six of them would take
// all connections to a host. Timers still fire for a moment after `pagehide`, so new streams wait for `back`.
let back;
addEventListener('pagehide', () => {
  back = new Promise(resolve => addEventListener('pageshow', resolve, { once: true }));
});

/**
 * Passes on each event behind a cursor, once and in order, even if hosts or connections fail. Returns a function that
 * ends this. A hidden page closes its connection, because browsers have few, and continues later.
 *
 * A host with many streams gives each a `retry` delay. Such a stream waits for a restart of the page's own host, because
 * a crowd would overload the others. Calls fail over at once, and a click or a key restores the usual rules.
 *
 * No event ends the stream. One that is not JSON comes without `data`.
 *
 * `lost` is called if the cluster cannot resume at the cursor. A reader whose token has ended must sign in again.
 * Each connection reads `parameters` again, except for its `cursor`.
 */
export function watch(eventsPath, parameters, { event: take, lost }) {
  let { cursor } = parameters;
  let stopped = false;
  let abort = () => {};
  let attempt = 0;
  let hiding;
  const onVisibility = () => {
    clearTimeout(hiding);
    hiding = document.hidden && setTimeout(() => abort(), HIDDEN_MS);
  };
  let wasLeft;
  const onLeaving = () => {
    wasLeft = true;
    abort();
  };
  document.addEventListener('visibilitychange', onVisibility);
  addEventListener('pagehide', onLeaving);

  let timeouts = 0; // since the last event
  let retryMs = 0;
  let isInCrowd = false;
  let originAttempts = 0;
  let settling;
  let isOriginSilent = false; // then trying it first would cost a timeout

  function leaveCrowd() {
    isInCrowd = false;
    originAttempts = 0;
  }

  async function listen(base) {
    const controller = new AbortController();
    abort = () => controller.abort();
    isOriginSilent &&= base !== location.origin;
    const onSilence = () => {
      isOriginSilent ||= base === location.origin;
      abort();
    };
    const giveUp = () => {
      timeouts++;
      onSilence();
    };
    let late = setTimeout(giveUp, isInCrowd || timeouts >= 2 ? BUSY_ANSWER_MS : ANSWER_MS);
    const onInput = () => {
      if (isInCrowd) {
        leaveCrowd();
        clearTimeout(late);
        late = setTimeout(giveUp, ANSWER_MS);
      }
    };
    INPUT_EVENTS.forEach(name => document.addEventListener(name, onInput));
    const response = await fetch(base + eventsPath + query({ ...parameters, cursor }), {
      headers: headers({ Accept: 'text/event-stream' }),
      cache: 'no-store',
      signal: controller.signal,
    }).finally(() => {
      clearTimeout(late);
      INPUT_EVENTS.forEach(name => document.removeEventListener(name, onInput));
    });
    if (!response.ok) {
      throw await refusal(response);
    }
    if (base === location.origin && base !== bases[0]) {
      settling = setTimeout(() => (bases = [...new Set([base, ...bases])]), SETTLING_MS);
    }
    for await (const event of eventsOf(response, onSilence)) {
      if (stopped) {
        return;
      }
      if (event.type === 'lost') {
        stopped = true;
        return lost();
      }
      report('live');
      dropPrefetched();
      failures = attempt = timeouts = 0;
      retryMs = event.retryMs;
      leaveCrowd();
      cursor = event.id || cursor;
      const data = isolated(() => JSON.parse(event.data));
      isolated(() => take({ type: event.type, id: event.id, data }));
    }
  }

  async function backOff() {
    if (connection.state === 'live') {
      report('connected'); // calls use another host
    }
    isInCrowd ||= retryMs > 0;
    originAttempts = isOriginSilent ? 0 : retryMs ? ORIGIN_ATTEMPTS : originAttempts - 1;
    if (!retryMs && originAttempts <= 0) {
      await pause(attempt++);
    } else if (await delay(retryMs || ORIGIN_PAUSE_MS, ...INPUT_EVENTS)) {
      leaveCrowd();
    }
  }

  (async () => {
    for (await back; !stopped; await back) {
      wasLeft = false;
      const base = originAttempts > 0 ? location.origin : bases[0];
      const used = token();
      retryMs = 0;
      try {
        await listen(base);
      } catch (error) {
        if (error instanceof Refused && error.status < 429 && !needsNewerHost(error)) {
          if (error.status === 400) {
            return lost();
          } else if (error.status === 403) {
            tell('denied'); // the reader waits for approval
            await pause(attempt++);
          } else if (await hasEnded(used)) {
            return tell('unproven');
          }
          continue;
        }
      } finally {
        clearTimeout(settling);
      }
      if (wasLeft) {
        continue; // the host is not to blame
      }
      if (document.hidden) {
        await new Promise(resolve => document.addEventListener('visibilitychange', resolve, { once: true }));
      } else if (!stopped) {
        leave(base);
        await backOff();
      }
    }
  })();
  return () => {
    stopped = true;
    clearTimeout(hiding);
    document.removeEventListener('visibilitychange', onVisibility);
    removeEventListener('pagehide', onLeaving);
    abort();
  };
}
