import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const ENTRY = { index: '7', author: 'coach', title: '<b>Match</b>', endTime: '2026-01-08T00:00:00Z' };

async function open(calendarsOff = false) {
  const browser = new Browser();
  const tab = browser.open();
  const { community } = await tab.load('community.js');
  Object.assign(community, { readers: 'EVERYBODY', standing: 'MEMBER', calendarsOff });
  await tab.load('upcoming/link.js');
  await browser.take().answer({ entries: [ENTRY] });
  return { browser, tab };
}

test('the link follows the entries, and an idle tab never asks for them', async () => {
  const { browser, tab } = await open();
  const { tell } = await tab.load('session.js');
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

test('only what needs an answer stands out, and no address is offered while they are off', async () => {
  const { browser, tab } = await open(true);
  const view = (await tab.load('upcoming/view.js')).upcomingView();
  const answered = { ownChoices: ['Drive'] };
  const kinds = [{}, { ...answered, ownAnswerOutdated: true }, answered, { cancelled: true }, { author: 'ann' }];
  await browser.advance(0);
  await Promise.all(browser.requests.map(each => each.answer({ entries: kinds.map(it => ({ ...ENTRY, ...it })) })));
  const { element } = await view;
  const marks = [...element.querySelectorAll('article')].map(row => Boolean(row.querySelector('.caution')));
  assert.deepEqual(marks, [true, true, false, false, false]);
  assert.match(element.textContent, /<b>Match<\/b>.*Drive.*Cancelled.*turned off/);
  assert.ok(!element.querySelector('button'));
});

test('an open list follows a cancellation, outlasts a failed reload, and stops reloading at its end', async () => {
  const { browser, tab } = await open(true);
  const opening = (await tab.load('upcoming/view.js')).upcomingView();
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
