/** Shows announcements above the home timeline, until the reader has marked it as read on any device. */
import { community } from './community.js';
import { h, icon, say } from './dom.js';
import { groupMark } from './group/labels.js';
import { call, path, query } from './net.js';
import { nameLink } from './people.js';
import { currentContent, meetPosts } from './post.js';
import { bus, me } from './session.js';
import { onElsewhere, recall, remember } from './storage.js';
import { timeOf } from './text.js';

/** Older ones follow when these are read. */
const SHOWN_MAX = 3;
/** The cluster lists no more. */
const READ_MAX = 100;

onElsewhere('announced.', () => document.querySelector('.announcements')?.draw());

export class Announcements {
  element = h('section', { class: 'announcements', 'aria-label': 'Announcements', hidden: true });
  #name = me();
  #read = new Set();
  #posts = [];
  #articles = new Map();
  #isLoading = true;
  #isOutdated = false;
  #above;
  #listeners = {
    community: () => this.refresh(), // each minute, and when the reader returns to the page
    pushed: () => this.refresh(),
    listening: () => this.refresh(), // the stream reports only announcements that are made while it is open
    posted: ({ detail }) => this.notice(detail),
    removed: ({ detail }) => this.notice(detail),
  };

  /** @param above runs a change, and keeps the reader's place in the timeline */
  constructor(above) {
    this.#above = above;
    this.element.draw = () => this.#draw();
    Object.entries(this.#listeners).forEach(([type, listener]) => bus.addEventListener(type, listener));
    this.ready = this.#load({ quietly: true });
  }

  end() {
    Object.entries(this.#listeners).forEach(([type, listener]) => bus.removeEventListener(type, listener));
  }

  /** Asks again, if the reader is here. Many reasons during one call lead to one further call. */
  refresh() {
    this.#isOutdated = this.#isLoading;
    if (!this.#isLoading && this.element.isConnected) {
      this.#isLoading = true;
      this.#load();
    }
  }

  /** Takes a new or deleted post. A new one may be an announcement if an administrator has written it. */
  notice({ author }) {
    if (community.administrators?.includes(author) || this.#posts.some(post => post.author === author)) {
      this.refresh();
    }
  }

  async #load({ quietly } = {}) {
    const known = this.#posts.map(post => post.index);
    // The timeline works without them, and the next minute asks again.
    const answer = await call('GET', '/v1/announcements' + query({ viewer: this.#name })).catch(() => null);
    if (answer) {
      this.#posts = answer.posts ?? [];
      answer.dismissed?.forEach(index => this.#read.add(index));
      await meetPosts(this.#posts);
    }
    this.#draw();
    const fresh = this.#posts.find(post => this.#articles.has(post.index) && !known.includes(post.index));
    if (fresh && fresh.author !== this.#name && !quietly) {
      say(['Announcement by ', h('bdi', {}, fresh.author)], scrollY === 0);
    }
    this.#isLoading = false;
    if (this.#isOutdated) {
      this.refresh();
    }
  }

  #draw() {
    recall(`announced.${this.#name}`)?.forEach(index => this.#read.add(index));
    const unread = this.#posts.filter(post => !this.#read.has(post.index)).slice(0, SHOWN_MAX);
    const before = this.#articles;
    this.#articles = new Map(unread.map(post => [post.index, before.get(post.index) ?? this.#article(post)]));
    this.#above(() => {
      // Those that stay are not touched, because one may have the focus.
      before.forEach((article, index) => this.#articles.has(index) || article.remove());
      [...this.#articles.values()].forEach((article, at) => {
        if (!article.parentNode) {
          this.element.insertBefore(article, this.element.children[at] ?? null);
        }
      });
      this.element.hidden = !unread.length;
    });
  }

  #markRead({ index }) {
    this.#read.add(index);
    remember(`announced.${this.#name}`, [...this.#read].sort((a, b) => a - b).slice(-READ_MAX));
    this.#draw();
    if (this.#name) {
      // This browser remembers it in any case. If the call fails, other devices go on showing the announcement.
      call('PUT', path`/v1/users/${this.#name}/home/read`, { body: { announcement: index } }).catch(() => {});
    }
    const next = document.querySelector('main article') ?? document.querySelector('main h1');
    next.focus({ preventScroll: true });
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
        h('h2', {}, icon('announce'), 'Announcement'),
        edited,
        time && h('a', { href: address, class: 'when' }, timeOf(time)),
      ),
      groupMark(post.group),
      currentContent(post, edited),
      h(
        'footer',
        {},
        nameLink(post.author),
        h('button', { 'data-action': 'mark-read', onclick: () => this.#markRead(post) }, 'Mark as read'),
      ),
    );
  }
}
