import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const ADDRESS = 'home@example.org';

/** Opens a tab in a community that sends email. */
async function open() {
  const browser = new Browser();
  const tab = browser.open();
  (await tab.load('store/community.js')).communityKnown();
  await browser.take().answer({ sendsEmail: true, standing: 'MEMBER' });
  return { browser, tab };
}

/** @param {Element} element */
const buttons = element => [...element.querySelectorAll('.buttons.start button')].map(button => button.textContent);

/** @param {object} email */
async function openSettings(email) {
  const { browser, tab } = await open();
  const loading = (await tab.load('features/settings/email.js')).emailSettings({});
  await browser.take().answer(email);
  return { browser, section: await loading };
}

test('cancelling a change keeps the verified address', async () => {
  const { browser, section } = await openSettings({ address: ADDRESS, pendingAddress: 'typo@example.org' });

  section.querySelector('[data-action=cancel-email]').click();
  await settle();
  const request = browser.take();
  assert.equal(`${request.method} ${request.url.pathname}`, 'DELETE /v1/users/ann/email/verification');
  await request.answer({ address: ADDRESS });

  assert.deepEqual(buttons(section), ['Change address', 'Remove']);
  assert.match(section.textContent, /home@example.org/);
});

test('an expired verification says so, and offers a new code', async () => {
  const { section } = await openSettings({ codeEnded: true });

  assert.match(section.querySelector('.notice').textContent, /the code expired/);
  assert.deepEqual(buttons(section), ['Send a new code', 'Cancel the change']);
});

for (const [hash, answer, title, offersLink] of [
  ['#reset', {}, 'Link expired', true],
  ['#reset', { invitationUsed: true }, 'Link already used', true],
  ['#reset', { invitationMistyped: true }, 'Check the link', false],
  ['', {}, 'Link expired', false],
]) {
  test(`the page "${title}" of /invite/CODE${hash} offers a new link: ${offersLink}`, async () => {
    const { browser, tab } = await open();
    tab.window.location.hash = hash;
    const loading = (await tab.load('features/entrance/invitation.js')).inviteView({ code: 'c0de' });
    await browser.take().answer(answer);
    const view = await loading;

    assert.equal(view.title, title);
    assert.equal(Boolean(view.element.querySelector('[href="/forgot-password"]')), offersLink);
    assert.equal(/the person who sent it/.test(view.element.textContent), !offersLink);
  });
}
