import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

test('joins that share a line count once, if the host reports them', async () => {
  const browser = new Browser();
  const page = await browser.open().load('store/inbox.js');
  page.listen();
  await settle();
  const stream = browser.take();

  await stream.emit('data: {"inbox":{"unread":30,"repeatedJoins":28}}\n\n');
  assert.equal(page.inbox.unread, 2);
  await stream.emit('data: {"inbox":{"unread":30}}\n\n');
  assert.equal(page.inbox.unread, 30);
});

test('a stream that has had an inbox keeps it when it resumes', async () => {
  const browser = new Browser();
  const page = await browser.open().load('store/inbox.js');
  page.listen();
  await settle();
  const first = browser.take();
  assert.equal(first.url.searchParams.get('keepsInbox'), null);
  await first.emit('id: 7\ndata: {}\n\ndata: {"inbox":{"unread":3}}\n\n');
  await first.fail();
  await browser.advance(200);

  const second = browser.take();
  assert.equal(second.url.searchParams.get('keepsInbox'), 'true');
  assert.equal(page.inbox.unread, 3);
});
