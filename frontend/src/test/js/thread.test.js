import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ANN, HOST } from './actions/host.js';
import { Page } from './actions/page.js';
import { Browser, settle } from './browser.js';

/** @param {number} index */
const reply = (index, replyTo = 1) => ({ index: String(index), replyTo: String(replyTo), author: 'ann', text: 'Hi' });

/** Opens the thread of post 1. `answer` serves its next request, and gives all others an empty answer. */
async function open() {
  const browser = new Browser();
  const tab = browser.open();
  tab.window.document.documentElement.dataset.pictureTypes = 'image/png';
  const { threadView } = await tab.load('features/thread/view.js');
  const view = threadView({ name: 'ann', index: '1' });
  await settle();
  const deleted = [];
  const answer = async replies => {
    const page = { post: reply(1, 0), replies, nextPageToken: 'more' };
    while (browser.requests.length) {
      const request = browser.requests.shift();
      const kept = request.url.searchParams.getAll('indexes').filter(index => !deleted.includes(index));
      await request.answer(
        request.url.pathname.endsWith('/thread') ? page : { posts: kept.map(index => reply(index)) },
      );
      await browser.advance(100);
    }
  };
  return { browser, tab, view, answer, deleted };
}

/** @param {Element} element */
const shown = element => [...element.querySelectorAll('.replies [data-post]')].map(post => Number(post.dataset.post));

test('a reply that a thread no longer brings leaves it only if it is deleted', async () => {
  const { browser, tab, view, answer, deleted } = await open();
  await answer([reply(2), reply(50, 2), reply(3)]);
  const { element } = await view;
  tab.window.document.body.append(element);
  const { tell, learnNew } = await tab.load('base/events.js', 'store/posts.js');
  tell('posted', learnNew(reply(99)));
  element.querySelector('[data-action=more]').click();
  await answer([reply(4), reply(5)]);

  deleted.push('50', '5');
  for (let second = 0; second < 30; second++) {
    await browser.advance(900);
    await answer([reply(2), reply(3)]);
  }
  await browser.advance(3_000);
  await answer([reply(2), reply(3)]);
  assert.deepEqual(shown(element), [2, 3, 99, 4]);
  assert.equal(element.querySelectorAll('.missing').length, 2);
});

for (const place of ['this', 'another']) {
  test(`an open thread shows its posts again after their author is unblocked in ${place} tab`, async () => {
    const bob = { name: 'bob', blockedByViewer: false };
    const posts = [reply(1, 0), reply(2)].map(post => ({ ...post, author: 'bob' }));
    const page = new Page({
      ...HOST,
      '/v1/posts/1/thread': { post: posts[0], replies: [posts[1]] },
      '/v1/posts:batchGet': () => ({ posts: bob.blockedByViewer ? [] : posts }),
      '/v1/users:batchGet': () => ({ users: [ANN, bob] }),
    });
    await page.open('/@bob/1');
    const { setBlocked } = await page.tab.load('store/people.js');
    async function block(isBlocked) {
      bob.blockedByViewer = isBlocked;
      if (place === 'this') {
        setBlocked('bob', isBlocked);
      } else {
        await page.tab.fire('storage', { key: 'parley.relation', newValue: '"bob"' });
      }
      await page.wait(1_000);
      await page.wait(1_000);
    }
    const count = selector => page.document.querySelectorAll(`main ${selector}`).length;

    await block(true);
    assert.deepEqual([count('[data-post]'), count('.missing')], [0, 2], page.text());
    await block(false);
    assert.deepEqual([count('[data-post]'), count('.missing')], [2, 0], page.text());
  });
}
