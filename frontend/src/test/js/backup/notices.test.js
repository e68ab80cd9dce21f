import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const FRESH = { backups: { days: 7, exists: true, ageSeconds: '7300' } };
const OLD = { backups: { days: 30, exists: true, ageSeconds: '260000', overdue: true, hasCommand: true } };
const COPIED = { backups: { ...FRESH.backups, incrementSeconds: 60, hasDestination: true, uncopiedSeconds: '0' } };
const LATE = { backups: { ...COPIED.backups, uncopiedSeconds: '1200', copyOverdue: true } };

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
  ['retentionNotice', [FRESH], /about 7 days\.$/],
  ['retentionNotice', [FRESH, COPIED], /after a few minutes/],
  ['backupSummary', [COPIED], /All changes are copied off the server\.$/],
  ['backupSummary', [LATE], /Oldest change.*20 minutes ago\W+$/],
  ['overdueNotice', [COPIED, LATE], /Copying the backups is overdue/],
]) {
  test(`${notice} matches ${expected}`, async () => {
    const notices = await new Browser().open().load('features/cluster/backups.js');
    assert.match(notices[notice](hosts).textContent ?? '', expected);
  });
}
