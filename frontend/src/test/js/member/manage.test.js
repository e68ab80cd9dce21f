import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

for (const [staff, expected] of [
  [false, /^They stay a member\. All links/],
  [true, /^They stay staff\. Their invitations to groups that they manage keep working/],
]) {
  test(`the demotion dialog says what ${staff ? 'staff' : 'other members'} keep`, async () => {
    const browser = new Browser();
    const tab = browser.open();
    const { document } = tab.window;
    // The test's DOM has no modal dialogs.
    Object.getPrototypeOf(document.createElement('dialog')).showModal = () => {};
    (await tab.load('features/member/manage.js')).managePerson('weber', () => {});
    await settle();
    await browser.take().answer({ name: 'weber', standing: 'ADMINISTRATOR', hasPassword: true, staff });
    const menu = document.querySelector('dialog');
    menu.returnValue = 'demote';
    menu.dispatchEvent(new document.defaultView.Event('close'));
    await settle();

    assert.match(document.querySelector('dialog p').textContent, expected);
  });
}

test('ending a membership mentions password links only with single sign-on', async () => {
  const browser = new Browser();
  const tab = browser.open();
  const { endingEffect } = await tab.load('features/member/manage.js');
  assert.doesNotMatch(endingEffect().textContent, /link for a new password/);

  (await tab.load('store/community.js')).learnCommunity();
  await browser.take().answer({ readers: 'MEMBERS', standing: 'ADMINISTRATOR', signOnProvider: 'School' });
  assert.match(endingEffect().textContent, /link for a new password/);
});
