/** Knows the current announcements, and which of them the reader has marked as read. */
import { inTurn } from '../../base/async.js';
import { hear } from '../../base/events.js';
import { changed, observe } from '../../base/follow.js';
import { onElsewhere, recall, remember } from '../../base/storage.js';
import { rich } from '../../i18n/translate.js';
import { access, community, communityKnown } from '../../store/community.js';
import { groupNamed, saveChoices } from '../../store/groups.js';
import { introduce } from '../../store/people.js';
import { isGone, isSilenced, learnPosts, postOf } from '../../store/posts.js';
import { everyMinute } from '../../store/scheduler.js';
import { keepNewest } from '../../store/table.js';
import { call, path, query } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';
import { say } from '../../widgets/dom.js';
import { nameLabel } from '../../widgets/person.js';

/**
 * @typedef {import('../../store/posts.js').Entry & {version?: string, official?: boolean}} Post
 *   an official one is by staff or an administrator
 */

/** @typedef {{posts?: any[], dismissed?: string[], versions?: string[], official?: string[], nextPageToken?: string}} Page */

const CURRENT_MS = 7 * 24 * 60 * 60_000;
const KNOWN_MAX = 5_000;
const REMEMBERED_MAX = 100;

/** @type {Post[] | undefined} undefined until the first answer for this reader */
let current;
/** @type {Map<string, {version: string, isRead: boolean}>} by index */
const known = new Map();
/** Whether the announcements reload within a minute. */
let isStale = false;

/** @param {Post} post */
const versionOf = ({ index }) => known.get(index)?.version ?? index;

/** @returns {string[]} the versions that were read in this browser, for other tabs */
const remembered = () => recall(`announced.${me()}`) ?? [];

/** Returns whether the reader has marked an announcement as read; undefined if no list had it. @param {Post} post */
export const isRead = post => remembered().includes(versionOf(post)) || known.get(post.index)?.isRead;

/** Returns the announcements that were posted or corrected in the last seven days. */
export const currentAnnouncements = () => (current ?? []).filter(post => !isGone(post) && !isSilenced(post));

/** Returns the current announcements of others that are unread: official ones first, and then by their last version. */
export const unreadAnnouncements = () =>
  currentAnnouncements()
    .filter(post => post.author !== me() && !isRead(post))
    .sort((a, b) => Number(b.official) - Number(a.official) || Number(versionOf(b)) - Number(versionOf(a)));

/** Takes an answer of ListAnnouncements, and returns its entries. @param {Page} page @returns {Post[]} */
export function learnAnnouncements(page) {
  const { dismissed = [], versions = [], official = [] } = page;
  changed();
  return learnPosts(page).map((entry, at) => {
    keepNewest(known, entry.index, { version: versions[at], isRead: dismissed.includes(entry.index) }, KNOWN_MAX);
    return { ...entry, version: versions[at], official: official.includes(entry.index) };
  });
}

/** @type {() => Promise<void>} Asks the cluster again. After a failure, the last answer stays until the next attempt. */
export const refreshAnnouncements = inTurn(async () => {
  await communityKnown();
  if (!me() || access() !== 'reader') {
    return;
  }
  const reader = me();
  isStale = false;
  /** @type {Page | undefined} */
  const page = await call('GET', `/v1/announcements${query({ viewer: me() })}`).catch(() => undefined);
  isStale ||= !page;
  // The first view does not wait for these authors. Its timeline usually brings them.
  const added = current && page?.posts?.filter(post => !known.has(post.index));
  await introduce(added?.map(post => post.author) ?? []);
  if (page && reader === me()) {
    const before = current?.map(versionOf);
    current = learnAnnouncements(page);
    const fresh = before && unreadAnnouncements().find(post => !before.includes(versionOf(post)));
    if (fresh) {
      say(headline(postOf(fresh), nameLabel(fresh.author)), location.pathname === '/' && scrollY === 0);
    }
  }
});

/** @param {Record<string, any>} post @param {Node} user its author */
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
  const reader = me();
  const version = versionOf(post);
  const body = { announcement: post.index, announcementVersion: known.get(post.index)?.version };
  await call('PUT', path`/v1/users/${me()}/home/read`, { body, subject: `read announcement ${post.index}` });
  if (reader === me()) {
    remember(`announced.${me()}`, [...remembered(), version].slice(-REMEMBERED_MAX));
    changed();
    markGroupRead(post);
  }
}

/** @param {Post} entry */
const hasExpired = entry => Date.now() - Date.parse(postOf(entry).editTime ?? entry.createTime) > CURRENT_MS;

hear({
  session: () => {
    current = undefined;
    known.clear();
  },
  live: ({ detail: { inbox, announcementIndex } }) => {
    isStale ||= Boolean(inbox); // the reader may have read one on another device, or the stream has reconnected
    return Number(announcementIndex) && refreshAnnouncements();
  },
  listening: refreshAnnouncements, // the stream reports only announcements that are made while it is open
  membership: refreshAnnouncements,
});
observe(
  () => [me(), access(), community.standing],
  () => current ?? refreshAnnouncements(),
);
// Only a stream with a token reports what was read on another device.
everyMinute(refreshAnnouncements, () => isStale || !token() || currentAnnouncements().some(hasExpired));
onElsewhere('announced.', changed);
refreshAnnouncements();
