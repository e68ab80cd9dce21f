import assert from 'node:assert/strict';
import { test } from 'node:test';
import { catalogueProblems, englishCatalogue, LANGUAGES, messageProblems, useProblems } from './catalogues.js';
import { findUses } from './sources.js';

const uses = findUses();

test('each text is a literal, and gets its values', () => assert.deepEqual(uses.flatMap(useProblems), []));

for (const language of LANGUAGES) {
  test(`${language}.json matches the sources`, () => {
    const problems = catalogueProblems(language, englishCatalogue(uses.filter(use => use.key)));
    const advice = `${problems.length} problems; see design/contributors/web-ui.md. The first ones:`;
    assert.equal(problems.length, 0, [advice, ...problems.slice(0, 5)].join('\n'));
  });
}

test('the checks find each kind of mistake', () => {
  const plural = '{n, plural, one {# by {a}} other {# by {a}}}';
  for (const [language, source, message, problem] of [
    ['de', '{a}', '{b}', /expected \[\{a}]/],
    ['de', '<b>x</b>', 'x', /expected \[<b>]/],
    ['de', '<b>x</b>', '<b>x</i>', /Expected "<\/b>"/],
    ['fr', '{a}', "d'{a}", /escape/],
    ['ar', plural, plural, /add the plural form "two"/],
    ['de', plural, plural.replace('one', 'few'), /remove the plural form "few"/],
    ['de', plural, '{n, plural, one {#} other {# {a}}}', /expected/],
    ['de', plural, '{n, plural, one {# {a}} other {{a}}}', /expected/],
    ['de', plural, '{n, plural, one {{a}} other {# {a}}}', /^$/],
  ]) {
    assert.match(messageProblems(language, source, message).join(), problem);
  }
  assert.deepEqual(catalogueProblems('de', { a: 'a' }, { b: 'b' }), ['missing: a', 'obsolete: b']);
  assert.deepEqual(useProblems({ key: '{a}', values: [], place: 'x.js:1' }), ['x.js:1: pass a value for "a"']);
});

test('a language that is not shipped may be partial, but not wrong', () => {
  const sources = { a: '{a}', b: 'b', c: 'c' };
  assert.deepEqual(catalogueProblems('pt_BR', sources, { a: '{a}', b: '', old: 'x' }), []);
  assert.deepEqual(catalogueProblems('pt_BR', sources, { a: 'a' }), ['expected [{a}], found []: a']);
});
