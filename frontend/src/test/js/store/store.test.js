import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import '../views.js';

const MODULES = ['base/follow.js', 'transport/call.js', 'transport/session.js', 'store/scheduler.js'];
const POST = { index: '7', author: 'bob', text: 'Trip?' };

/** Opens a tab with the store, and without a view. */
async function open(browser = new Browser()) {
  const tab = browser.open();
  const page = await tab.load(...MODULES, 'store/posts.js', 'store/people.js');
  const { document } = tab.window;

  /** Begins a read, and returns a function that answers it. @param {string} address @param {Function} learn */
  async function read(address, learn = response => page.learnPosts(response)) {
    const learnt = page.call('GET', address).then(learn);
    await settle();
    const request = browser.take();
    return json => request.answer(json).then(() => learnt);
  }

  /** Follows a value, as a view does. @param {() => unknown} select */
  function show(select) {
    const element = document.body.appendChild(document.createElement('p'));
    return page.follow(element, select, value => Object.assign(element, { textContent: String(value) }));
  }

  /** @param {boolean} hidden */
  function setHidden(hidden) {
    document.hidden = hidden;
    document.dispatchEvent(new document.defaultView.Event('visibilitychange'));
  }

  return { browser, page, read, show, setHidden };
}

test('the store is bounded, and loads a dropped post when it is shown again', async () => {
  const { browser, page, show } = await open();
  const posts = Array.from({ length: 5_001 }, (_, at) => ({ ...POST, index: String(at + 1) }));
  const entries = page.learnPosts({ posts, users: posts.map(({ index }) => ({ name: `user${index}` })) });
  assert.equal(page.metNames().length, 5_000);

  const [first, second] = entries.slice(0, 2).map(entry => show(() => page.postOf(entry).text));
  assert.equal(second.textContent, 'Trip?');
  assert.equal(page.isGone(entries[0]), false);
  await browser.advance(1);
  const request = browser.take();
  assert.deepEqual(request.url.searchParams.getAll('indexes'), ['1']);
  await request.answer({ posts: [posts[0]] });
  assert.equal(first.textContent, 'Trip?');
});

test('a slow response does not undo a later one', async () => {
  const { page, read } = await open();
  const [slow, quick] = [await read('/slow'), await read('/quick')];
  await quick({ posts: [{ ...POST, likeCount: 2 }] });
  await slow({ posts: [{ ...POST, likeCount: 1 }] });
  assert.equal(page.postAt('7').likeCount, 2);
});

for (const [action, change, check] of [
  ['deletion', page => page.forgetPost('7'), post => post.isGone],
  ['like', page => page.learnReaction('7', 'like', true), post => post.likeCount === 1],
  ['edit', page => page.learnText({ ...POST, text: 'Hike?', editTime: '2026-01-01' }), post => post.text === 'Hike?'],
  ['detached quote', page => page.changePost('7', { quoteOf: undefined }), post => !post.quoteOf],
  ['block', page => page.changePerson('bob', { blockedByViewer: true }), post => post.isGone],
]) {
  test(`a slow response does not undo the reader’s ${action}, in a list or in a quote`, async () => {
    const { page, read } = await open();
    const post = { ...POST, quoteOf: '3' };
    page.learnPosts({ posts: [post] });
    const [list, quotes] = [await read('/list'), await read('/quotes')];
    change(page);
    await list({ posts: [post] });
    await quotes({ posts: [{ index: '9', author: 'cy', quoteOf: '7', quote: { state: 'SHOWN', post } }] });
    assert.ok(check(page.postAt('7')));
  });
}

test('a slow response does not undo the reader’s mute or her new name', async () => {
  const { browser, page, read } = await open();
  const [list, person] = [await read('/list'), await read('/bob', user => page.learnPeople(user, [user]))];
  page.setMuted('bob', true);
  await settle();
  await browser.take().answer({});
  page.changePerson('ann', { displayName: 'Ann B.' });
  await person({ name: 'bob' });
  const [entry] = await list({ posts: [POST], users: [{ name: 'ann', displayName: 'Ann A.' }] });
  assert.ok(page.knownOf('bob').mutedByViewer && page.isMutedSince(entry));
  assert.equal(page.displayName('ann'), 'Ann B.');
});

test('a response with some fields of a person does not displace a slower one with all', async () => {
  const { browser, page } = await open();
  page.loadPeople(['bob']);
  await settle();
  page.meet([{ name: 'bob' }]);
  page.learnRelationship('bob', { note: 'Coach' });
  await browser.take().answer({ users: [{ name: 'bob', followerCount: 3 }] });
  assert.equal(page.knownOf('bob').followerCount, 3);
  assert.equal(page.knownOf('bob').relationship.note, 'Coach');
});

test('a post gets its counts although its quote has overtaken its list', async () => {
  const { browser, page, read, show } = await open();
  const [list, quotes] = [await read('/list'), await read('/quotes')];
  await quotes({ posts: [{ index: '9', author: 'cy', quoteOf: '7', quote: { state: 'SHOWN', post: POST } }] });
  await list({ posts: [{ ...POST, likeCount: 4 }] });
  const likes = show(() => page.postAt('7').likeCount);
  await browser.advance(1);
  await browser.take().answer({ posts: [{ ...POST, likeCount: 4 }] });
  assert.equal(likes.textContent, '4');
});

test('nothing of one reader survives for the next, not even in a slow response', async () => {
  const { browser, page, read } = await open();
  page.learnPosts({ posts: [POST], users: [{ name: 'bob', displayName: 'Bob' }] });
  const list = await read('/list');
  const note = await read('/note', answer => page.learnRelationship('bob', answer, page.knownAt(answer)));
  page.personNamed('dora');
  page.setSession({ name: 'cy', token: 'other' });
  await list({ posts: [{ ...POST, index: '8', group: 'staff' }], users: [{ name: 'eva', displayName: 'Eva' }] });
  await note({ note: 'Coach' });

  assert.equal(page.metNames().length, 0);
  await browser.assertSilent();
  assert.deepEqual([page.postAt('7'), page.postAt('8')], [undefined, undefined]);
});

test('equal reads merge, unless a write lies between them', async () => {
  const { browser, page, show } = await open();
  for (const index of ['7', '8', '7']) {
    show(() => page.postAt(index));
  }
  await browser.advance(1);
  page.loadPosts(['7', '8']);
  await settle();
  assert.deepEqual(browser.take().url.searchParams.getAll('indexes'), ['7', '8']);

  page.call('PUT', '/write');
  page.loadPosts(['7', '8']);
  await settle();
  assert.equal(browser.requests.length, 2);
});

test('a hidden tab requests nothing, and catches up when it is shown', async () => {
  const { browser, page, show, setHidden } = await open();
  const other = await open(browser);
  const [entry] = page.learnPosts({ posts: [POST] });
  const element = show(() => page.postOf(entry).text);
  page.keepFresh(page.showsPost(element, entry), () => page.call('GET', '/list'), { pauseMs: 2_000 });
  setHidden(true);
  other.setHidden(true);

  page.outdate('7');
  other.page.setMuted('bob', true);
  await settle();
  await browser.take().answer({});
  await browser.assertSilent(20 * 60_000);

  setHidden(false);
  await browser.advance(1_000);
  const paths = browser.requests.map(request => request.url.pathname);
  assert.deepEqual(paths.sort(), ['/list', '/v1/posts:batchGet', '/v1/users:batchGet']);
});

for (const [outcome, status] of [
  ['is missing', 200],
  ['is refused', 403],
]) {
  test(`a person or a post that ${outcome} is requested at most once in a round`, async () => {
    const { browser, page, show } = await open();
    page.learnPosts({ posts: [{ ...POST, index: '8' }] });
    page.outdate('8');
    show(() => [page.personNamed('nobody'), page.completePerson('nobody'), page.postAt('7'), page.postAt('8')]);
    let count = 0;
    for (let second = 0; second < 60; second++) {
      await browser.advance(1_000);
      page.changed();
      for (const request of browser.requests.splice(0)) {
        await request.answer({}, status);
        count++;
      }
    }
    assert.equal(count, status === 200 ? 4 : 6, 'three rounds; a missing post is gone');
  });
}

test('a view that is reloading while the reader writes reloads again at once', async () => {
  const { browser, page, show } = await open();
  page.keepFresh(
    show(() => ''),
    () => page.call('GET', '/list'),
  );
  page.beginRound();
  await browser.advance(1);
  const early = browser.take();
  page.beginRound();
  await browser.advance(1);
  await early.answer({});
  await browser.advance(1);
  assert.equal(browser.take().url.pathname, '/list');
});
