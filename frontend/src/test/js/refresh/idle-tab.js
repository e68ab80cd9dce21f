/** A tab that nobody touches, with some of its views. */
import { Browser, settle } from '../browser.js';
import '../views.js';

/** @typedef {(tab: ReturnType<Browser['open']>) => Promise<{element: Element}>} View */

/** @type {View} */
export const home = async tab => (await tab.load('features/timeline/home.js')).homeView({ onwaiting() {} });
/** @type {View} */
export const thread = async tab => (await tab.load('features/thread/view.js')).threadView({ index: '7' });
/** @type {View} */
export const everyone = async tab => (await tab.load('features/timeline/views.js')).publicView({});
/** @type {View} */
export const hashtag = async tab => (await tab.load('features/tags/views.js')).tagView({ tag: 'trip' });

/** A tab with a poll in view, and its host. Ann manages a group with an unread post, and has an unread announcement. */
export class IdleTab {
  browser = new Browser();
  poll = { options: [{ text: 'Yes' }, { text: 'No' }], endTime: '2026-01-09T00:00:00Z', voterCount: 0 };
  posts = [{ index: '7', author: 'bob', text: 'Trip?', poll: this.poll }];
  community = { standing: 'ADMINISTRATOR', name: 'School' };
  group = { name: 'class', role: 'MANAGER', unreadCount: 1 };
  announcements = { posts: [{ index: '3', author: 'bob', text: 'Hi', createTime: '2026-01-01T00:00:00Z' }] };
  cursor = 10;
  /** Whether others write things that this tab does not show. */
  isBusy = false;

  /** Opens a view, and waits until it is idle. @param {View} view */
  static async open(view, { hasStream = true, ...state } = {}) {
    const page = Object.assign(new IdleTab(), state);
    page.tab = page.browser.open();
    const { document } = page.tab.window;
    Object.assign(page.tab.window, { requestAnimationFrame() {}, matchMedia: () => ({}) });
    document.documentElement.dataset.pictureTypes = 'image/png';
    await page.tab.load('features/announcement/unread.js', 'features/poll/register.js');
    if (hasStream) {
      (await page.tab.load('store/inbox.js')).listen();
    }
    view(page.tab).then(({ element }) => document.body.append(element));
    await page.run(135);
    return page;
  }

  get text() {
    return this.tab.window.document.body.textContent.replace(/[\u2068\u2069]/g, '');
  }

  vote() {
    this.poll.voterCount++;
    this.cursor++;
  }

  sendInbox() {
    return this.stream.emit('data: {"inbox": {"unread": 1}}\n\n');
  }

  /** Serves the tab, and counts its requests by the last part of their paths. @param {number} seconds */
  async run(seconds) {
    const counts = {};
    for (let second = 0; second < seconds; second++) {
      await this.browser.advance(1_000);
      if (this.browser.clock.now % 5_000 === 0) {
        this.cursor += Number(this.isBusy);
        await this.stream?.emit(`id: ${this.cursor}\ndata: {}\n\n`);
      }
      for (await settle(); this.browser.requests.length;) {
        const request = this.browser.requests.shift();
        const name = request.url.pathname.split('/').at(-1);
        counts[name] = (counts[name] ?? 0) + 1;
        if (name !== 'events') {
          await request.answer(structuredClone(this.#response(name, request.url)));
        } else if (!request.signal.aborted) {
          this.stream = request;
          await this.sendInbox();
        }
      }
    }
    return counts;
  }

  /** @param {string} name @param {URL} url */
  #response(name, url) {
    const { poll, community, announcements } = this;
    const posts = this.posts.filter(post => post.index > Number(url.searchParams.get('range.after')));
    const list = { posts, cursor: String(this.cursor) };
    const lists = {
      'posts:batchGet': list,
      'posts:search': list,
      home: list,
      posts: list,
      thread: { post: posts[0] },
      groups: { groups: [this.group] },
    };
    return { poll, community, announcements, ...lists }[name] ?? { users: [{ name: 'ann' }, { name: 'bob' }] };
  }
}
