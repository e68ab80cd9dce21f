/**
 * Listens for news for the reader. One connection brings both the home timeline and the number of unread notifications.
 * Browsers open only a few connections to each host.
 */
import { call, path, watch } from './net.js';
import { bus, me, tell } from './session.js';
import { recall } from './storage.js';

const NOTHING = { unread: 0, newestIndex: '0' };

/**
 * The options for the home timeline: own posts and boosts. Replies between others are left out, unless the reader wants
 * them.
 */
export const wanted = () => ({ withOwn: true, withBoosts: true, fewerReplies: recall('allReplies') ? null : true });

/**
 * The latest number from the cluster. An `unread` of 100 means 100 or more. `newestIndex` belongs to the newest unread
 * notification.
 */
export let inbox = NOTHING;

let stop = () => {};

function receive(news) {
  inbox = news;
  tell('inbox');
}

/** Starts to listen, and ends the previous connection. With a cursor, it also brings the home timeline behind it. */
export function listen(cursor, { event = () => {}, lost = () => {} } = {}) {
  stop();
  stop = me()
    ? watch(
        path`/v1/users/${me()}/home/events`,
        { ...wanted(), cursor, withInbox: true },
        {
          event: ({ data }) =>
            data.inbox ? receive(data.inbox) : data.edited ? tell('edited', data.edited) : event(data),
          lost,
        },
      )
    : () => {};
}

/** Tells the cluster that the reader has seen the notifications up to this index. */
export function markSeen(index) {
  if (Number(index) >= Number(inbox.newestIndex)) {
    receive(NOTHING); // otherwise the cluster sends the new number
  }
  call('PUT', path`/v1/users/${me()}/home/read`, { body: { notificationsIndex: index } }).catch(() => {}); // the next visit sends it again
}

bus.addEventListener('session', () => {
  receive(NOTHING);
  listen();
});
