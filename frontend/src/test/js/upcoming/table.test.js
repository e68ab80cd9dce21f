import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOST } from '../actions/host.js';
import { Page } from '../actions/page.js';

const OPTIONS = [{ text: 'Yes', voteCount: 1 }, { text: '=No' }];
const date = (number, day, more) => ({
  number,
  event: { startTime: `2026-01-${day}T17:00:00Z` },
  options: OPTIONS,
  ...more,
});
const FIRST = date(0, '06', { index: '10' });
const MIA = { id: '5', name: '+Mia' };
const answer = (user, person, more) => ({ user, people: [person], ...more });
const PAGES = [
  [{ date: FIRST, answers: [answer('cem', { id: '9', name: 'Replaced', choices: [1] })], away: [answer('ben', MIA)] }],
  [
    {
      date: FIRST,
      answers: [answer('ben', { ...MIA, choices: [0] }, { by: 'ann' }), answer('cem', { waiting: [{}] })],
    },
    { date: date(1, '27'), away: [answer('ben', MIA)] },
    { date: date(2, '20', { skipped: true }), away: [answer('ben', MIA)] },
  ],
];

async function open(seesNames) {
  const page = new Page({
    ...HOST,
    '/v1/users/ann/series/3': { title: 'Training', group: 'choir' },
    '/v1/users/ann/series/3/answers': ({ url }) => {
      assert.ok(!url.searchParams.has('pageSize'), 'hosts would refuse that field');
      return url.search ? { columns: PAGES[1], seesNames } : { columns: PAGES[0], nextPageToken: 'x', seesNames };
    },
  });
  await page.open('/series/3');
  const rows = [...page.document.querySelectorAll('tbody tr, tfoot tr')];
  return { page, rows: rows.map(row => [...row.children].map(cell => cell.textContent).join('|')) };
}

test('the table joins the pages of a date, and counts neither waiting people nor skipped dates', async () => {
  const { page, rows } = await open(true);
  assert.deepEqual(rows, [
    '+Mia@ben|YesEntered by @ann|Away|Away|1|0|1',
    'cem@cem|YesWaiting list|||0|0|0',
    'YesTotal|1|||',
    '=NoTotal|0|||',
    'AwayTotal|0||1|',
  ]);
  assert.match(page.find('thead tr').textContent, /6.*20.*Skipped.*27/);
  assert.doesNotMatch(page.text(), /only your own/);
});

test('a reader who does not see the names is told so, and gets no total of absences', async () => {
  const { page, rows } = await open(false);
  assert.match(page.text(), /only your own answers/);
  assert.equal(rows.at(-1), 'AwayTotal||||');
});

test('the CSV file has the same table, and keeps what members wrote as text', async () => {
  const { page } = await open(true);
  let file;
  page.tab.window.URL.createObjectURL = saved => (file = saved);
  await page.perform('save-csv');
  const lines = new TextDecoder('utf-16le')
    .decode(await file.arrayBuffer())
    .replaceAll('"', '')
    .split('\r\n');
  assert.deepEqual(lines.slice(0, 2).concat(lines[4]), [
    "Name\tUsername\t2026-01-06 17:00\t2026-01-20 17:00 · Skipped\t2026-01-27 17:00\tYes\t'=No\tAway",
    "'+Mia\tben\tYes · Entered by @ann\tAway\tAway\t1\t0\t1",
    "'=No\tTotal\t0\t\t",
  ]);
});
