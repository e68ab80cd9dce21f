import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from './browser.js';

const PAGE_SIZE = 30;
const ABOVE_SCREEN = -500;
const BELOW_SCREEN = 900;

/** Starts a feed on a timeline. Its first page is still in flight. @param {number} count the posts so far */
async function open(count, place = undefined) {
  const browser = new Browser();
  const tab = browser.open();
  const { Feed } = await tab.load('widgets/feed.js');
  const { h } = await tab.load('widgets/dom.js');
  const posts = [];
  const inFlight = [];

  function publish(length) {
    const fresh = Array.from({ length }, (_, i) => ({ index: posts.length + i + 1, author: 'bob', createTime: 0 }));
    posts.push(...fresh);
    return fresh;
  }
  function load({ before, after, oldest }) {
    const range = posts.filter(({ index }) => index > after && (!before || index < before));
    const items = (oldest ? range.slice(0, PAGE_SIZE) : range.slice(-PAGE_SIZE)).reverse();
    return new Promise(resolve =>
      inFlight.push(() => resolve({ items, next: range.length > PAGE_SIZE ? 'more' : '' })),
    );
  }
  function deliver() {
    for (const answer of inFlight.splice(0)) {
      answer();
    }
    return settle();
  }

  publish(count);
  const gone = new Set();
  const isGone = post => gone.has(post.index);
  const feed = new Feed({ label: 'Posts', load, isGone, render: post => h('article', { 'data-place': post.index }) });
  tab.window.document.body.append(feed.element);
  // The DOM library does not know this selector. Nothing has the focus here.
  const list = feed.element.querySelector('.list');
  const find = list.querySelector.bind(list);
  list.querySelector = selector => (selector.includes(':focus-visible') ? null : find(selector));
  feed.start(place);

  const shown = () => Array.from(list.querySelectorAll('article'), article => Number(article.dataset.place));
  const waiting = () => Number(feed.element.querySelector('button').dataset.newPosts);

  /** Scrolls to each gap, and then requires all posts, once each and newest first. */
  async function assertComplete(gapTop = BELOW_SCREEN) {
    for (let loads = 0; find('.gap'); loads++) {
      assert.ok(loads <= posts.length, 'a gap never closes');
      await tab.approach(find('.gap'), gapTop);
      await deliver();
    }
    assert.deepEqual(shown(), posts.map(post => post.index).reverse());
  }
  return { browser, tab, feed, gone, posts, publish, deliver, shown, waiting, assertComplete };
}

test('scrolling down loads every post once', async () => {
  const { deliver, shown, assertComplete } = await open(100);
  await deliver();
  assert.equal(shown().length, PAGE_SIZE);
  await assertComplete();
});

test('posts that overtake the first page are shown once', async () => {
  const { feed, posts, publish, deliver, assertComplete } = await open(40);
  feed.add([posts[37]]);
  feed.arrive(publish(1));
  await deliver();
  await assertComplete();
});

test('a trickle appears at once, and a burst waits behind the button', async () => {
  const { browser, feed, publish, deliver, shown, waiting, assertComplete } = await open(1);
  await deliver();
  feed.arrive(publish(3));
  await browser.advance(10_000);
  feed.arrive(publish(3));
  feed.arrive(publish(1));
  assert.deepEqual([shown()[0], waiting()], [7, 1]);
  feed.reveal();
  await assertComplete();
});

test('posts wait while the reader is further down, and a repeated one counts once', async () => {
  const { tab, feed, posts, publish, deliver, shown, waiting, assertComplete } = await open(2);
  await deliver();
  tab.window.scrollY = 500;
  feed.arrive(publish(1));
  feed.arrive(posts);
  feed.add(publish(1));
  assert.deepEqual([shown(), waiting()], [[4, 2, 1], 1]);
  feed.reveal();
  await assertComplete();
});

test('a post that is removed while it waits never appears', async () => {
  const { feed, gone, publish, deliver, shown } = await open(1);
  await deliver();
  feed.arrive(publish(4));
  gone.add(3);
  feed.prune();
  feed.reveal();
  assert.deepEqual(shown(), [5, 4, 2, 1]);
});

for (const [start, count, place] of [
  ['an empty list', 0],
  ['the top of a list', 50],
  ['the middle of a list', 200, { index: 80, top: 0 }],
]) {
  for (const [direction, gapTop] of Object.entries({ up: ABOVE_SCREEN, down: BELOW_SCREEN })) {
    test(`from ${start}, scrolling ${direction} finds a flood that was not kept`, async () => {
      const { feed, publish, deliver, assertComplete } = await open(count, place);
      await deliver();
      feed.arrive(publish(301));
      feed.add(publish(1));
      feed.reveal();
      await assertComplete(gapTop);
    });

    test(`from ${start}, scrolling ${direction} finds the posts that a poll has skipped`, async () => {
      const { feed, publish, deliver, assertComplete } = await open(count, place);
      await deliver();
      feed.arrive(publish(80).slice(-50), count);
      feed.reveal();
      await assertComplete(gapTop);
    });
  }
}
