import assert from 'node:assert/strict';
import { test } from 'node:test';
import { settle } from '../browser.js';
import { openTab } from '../poll/posts.js';

const END = '2026-01-08T00:00:00Z';
const POLL = { options: [{ text: 'Yes' }, { text: 'No' }], endTime: END, sheet: {} };
const ENTRY = { index: '7', author: 'coach', group: 'team', title: '<b>Match</b>', poll: POLL };
const DATE = { author: 'coach', event: { startTime: END }, organizes: true, seriesExists: true };
const PLANNED = { ...DATE, publishTime: END, series: { id: '3', number: 1 } };

const withSheet = (sheet, poll = POLL) => ({ ...poll, sheet: { ...poll.sheet, ...sheet } });
const holding = (position, poll = POLL) =>
  withSheet({ ownAnswer: '9', ownPeople: [{ id: '0', name: '', choices: [position] }] }, poll);
const slots = (...more) => ({
  ...withSheet({ waitingList: true }),
  options: ['16:00', '16:15'].map((text, i) => ({ text, places: 1, voteCount: 1, ...more[i] })),
});

async function open() {
  const opened = await openTab();
  const { community, tell } = await opened.tab.load('store/community.js', 'base/events.js');
  Object.assign(community, { readers: 'EVERYBODY', standing: 'MEMBER', calendarsOff: true });
  await opened.tab.load('features/upcoming/link.js');
  await opened.take('/upcoming').answer({ entries: [ENTRY] });
  return { ...opened, tell };
}

/** Opens Upcoming with these entries. */
async function show(entries, nextPageToken) {
  const opened = await open();
  const { browser } = opened;
  const opening = (await opened.tab.load('features/upcoming/view.js')).upcomingView();
  await browser.advance(0);
  await opened.take('/upcoming').answer({ entries, nextPageToken });
  await Promise.all(browser.requests.splice(0).map(each => each.answer({})));
  const { element } = await opening;
  opened.document.body.append(element);
  const tap = (selector, fields) => opened.fire(element.querySelector(selector), 'click', fields);
  return { ...opened, element, tap };
}

test('the link follows the entries, and an idle tab never asks for them', async () => {
  const { browser, tab, tell, take } = await open();
  assert.ok(browser.stored['parley.hasUpcoming']);
  await browser.advance(3_600_000);
  assert.ok(!take('/upcoming'));
  tab.window.location.pathname = '/people';
  (await tab.load('base/follow.js')).changed();
  await settle();
  await take('/upcoming').answer({});
  assert.ok(!browser.stored['parley.hasUpcoming']);
  tell('live', { post: { group: 'club', poll: { sheet: {} } } });
  assert.ok(browser.stored['parley.hasUpcoming']);
});

test('only a change since the answer stands out, and no address is offered while they are off', async () => {
  const kinds = [POLL, withSheet({ ownAnswerOutdated: true }, holding(1)), holding(1), withSheet({ cancelled: true })];
  const { element } = await show(
    kinds.map((poll, i) => ({ ...ENTRY, index: `1${i}`, poll: { ...poll, multiple: true } })),
  );
  const marks = [...element.querySelectorAll('article')].map(row => Boolean(row.querySelector('.caution')));
  assert.deepEqual(marks, [false, true, false, false]);
  assert.match(element.textContent, /<b>Match<\/b>.*Your answer: .?No.*Cancelled.*turned off/);
  assert.ok(!element.querySelector('button:not([hidden])'));
});

test('one tap answers, also on the post, and a slow reload does not undo it', async () => {
  const { browser, element, tap, show: showPost } = await show([ENTRY]);
  await browser.advance(10_000);
  const slow = browser.take();
  const form = showPost(ENTRY);
  await tap('[value="1"]');
  const answer = browser.take();
  assert.deepEqual([answer.url.pathname, answer.body.choices], ['/v1/posts/7/sheet/answers/ann', [1]]);
  await answer.answer(holding(1));
  await slow.answer({ entries: [ENTRY] });
  assert.equal(element.querySelector('[aria-pressed=true]').textContent, 'No');
  assert.equal(element.querySelectorAll('[role=group]').length, 1);
  assert.ok(form.querySelector('[value="1"]').checked);
});

test('a double tap books once, although the host saves the first tap before the second', async () => {
  const { browser, tab, element, take } = await show([ENTRY]);
  /** The window's listener comes first in a browser. */
  async function tap(timeStamp) {
    let isStopped = false;
    const target = element.querySelector('[value="0"]');
    const stopImmediatePropagation = () => (isStopped = true);
    await tab.fire('click', { target, detail: 1, timeStamp, clientX: 5, clientY: 5, stopImmediatePropagation });
    return isStopped || target.click();
  }
  await tap(0);
  await take('/ann').answer(holding(0));
  await tap(200);
  assert.deepEqual(browser.requests, []);
  await tap(2_000);
  assert.deepEqual(take('/ann').body.choices, []);
});

test('a place for which somebody has just begun to wait is given up only after a question', async () => {
  const { browser, document, tap, take, confirm } = await show([{ ...ENTRY, poll: holding(0, slots()) }]);
  await tap('[value="0"]');
  const first = browser.take();
  assert.deepEqual(first.body, { people: [], replaces: '9', keepIfOthersWait: true });
  await first.answer({ reason: 'STATE_CHANGED' }, 412);
  await take('/poll').answer(holding(0, slots({ waitingCount: 1 })));
  assert.match(document.querySelector('dialog').textContent, /Give up your place/);
  assert.doesNotMatch(document.body.textContent, /Not saved/);
  await confirm();
  assert.deepEqual(take('/ann').body, { people: [], replaces: '9' });
});

test('a place is traded for a waiting list only after a question', async () => {
  const { browser, document, tap, confirm } = await show([{ ...ENTRY, poll: holding(1, slots()) }]);
  await tap('[value="0"]');
  assert.equal(browser.requests.length, 0);
  assert.match(document.querySelector('dialog').textContent, /you lose your place in .*16:15/);
  await confirm();
  assert.deepEqual(browser.take().body, { people: [{ choices: [0], mayWait: true }], replaces: '9' });
});

test('offline, a tap says that it is saving, and a reload gets a question until it is saved', async () => {
  const { browser, document, element, tap, take, warns } = await show([ENTRY]);
  await tap('[value="0"]');
  await browser.advance(1_000);
  assert.match(document.body.textContent, /Saving…/);
  assert.ok(await warns());
  await browser.advance(120_000);
  assert.match(element.textContent, /Not saved: Can’t reach Parley/);
  assert.ok(await warns());
  await tap('[value="0"]');
  await take('/ann').answer(holding(0));
  assert.ok(!(await warns()));
  assert.doesNotMatch(element.textContent, /Not saved/);
});

test('a removed name leaves all rows at once', async () => {
  const mia = { id: '1', name: 'Mia' };
  const poll = withSheet({ severalPeople: true });
  const answered = withSheet({ ownPeople: [{ ...mia, choices: [0] }] }, poll);
  const { browser, document, element, tap, take, fire } = await show(
    [poll, poll, answered].map((poll, i) => ({ ...ENTRY, index: `1${i}`, poll })),
  );
  await browser.advance(0);
  await browser.take().answer({ names: [mia] });
  assert.equal(element.querySelectorAll('[aria-label=Mia]').length, 3);
  await tap('[data-action=add-person]');
  document.querySelector('[data-action=remove-name]').click();
  await fire(document.querySelector('dialog + dialog form'), 'submit');
  await take('/answer-names/1').answer({});
  assert.doesNotMatch(document.body.textContent, /Mia/);
  assert.match(element.querySelector('[data-upcoming="12"]').textContent, /Name removed/);
});

test('only organizers get a menu for a date, with what its state allows', async () => {
  const posted = (index, sheet, more) => ({
    ...DATE,
    index,
    poll: withSheet({ event: DATE.event, ...sheet }),
    ...more,
  });
  const kinds = [
    [{ ...PLANNED, organizes: false }, ''],
    [PLANNED, 'change-date change-following skip-date last-day end-series'],
    [{ ...PLANNED, cancelled: true }, 'change-following restore-date last-day end-series'],
    [DATE, 'resume-series change-date change-following skip-date last-day end-series'],
    [posted('11'), 'change-date change-following cancel-sheet use-again last-day end-series'],
    [posted('12', { cancelled: true }), 'use-again last-day end-series'],
    [posted('13', { event: { startTime: '2025-12-31T23:00:00Z' } }), 'change-date cancel-sheet use-again last-day'],
    [posted('14', {}, { seriesExists: false }), 'change-date cancel-sheet use-again'],
  ];
  const { element } = await show(kinds.map(([kind], number) => ({ ...kind, series: { id: '3', number } })));
  const actionsIn = row => [...row.querySelectorAll('.menu-items button')].map(item => item.dataset.action).join(' ');
  assert.deepEqual(
    [...element.querySelectorAll('article')].map(actionsIn),
    kinds.map(([, actions]) => actions),
  );
  assert.ok(!element.querySelector('.later a'), 'a date has no post yet');
});

test('a posted date is changed and cancelled through its post', async () => {
  const poll = withSheet({ event: DATE.event, revision: 5 });
  const { browser, document, tap, take, fire, confirm } = await show([{ ...PLANNED, ...ENTRY, poll }]);
  const create = document.createElement;
  document.createElement = tag => Object.assign(create(tag), { validity: { valid: true } });
  await fire(document.querySelector('link'), 'load');
  await tap('[data-action=change-date]');
  await browser.advance(0);
  await take('posts:batchGet').answer({ posts: [{ index: '7', author: 'ann', text: 'Corrected', poll }] });
  assert.equal(document.querySelector('textarea').value, 'Corrected');
  document.querySelector('textarea').value += ' twice';
  await confirm();
  const request = take('/7/sheet');
  assert.deepEqual(request.body, { user: 'ann', text: 'Corrected twice', replaces: 5 });
  await request.answer(poll);
  await tap('[data-action=cancel-sheet]');
  await confirm();
  assert.deepEqual(take('/7/sheet').body, { user: 'ann', cancel: true });
});

test('a row says who sees the names, and lets the reader drop out after the deadline', async () => {
  const closed = withSheet({ mayWithdraw: true, names: 'ORGANIZERS' }, holding(0, { ...POLL, ended: true }));
  const { document, element, tap, take, confirm } = await show([
    { ...ENTRY, poll: closed },
    { ...ENTRY, index: '8', poll: { ...closed, multiple: true } },
  ]);
  assert.match(element.textContent, /can still drop out.*The organizers see your name/);
  for (const control of ['[aria-pressed=true]', '[data-action=withdraw-answer]']) {
    await tap(control);
    assert.match(document.querySelector('dialog').textContent, /can’t take it again/);
    await confirm();
    const request = take('/ann');
    assert.deepEqual(request.body, { choices: [], replaces: '9' });
    await request.answer({ ...POLL, ended: true });
  }
});

test('whoever loses the race for the last place is offered the waiting list', async () => {
  const { document, tap, take, confirm } = await show([{ ...ENTRY, poll: slots({ voteCount: 0 }) }]);
  await tap('[value="0"]');
  await take('/ann').answer({ reason: 'OPTION_FULL' }, 412);
  await take('/poll').answer(slots());
  assert.match(document.querySelector('dialog').textContent, /Join the waiting list.*taken the last place/);
  assert.doesNotMatch(document.body.textContent, /Choose another option/);
  await confirm();
  assert.deepEqual(take('/ann').body, { people: [{ choices: [0], mayWait: true }] });
});

test('an absence goes to each running series, and a child only where several people can answer', async () => {
  const { browser, document, tap, confirm } = await show([PLANNED]);
  const series = [
    { id: '1', lastDay: '2025-12-01' },
    { id: '2', lastDay: '2026-06-01' },
    { id: '3', lastDay: '2026-06-01', severalPeople: true },
  ];
  await tap('[data-action=absences]');
  await browser.take().answer({ series: series.slice(0, 2), nextPageToken: 'x' });
  await browser.take().answer({ series: series.slice(2) });
  await browser.advance(0);
  await browser.take().answer({});
  for (const box of document.querySelectorAll('[checked]')) {
    box.checked = true;
  }
  for (const [name, value] of Object.entries({ firstDay: '2026-02-01', lastDay: '2026-02-14', person: 'Mia' })) {
    document.querySelector(`[name=${name}]`).value = value;
  }
  await confirm();
  const sent = [];
  while (browser.requests.length) {
    const request = browser.take();
    sent.push(`${request.url.pathname.split('/').at(-2)} ${request.body.person?.name}`);
    await request.answer({});
  }
  assert.deepEqual(sent, ['2 undefined', '3 undefined', '3 Mia']);
});

test('an absence names the dates for which she has already promised to come', async () => {
  const { browser, document, tap, confirm } = await show([{ ...ENTRY, poll: holding(0) }, PLANNED]);
  await tap('[data-action=absences]');
  await browser.take().answer({ series: [{ id: '3', lastDay: '2026-06-01' }] });
  await browser.advance(0);
  document.querySelector('[checked]').checked = true;
  document.querySelector('[name=firstDay]').value = '2026-01-08';
  await confirm();
  await browser.take().answer({ timeZone: 'UTC', dates: [{ index: '7', event: { startTime: END } }] });
  assert.match(document.getElementById('said').textContent, /already answered for .*Jan 8/);
});

test('more rows load on demand, and a reload keeps them, up to a limit', async () => {
  const dates = (from, count) =>
    Array.from({ length: count }, (_, i) => ({ ...PLANNED, organizes: false, series: { id: '3', number: from + i } }));
  const { browser, element, tap } = await show(dates(0, 20), '20');
  /** Serves pages of at most 100 entries, and returns the first row and the number of rows. */
  async function serve() {
    while (browser.requests.length) {
      const request = browser.take();
      const [from, size] = ['pageToken', 'pageSize'].map(name => Number(request.url.searchParams.get(name)));
      const count = Math.min(size, 100);
      await request.answer({ entries: dates(from, count), nextPageToken: String(from + count) });
    }
    const rows = element.querySelectorAll('article');
    return `${rows[0].dataset.upcoming} ${rows.length}`;
  }
  for (const expected of ['3.0 40', '3.0 80', '3.0 160', '3.160 160']) {
    await tap('[data-action=more-events]');
    assert.equal(await serve(), expected);
    await browser.advance(10_000);
    assert.equal(await serve(), expected);
  }
  await tap('[data-action=first-events]');
  assert.equal(await serve(), '3.0 20');
});

test('skipping a date that was just posted asks before it cancels the event', async () => {
  const { document, tap, take, fire, confirm } = await show([PLANNED]);
  await fire(document.querySelector('link'), 'load');
  await tap('[data-action=skip-date]');
  const first = take('/series/3');
  assert.deepEqual(first.body, { number: 1, skipped: true, ifNotPosted: true });
  await first.answer({ reason: 'STATE_CHANGED' }, 412);
  assert.match(document.querySelector('dialog').textContent, /Cancel event.*just been posted/);
  await confirm();
  assert.deepEqual(take('/series/3').body, { number: 1, skipped: true });
});

test('an open list follows a cancellation, outlasts a failed reload, and stops reloading once it is closed', async () => {
  const { browser, element } = await show([ENTRY]);
  const row = element.querySelector('article');

  await browser.advance(10_000);
  await browser.take().answer({ entries: [{ ...ENTRY, poll: { ...POLL, voterCount: 1 } }] });
  await browser.advance(10_000);
  await browser.take().answer({ reason: 'USER_NOT_FOUND' }, 404);
  assert.ok(element.querySelector('article') === row, 'a count does not replace the row');

  await browser.advance(10_000);
  await browser.take().answer({ entries: [{ ...ENTRY, poll: withSheet({ cancelled: true }) }] });
  assert.match(element.textContent, /Match.*Cancelled/);

  element.remove();
  await browser.assertSilent(20_000);
});

test('a sheet that the reader deletes leaves at once', async () => {
  const { browser, page, element } = await show([ENTRY]);
  page.deletePost(ENTRY);
  await browser.take().answer({});
  assert.ok(!element.querySelector('article'));
  assert.match(element.textContent, /appear here/);
});

/** Opens Upcoming at a host whose stream works, and waits until the list is quiet. `run` returns the seconds of its reloads. */
async function quiet() {
  const host = { entries: [ENTRY], cursor: 1 };
  const shown = await show(host.entries);
  const { browser, tab } = shown;
  const { noteCursor, call } = await tab.load('store/scheduler.js', 'transport/call.js');
  async function run(seconds) {
    const reloads = [];
    for (let second = 0; second < seconds; second++) {
      noteCursor(String(host.cursor));
      await browser.advance(second ? 1_000 : 0);
      for (const request of browser.requests.splice(0)) {
        reloads.push(...(request.url.pathname.endsWith('/upcoming') ? [second] : []));
        await request.answer(structuredClone({ entries: host.entries }));
      }
    }
    return reloads;
  }
  function add(entry) {
    host.entries = [...host.entries, entry];
    host.cursor++;
  }
  function write(address) {
    call('POST', address, { body: {} });
    return browser.take().answer({});
  }
  await run(130);
  return { ...shown, host, run, add, write, rowCount: () => shown.element.querySelectorAll('article').length };
}

const NEW = { ...ENTRY, index: '8' };

test('a sheet that somebody else deletes leaves within 30 s', async () => {
  const { host, run, rowCount } = await quiet();
  Object.assign(host, { entries: [], cursor: 2 });
  await run(30);
  assert.equal(rowCount(), 0);
});

test('a new sheet causes one reload after some seconds, besides the round that follows any write', async () => {
  const { host, run, add, tell, rowCount } = await quiet();
  add(NEW);
  tell('live', { post: NEW });
  assert.deepEqual(await run(4), [3]);
  assert.equal(rowCount(), 2);
  const later = await run(120);
  host.cursor++;
  assert.deepEqual([later.length, (await run(120)).length], [1, 1]);
});

test('a new sheet causes no reload in a hidden tab, until the reader returns', async () => {
  const { document, run, add, tell } = await quiet();
  document.hidden = true;
  add(NEW);
  tell('live', { post: NEW });
  assert.deepEqual(await run(120), []);
  document.hidden = false;
  assert.deepEqual(await run(120), [1]);
});

for (const order of ['before', 'during', 'after']) {
  test(`its author’s tab reloads once, if the stream brings the sheet ${order} that reload`, async () => {
    const { browser, run, add, tell, write, rowCount } = await quiet();
    const stream = moment => moment === order && tell('live', { post: NEW });
    add(NEW);
    stream('before');
    await write('/v1/users/ann/posts');
    await browser.advance(0);
    stream('during');
    assert.deepEqual(await run(1), [0]);
    stream('after');
    assert.deepEqual([await run(25), rowCount()], [[], 2]);
  });
}

test('a new series causes one reload in its author’s tab, however many dates it has', async () => {
  const { run, add, write, rowCount } = await quiet();
  for (let number = 0; number < 20; number++) {
    add({ ...PLANNED, series: { id: '3', number } });
  }
  await write('/v1/series');
  assert.deepEqual([await run(25), rowCount()], [[0], 21]);
});

test('a reload that comes before the host lists a new sheet is repeated once', async () => {
  const { run, add, tell, write, rowCount } = await quiet();
  tell('live', { post: NEW });
  await write('/v1/users/ann/posts');
  assert.deepEqual(await run(1), [0]);
  add(NEW);
  assert.deepEqual([await run(25), rowCount()], [[3], 2]);
});

test('only a notification about a sheet, a series or a membership causes one reload after some seconds', async () => {
  const { tab, run } = await quiet();
  const { inbox, changed } = await tab.load('store/inbox.js', 'base/follow.js');
  for (const [news, reloads] of [
    [{ newestIndex: '29' }, []],
    [{ newestIndex: '30', upcomingIndex: '30' }, [3]],
    [{ newestIndex: '0', upcomingIndex: '0' }, []],
  ]) {
    Object.assign(inbox, news);
    changed();
    await settle();
    assert.deepEqual(await run(25), reloads);
  }
});
