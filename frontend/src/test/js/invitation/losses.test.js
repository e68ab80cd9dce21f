import assert from 'node:assert/strict';
import { test } from 'node:test';
import { office } from '../member/office.js';

test('one-time links outlast a reload and two clicks beside their dialog, until they are copied', async () => {
  const ann = await office(['features/invitation/sheet.js'], { 'POST /v1/qr-codes': { codes: [] } });
  ann.page.handOver([{ address: 'http://one.test/invite/secret', number: 1, invitation: {} }], '');
  await ann.serve();
  const dialog = ann.find('dialog');
  assert.ok(await ann.member.warns());
  await ann.member.drag(dialog, 10, dialog, 10);
  await ann.member.drag(dialog, 10, dialog, 10);
  assert.equal(ann.text('dialog h2'), 'Discard this link?');
  await ann.pick('');
  assert.ok(dialog.isConnected);
  assert.doesNotMatch(JSON.stringify(ann.browser.stored), /invite/);

  await ann.member.fire(ann.find('.links'), 'copy');
  assert.ok(!(await ann.member.warns()));
});

test('Escape asks before a class list from a file is lost', async () => {
  const ann = await office(['features/invitation/mail.js']);
  ann.page.inviteByMail();
  await ann.serve();
  ann.find('[name=invitees]').value = 'berg@example.org'; // as a file does, without an event
  await ann.tab.fire('keydown', { key: 'Escape', preventDefault() {} });
  assert.ok(ann.member.isAsked());
});

test('Cancel asks before the text of a notice is lost', async () => {
  const ann = await office(['features/notices/view.js']);
  await ann.show((await ann.served(ann.page.noticeView({ kind: 'privacy', show: 'editor' }))).element);
  await ann.submit('form');
  assert.deepEqual(ann.writes, []);
  await ann.member.type(ann.find('textarea'), 'We keep little.');
  await ann.tap('cancel');
  assert.ok(ann.member.isAsked());
});
