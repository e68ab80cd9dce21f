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

test('offline posts from two tabs go in the order of posting', async () => {
  const { browser, outbox: a } = await open();
  const { outbox: b } = await open(browser);
  for (const [at, outbox] of [a, a, b, a].entries()) {
    outbox.send({ text: `${at + 1}` });
    await browser.advance(0);
  }
  await browser.advance(100_000);
  assert.deepEqual([...new Set(browser.requests.map(request => request.body?.text ?? '1'))], ['1']);
  const sent = [];
  for (let request = browser.requests.splice(0).at(-1); request; request = browser.requests.pop()) {
    sent.push(request.body?.text ?? []);
    await request.answer(request.body ? postOf(request) : {});
    await browser.advance(1);
  }
  assert.deepEqual(sent.flat(), ['1', '2', '3', '4']);
});

/** Lets a message wait until the session has expired. */
async function expire() {
  const page = await open();
  page.outbox.sendMessage(TALK, { text: 'confidential' });
  const first = page.browser.take();
  await first.fail();
  page.session.expireSession();
  await page.browser.assertSilent(30_000);
  return { ...page, first };
}

test('a message outlasts an expired session and a reload, and is sent when its author is back', async () => {
  const { browser, tab, first } = await expire();
  await tab.close();
  const { outbox, session } = await open(browser);
  assert.equal(outbox.unsentMessages().length, 0);
  session.setSession('ann', 'fresh');
  const second = browser.take();
  assert.deepEqual([second.key, second.headers.Authorization], [first.key, 'Bearer fresh']);
});

test('it leaves the browser when another member signs in', async () => {
  const { browser, session } = await expire();
  session.setSession('bob', 'other');
  assert.doesNotMatch(JSON.stringify(browser.stored), /confidential/);
  session.setSession('ann', 'fresh');
  await browser.assertSilent();
});

test('it leaves the browser after a week', async () => {
  for (const days of [6, 8]) {
    const { browser, tab } = await expire();
    await tab.close();
    browser.clock.setSystemTime(browser.clock.now + days * 86_400_000);
    await open(browser);
    assert.equal(JSON.stringify(browser.stored).includes('confidential'), days === 6);
  }
});

test('the unsent posts and messages of release 1.5 are sent in their order', async () => {
  const browser = new Browser();
  const names = ['private.ann outbox k0', 'outbox.k1', 'private.ann group-post k2'];
  [TALK, {}, { group: 'choir' }].forEach((audience, at) => {
    const request = { text: 'hello' };
    const entry = { ...audience, ...request, request, key: `k${at}`, name: at === 1 ? undefined : names[at] };
    const state = { author: 'ann', time: at, state: 'sending', tab: 'old', lease: 0, attempts: 0 };
    browser.stored[`parley.${names[at]}`] = JSON.stringify({ ...entry, ...state });
  });
  await open(browser);
  for (const address of ['/v1/users/ann/messages', '/v1/users/ann/posts', '/v1/groups/choir/posts']) {
    const request = browser.take();
    assert.equal(request.url.pathname, address);
    await request.answer(postOf(request));
  }
});
