/**
 * Keeps an abandoned write from undoing a later one. Example (`late-host.test.js`):
 *
 * 1. At 0 s, the tab sends a like to host 1, whose interface is down.
 * 2. At 3 s, it abandons that attempt, and host 2 stores the like.
 * 3. At 4 s, the member takes the like back. Host 1 may still return and store its copy, so this write waits.
 * 4. At 8 s, the first attempt would have timed out. The tab sends the waiting write.
 *
 * The deadlines are stored, because they hold for all tabs.
 */
import { recall, remember } from '../base/storage.js';
import { ANSWER_MS } from './hosts.js';

const KEY = 'abandoned';

/** @returns {Record<string, number>} by subject: the deadlines that have not passed */
const deadlines = () => Object.fromEntries(Object.entries(recall(KEY) ?? {}).filter(([, end]) => end > Date.now()));

/** Returns how long a new write must wait. The limit is for a clock that was set back. @param {string} subject */
export const holdMs = subject => Math.min(ANSWER_MS, Math.max(0, (deadlines()[subject] ?? 0) - Date.now()));

/**
 * Holds back new writes of a subject until a deadline. Returns false if the write must not be abandoned: the browser
 * stores nothing, or the repetition would race that of an earlier write.
 *
 * @param {string} subject
 * @param {number} end
 */
export function holdUntil(subject, end) {
  setTimeout(() => remember(KEY, deadlines()), ANSWER_MS);
  return !holdMs(subject) && remember(KEY, { ...deadlines(), [subject]: end });
}
