import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import '../views.js';

/** @typedef {(tab: ReturnType<Browser['open']>) => Promise<{element: Element}>} View */

/** @type {View} */
const home = async tab => (await tab.load('features/timeline/home.js')).homeView({ onwaiting() {} });
/** @type {View} */
const thread = async tab => (await tab.load('features/thread/view.js')).threadView({ index: '7' });
/** @type {View} */
const everyone = async tab => (await tab.load('features/timeline/views.js')).publicView({});
/** @type {View} */
const hashtag = async tab => (await tab.load('features/tags/views.js')).tagView({ tag: 'trip' });

/** A tab with a poll in view, and its host. Ann manages a group with an unread post, and has an unread announcement. */
class IdleTab {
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
      for (await settle(); this.browser.requests.length; ) {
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

for (const [list, view] of Object.entries({ 'posts:batchGet': home, thread, posts: everyone })) {
  test(`${list}: the requests of ten idle minutes, while nobody writes`, async () => {
    const page = await IdleTab.open(view);
    assert.deepEqual(await page.run(600), { [list]: 1, community: 1, groups: 1, announcements: 1 });
  });

  test(`${list}: the requests of twenty idle minutes, while others write`, async () => {
    const page = await IdleTab.open(view, { isBusy: true });
    assert.deepEqual(await page.run(1_200), { [list]: 42, community: 18, groups: 2, announcements: 2 });
  });
}

for (const options of [{ isBusy: false }, { isBusy: true }, { hasStream: false }]) {
  test(`the first vote appears within 30 s, and further ones within 2 s: ${JSON.stringify(options)}`, async () => {
    const page = await IdleTab.open(everyone, options);
    for (let phase = 0; phase < 30; phase += 3) {
      await page.run(120 + phase);
      for (const seconds of [30, 2, 2]) {
        page.vote();
        await page.run(seconds);
        assert.match(page.text, new RegExp(` ${page.poll.voterCount} (person has|people have) voted`));
      }
    }
  });
}

for (const [list, view] of Object.entries({ 'a polling list': everyone, 'a list without polling': hashtag })) {
  for (const options of [{ isBusy: false }, { isBusy: true }, { hasStream: false }]) {
    test(`a deletion leaves ${list} within 30 s, in each second of a round: ${JSON.stringify(options)}`, async () => {
      const posts = Array.from({ length: 29 }, (_, at) => ({ index: String(99 - at), author: 'bob', text: `<${at}>` }));
      const page = await IdleTab.open(view, { ...options, posts });
      // Each step is one second longer than a round, and than a skipped one after it.
      while (posts.length) {
        assert.ok(page.text.includes(posts[0].text));
        const { text } = posts.shift();
        page.cursor++;
        await page.run(30);
        assert.ok(!page.text.includes(text), text);
        await page.run(options.isBusy === false ? 14 : 0);
      }
    });
  }
}

test('one call brings a quiet list its new posts and its numbers', async () => {
  const page = await IdleTab.open(everyone);
  page.posts[0].likeCount = 42;
  page.posts.unshift({ index: String(++page.cursor), author: 'cy', text: 'Fresh' });
  await page.run(30);
  assert.match(page.text, /42/);
  assert.match(page.text, /Fresh|1 new post/);
  assert.equal(page.text.match(/Trip\?/g).length, 1);
});

test('settings, and what was read on another device, arrive within 65 s', async () => {
  const page = await IdleTab.open(home);
  page.community.name = 'College';
  page.group.unreadCount = 0;
  page.announcements.dismissed = ['3'];
  page.cursor++;
  await page.sendInbox();
  await page.run(65);
  assert.equal((await page.tab.load('store/community.js')).community.name, 'College');
  assert.equal((await page.tab.load('store/groups.js')).groupNamed('class').unreadCount, 0);
  assert.equal((await page.tab.load('features/announcement/unread.js')).unreadAnnouncements().length, 0);
});

test('a stream that reconnects causes no other request at once', async () => {
  const page = await IdleTab.open(thread, { isBusy: true });
  await page.stream.fail();
  assert.deepEqual(await page.run(8), { events: 1 });
  assert.equal((await page.run(60)).announcements, 1, 'the stream may have missed one');
});

test('calls to another host let the browser reuse its preflights', async () => {
  const browser = new Browser();
  (await browser.open().load('transport/call.js')).call('GET', '/v1/community');
  await browser.take().fail();
  await browser.advance(1_000);
  assert.equal(browser.take().cache, 'default');
});
