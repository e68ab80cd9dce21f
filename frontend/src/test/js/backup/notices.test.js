import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const FRESH = { backups: { days: 7, exists: true, ageSeconds: '7300' } };
const OLD = { backups: { days: 30, exists: true, ageSeconds: '260000', overdue: true, hasCommand: true } };

for (const [notice, hosts, expected] of [
  ['backupSummary', [{}], /only one copy/],
  ['backupSummary', [FRESH], /2 hours ago.*another machine/],
  ['backupSummary', [OLD], /3 days ago\W+$/],
  ['backupSummary', [OLD, FRESH, {}], /2 hours ago\W+$/],
  ['backupSummary', [{ backups: { days: 7 } }], /No backup is complete/],
  ['overdueNotice', [FRESH, {}], /^$/],
  ['overdueNotice', [FRESH, OLD], /overdue/],
  ['retentionNotice', [{}], /^$/],
  ['retentionNotice', [FRESH, OLD, {}], /about 30 days/],
]) {
  test(`${notice} matches ${expected}`, async () => {
    const notices = await new Browser().open().load('backup/notices.js');
    assert.match(notices[notice](hosts).textContent ?? '', expected);
  });
}
