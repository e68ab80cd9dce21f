import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { memberIn } from '../forms.js';

const EVENT = { startTime: '2026-01-13T17:00:00Z', endTime: '2026-01-13T18:30:00Z', location: 'Park', timeZone: 'UTC' };

async function open(name) {
  const browser = new Browser();
  const tab = browser.open();
  const { fire } = memberIn(tab);
  const { document } = tab.window;
  const create = document.createElement;
  document.createElement = tag => Object.assign(create(tag), { validity: { valid: true } });
  const submit = () => fire(document.querySelector('dialog form'), 'submit');
  return { browser, document, submit, ...(await tab.load(name)) };
}

test('a series keeps its request when it is sent again', async () => {
  const { browser, document, submit, createSeries } = await open('features/sheet/repeat.js');
  const repeat = { everyWeeks: 1, lastDay: '2026-05-27', daysAhead: 6 };
  const post = { text: 'Training', group: 'team', poll: { options: ['Yes'], sheet: { event: EVENT, repeat } } };
  await assert.rejects(createSeries({ ...post, pictures: [{ id: '1' }] }), /can’t have files/);
  const created = createSeries(post);
  assert.match(document.querySelector('dialog').textContent, /20 dates/);
  await submit();
  const first = browser.take();
  assert.deepEqual(
    { ...first.body, post: first.body.post.poll.sheet },
    { ...repeat, group: 'team', post: { event: EVENT } },
  );
  await first.answer({ reason: 'UPGRADE_PENDING' }, 412);
  await submit();
  const second = browser.take();
  assert.deepEqual(second.body, first.body);
  await second.answer({ id: '3' });
  assert.ok(await created);
});

test('a change of all following dates begins with the next one, and sends only what differs', async () => {
  const { browser, document, submit, change } = await open('features/sheet/series.js');
  const series = {
    author: 'coach',
    dates: [{ number: 2, text: 'Training', event: EVENT, options: [{ text: 'Yes' }] }],
  };
  change({ id: '3', number: 1 }, true);
  await settle();
  await browser.take().answer(series);
  assert.ok(!document.querySelector('textarea'), 'only the author has the text');
  document.querySelector('[name=location]').value = 'Hall';
  await submit();
  const expected = { number: 2, following: true, location: 'Hall', replaces: 0 };
  const request = browser.take();
  assert.deepEqual(request.body, expected);
  await request.answer({ reason: 'EDIT_CONFLICT' }, 412);
  await browser.take().answer({ ...series, revision: 1 });
  await submit();
  assert.deepEqual(browser.take().body, { ...expected, replaces: 1 });
});
