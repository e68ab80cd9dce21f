/** Lists the reader's notifications, and marks them as read. */
import { reportFault } from '../../base/async.js';
import { changed, follow } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { communityKnown, isOperator } from '../../store/community.js';
import { groupsKnown } from '../../store/groups.js';
import { inbox, KNOWN_KINDS, markSeen } from '../../store/inbox.js';
import { introduce } from '../../store/people.js';
import { call, knownAt, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { Feed } from '../../widgets/feed.js';
import { meetPosts } from '../post/post.js';
import { groupOf, isLineGone, lineElement } from './lines.js';

/** @typedef {import('./lines.js').Notice} Notice */
/** @typedef {import('./lines.js').Line} Line */

const REPLY_KINDS = ['REPLY', 'MENTION'];
const PAGE = { pageSize: 50, withoutUnread: true };
const ALL_KINDS = { knownKinds: KNOWN_KINDS, withAnnouncements: true };

/**
 * Marks replies and mentions as read. One position stands for all kinds, so it stops before the oldest other one.
 *
 * @param {string} address
 * @param {number} read the present position
 * @param {number} newest that of the newest shown one
 */
async function markRepliesSeen(address, read, newest) {
  if (newest > read) {
    /** @type {{notifications?: Notice[], nextPageToken?: string}} */
    const { notifications = [], nextPageToken } = await call(
      'GET',
      address + query({ ...PAGE, pageSize: 100, ...ALL_KINDS }),
    );
    const unread = notifications.filter(({ index }) => Number(index) > read);
    const seen =
      unread[unread.findLastIndex(({ kind, index }) => !REPLY_KINDS.includes(kind) || Number(index) > newest) + 1];
    if (seen && (unread.length < notifications.length || !nextPageToken)) {
      markSeen(seen.index);
    }
  }
}

/** The view of all notifications, or of `replies` and mentions only. @param {{show?: string}} parameters */
export function notificationsView({ show }) {
  const address = path`/v1/users/${me()}/notifications`;
  const fresh = h('button', { onclick: reveal });
  const place = h('div');
  let ready = Promise.resolve();
  let newest = 0; // the list has all notifications of its kinds up to here

  function start() {
    const groups = new Map();
    let read = 0;
    newest = Number(inbox.newestIndex);
    const feed = new Feed({
      label: t('Notifications'),
      nothing: t('Nothing yet. You’ll see here who answers, mentions, likes or follows you.'),
      isGone: isLineGone,
      render: (/** @type {Line} */ group) => {
        const isNew = Number(group.index) > read;
        const element = lineElement(group, isNew);
        element.classList.toggle('new', isNew);
        return element;
      },
      load: async (/** @type {{token?: string}} */ { token }) => {
        const kinds = show === 'replies' ? { kinds: REPLY_KINDS } : ALL_KINDS;
        const page = await call('GET', address + query({ ...PAGE, pageToken: token, ...kinds }), {
          patience: Infinity,
        });
        /** @type {{notifications?: any[], nextPageToken?: string}} */
        const { notifications = [], nextPageToken } = page;
        const people = notifications
          .flatMap(({ user, about }) => [user, about])
          .filter(name => name && !isOperator(name));
        const posts = notifications.flatMap(({ post }) => post ?? []);
        const [entries] = await Promise.all([meetPosts(page, posts), introduce(people)]);
        await communityKnown(); // a notification may quote a rule
        await groupsKnown();
        if (!token) {
          read = Number(page.readIndex ?? 0);
          const first = Number(notifications[0]?.index ?? 0);
          newest = Math.max(newest, first);
          if (show === 'replies') {
            markRepliesSeen(address, read, first).catch(reportFault); // the next visit marks them
          } else if (newest > read) {
            markSeen(String(newest)); // the newest one may be deleted by now
          }
        }
        const items = [];
        for (const one of notifications.filter(({ user, post }) => !(post?.announcement && user === me()))) {
          const key = groupOf(one, Number(one.index) > read);
          const group = groups.get(key);
          if (group) {
            group.users.add(one.user);
            group.draw?.();
          } else {
            const post = one.post && entries[posts.indexOf(one.post)];
            items.push({ ...one, post, at: knownAt(page), users: new Set([one.user]) });
            groups.set(key, items.at(-1));
          }
        }
        return { items, next: nextPageToken };
      },
    });
    feed.start();
    ready = Promise.resolve(feed.ready);
    place.replaceChildren(feed.element);
    changed();
  }

  /** @param {number} count */
  function drawFresh(count) {
    fresh.textContent = `↑ ${t('{count, plural, one {# new notification} other {# new notifications}}', { count })}`;
    fresh.dataset.newPosts = count;
    fresh.hidden = !count;
  }

  async function reveal() {
    start();
    await ready;
    scrollTo({ top: 0, behavior: 'instant' });
    place.querySelector('article')?.focus({ preventScroll: true });
  }

  /** @param {string} label @param {string} [value] */
  const tab = (label, value) =>
    h('a', { href: `/notifications${query({ show: value })}`, 'aria-current': show === value ? 'page' : null }, label);
  start();
  follow(fresh, () => (Number(inbox.newestIndex) > newest ? inbox.unread : 0), drawFresh);
  return {
    title: t('Notifications'),
    feed: { reveal, ready },
    element: h(
      'div',
      { class: 'feed' },
      h('div', { class: 'fresh' }, fresh),
      h('h1', { tabindex: '-1' }, t('Notifications')),
      h(
        'nav',
        { class: 'views', 'aria-label': t('Notifications') },
        tab(t('notifications|All')),
        tab(t('Replies and mentions'), 'replies'),
      ),
      place,
    ),
  };
}
