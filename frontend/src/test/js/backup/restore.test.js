import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

for (const [restore, expected] of [
  [undefined, /^$/],
  [{}, /an earlier state.*suspensions.*Sign everyone out$/],
  [{ restoredTime: '2025-12-15T12:00:00Z' }, /its state of .*December.*2025/],
  [{ signingOut: true }, /is being signed out\.$/],
  [{ signedOut: true }, /has been signed out\.$/],
]) {
  test(`the notice of a restore matches ${expected}`, async () => {
    const { restoreNotice } = await new Browser().open().load('features/cluster/restore.js');
    assert.match(restoreNotice(restore).textContent ?? '', expected);
  });
}

test('signing everybody out waits for a confirmation', async () => {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  // The test's DOM has neither dialogs nor forms.
  const create = document.createElement.bind(document);
  document.createElement = tag => Object.assign(create(tag), { showModal() {}, close() {}, elements: [] });
  tab.window.FormData = class {
    *[Symbol.iterator]() {}
  };
  const notice = (await tab.load('features/cluster/backups.js')).loadNotices();
  await settle();
  await browser.take().answer({ restore: {} });

  notice.querySelector('button').click();
  await browser.assertSilent();
  document.querySelector('dialog form').dispatchEvent(new document.defaultView.Event('submit'));
  await settle();

  const request = browser.take();
  assert.equal(`${request.method} ${request.url.pathname}`, 'POST /v1/restore/sign-out');
  await request.answer({ changed: true });
  assert.match(notice.textContent, /is being signed out\.$/);
});
