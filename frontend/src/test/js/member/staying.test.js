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
  assert.equal(request.body.standing, 'WAITING');
  await request.answer({});
  await done;
});

test('declining a former member is a deletion that can be undone', async () => {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  // The test's DOM has no modal dialogs.
  Object.getPrototypeOf(document.createElement('dialog')).showModal = () => {};
  (await tab.load('features/member/manage.js')).removeAccount({ name: 'eve' });
  await settle();
  await browser.take().answer({ name: 'eve', standing: 'WAITING', wasMember: true });
  await browser.take().answer({ invitations: [] });
  assert.match(document.querySelector('dialog').textContent, /Delete the account of.*undo this for seven days/);
});

test('a request that was approved while the dialog was open is not declined', async () => {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  Object.assign(Object.getPrototypeOf(document.createElement('dialog')), { showModal() {}, elements: [] });
  tab.window.FormData = class {
    *[Symbol.iterator]() {}
  };
  (await tab.load('features/member/manage.js')).removeAccount({ name: 'eve' });
  await settle();
  await browser.take().answer({ name: 'eve', standing: 'WAITING' });
  document.querySelector('dialog form').dispatchEvent(new document.defaultView.Event('submit'));
  await settle();
  await browser.take().answer({ name: 'eve' });
  assert.match(document.querySelector('dialog').textContent, /Decided already/);
});
