import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const OFFICIALS = [
  { name: 'head', hasPassword: true, standing: 'ADMINISTRATOR' },
  { name: 'weber', hasPassword: true, staff: true },
];
const USERS = [
  ...OFFICIALS,
  { name: 'hanna' },
  { name: 'troll', hasPassword: true, standing: 'SUSPENDED' },
  { name: 'eve', hasPassword: true },
];

/** Returns the question's fields for these pages of users. */
async function fieldsFor(...pages) {
  const browser = new Browser();
  const fields = (await browser.open().load('features/member/staying.js')).stayingFields();
  for (const [number, users] of pages.entries()) {
    await settle();
    await browser.take().answer({ users, nextPageToken: number < pages.length - 1 ? 'more' : '' });
  }
  return (await fields).filter(Boolean);
}

test('closing lists all who stay, and offers to let them wait', async () => {
  const [list, offer] = await fieldsFor(USERS, [{ name: 'zed', hasPassword: true }]);
  assert.match(list.textContent, /read everything: head, weber, eve, zed$/);
  assert.equal(offer.querySelector('input').getAttribute('name'), 'wait');
});

test('there is no offer if only administrators and staff stay', async () => {
  assert.equal((await fieldsFor(OFFICIALS)).length, 1);
});

test('only plain members are made to wait', async () => {
  const browser = new Browser();
  const done = (await browser.open().load('features/member/staying.js')).requireApproval();
  await settle();
  await browser.take().answer({ users: USERS });
  const request = browser.take();
  assert.match(String(request.url), /\/v1\/users\/eve\/standing$/);
  assert.deepEqual(request.body, { standing: 'WAITING', ifState: 'MEMBER', ifStaff: false });
  await request.answer({ reason: 'STATE_CHANGED' }, 412);
  await done;
});
