import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

process.env.TZ = 'Europe/Berlin';

/** Loads a module on 1 January 2026. */
async function open(name) {
  const tab = new Browser().open();
  const { document } = tab.window;
  const create = document.createElement.bind(document);
  // The fake DOM cannot set the value of a select.
  document.createElement = tag => Object.assign(create(tag === 'select' ? 'div' : tag), { validity: { valid: true } });
  function enter(input, value) {
    input.value = value;
    input.dispatchEvent(new document.defaultView.Event('input'));
  }
  return { ...(await tab.load(name)), enter };
}

const local = value => new Date(value).toISOString();

test('a camp that moves onto the weekend when clocks change keeps the hour of its end', async () => {
  const { eventFields, enter } = await open('features/sheet/event.js');
  const camp = eventFields({ startTime: local('2026-03-20T16:00'), endTime: local('2026-03-22T14:00') });
  for (const [start, end] of [
    ['2026-03-27T16:00', '2026-03-29T14:00'],
    ['2026-10-23T16:00', '2026-10-25T14:00'],
  ]) {
    enter(camp.start, start);
    assert.equal(camp.read().endTime, local(end));
  }
});

test('the end of the answers moves with the event, and stays between now and its start', async () => {
  const { eventFields, endField, enter } = await open('features/sheet/event.js');
  for (const [end, start, expected] of [
    ['2026-01-14T18:00', '2026-01-09T10:00', '2026-01-07T18:00'],
    ['2026-01-14T18:00', '2026-04-16T10:00', '2026-04-14T18:00'],
    ['2026-01-14T18:00', '2026-01-16T11:00', '2026-01-14T18:00'],
    ['2026-01-14T18:00', '2026-01-02T10:00', '2026-01-02T10:00'],
    ['2026-01-16T09:00', '2026-01-16T08:00', '2026-01-16T08:00'],
    ['2026-01-16T10:00', '2026-01-09T11:00', '2026-01-09T11:00'],
    ['2025-12-30T18:00', '2026-01-09T10:00', '2025-12-30T18:00'],
  ]) {
    const event = eventFields({ startTime: local('2026-01-16T10:00') });
    const field = endField(event.start, local(end));
    enter(event.start, start);
    assert.equal(field.read(), local(expected), `${end}, for an event at ${start}`);
  }
});

test('one row of a spreadsheet becomes an option or a location', async () => {
  const { PollEditor, enter } = await open('features/poll/editor.js');
  const editor = new PollEditor();
  editor.draft = { options: ['', '11:00\t\tU14\t'], durationSeconds: 300 };
  const input = editor.element.querySelector('[name=option]');
  enter(input, '10:00\tU12');
  assert.equal(input.value, '10:00 U12');
  assert.deepEqual([...editor.written.options], ['10:00 U12', '11:00 U14']);
  const { eventFields } = await open('features/sheet/event.js');
  assert.equal(eventFields({ location: 'Gym\t2' }).read().location, 'Gym 2');
});

test('a refusal marks its field until it is corrected', async () => {
  const { PollEditor, enter } = await open('features/poll/editor.js');
  const editor = new PollEditor();
  editor.draft = { options: ['A B', '', 'A\tB', 'x'.repeat(101)], durationSeconds: 300 };
  const inputs = [...editor.element.querySelectorAll('[name=option]')];
  const marks = () => [editor.validate(true), ...inputs.map(input => input.hasAttribute('aria-invalid'))];
  assert.deepEqual(marks(), [false, false, false, true, true]);
  enter(inputs[2], 'C');
  enter(inputs[3], 'D');
  assert.deepEqual(marks(), [true, false, false, false, false]);
});
