import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const { groupLetters, initialsOf } = await new Browser().open().load('base/letters.js');

test('a person has the initials of the first and the last word', () => {
  for (const [displayName, initials] of [
    ['Frau Weber', 'FW'],
    ['özlem von der Heide (Klasse 3b)', 'ÖH'],
    ['✅ Ben ★', 'B'],
    ['✅ \u3164', 'U'],
    ['مريم حداد', 'م\u200Cح'],
  ]) {
    assert.equal(initialsOf(displayName, 'user'), initials);
  }
});

test('a class has its number, and other groups have initials', () => {
  const letters = ['Klasse 3a', '10b Eltern', 'Garden Club', undefined].map(displayName =>
    groupLetters({ name: 'choir', displayName }),
  );
  assert.deepEqual(letters, ['3a', '10b', 'GC', 'C']);
});
