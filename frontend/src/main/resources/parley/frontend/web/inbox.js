/**
 * Listens for news for the reader. One connection brings the home timeline, messages, and the numbers of what is unread.
 * Browsers open only a few connections to each host.
 *
 * The event `message` announces a TalkMessage. The event `listening` says that a connection has begun at a new cursor.
 * Messages from before that cursor may not have come, so their views read them again.
 * `groupPost` has a new post of a group, `withdrawn` a deletion, and `groupsChanged` means that a role has changed.
 * `livePost` has any new post, and `announced` means that an announcement was posted or corrected.
 * `inbox` comes with each report of the unread numbers, also within minutes of a reconnection. `inboxChanged` follows if they differ.
 */
import { call, path, watch } from './net.js';
import { noteCursor } from './refresh/schedule.js';
import { bus, me, tell, token } from './session.js';
import { recall } from './storage.js';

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
  'SERIES_STOPPED',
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
 */
export let inbox = NOTHING;

let stop = () => {};

function receive(news) {
  const before = JSON.stringify(inbox);
  inbox = { ...news, unread: news.unread - (news.repeatedJoins ?? 0) };
  tell('inbox');
  if (JSON.stringify(inbox) !== before) {
    tell('inboxChanged');
  }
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
    if (data.groupsChanged) {
      tell('groupsChanged');
    }
    if (!hasBegun) {
      hasBegun = true;
      tell('listening');
    }
    if (data.inbox) {
      parameters.keepsInbox = true; // so a host that takes back a crowd need not count again
      receive(data.inbox);
    } else if (data.message) {
      tell('message', data.message);
    } else if (Number(data.announcementIndex)) {
      tell('announced');
    } else if (data.filtersChanged) {
      tell('outdated');
    } else if (data.edited || data.amended) {
      tell('edited', data.edited ?? data.amended);
    } else {
      if (data.removed && !Number(data.removed.index)) {
        tell('deletedUser', data.removed.author);
      }
      if (data.post) {
        tell('livePost', data.post);
      }
      if (data.post?.group) {
        tell('groupPost', data.post);
      } else if (data.removed) {
        tell('withdrawn', { author: data.removed.author, index: Number(data.removed.index ?? 0) });
      }
      event(data);
    }
  };
  stop();
  stop = me() ? watch(path`/v1/users/${me()}/home/events`, parameters, { event: take, lost }) : () => {};
}

/** Tells the cluster that the reader has seen the notifications up to this index. */
export function markSeen(index) {
  if (Number(index) >= Number(inbox.newestIndex)) {
    receive({ ...NOTHING, unreadTalks: inbox.unreadTalks }); // otherwise the cluster sends the new number
  }
  call('PUT', path`/v1/users/${me()}/home/read`, { body: { notificationsIndex: index } }).catch(() => {}); // the next visit sends it again
}

bus.addEventListener('session', () => {
  receive(NOTHING);
  listen();
});
