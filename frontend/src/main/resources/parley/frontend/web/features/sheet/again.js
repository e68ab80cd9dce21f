/** Makes the draft that repeats a sign-up sheet. */

import { textOf } from '../../base/text.js';
import { me } from '../../transport/session.js';
import { ownZone } from './event.js';

const WEEK_MS = 7 * 86_400_000;

/**
 * Returns a draft for a week later, or for the next such day if that one is past. Its times stay the same on the
 * reader's clock, also across a change to summer time.
 *
 * @param {import('../post/parts.js').Content} post
 */
export function nextDraft(post) {
  /** @type {import('../../store/ballot.js').Poll} */
  const { options, multiple, endTime } = post.poll;
  const { names, event = {}, endedEarly, severalPeople, waitingList, reminds } = post.poll.sheet;
  const weeks = Math.max(1, Math.ceil((Date.now() - Date.parse(event.startTime ?? endTime)) / WEEK_MS));
  const later = (/** @type {string | undefined} */ time) =>
    time && new Date(new Date(time).setDate(new Date(time).getDate() + 7 * weeks)).toISOString();
  const sheet = {
    names,
    severalPeople,
    noReminder: Boolean(post.group && waitingList && !reminds),
    places: options.map(({ places = 0 }) => places),
    event: { ...event, startTime: later(event.startTime), endTime: later(event.endTime), timeZone: ownZone() },
    endTime: endedEarly ? undefined : later(endTime),
  };
  const { warning, group, followersOf } = post;
  const poll = { options: options.map(({ text }) => text), multiple, sheet };
  return { text: textOf(post), warning, group, followersOf: followersOf && me(), poll };
}
