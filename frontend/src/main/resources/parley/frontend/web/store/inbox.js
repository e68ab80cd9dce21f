/**
 * Listens for news for the reader. One connection brings the home timeline, messages, and the numbers of what is unread.
 * Browsers open only a few connections to each host.
 *
 * The event `live` passes on all that it brings. Every connection begins with the unread numbers, or has them within minutes.
 */
import { hear, tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { recall } from '../base/storage.js';
import { call, path } from '../transport/call.js';
import { me, token } from '../transport/session.js';
import { watch } from '../transport/stream.js';
import { learnNew } from './posts.js';
import { noteCursor } from './scheduler.js';

/** The kinds of notification that hosts send only on request. */
export const KNOWN_KINDS = [
  'POSTED',
  'REPORT_CLOSED',
  'POLL_CLOSED',
  'SCHEDULE_FAILED',
  'SHEET_REMINDER',
  'SHEET_CHANGED',
  'SHEET_DELETED',
  'SHEET_CANCELLED',
  'SHEET_ANSWER_REMOVED',
  'SHEET_PLACE_FREED',
  'SHEET_PLACE_GIVEN',
  'SHEET_ANSWER_GIVEN',
  'SERIES_STOPPED',
  'SERIES_CHANGED',
  'SERVER_HEALTH',
];

const NOTHING = { unread: 0, newestIndex: '0', unreadTalks: 0 };

/**
 * The options for the home timeline: own posts and boosts. Replies between others are left out, unless the reader wants
 * them.
 */
export const wanted = () => ({ withOwn: true, withBoosts: true, fewerReplies: recall('allReplies') ? null : true });

/**
 * The latest number from the cluster. An `unread` of 100 means 100 or more. `newestIndex` belongs to the newest unread
 * notification. Joins that share a line of the list count once.
 *
 * @type {typeof NOTHING & {upcomingIndex?: string}}
 */
export let inbox = NOTHING;

let stop = () => {};

function receive(news) {
  inbox = { ...news, unread: news.unread - (news.repeatedJoins ?? 0) };
  changed();
}

/**
 * Returns a stand-in for the post of an event that cannot be parsed. Only the event's cursor tells its place: it ends
 * with the index in base 36.
 *
 * @param {string} cursor
 */
function unreadablePost(cursor) {
  const index = String(Number.parseInt(cursor.slice(cursor.lastIndexOf('.') + 1), 36));
  return { index, createTime: new Date().toISOString(), isUnreadable: true };
}

/** Starts to listen, and ends the previous connection. With a cursor, it also brings the home timeline behind it. */
export function listen(cursor, { event = () => {}, lost = () => cursor && listen() } = {}) {
  let hasBegun = false;
  const parameters = {
    ...wanted(),
    cursor,
    withHiddenGroups: true,
    withInbox: true,
    withStartIndex: true,
    withMessages: Boolean(token()),
    withFilters: true,
    withAnnouncements: true,
    countAnnouncements: true,
    fewerNotices: true,
    knownKinds: KNOWN_KINDS,
    keepsInbox: false,
  };
  const take = ({ type, id, data = type === 'post' ? { post: unreadablePost(id) } : {} }) => {
    if (id) {
      cursor = id;
      noteCursor(id);
    }
    if (!hasBegun) {
      hasBegun = true;
      tell('listening');
    }
    const before = JSON.stringify(inbox);
    if (data.inbox) {
      parameters.keepsInbox = true; // so a host that takes back a crowd need not count again
      receive(data.inbox);
    } else if (data.message) {
      tell('message', data.message);
    } else if (data.filtersChanged) {
      tell('outdated');
    }
    const news = { ...data, entry: data.post && learnNew(data.post), isInboxChanged: JSON.stringify(inbox) !== before };
    tell('live', news);
    event(news);
  };
  stop();
  stop = me() ? watch(path`/v1/users/${me()}/home/events`, parameters, { event: take, lost }) : () => {};
}

/** Tells the cluster that the reader has seen the notifications up to this index. */
export function markSeen(index) {
  if (Number(index) >= Number(inbox.newestIndex)) {
    receive({ ...NOTHING, unreadTalks: inbox.unreadTalks }); // otherwise the cluster sends the new number
  }
  call('PUT', path`/v1/users/${me()}/home/read`, { body: { notificationsIndex: index }, subject: 'read notifications', inBackground: true }).catch(() => {}); // the next visit sends it again
}

hear({
  session: () => {
    receive(NOTHING);
    listen();
  },
});
