import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { memberIn } from '../forms.js';

const EVENT = {
  startTime: '2026-01-13T17:00:00Z',
  endTime: '2026-01-13T18:30:00Z',
  location: 'Park',
  timeZone: 'Europe/Berlin',
};

process.env.TZ = 'Europe/Berlin';

async function open(name) {
  const browser = new Browser();
  const tab = browser.open();
  const { fire } = memberIn(tab);
  const { document } = tab.window;
  const create = document.createElement;
  document.createElement = tag => Object.assign(create(tag), { validity: { valid: true } });
  const submit = () => fire([...document.querySelectorAll('dialog form')].at(-1), 'submit');
  return { browser, document, fire, submit, ...(await tab.load(name)) };
}

test('a series keeps its request when it is sent again', async () => {
  const { browser, document, submit, createSeries } = await open('features/sheet/repeat.js');
  const repeat = { everyWeeks: 1, lastDay: '2026-05-27', daysAhead: 6 };
  const post = { text: 'Training', group: 'team', poll: { options: ['Yes'], sheet: { event: EVENT, repeat } } };
  await assert.rejects(createSeries({ ...post, pictures: [{ id: '1' }] }), /can’t have files/);
  const created = createSeries(post, 'a');
  assert.match(document.querySelector('dialog').textContent, /20 dates/);
  await submit();
  const first = browser.take();
  assert.deepEqual(
    { ...first.body, post: first.body.post.poll.sheet },
    {
      ...repeat,
      group: 'team',
      post: { event: EVENT },
      utcOffsetsMinutes: [...Array(11).fill(60), ...Array(9).fill(120)],
    },
  );
  await first.answer({ reason: 'UPGRADE_PENDING' }, 412);
  await submit();
  const second = browser.take();
  assert.deepEqual(second.body, first.body);
  await second.answer({ id: '3' });
  assert.ok(await created);
});

const DATE = { text: 'Training', event: EVENT, options: [{ text: 'Yes' }], deadlineTime: '2026-01-12T17:00:00Z' };
const SERIES = { author: 'coach', revision: 2, dates: [DATE] };

/** Opens the dialog for the first date. */
async function changing(following, series = SERIES) {
  const opened = await open('features/sheet/series.js');
  opened.change({ id: '3' }, following);
  await settle();
  await opened.browser.take().answer(series);
  function type(name, value) {
    const input = [...opened.document.querySelectorAll(`[name=${name}]`)].at(-1);
    return opened.fire(Object.assign(input, { value }), 'input');
  }
  return { ...opened, type, text: () => [...opened.document.querySelectorAll('dialog')].at(-1).textContent };
}

test('a change of all following dates shows its effects first, and sends only what differs', async () => {
  const { browser, document, submit, type, text } = await changing(true);
  assert.ok(!document.querySelector('textarea'), 'only the author has the text');
  await type('startTime', '2026-01-15T19:00');
  await submit();
  const expected = { number: 0, following: true, startTime: '2026-01-15T18:00:00.000Z', replaces: 2 };
  const preview = browser.take();
  assert.deepEqual(preview.body, { ...expected, validateOnly: true });
  const effects = [
    { kind: 'MOVED', posted: true, oldStartTime: EVENT.startTime, startTime: expected.startTime },
    { kind: 'REMOVED', oldStartTime: '2026-01-27T17:00:00Z' },
    { kind: 'REMOVED', posted: true, oldStartTime: '2026-01-20T17:00:00Z' },
  ];
  await preview.answer({ revision: 2, effects });
  assert.match(text(), /for good: 1.*20.*Removed: 1.*27.*Moved: 1.*15.*instead of.*13.*Members are told/);
  assert.deepEqual(browser.requests, []);
  await submit();
  assert.deepEqual(browser.take().body, { ...expected, ifNotPosted: false });
});

test('going back from the effects saves nothing, and keeps the input', async () => {
  const { browser, document, submit, type } = await changing(true);
  await type('location', 'Hall');
  await submit();
  await browser.take().answer({});
  document.querySelector('dialog + dialog').close();
  await settle();
  assert.deepEqual([browser.requests, document.querySelector('[name=location]').value], [[], 'Hall']);
});

test('a length counts on the clock, and a refusal names its date and cause', async () => {
  const event = { startTime: '2026-03-28T17:00:00Z' };
  const { browser, submit, type, text } = await changing(false, { ...SERIES, dates: [{ ...DATE, event }] });
  await type('endTime', '2026-03-29T09:00');
  await type('openUntil', '2026-03-28T20:00');
  await submit();
  const request = browser.take();
  const times = { durationMinutes: 15 * 60, deadlineTime: '2026-03-28T19:00:00.000Z' };
  assert.deepEqual(request.body, { number: 0, following: false, replaces: 2, ...times });
  await request.answer({ reason: 'DEADLINE_AFTER_START', metadata: { date: event.startTime } }, 400);
  assert.match(text(), /28.*: The deadline would be after the start/);
});

test('a new option follows one that somebody has added to the post meanwhile', async () => {
  const { browser, document, submit, type, text } = await changing(true);
  document.querySelector('[data-action=add-option]').click();
  await type('option', 'Injured');
  const later = { ...SERIES, revision: 3, dates: [{ ...DATE, options: [{ text: 'Yes' }, { text: 'I can drive' }] }] };
  await submit();
  await browser.take().answer({ reason: 'EDIT_CONFLICT' }, 412);
  await browser.take().answer(later);
  assert.match(text(), /changed in the meantime/);
  await submit();
  const { options, replaces } = browser.take().body;
  assert.deepEqual([options, replaces], [[{ position: 2, text: 'Injured' }], 3]);
});
