import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, HOSTS, settle } from '../browser.js';

const LIMITS = { videoSeconds: 180, soundSeconds: 600, sizeBytes: String(300 << 20) };
const VIDEO = { name: 'trip.MOV', type: '', size: 1_000 };

const clip = (state, ahead) => ({ id: '7', name: 'abc', clip: { state, ahead } });

/** Opens the attachments of a form. The browser reports `metadata` for any file. */
async function open(clipLimits, metadata = {}) {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  document.documentElement.dataset.pictureTypes = 'image/png';
  const create = document.createElement.bind(document);
  document.createElement = tag => Object.assign(create(tag), tag === 'video' && metadata);
  tab.window.URL = class extends URL {
    static createObjectURL = () => 'blob:file';
    static revokeObjectURL() {}
  };
  Object.assign((await tab.load('store/community.js')).community, { clipLimits });
  await tab.load('drafts/clip-upload.js');
  const { Attachments } = await tab.load('drafts/attachments.js');
  return { browser, attachments: new Attachments() };
}

/** Restores a draft whose clip waits, and stops at its first poll. */
async function restoreDraft() {
  const { browser, attachments } = await open(LIMITS);
  attachments.show({ pictures: [{ ...clip('WAITING'), description: 'A song' }] });
  await settle();
  await browser.advance(1_000);
  return { browser, attachments };
}

test('a server without clips says so, and nothing is added', async () => {
  const { attachments } = await open(undefined);
  attachments.add([VIDEO]);
  assert.match(attachments.refusal.textContent, /doesn’t accept videos/);
  assert.equal(attachments.count, 0);
});

for (const [file, metadata, message] of [
  [{ ...VIDEO, size: 301 << 20 }, {}, /smaller than 300 MB/],
  [VIDEO, { duration: 182, videoWidth: 640 }, /Shorten it to 3 minutes/],
  [{ ...VIDEO, type: 'audio/ogg' }, { duration: 700, videoWidth: 0 }, /Shorten it to 10 minutes/],
]) {
  test(`the page refuses a file without an upload: ${message.source}`, async () => {
    const { browser, attachments } = await open(LIMITS, metadata);
    attachments.add([file]);
    await settle();
    await browser.assertSilent(30_000);
    assert.match(attachments.element.textContent.replace(/[\u2068\u2069]/g, ''), message);
    assert.deepEqual([attachments.hasFailed, attachments.isBusy], [true, false]);
  });
}

test('another clip replaces one that has failed', async () => {
  const { attachments } = await open(LIMITS);
  attachments.add([{ ...VIDEO, size: 301 << 20 }]);
  await settle();
  assert.equal(attachments.hasFailed, true);
  attachments.add([VIDEO]);
  assert.deepEqual([attachments.count, attachments.hasFailed, attachments.refusal.textContent], [1, false, '']);
});

test('a clip stands alone', async () => {
  const { attachments } = await open(LIMITS);
  attachments.show({ pictures: [clip('READY')] });
  for (const file of [VIDEO, { name: 'cat.png', type: 'image/png' }]) {
    attachments.add([file]);
    assert.match(attachments.refusal.textContent, /either pictures, or one video/);
    assert.equal(attachments.count, 1);
  }
});

test('polling survives a lost and a busy host, and ends when the clip is ready', async () => {
  const { browser, attachments } = await restoreDraft();
  await browser.take().answer(clip('WAITING', 2));
  assert.match(attachments.element.textContent, /Waiting \(.?2.? ahead\)/);
  await browser.advance(1_000);
  await browser.take().fail();
  await browser.advance(100);
  const poll = browser.take();
  assert.equal(poll.url.href, `${HOSTS[1]}/v1/users/ann/pictures/7`);
  await poll.answer({ reason: 'HOST_BUSY' }, 429);
  await browser.advance(1_000);
  await browser.take().answer(clip('CONVERTING'));
  assert.match(attachments.element.textContent, /Preparing/);
  assert.equal(attachments.isBusy, true);
  await browser.advance(1_000);
  await browser.take().answer(clip('READY'));
  assert.deepEqual([attachments.isBusy, attachments.content.pictures[0].description], [false, 'A song']);
  attachments.show({ pictures: [] });
  await browser.assertSilent(30_000);
});

for (const [reason, status, message] of [
  ['CLIP_DAMAGED', 400, /damaged/],
  ['DISK_FULL', 429, /no room/],
]) {
  test(`a conversion that ends with ${reason} is explained, and leaves the draft`, async () => {
    const { browser, attachments } = await restoreDraft();
    await browser.take().answer({ reason }, status);
    assert.match(attachments.element.textContent, message);
    assert.deepEqual(
      [attachments.hasFailed, attachments.isBusy, attachments.content.pictures.length],
      [true, false, 0],
    );
    await browser.assertSilent(30_000);
  });
}

test('removing a clip cancels its conversion', async () => {
  const { browser, attachments } = await restoreDraft();
  await browser.take().answer(clip('CONVERTING'));
  attachments.element.querySelector('[data-action=remove-picture]').click();
  const cancel = browser.take();
  assert.equal(`${cancel.method} ${cancel.url.pathname}`, 'DELETE /v1/users/ann/clips/7');
  await cancel.answer({});
  await browser.assertSilent(30_000);
  assert.deepEqual([attachments.count, attachments.hasFailed], [0, false]);
});
