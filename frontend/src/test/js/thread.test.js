import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from './browser.js';

/** @param {number} index */
const reply = (index, replyTo = 1) => ({ index: String(index), replyTo: String(replyTo), author: 'ann', text: 'Hi' });

/** Opens the thread of post 1. `answer` serves its next request, and gives all others an empty answer. */
async function open() {
  const browser = new Browser();
  const tab = browser.open();
  tab.window.document.documentElement.dataset.pictureTypes = 'image/png';
  const { tell } = await tab.load('session.js');
  const { threadView } = await tab.load('thread.js');
  const view = threadView({ name: 'ann', index: '1' });
  await settle();
  const answer = async replies => {
    const page = { post: reply(1, 0), replies, nextPageToken: 'more' };
    while (browser.requests.length) {
      const request = browser.requests.shift();
      await request.answer(request.url.pathname.endsWith('/thread') ? page : {});
      await browser.advance(100);
    }
  };
  return { browser, tab, tell, view, answer };
}

/** @param {Element} element */
const shown = element => [...element.querySelectorAll('.replies [data-post]')].map(post => Number(post.dataset.post));

test('deleted replies leave a thread with further pages, and replies beyond the polled page stay', async () => {
  const { browser, tab, tell, view, answer } = await open();
  await answer([reply(2), reply(50, 2), reply(3)]);
  const { element } = await view;
  tab.window.document.body.append(element);
  tell('posted', reply(99));
  element.querySelector('[data-action=more]').click();
  await answer([reply(4), reply(5)]);

  await browser.advance(11_000);
  await answer([reply(2), reply(3), reply(4), reply(6)]);
  assert.deepEqual(shown(element), [2, 3, 99, 4]);

  await browser.advance(11_000);
  await answer([reply(2), reply(100, 2)]);
  assert.deepEqual(shown(element), [2, 3, 99, 4]);
});
