/** Shows announcements above a timeline, until the reader has marked them as read on any device. */
import { t } from '../../i18n/translate.js';
import { h } from '../../widgets/dom.js';
import { currentContent } from '../post/content.js';
import { audienceMark, byline, labels, postAddress } from '../post/labels.js';
import { showPosts } from '../post/lists.js';
import { receiptRow } from './receipts.js';
import { unreadAnnouncements } from './unread.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */

/** Older ones follow when these are read. */
const SHOWN_MAX = 3;

const shown = () => unreadAnnouncements().slice(0, SHOWN_MAX);

/** Returns whether the section has a post, so that its timeline leaves it out. @param {Entry} entry */
export const isAnnouncedAbove = ({ index }) => shown().some(other => other.index === index);

/** @param {Entry} entry */
const article = entry =>
  h(
    'article',
    { class: 'announcement', 'data-announcement': entry.index, 'data-opens': postAddress(entry), tabindex: '-1' },
    byline(entry),
    audienceMark(entry),
    currentContent(entry),
    labels(entry),
    receiptRow(entry),
  );

/** @param {import('../../widgets/feed.js').Feed} feed the timeline below it */
export function announcementSection(feed) {
  let before = shown();
  const element = h('section', { class: 'announcements', 'aria-label': t('Announcements') });
  return showPosts(element, shown, article, change =>
    feed.above(() => {
      const indexes = before.map(entry => entry.index);
      before = shown();
      change();
      feed.redraw((/** @type {Entry} */ entry) => indexes.includes(entry.index) !== isAnnouncedAbove(entry));
    }),
  );
}
