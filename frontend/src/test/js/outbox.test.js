import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from './browser.js';

const TALK = { people: ['bob'], talk: '5', after: 5 };

async function open(browser = new Browser()) {
  const tab = browser.open();
  const outbox = await tab.load('drafts/outbox.js');
  await browser.advance(0);
  return { browser, tab, outbox, session: await tab.load('transport/session.js', 'base/events.js') };
}

/** Returns the post that the cluster makes of a request. @param {{body: object}} request */
const postOf = request => ({ ...request.body, author: 'ann', index: '7' });

/** Sends a post, closes the tab before the answer, and opens another one after an hour. */
async function returnMuchLater() {
  const { browser, tab, outbox } = await open();
  outbox.send({ text: 'hello' });
  const first = browser.take();
  await tab.close();
  await browser.advance(3_600_000);
  return { ...(await open(browser)), first };
}

test('all attempts of a long outage have the same key and body', async () => {
  const { browser, outbox } = await open();
  outbox.send({ text: 'hello' });
  const first = browser.take();
  assert.match(first.key, /^[0-9a-f]{32}$/);
  await browser.advance(50_000);
  const later = browser.requests.splice(0);
  assert.ok(later.length >= 5);
  for (const request of later) {
    assert.deepEqual([request.key, request.body], [first.key, first.body]);
  }
  await later.at(-1).answer(postOf(first));
  await browser.assertSilent();
  assert.doesNotMatch(JSON.stringify(browser.stored), /hello/);
});

test('posts go one at a time, in order, with different keys', async () => {
  const { browser, outbox } = await open();
  outbox.send({ text: 'one' });
  outbox.send({ text: 'two' });
  const first = browser.take();
  await first.answer(postOf(first));
  const second = browser.take();
  assert.deepEqual([first.body.text, second.body.text], ['one', 'two']);
  assert.notEqual(second.key, first.key);
});

test('a reload repeats an unanswered post at once, with its key', async () => {
  const { browser, tab, outbox } = await open();
  outbox.send({ text: 'hello' });
  const { key } = browser.take();
  await tab.close();
  await open(browser);
  assert.equal(browser.take().key, key);
});

test('another tab takes over only when the lease of a crashed tab has ended', async () => {
  const { browser, tab, outbox } = await open();
  await open(browser);
  outbox.send({ text: 'hello' });
  const { key } = browser.take();
  tab.crash();
  await browser.assertSilent(40_000);
  await browser.advance(5_000);
  assert.equal(browser.take().key, key);
});

test('an old post that the cluster has is not sent again', async () => {
  const { browser, outbox, first } = await returnMuchLater();
  const lookup = browser.take();
  assert.equal(lookup.method, 'GET');
  await lookup.answer({ posts: [postOf(first)] });
  assert.equal(outbox.unsent().length, 0);
  await browser.assertSilent();
});

test('an old post is sent again if the cluster only has another one with its text', async () => {
  const { browser, first } = await returnMuchLater();
  await browser.take().answer({ posts: [{ ...postOf(first), authorTime: '2025-01-01T00:00:00Z' }] });
  assert.equal(browser.take().key, first.key);
});

test('a post that arrives live before its answer is announced once', async () => {
  const { browser, outbox, session } = await open();
  let announced = 0;
  session.hear({ posted: () => announced++ });
  outbox.send({ text: 'hello' });
  const request = browser.take();
  outbox.recognize([postOf(request)]);
  await request.answer(postOf(request));
  assert.equal(announced, 1);
});

test('a refused post keeps its text, and does not hold up the next one', async () => {
  const { browser, outbox } = await open();
  outbox.send({ text: 'one' });
  outbox.send({ text: 'two' });
  await browser.take().answer({ error: 'too long' }, 400);
  const second = browser.take();
  await second.answer(postOf(second));
  await browser.assertSilent();
  assert.deepEqual(
    Array.from(outbox.unsent(), post => [post.text, post.problem]),
    [['one', 'too long']],
  );
});

test('a post outlasts an expired token', async () => {
  const { browser, outbox, session } = await open();
  outbox.send({ text: 'hello' });
  const first = browser.take();
  await first.answer({}, 401);
  session.setSession('ann', 'fresh');
  const second = browser.take();
  assert.deepEqual([second.key, second.headers.Authorization], [first.key, 'Bearer fresh']);
});

test('a post that is held back between two attempts is not sent', async () => {
  const { browser, outbox } = await open();
  outbox.send({ text: 'hello' });
  await browser.take().fail();
  outbox.holdBack('ann', 'signed out');
  await browser.assertSilent();
});

test('a post waits for its author while another user is signed in', async () => {
  const { browser, outbox, session } = await open();
  outbox.send({ text: 'hello' });
  const first = browser.take();
  await first.fail();
  session.setSession('bob', 'other');
  await browser.assertSilent(30_000);
  session.setSession('ann', 'fresh');
  assert.equal(browser.take().key, first.key);
});

test('only the last wish follows the one in flight', async () => {
  const { browser, outbox } = await open();
  for (const on of [true, false, true, false]) {
    outbox.wish('LIKE', 7, on);
  }
  for (const method of ['PUT', 'DELETE']) {
    const request = browser.take();
    assert.equal(request.method, method);
    await request.answer({});
  }
  await browser.assertSilent();
});

test('one message does not confirm the next one with the same text', async () => {
  const { browser, outbox, session } = await open();
  const message = { kind: 'TEXT', author: 'ann', talk: '5', index: '6', text: 'yes' };
  outbox.sendMessage(TALK, { text: 'yes' });
  outbox.sendMessage(TALK, { text: 'yes' });
  await browser.take().answer(message);
  session.tell('message', message);
  assert.deepEqual(
    Array.from(outbox.unsentMessages(), entry => entry.key),
    [browser.take().key],
  );
});

test('an unsent message leaves the browser when its author signs out', async () => {
  const { browser, outbox, session } = await open();
  outbox.sendMessage(TALK, { text: 'confidential' });
  await browser.take().fail();
  assert.match(JSON.stringify(browser.stored), /confidential/);
  session.setSession();
  await browser.assertSilent();
  assert.doesNotMatch(JSON.stringify(browser.stored), /confidential/);
});
