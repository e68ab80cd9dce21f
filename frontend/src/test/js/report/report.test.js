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
    'ann changed the settings / Only members can read. / Everyone can join.',
  ],
  [
    { action: 'INVITE', invitation: { links: 30, people: 1, groups: ['a', 'b'] } },
    'ann made 30 links / Each link is for 1 person. / Groups: a and b',
  ],
  [
    {
      action: 'UPDATE_COMMUNITY',
      readers: 'MEMBERS',
      joiners: 'EVERYBODY',
      changes: { onlyStaffCreateGroups: false, rules: { texts: ['', 'Be kind'] } },
      changedRules: [1, 3],
    },
    'ann changed the settings / All members can create groups. / Rule 1: removed / Rule 3: “Be kind”',
  ],
  [
    { action: 'SUSPEND', user: 'bob', losses: { staff: true, links: 30 } },
    'ann suspended bob / Also lost: staff role and 30 invitation links.',
  ],
  [{ action: 'MAKE_MEMBER', user: 'bob', previousState: 'SUSPENDED' }, 'ann ended the suspension of bob'],
  [{ action: 'MAKE_MEMBER', user: 'bob', previousState: 'FORMER_MEMBER' }, 'ann restored the membership of bob'],
  [{ action: 'MAKE_MEMBER', user: 'bob' }, 'ann made bob a member'],
  [{ action: 'RESTORE' }, 'The community was restored to an earlier state.'],
  [{ action: 'SIGN_OUT_EVERYBODY' }, 'ann signed everyone out'],
  [{ text: 'did something new', rule: 2 }, 'ann did something new / Rule 2'],
]) {
  test(`the audit log says: ${expected}`, async () => {
    const { auditRow } = await new Browser().open().load('features/administration/audit.js');
    const { children } = auditRow({ ...UNSET, by: 'ann', ...entry });
    assert.equal([...children].map(part => part.textContent.trim()).join(' / '), expected);
  });
}

test('the audit log translates the host of an operator', async () => {
  const tab = new Browser().open();
  tab.window.document.documentElement.lang = 'de';
  tab.window.navigator.languages = ['de'];
  Object.assign(tab.window, { parleyCatalogue: { '(host {number})': '(Server {number})', '(host)': '(Server)' } });
  const { auditRow } = await tab.load('features/administration/audit.js');
  /** @param {string} by */
  const text = by => auditRow({ ...UNSET, by, action: 'CLOSE_REPORT' }).textContent.trim();
  assert.equal(text('(host 12)'), 'An operator (Server 12) closed a report');
  assert.equal(text('(host)'), 'An operator (Server) closed a report');
});

test('a notification without a name and a result claims neither', async () => {
  const { reportClosedText } = await new Browser().open().load('features/moderation/notice.js');
  assert.equal(
    reportClosedText({ ...UNSET, about: '' })
      .join('')
      .trim(),
    'Your report was reviewed.',
  );
});

for (const [audience, answer, status, words, canOpen] of [
  [{ group: 'choir' }, { managers: ['mia'] }, 200, /choir.*aren’t in its group. Managers: mia/, false],
  [{ group: 'choir' }, { managers: ['mia'], role: 'GROUP_MEMBER' }, 200, /choirManagers: mia/, true],
  [{ group: 'choir' }, { error: 'gone' }, 404, /The group was deleted/, false],
  [{ followersOf: 'bob' }, { error: 'gone' }, 404, /only for followers/, false],
  [{ followersOf: 'bob' }, { index: '7' }, 200, /^Followers only$/, true],
]) {
  test(`a reported post says: ${words.source}`, async () => {
    const browser = new Browser();
    const { sourceOf } = await browser.open().load('features/moderation/source.js');
    const { link, note } = sourceOf({ author: 'bob', index: '7', ...audience });
    await browser.take().answer(answer, status);
    assert.match(note.textContent, words);
    assert.equal(link.hidden, !canOpen);
  });
}
