import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { memberIn } from '../forms.js';

async function open() {
  const browser = new Browser();
  const tab = browser.open();
  const member = memberIn(tab);
  const page = await tab.load(...['action', 'dialog', 'dom'].map(name => `widgets/${name}.js`), 'transport/call.js');
  return { ...member, browser, tab, page, document: tab.window.document };
}

/** Returns whether the page lets the browser act on a press of a key. */
async function press(tab, fields) {
  let isTaken = true;
  await tab.fire('keydown', { key: 'Enter', ...fields, preventDefault: () => (isTaken = false) });
  return isTaken;
}

for (const [name, second, isTaken] of [
  ['a second Enter', { timeStamp: 200 }, false],
  ['an Enter that stays down', { timeStamp: 2_000, repeat: true }, false],
  ['a later Enter', { timeStamp: 600 }, true],
  ['another key', { timeStamp: 200, key: 'Tab' }, true],
]) {
  test(`${name} counts after an action: ${isTaken}`, async () => {
    const { tab, page } = await open();
    const target = page.h('button');
    target.focus();
    await press(tab, { target, timeStamp: 0 });
    await page.act(target, () => {});
    assert.equal(await press(tab, { target, ...second }), isTaken);
  });
}

test('"Saving…" stays on top while dialogs open and close', async () => {
  const { browser, page, document } = await open();
  const place = () => document.getElementById('saving').parentElement;
  page.call('PUT', '/write');
  await browser.advance(400);
  const { dialog } = page.openDialog('Question');
  assert.equal(place(), dialog);
  dialog.close();
  assert.equal(place(), document.body);
  assert.equal(document.getElementById('saving').textContent, 'Saving…');
});

test('an error of a button in a dialog shows in that dialog', async () => {
  const { page } = await open();
  const button = page.actionButton('try', 'Try', () => Promise.reject(new Error('Refused')));
  const { dialog } = page.openDialog('Question', button);
  button.click();
  await settle();
  assert.equal(dialog.querySelector('[role=alert]').textContent, 'Refused');
});

test('an error shows although the reader has closed its dialog', async () => {
  const { browser, page, document, fire } = await open();
  const outcome = page.ask('Delete?', [], 'Delete', () => page.call('DELETE', '/write'));
  await fire(document.querySelector('form'), 'submit');
  document.querySelector('dialog').close();
  await browser.take().answer({ reason: 'STATE_CHANGED' }, 412);
  assert.equal(await outcome, false);
  assert.match(document.getElementById('said').textContent, /changed in the meantime/);
});

for (const [method, words] of [
  ['GET', /Can’t reach Parley/],
  ['PUT', /Check whether it worked/],
]) {
  test(`a ${method} that times out gets ${words}`, async () => {
    const { browser, page } = await open();
    const refused = assert.rejects(page.call(method, '/call', { patience: -1 }), words);
    await browser.take().answer({ reason: 'TIMED_OUT' }, 504);
    await refused;
  });
}

test('an upload or a download that times out does not ask for a check', async () => {
  const { page } = await open();
  assert.doesNotMatch(new page.Refused(504, { reason: 'TIMED_OUT' }).message, /whether it worked/);
});

test('a secret stays until the reader confirms it, and the browser asks before a reload', async () => {
  const { tab, document, warns } = await open();
  (await tab.load('widgets/secret.js')).showSecret('Token', ['s3cret']);
  assert.equal(await warns(), true);
  document.querySelector('dialog').close();
  await settle();
  assert.match(document.querySelector('dialog[open]').textContent, /s3cret/);
  document.querySelector('dialog').close('saved');
  await settle();
  assert.deepEqual([document.querySelector('dialog'), await warns()], [null, false]);
});
