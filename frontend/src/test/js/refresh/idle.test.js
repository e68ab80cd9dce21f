import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';
import { everyone, home, IdleTab, thread } from './idle-tab.js';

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
