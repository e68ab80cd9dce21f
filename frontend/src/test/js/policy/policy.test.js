import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const POST = { index: '7', author: 'bob' };

/** Opens a tab that knows the community. */
async function open() {
  const browser = new Browser();
  const tab = browser.open();
  const rules = await tab.load('features/policy/rules.js');
  (await tab.load('store/community.js')).communityKnown();
  await browser.take().answer({ standing: 'MEMBER' });
  const { document } = tab.window;
  const article = document.createElement('article');
  /** @param {object} post @param {boolean} [hasDraft] */
  function reply(post, hasDraft) {
    rules.openIfAllowed(
      article,
      { ...POST, ...post },
      () => article.appendChild(document.createElement('form')),
      hasDraft,
    );
    return settle();
  }
  return { browser, tab, rules, article, reply, said: () => document.getElementById('said').textContent };
}

test('a reply to a first post that admits the reader needs no request', async () => {
  const { browser, article, reply } = await open();
  await reply({});
  await reply({ replyPolicy: 'NOBODY', author: 'ann' });
  await reply({ replyPolicy: 'MENTIONED', mentions: ['ann'] });
  assert.deepEqual([article.children.length, browser.requests], [3, []]);
});

test('the host’s rule overrides what a loaded post says', async () => {
  const { browser, article, reply, said } = await open();
  await reply({ threadClosed: true });
  await browser.take().answer({ closed: true });
  assert.equal(article.children.length, 0);
  assert.match(said(), /closed this thread/);
  await reply({ threadClosed: true });
  await browser.take().answer({ mayReply: true });
  assert.equal(article.children.length, 1);
});

test('a draft, or a reply to a reply, opens at once and then shows the refusal', async () => {
  for (const [post, hasDraft] of [[{ replyTo: '5' }], [{ replyPolicy: 'NOBODY' }, true]]) {
    const { browser, article, reply } = await open();
    await reply(post, hasDraft);
    assert.equal(article.children.length, 1);
    await browser.take().answer({ policy: 'NOBODY' });
    assert.match(article.textContent, /Only the thread’s author/);
  }
});

test('a live post for followers’ quotes is read again before it is quoted', async () => {
  const { browser, rules } = await open();
  let quotes = 0;
  for (const viewerMayQuote of [false, true]) {
    const post = { ...POST, quotePolicy: 'FOLLOWERS' };
    rules.quoteIfAllowed(post, () => quotes++);
    await browser.take().answer({ ...post, viewerMayQuote });
    assert.equal(quotes, Number(viewerMayQuote));
  }
});

test('a post has only the policies that were chosen, and that fit its place', async () => {
  const { tab } = await open();
  const { PolicyChoice } = await tab.load('features/policy/choice.js');
  const fields = (destination, draft = { replyPolicy: 'NOBODY', quotePolicy: 'EVERYBODY' }) => {
    const choice = new PolicyChoice(() => destination);
    choice.show(draft);
    return Object.keys(choice.chosen);
  };
  assert.deepEqual(fields({}, {}), []);
  assert.deepEqual(fields({}), ['replyPolicy', 'quotePolicy']);
  assert.deepEqual(fields({ group: 'choir' }), ['replyPolicy']);
  assert.deepEqual(fields({ replyTo: '5' }), ['quotePolicy']);
  assert.deepEqual(fields({ replyTo: '5', followersOf: 'bob' }), []);
});

test('a refused post stays in the outbox, and the next one is sent', async () => {
  for (const reason of ['THREAD_CLOSED', 'REPLIES_LIMITED', 'QUOTES_LIMITED']) {
    const browser = new Browser();
    const outbox = await browser.open().load('drafts/outbox.js');
    outbox.send({ text: 'one' });
    outbox.send({ text: 'two', replyPolicy: 'NOBODY' });
    await browser.take().answer({ reason }, 403);
    assert.equal(browser.take().body.replyPolicy, 'NOBODY');
    const [{ text, state, problem }] = outbox.unsent();
    assert.deepEqual([text, state], ['one', 'refused']);
    assert.match(problem, /closed|limited/);
  }
});
