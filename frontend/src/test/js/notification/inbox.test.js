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

test('a stream that has had an inbox keeps it when it resumes, also at a host of release 1.4', async () => {
  const browser = new Browser();
  const page = await browser.open().load('inbox.js');
  page.listen();
  await settle();
  const first = browser.take();
  assert.equal(first.url.searchParams.get('keepsInbox'), null);
  await first.emit('id: 7\ndata: {}\n\ndata: {"inbox":{"unread":3}}\n\n');
  await first.fail();
  await browser.advance(200);

  const second = browser.take();
  assert.equal(second.url.searchParams.get('keepsInbox'), 'true');
  await second.answer({ error: 'there is no parameter keepsInbox' }, 400);
  const { searchParams } = browser.take().url;
  assert.deepEqual([searchParams.get('keepsInbox'), searchParams.get('withSheets')], [null, 'true']);
  assert.equal(page.inbox.unread, 3);
});
