import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, HOSTS } from '../browser.js';

/** Opens a tab, and sends a followers-only post. */
async function send() {
  const browser = new Browser();
  const tab = browser.open();
  const outbox = await tab.load('drafts/outbox.js');
  await browser.advance(0);
  outbox.send({ text: 'confidential', followersOf: 'ann' });
  return { browser, tab, outbox };
}

test('a followers-only post is stored under no key that a released tab sends, and only until sign-out', async () => {
  const { browser, tab } = await send();
  const keys = () => Object.keys(browser.stored).filter(key => browser.stored[key].includes('confidential'));
  assert.equal(keys().length, 1);
  assert.doesNotMatch(keys()[0], /^parley\.(outbox\.|wish\.|private\..* (outbox|group-post) )/);
  (await tab.load('transport/session.js')).setSession();
  assert.deepEqual(keys(), []);
});

test('a followers-only post waits for a host that knows its call', async () => {
  const { browser, outbox } = await send();
  for (const host of HOSTS) {
    const request = browser.take();
    assert.equal(request.url.href, `${host}/v1/users/ann/followers-posts`);
    await request.answer({ reason: 'UNKNOWN_PATH' }, 404);
    await browser.advance(100);
  }
  assert.equal(outbox.unsent()[0].state, 'sending');
});
