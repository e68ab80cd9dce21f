/** Shows announcements above the home timeline, until the reader has marked them as read on any device. */
import { receiptRow } from './announcement/receipts.js';
import { refreshAnnouncements, unreadAnnouncements } from './announcement/unread.js';
import { h, icon } from './dom.js';
import { groupMark } from './group/labels.js';
import { t } from './i18n/translate.js';
import { nameLink } from './people.js';
import { currentContent } from './post.js';
import { hear } from './session.js';
import { timeOf } from './text.js';

/** Older ones follow when these are read. */
const SHOWN_MAX = 3;

export class Announcements {
  element = h('section', { class: 'announcements', 'aria-label': t('Announcements'), hidden: true });
  #articles = new Map();
  #feed;

  /** @param feed the timeline, which leaves out the posts that this section {@link has} */
  constructor(feed) {
    this.#feed = feed;
    this.end = hear({ announcements: () => this.#draw() });
    this.ready = refreshAnnouncements();
  }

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
      before.forEach((article, index) => this.#articles.has(index) || article.remove());
      [...this.#articles.values()].forEach((article, at) => {
        if (!article.parentNode) {
          this.element.insertBefore(article, this.element.children[at] ?? null);
        }
      });
      this.element.hidden = !unread.length;
      this.#feed.redraw(post => before.has(post.index) !== this.has(post));
    });
    if (hadFocus && !this.element.contains(document.activeElement)) {
      (document.querySelector('main article') ?? document.querySelector('main h1')).focus({ preventScroll: true });
    }
  }

  #article(post) {
    const address = `/@${post.author}/${post.index}`;
    const time = post.createTime ?? post.authorTime;
    const edited = h('span', { class: 'edited' });
    return h(
      'article',
      { class: 'announcement', 'data-announcement': post.index, 'data-opens': address, tabindex: '-1' },
      h(
        'header',
        {},
        h('h2', {}, icon('announce'), t('Announcement')),
        edited,
        time && h('a', { href: address, class: 'when' }, timeOf(time)),
      ),
      h('div', { class: 'byline' }, nameLink(post.author, post)),
      groupMark(post.group),
      currentContent(post, edited),
      receiptRow(post),
    );
  }
}
