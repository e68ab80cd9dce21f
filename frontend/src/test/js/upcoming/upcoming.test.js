import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const ENTRY = { index: '7', author: 'coach', title: '<b>Match</b>', endTime: '2026-01-08T00:00:00Z' };

async function open(calendarsOff = false) {
  const browser = new Browser();
  const tab = browser.open();
  const { community } = await tab.load('store/community.js');
  Object.assign(community, { readers: 'EVERYBODY', standing: 'MEMBER', calendarsOff });
  await tab.load('features/upcoming/link.js');
  await browser.take().answer({ entries: [ENTRY] });
  return { browser, tab };
}

test('the link follows the entries, and an idle tab never asks for them', async () => {
  const { browser, tab } = await open();
  const { tell } = await tab.load('base/events.js');
  assert.ok(browser.stored['parley.hasUpcoming']);
  tell('view');
  await browser.advance(3_600_000);
  assert.ok(!browser.requests.splice(0).some(({ url }) => url.pathname.endsWith('/upcoming')));
  tell('view');
  await browser.take().answer({});
  assert.ok(!browser.stored['parley.hasUpcoming']);
  tell('livePost', { group: 'club', poll: { sheet: {} } });
  assert.ok(browser.stored['parley.hasUpcoming']);
});

test('only a change since the answer stands out, and no address is offered while they are off', async () => {
  const { browser, tab } = await open(true);
  const view = (await tab.load('features/upcoming/view.js')).upcomingView();
  const answered = { ownChoices: ['Drive'] };
  const kinds = [{}, { ...answered, ownAnswerOutdated: true }, answered, { cancelled: true }, { author: 'ann' }];
  await browser.advance(0);
  await Promise.all(
    browser.requests.map(each => each.answer({ entries: kinds.map((it, i) => ({ ...ENTRY, ...it, index: `1${i}` })) })),
  );
  const { element } = await view;
  const marks = [...element.querySelectorAll('article')].map(row => Boolean(row.querySelector('.caution')));
  assert.deepEqual(marks, [false, true, false, false, false]);
  assert.match(element.textContent, /<b>Match<\/b>.*Drive.*Cancelled.*turned off/);
  assert.ok(!element.querySelector('button'));
});

/** Opens Upcoming with these entries. */
async function show(entries) {
  const { browser, tab } = await open(true);
  const opening = (await tab.load('features/upcoming/view.js')).upcomingView();
  await browser.advance(0);
  await Promise.all(browser.requests.splice(0).map(each => each.answer({ entries })));
  const { element } = await opening;
  tab.window.document.body.append(element);
  return { browser, element };
}

test('one tap answers, and a slow reload does not undo it', async () => {
  const poll = { options: [{ text: 'Yes' }, { text: 'No' }], sheet: {} };
  const { browser, element } = await show([{ ...ENTRY, poll }]);
  await browser.advance(10_000);
  const slow = browser.take();
  element.querySelector('[value="1"]').click();
  await browser.advance(0);
  const answer = browser.take();
  assert.deepEqual([answer.url.pathname, answer.body], ['/v1/posts/7/sheet/answers/ann', { choices: [1] }]);
  await answer.answer({ ...poll, ownChoices: [1], sheet: { ownPeople: [{ id: '0', name: '', choices: [1] }] } });
  await slow.answer({ entries: [{ ...ENTRY, poll: { ...poll, voterCount: 5 } }] });
  assert.equal(element.querySelector('[aria-pressed=true]').textContent, 'No');
  assert.equal(element.querySelectorAll('[role=group]').length, 1);
});

test('only organizers get a menu for a date, with what its state allows', async () => {
  const date = { ...ENTRY, index: undefined, event: { startTime: ENTRY.endTime }, organizes: true };
  const planned = { ...date, publishTime: ENTRY.endTime };
  const kinds = [{ ...planned, organizes: false }, planned, { ...planned, cancelled: true }, date];
  const { element } = await show(kinds.map((kind, number) => ({ ...kind, series: { id: '3', number } })));
  const actionsIn = row => [...row.querySelectorAll('[data-action]')].map(item => item.dataset.action).join(' ');
  assert.deepEqual([...element.querySelectorAll('article')].map(actionsIn), [
    '',
    'change-date change-following skip-date end-series',
    'change-following restore-date end-series',
    'resume-series change-date change-following skip-date end-series',
  ]);
  assert.ok(!element.querySelector('article a'), 'a date has no post yet');
});

test('an open list follows a cancellation, outlasts a failed reload, and stops reloading at its end', async () => {
  const { browser, tab } = await open(true);
  const opening = (await tab.load('features/upcoming/view.js')).upcomingView();
  await browser.advance(0);
  await Promise.all(browser.requests.splice(0).map(each => each.answer({ entries: [ENTRY] })));
  const { element, end } = await opening;
  tab.window.document.body.append(element);
  const row = element.querySelector('article');

  await browser.advance(10_000);
  await browser.take().answer({ entries: [ENTRY] });
  await browser.advance(10_000);
  await browser.take().answer({ reason: 'USER_NOT_FOUND' }, 404);
  assert.ok(element.querySelector('article') === row, 'an unchanged list is not drawn again');

  await browser.advance(10_000);
  await browser.take().answer({ entries: [{ ...ENTRY, cancelled: true }] });
  assert.match(element.textContent, /Match.*Cancelled/);

  end();
  await browser.assertSilent(20_000);
});
