import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

/** Opens a checkbox that is off. Each of its saves waits in `saves` until the test settles it. */
async function open() {
  const tab = new Browser().open();
  const { document } = tab.window;
  const box = (await tab.load('widgets/dom.js')).h('input', { type: 'checkbox', name: 'on' });
  const element = document.createElement('div');
  element.append(box);
  const saves = [];
  const save = change => new Promise((resolve, reject) => saves.push({ on: change.on, resolve, reject }));
  (await tab.load('widgets/saving.js')).savingAtOnce(element, {}, save);
  function toggle() {
    box.checked = !box.checked;
    box.dispatchEvent(new document.defaultView.Event('change', { bubbles: true }));
    return settle();
  }
  return { box, saves, toggle, said: () => document.getElementById('said').textContent };
}

test('changes take turns, and an earlier answer does not undo a later change', async () => {
  const { box, saves, toggle } = await open();
  await toggle();
  await toggle();
  assert.equal(saves.length, 1);

  saves[0].resolve({ on: true });
  await settle();
  assert.equal(box.checked, false);
  assert.equal(saves[1].on, false);
});

test('a failed change shows its error, and the saved value', async () => {
  const { box, saves, toggle, said } = await open();
  await toggle();
  saves[0].reject(new Error('No host answers.'));
  await settle();

  assert.equal(box.checked, false);
  assert.equal(said(), 'No host answers.');
});
