import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

test('after five pages without a picture, the tab reads on only when the reader asks', async () => {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  document.documentElement.dataset.pictureTypes = 'image/png';
  const { pictureFeed } = await tab.load('profile/pictures.js');
  browser.requests.length = 0;
  const { feed } = pictureFeed('ben');
  document.body.append(feed.element);
  for (let page = 1; page <= 5; page++) {
    const posts = [{ index: String(100 - page), author: 'ben', text: 'Only words' }];
    await browser.take().answer({ posts, nextPageToken: `after-${page}` });
    await tab.approach(feed.element.querySelector('.gap'), 100);
  }
  assert.equal(browser.requests.length, 0);
  assert.equal(feed.element.querySelector('article'), null);

  const more = feed.element.querySelector('[data-action=more]');
  assert.equal(more.hidden, false);
  more.click();
  await settle();
  assert.equal(browser.take().url.searchParams.get('pageToken'), 'after-5');
});
