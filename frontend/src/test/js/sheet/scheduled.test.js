import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

test('a scheduled sheet moves beyond its end only together with a new end', async () => {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  const create = document.createElement.bind(document);
  document.createElement = tag =>
    Object.defineProperty(Object.assign(create(tag), { showModal() {}, elements: [] }), 'defaultValue', {
      writable: true,
    });
  tab.window.FormData = class {
    *[Symbol.iterator]() {}
  };
  const local = value => new Date(value).toISOString();
  const post = { text: 'Match', poll: { endTime: local('2026-01-16T10:00'), sheet: {} } };
  (await tab.load('features/scheduled/dialog.js')).edit(
    '/v1/users/ann/scheduled/7',
    post,
    local('2026-01-14T10:00'),
    false,
  );
  const form = document.querySelector('dialog form');
  for (const input of form.querySelectorAll('input, textarea')) {
    input.defaultValue = input.value;
  }
  function save(name, value) {
    form.querySelector(`[name=${name}]`).value = value;
    form.dispatchEvent(new document.defaultView.Event('submit'));
    return settle();
  }

  await save('publishTime', '2026-01-17T10:00');
  assert.match(form.textContent, /The sign-up ends too soon for that/);
  await save('openUntil', '2026-01-19T10:00');

  const { publishTime, sheetEndTime } = browser.take().body;
  assert.deepEqual([publishTime, sheetEndTime], [local('2026-01-17T10:00'), local('2026-01-19T10:00')]);
});
