/**
 * Knows the current announcements and which of them the reader has marked as read, in every view. It draws their count
 * in the navigation, and sends the event `announcements` after each update.
 */
import { access, communityKnown } from '../community.js';
import { drawCount, say } from '../dom.js';
import { learnEdit } from '../edits.js';
import { groupNamed, saveChoices } from '../group/memberships.js';
import { rich } from '../i18n/translate.js';
import { call, inTurn, path, query } from '../net.js';
import { introduce, nameLabel } from '../people.js';
import { everyMinute } from '../refresh/schedule.js';
import { hear, me, tell, token } from '../session.js';
import { onElsewhere, recall, remember } from '../storage.js';

/**
 * @typedef {object} Post
 * @property {string} index
 * @property {string} author
 * @property {string} [group]
 * @property {string} [createTime]
 * @property {string} [editTime]
 * @property {boolean} [announcement]
 * @property {boolean} [corrected]
 * @property {string} [version] added by {@link learnAnnouncements}
 * @property {boolean} [official] likewise: whether its author is staff or an administrator
 */

/** @typedef {{posts?: Post[], dismissed?: string[], versions?: string[], official?: string[], nextPageToken?: string}} Page */

const CURRENT_MS = 7 * 24 * 60 * 60_000;
const KNOWN_MAX = 5_000;
const REMEMBERED_MAX = 100;

/** @type {Post[] | undefined} undefined until the first answer for this reader */
let current;
/** @type {Map<string, {version: string, isRead: boolean}>} by index */
const known = new Map();
/** Grows with each change of reader. */
let session = 0;
/** Whether the announcements reload within a minute. */
let isStale = false;

/** @param {Post} post */
const versionOf = ({ index }) => known.get(index)?.version ?? index;

/** @returns {string[]} the versions that were read in this browser, for other tabs */
const remembered = () => recall(`announced.${me()}`) ?? [];

/** Returns whether the reader has marked an announcement as read; undefined if no list had it. @param {Post} post */
export const isRead = post => remembered().includes(versionOf(post)) || known.get(post.index)?.isRead;

/** Returns the announcements that were posted or corrected in the last seven days. */
export const currentAnnouncements = () => current ?? [];

/** Returns the current announcements of others that are unread: official ones first, and then by their last version. */
export const unreadAnnouncements = () =>
  currentAnnouncements()
    .filter(post => post.author !== me() && !isRead(post))
    .sort((a, b) => Number(b.official) - Number(a.official) || Number(versionOf(b)) - Number(versionOf(a)));

function publish() {
  const count = unreadAnnouncements().length;
  for (const badge of document.querySelectorAll('[data-unread-announcements]')) {
    badge.setAttribute('data-unread-announcements', String(count));
    drawCount(badge, count);
  }
  tell('announcements');
}

/** Takes an answer of ListAnnouncements, and returns its posts. @param {Page} page */
export function learnAnnouncements({ posts = [], dismissed = [], versions = [], official = [] }) {
  posts.forEach((post, at) => {
    post.version = versions[at];
    post.official = official.includes(post.index);
    if (post.editTime) {
      learnEdit(post); // the text on the screen must belong to the version that the reader confirms
    }
    known.delete(post.index);
    known.set(post.index, { version: versions[at], isRead: dismissed.includes(post.index) });
  });
  for (const index of [...known.keys()].slice(0, -KNOWN_MAX)) {
    known.delete(index);
  }
  return posts;
}

/** @type {() => Promise<void>} Asks the cluster again. After a failure, the last answer stays until the next attempt. */
export const refreshAnnouncements = inTurn(async () => {
  await communityKnown();
  if (!me() || access() !== 'reader') {
    return;
  }
  const asked = session;
  isStale = false;
  /** @type {Page | undefined} */
  const page = await call('GET', `/v1/announcements${query({ viewer: me() })}`).catch(() => undefined);
  isStale ||= !page;
  // The first view does not wait for these authors. Its timeline usually brings them.
  const added = current && page?.posts?.filter(post => !known.has(post.index));
  await introduce(added?.map(post => post.author) ?? []);
  if (page && asked === session) {
    const before = current?.map(versionOf);
    current = learnAnnouncements(page);
    publish();
    const fresh = before && unreadAnnouncements().find(post => !before.includes(versionOf(post)));
    if (fresh) {
      say(headline(fresh, nameLabel(fresh.author)), location.pathname === '/' && scrollY === 0);
    }
  }
});

/** @param {Post} post @param {Node} user its author */
export const headline = (post, user) =>
  post.corrected ? rich('{user} updated an announcement', { user }) : rich('Announcement by {user}', { user });

/** Marks a group as read if this is its only unread post. Its one read position would skip others. @param {Post} post */
function markGroupRead({ group = '', index }) {
  const { unreadCount, readIndex = 0 } = groupNamed(group);
  if (unreadCount === 1 && Number(index) > Number(readIndex)) {
    saveChoices(group, { readIndex: index }).catch(() => {}); // the group's view tries again
  }
}

/** Confirms the version that the page shows. If the call fails, the announcement stays unread. @param {Post} post */
export async function markRead(post) {
  const asked = session;
  const version = versionOf(post);
  const body = { announcement: post.index, announcementVersion: known.get(post.index)?.version };
  await call('PUT', path`/v1/users/${me()}/home/read`, { body });
  if (asked === session) {
    remember(`announced.${me()}`, [...remembered(), version].slice(-REMEMBERED_MAX));
    publish();
    markGroupRead(post);
  }
}

/** @param {{detail: {author: string}}} event */
const onRemoved = ({ detail }) => current?.some(post => post.author === detail.author) && refreshAnnouncements();

/** @param {Post} post */
const hasExpired = ({ createTime = '', editTime = createTime }) => Date.now() - Date.parse(editTime) > CURRENT_MS;

hear({
  session: () => {
    session++;
    current = undefined;
    known.clear();
    publish();
  },
  community: () => (current ? publish() : refreshAnnouncements()), // an author's receipts reload with each update
  inbox: () => {
    isStale = true; // the reader may have read one on another device, or the stream has reconnected
  },
  announced: refreshAnnouncements,
  pushed: refreshAnnouncements,
  listening: refreshAnnouncements, // the stream reports only announcements that are made while it is open
  membership: refreshAnnouncements,
  removed: onRemoved,
  withdrawn: onRemoved,
});
// Only a stream with a token reports what was read on another device.
everyMinute(refreshAnnouncements, () => isStale || !token() || currentAnnouncements().some(hasExpired));
onElsewhere('announced.', publish);
refreshAnnouncements();
