/** Keeps a stream of server-sent events open, whatever happens to hosts and connections. */
import { confined } from '../base/async.js';
import { onDocument, tell } from '../base/events.js';
import { forgetReads, query, Refused, withSession } from './call.js';
import { EventStreamParser } from './event-stream.js';
import {
  ANSWER_MS,
  checkHost,
  connection,
  delay,
  hostInUse,
  leaveHost,
  noteLife,
  onGone,
  pause,
  SILENCE_MS,
  setConnection,
  useHost,
} from './hosts.js';
import { hasEnded, token } from './session.js';

/** @typedef {{type: string, id?: string, data?: any}} StreamEvent */

/**
 * In a crowd, or after two timeouts in a row, hosts are more likely busy than gone. A stream then waits longer to open,
 * because each new attempt would lose its place in the queue.
 */
const BUSY_ANSWER_MS = 60_000;
/** A stream that has not opened after this time has its host checked. */
const LATE_OPENING_MS = 2_000;
const HIDDEN_MS = 60_000;
/** A stream of a crowd tries the page's own host so often before it fails over. */
const ORIGIN_ATTEMPTS = 4;
const ORIGIN_PAUSE_MS = 2_000;
const INPUT_EVENTS = ['pointerdown', 'keydown'];
/** After this time, a host that has taken a crowd of streams answers quickly again. */
const SETTLING_MS = 20_000;

/**
 * Yields events, each with the host's `retryMs`. Throws if nothing arrives for a while, not even a heartbeat.
 *
 * If the host has announced frequent heartbeats, a missing one only starts a check, because the link may be to blame.
 *
 * @param {string} base
 * @param {Response} response
 * @param {{onSilence: () => void, leave: () => void}} handlers both abort the response
 */
async function* eventsOf(base, response, { onSilence, leave }) {
  const reader = /** @type {ReadableStream} */ (response.body).pipeThrough(new TextDecoderStream()).getReader();
  const parser = new EventStreamParser();
  for (;;) {
    const lateMs = 2 * parser.heartbeatMs;
    const isFrequent = lateMs > 0 && lateMs < SILENCE_MS;
    const checking = isFrequent ? setInterval(() => document.hidden || checkHost(base), lateMs) : 0;
    const stopListening = onGone(base, () => isFrequent && leave());
    const watchdog = setTimeout(onSilence, SILENCE_MS);
    const { done, value } = await reader.read().finally(() => {
      clearInterval(checking);
      stopListening();
      clearTimeout(watchdog);
    });
    if (done) {
      return;
    }
    noteLife(base);
    yield* parser.push(value).map(event => ({ ...event, retryMs: parser.retryMs }));
  }
}

// Browsers keep the pages behind their Back button, with open connections and without timers. Six of them would take
// all connections to a host. Timers still fire for a moment after `pagehide`, so new streams wait for `back`.
/** @type {Promise<unknown> | undefined} */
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
 *
 * @param {string} eventsPath
 * @param {Record<string, any>} parameters
 * @param {{event: (event: StreamEvent) => void, lost: () => unknown}} handlers
 */
export function watch(eventsPath, parameters, { event: take, lost }) {
  let { cursor } = parameters;
  let stopped = false;
  let abort = () => {};
  let attempt = 0;
  let hiding = 0;
  const onVisibility = () => {
    clearTimeout(hiding);
    hiding = document.hidden ? setTimeout(() => abort(), HIDDEN_MS) : 0;
  };
  let wasLeft = false;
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
  let settling = 0;
  let isOriginSilent = false; // then trying it first would cost a timeout

  function leaveCrowd() {
    isInCrowd = false;
    originAttempts = 0;
  }

  /** @param {string} base */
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
    const leave = () => {
      retryMs = 0; // the host has no crowd, and no restart will help it
      onSilence();
    };
    const isPatient = isInCrowd || timeouts >= 2;
    let late = setTimeout(giveUp, isPatient ? BUSY_ANSWER_MS : ANSWER_MS);
    const checking = setTimeout(() => isPatient || document.hidden || checkHost(base), LATE_OPENING_MS);
    const stopChecking = onGone(base, () => isPatient || giveUp());
    const stopListening = onDocument(INPUT_EVENTS, () => {
      if (isInCrowd) {
        leaveCrowd();
        clearTimeout(late);
        late = setTimeout(giveUp, ANSWER_MS);
      }
    });
    const response = await fetch(base + eventsPath + query({ ...parameters, cursor }), {
      headers: withSession({ Accept: 'text/event-stream', 'Parley-Heartbeat': 'frequent' }),
      cache: 'no-store',
      signal: controller.signal,
    }).finally(() => {
      clearTimeout(late);
      clearTimeout(checking);
      stopChecking();
      stopListening();
    });
    if (!response.ok) {
      throw await Refused.of(response);
    }
    if (base === location.origin && base !== hostInUse()) {
      settling = setTimeout(() => useHost(base), SETTLING_MS);
    }
    for await (const event of eventsOf(base, response, { onSilence, leave })) {
      if (stopped) {
        return;
      }
      if (event.type === 'lost') {
        stopped = true;
        return lost();
      }
      setConnection('live');
      forgetReads();
      attempt = timeouts = 0;
      retryMs = event.retryMs;
      leaveCrowd();
      cursor = event.id || cursor;
      // A fault of the page is no failure of the connection, and a retry would repeat it.
      const data = confined(() => JSON.parse(event.data));
      confined(() => take({ type: event.type, id: event.id, data }));
    }
  }

  async function backOff() {
    if (connection.state === 'live') {
      setConnection('connected'); // calls use another host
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
      const base = originAttempts > 0 ? location.origin : hostInUse();
      const used = token();
      retryMs = 0;
      try {
        await listen(base);
      } catch (error) {
        if (error instanceof Refused && error.status < 429 && !error.needsNewerHost) {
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
        leaveHost(base);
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
