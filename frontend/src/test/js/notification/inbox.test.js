import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

test('joins that share a line count once, if the host reports them', async () => {
  const browser = new Browser();
  const page = await browser.open().load('inbox.js');
  page.listen();
  await settle();
  const stream = browser.take();

  await stream.emit('data: {"inbox":{"unread":30,"repeatedJoins":28}}\n\n');
  assert.equal(page.inbox.unread, 2);
  await stream.emit('data: {"inbox":{"unread":30}}\n\n');
  assert.equal(page.inbox.unread, 30);
});
