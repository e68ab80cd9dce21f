/** Shows announcements above the home timeline, until the reader has marked them as read on any device. */

import { h } from '../dom.js';
import { t } from '../i18n/translate.js';
import { audienceMark, byline, labels, postAddress } from '../post/labels.js';
import { currentContent } from '../post/post.js';
import { hear } from '../session.js';
import { receiptRow } from './receipts.js';
import { refreshAnnouncements, unreadAnnouncements } from './unread.js';

/** @typedef {import('./unread.js').Post} Post */

/** Older ones follow when these are read. */
const SHOWN_MAX = 3;

export class Announcements {
  element = h('section', { class: 'announcements', 'aria-label': t('Announcements'), hidden: true });
  #articles = new Map();
  #feed;

  /** @param {import('../feed.js').Feed} feed the timeline, which leaves out the posts that this section {@link has} */
  constructor(feed) {
    this.#feed = feed;
    this.end = hear({ announcements: () => this.#draw() });
    this.ready = refreshAnnouncements();
  }

  /** @param {Post} post */
  has(post) {
    return this.#articles.has(post.index);
  }

  #draw() {
    const unread = unreadAnnouncements().slice(0, SHOWN_MAX);
    const before = this.#articles;
    const hadFocus = this.element.contains(document.activeElement);
    this.#articles = new Map(unread.map(post => [post.index, before.get(post.index) ?? this.#article(post)]));
    this.#feed.above(() => {
      // Those that stay are not touched, because one may have the focus.
      for (const [index, article] of before) {
        if (!this.#articles.has(index)) {
          article.remove();
        }
      }
      [...this.#articles.values()].forEach((article, at) => {
        if (!article.parentNode) {
          this.element.insertBefore(article, this.element.children[at] ?? null);
        }
      });
      this.element.hidden = !unread.length;
      this.#feed.redraw((/** @type {Post} */ post) => before.has(post.index) !== this.has(post));
    });
    if (hadFocus && !this.element.contains(document.activeElement)) {
      const main = document.querySelector('main');
      (main?.querySelector('article') ?? main?.querySelector('h1'))?.focus({ preventScroll: true });
    }
  }

  /** @param {Post} post */
  #article(post) {
    const edited = h('span', { class: 'edited' });
    return h(
      'article',
      { class: 'announcement', 'data-announcement': post.index, 'data-opens': postAddress(post), tabindex: '-1' },
      byline(post),
      audienceMark(post),
      currentContent(post, edited),
      labels(post, edited),
      receiptRow(post),
    );
  }
}
