import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

/** Hosts send unset fields with these values. */
const UNSET = {
  user: '',
  group: '',
  rule: 0,
  readers: 'WHO_UNSPECIFIED',
  joiners: 'WHO_UNSPECIFIED',
  reportResult: 'RESULT_UNSPECIFIED',
};

for (const [entry, expected] of [
  [
    { action: 'CLOSE_REPORT', user: 'bob', reportResult: 'NO_ACTION' },
    'ann closed a report about bob and took no action',
  ],
  [{ action: 'CLOSE_REPORT', user: 'bob' }, 'ann closed a report about bob'],
  [{ action: 'CLOSE_REPORT' }, 'ann closed a report'],
  [
    { action: 'UPDATE_COMMUNITY', readers: 'MEMBERS', joiners: 'EVERYBODY' },
    'ann changed the settings / Only members can read. / Everybody can join.',
  ],
  [
    { action: 'INVITE', invitation: { links: 30, people: 1, groups: ['a', 'b'] } },
    'ann made 30 links / Each link is for 1 person. / Groups: a and b',
  ],
  [{ text: 'used an older host', rule: 2 }, 'ann used an older host / Rule 2'],
]) {
  test(`the audit log says: ${expected}`, async () => {
    const { auditRow } = await new Browser().open().load('report/audit.js');
    const { children } = auditRow({ ...UNSET, by: 'ann', ...entry });
    assert.equal([...children].map(part => part.textContent.trim()).join(' / '), expected);
  });
}

test('a notification without a name and a result claims neither', async () => {
  const { reportClosedText } = await new Browser().open().load('report/notice.js');
  assert.equal(
    reportClosedText({ ...UNSET, about: '' })
      .join('')
      .trim(),
    'Your report was reviewed.',
  );
});
