import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const POSTS = '{count, plural, one {# post} other {# posts}}';

/** Opens a tab as the host serves it. @param {string} lang @param {Record<string, string>} [parleyCatalogue] */
async function open(lang, parleyCatalogue, languages = []) {
  const browser = new Browser();
  const tab = browser.open();
  const root = Object.assign(tab.window.document.documentElement, { lang, dir: lang === 'ar' ? 'rtl' : 'ltr' });
  Object.assign(tab.window, { parleyCatalogue }).navigator.languages = languages;
  return { browser, tab, root, ...(await tab.load('i18n/translate.js')) };
}

test('plurals follow the language, and values are isolated from right to left', async () => {
  const { t } = await open('ar', { [POSTS]: '{count, plural, =0 {A} two {B} few {C} other {D}}', '{a}': '{a}!' });
  assert.equal([undefined, '2', 103, 11].map(count => t(POSTS, { count })).join(''), 'ABCD');
  assert.equal(t('{a}', { a: 'bob' }), '\u200F\u2068bob\u2069!');
});

test('a missing or empty translation is English, with English plurals', async () => {
  const { t } = await open('fr', { 'verb|Post': '' });
  assert.deepEqual([t('verb|Post'), t(POSTS, { count: 0 })], ['Post', '0 posts']);
});

test('without its catalogue, the page is English from left to right', async () => {
  const { t, root } = await open('ar');
  assert.deepEqual([root.lang, root.dir, t(POSTS, { count: 1200 })], ['en', 'ltr', '1,200 posts']);
});

test('a translation reorders elements, and values stay text', async () => {
  const { rich, tab } = await open('de', { '{a} <b>x</b>': '<b># {a}</b>.' });
  const { h } = await tab.load('widgets/dom.js');
  const line = h('p', {}, rich('{a} <b>x</b>', { a: '<i>{a}', b: parts => h('b', {}, parts) }));
  assert.deepEqual([line.textContent, line.querySelector('b > bdi').textContent], ['# <i>{a}.', '<i>{a}']);
});

test('lists and dates follow the language and the region', async () => {
  const { browser, tab, list, locale } = await open('de', {}, ['fr-FR', 'de-AT']);
  const { dayOf } = await tab.load('base/text.js');
  assert.deepEqual(
    [locale, list(['a', 'b', 'c']).join(''), dayOf(browser.clock.now - 86_400_000)],
    ['de-AT', 'a, b und c', 'gestern'],
  );
});

test('every error reason that hosts send has a sentence', async () => {
  const proto = readFileSync(
    new URL('../../../../../proto/api/src/main/proto/parley/v1/parley.proto', import.meta.url),
    'utf8',
  );
  const reasons = proto.match(/enum ErrorReason \{.*?\n}/s)[0].match(/\w+(?= = \d+;)/g);
  const { explain } = await new Browser().open().load('i18n/errors.js');
  assert.deepEqual(
    reasons.filter(reason => !explain(reason, {})),
    ['FOLLOWER_NOT_REMOVABLE'],
  );
});

test("an error is explained by its reason, or else in the host's words", async () => {
  const { Refused } = await new Browser().open().load('transport/call.js');
  const message = (reason, metadata) => new Refused(403, { error: 'raw', reason, metadata }).message;
  assert.equal(
    message('ACCOUNT_SUSPENDED', { rule: '1', rule_text: 'Be kind', contact: 'Ann' }),
    'Your account is suspended because of rule 1: “Be kind”. If you have questions: Ann',
  );
  assert.match(
    message('ACCOUNT_SUSPENDED', { erase_time: '2027-01-22T12:00:00Z', contact: 'Ann' }),
    /erased around January 2\d, 2027\. .* Ann$/,
  );
  assert.equal(message('GROUP_NOT_FOUND', { deletion_pending: 'true' }), 'The group was deleted.');
  assert.match(message('CLIP_UNSUPPORTED', { encoding: 'AC-3' }), /the encoding AC-3\./);
  assert.deepEqual([message('OF_A_NEWER_RELEASE'), message()], ['raw', 'raw']);
});
