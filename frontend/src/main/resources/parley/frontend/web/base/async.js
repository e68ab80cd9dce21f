/** Waits, and orders asynchronous work. */

/** @param {number} ms */
export const sleep = ms => new Promise(resolve => setTimeout(resolve, ms));

/** Resolves after half a second. People hardly notice such a wait. A page that moves later disturbs them more. */
export const soon = () => sleep(500);

/** Resolves after the next frame. A hidden page has no frames, so the wait is bounded. */
export const painted = () =>
  Promise.race([new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve))), soon()]);

/**
 * Returns a function that runs `work`, never twice at once. All requests during one run share the next run.
 *
 * @template T
 * @param {() => Promise<T>} work handles its own errors
 */
export function inTurn(work) {
  /** @type {Promise<unknown>} */
  let running = Promise.resolve();
  /** @type {Promise<T> | undefined} */
  let next;
  return () => {
    next ??= running.then(() => {
      next = undefined;
      running = work();
      return /** @type {Promise<T>} */ (running);
    });
    return next;
  };
}

/** Runs work whose fault must not stop its caller. The console gets the error. @template T @param {() => T} work */
export function confined(work) {
  try {
    return work();
  } catch (error) {
    reportError(error);
  }
}

/** Returns whether an error is a fault of the page itself, and not of a call or of input. @param {any} error */
export const isFault = error => ['TypeError', 'ReferenceError', 'RangeError'].includes(error.name);

/** Handles the error of work that nobody waits for, and that is repeated later. The console gets faults. @param {any} error */
export const reportFault = error => (isFault(error) ? reportError(error) : undefined);
