import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOST } from './host.js';
import { Page } from './page.js';

const SCHEDULE = ['schedule', { publishTime: '2026-02-01T12:00' }, 'confirm'];

async function perform(page, ...steps) {
  for (const step of steps) {
    await page.perform(step);
    await page.wait(600);
  }
}

test('a draft that is scheduled again after a reload has the same request id, until it changes', async () => {
  const ids = [];
  const lose = ({ body }) => ids.push(body.post.requestId) && { reason: 'UPGRADE_PENDING', status: 412 };
  const answers = { ...HOST, 'POST /v1/scheduled': lose };
  const page = new Page(answers);
  await page.open('/groups/choir');
  await perform(page, { text: 'Rehearsal' }, ...SCHEDULE);

  const reloaded = new Page(answers);
  Object.assign(reloaded.browser.stored, page.browser.stored);
  await reloaded.open('/groups/choir');
  await perform(reloaded, ...SCHEDULE);
  reloaded.document.querySelector('dialog').close();
  await reloaded.wait(600);
  await perform(reloaded, { text: 'Concert' }, ...SCHEDULE);

  assert.deepEqual(
    ids.map(id => id === ids[0]),
    [true, true, false],
  );
});

test('a dialog does not offer to cancel a write that is on its way', async () => {
  const page = new Page(HOST);
  await page.open('/groups/choir');
  page.host = 'holds writes';
  await perform(page, { text: 'Rehearsal' }, ...SCHEDULE);
  const leave = page.find('.buttons > [type=button]');
  assert.equal(leave.textContent, 'Close');

  await page.refuseHeld();
  await page.wait(600);
  assert.equal(leave.textContent, 'Cancel');
});
