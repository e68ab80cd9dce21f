import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

test('a class list from a spreadsheet gives one label for each row, also for equal rows', async () => {
  const { readLabels } = await new Browser().open().load('features/invitation/sheet.js');
  const pasted = '\ufeffAdler\tMia\r\n\t\r\n  Müller\u00a0\nMüller\rعائلة حداد\n\n';
  assert.deepEqual([...readLabels(pasted)], ['Adler Mia', 'Müller', 'Müller', 'عائلة حداد']);
});
