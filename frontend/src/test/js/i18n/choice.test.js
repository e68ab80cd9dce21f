import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const UNSAVED = 'parley.unsavedLanguage.ann';

/** Opens the choice in a new tab, and returns the request that saves it. @param {Browser} browser */
async function openSettings(browser) {
  const tab = browser.open();
  tab.window.document.cookie = '';
  (await tab.load('features/settings/language.js')).languageChoice();
  return browser.take();
}

test('a language that is chosen while the previous one is being saved reaches the account', async () => {
  const browser = new Browser();
  browser.stored[UNSAVED] = '"ar"';
  const first = await openSettings(browser);
  browser.stored[UNSAVED] = '"de"';
  await first.answer({});

  const second = await openSettings(browser);
  assert.deepEqual(second.body, { locale: 'de' });
  await second.answer({});
  assert.equal(browser.stored[UNSAVED], undefined);
});
