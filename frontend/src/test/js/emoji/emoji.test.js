import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const PAGE = new URL('../../../main/resources/parley/frontend/web/', import.meta.url);
const dataOf = file => JSON.parse(readFileSync(new URL(`features/emoji/data/${file}`, PAGE), 'utf8'));

async function open(language = 'en') {
  const module = await new Browser().open().load('features/emoji/search.js');
  const index = new module.EmojiIndex(dataOf(`${language}.json`).categories);
  return { ...module, index, best: typed => index.search(typed)[0] };
}

test('only a colon that begins a word starts an emoji', async () => {
  const { begunInText } = await new Browser().open().load('features/completion/begun.js');
  const typed = texts => texts.map(text => (begunInText(text)?.isEmoji ? begunInText(text).typed : '-')).join(' ');
  assert.equal(typed([':smi', 'yes :+1', '(:tada:', '❤️:läch', '👍🏽:ok', 'a\n:قلب']), 'smi +1 tada läch ok قلب');
  const others = ['12:30', 'at :30', 'http://a.test/wiki/Help:Me', 'mailto:ann', 'note:this', ':D', ':-p', ':smi '];
  assert.equal(typed(others), others.map(() => '-').join(' '));
});

test('names and shortcodes precede keywords', async () => {
  const { best, index } = await open();
  const found = ['smile', 'heart', '+1', 'thumbs_up', 'red hea', 'TADA'].map(typed => best(typed).text);
  assert.deepEqual(found, ['😄', '❤️', '👍', '👍', '❤️', '🎉']);
  assert.equal(index.search('mile').length, 0);
});

test('each language has its own names, and the English shortcodes', async () => {
  for (const [language, word] of Object.entries({ de: 'kase', es: 'queso', fr: 'fromage', tr: 'peynir', ar: 'جبن' })) {
    const { index, best } = await open(language);
    assert.match(
      index
        .search(word)
        .map(emoji => emoji.text)
        .join(),
      /🧀/u,
      language,
    );
    assert.equal(best('tada').text, '🎉');
  }
});

test('recent emoji lead among equals, and are few', async () => {
  const { best, index } = await open();
  best('smirk').use();
  assert.deepEqual([best('smi').text, best('smile').text], ['😏', '😄']);
  for (const emoji of index.categories[2]) {
    emoji.use();
  }
  assert.deepEqual([index.recent.length, index.recent[0]], [18, index.categories[2].at(-1)]);
});

test('a skin tone applies where Unicode has one', async () => {
  const { best, setSkinTone } = await open();
  setSkinTone('\u{1F3FD}');
  const found = ['+1', 'victory hand', 'woman teacher', 'smile'].map(typed => best(typed).text);
  assert.deepEqual(found, ['👍🏽', '✌🏽', '👩🏽‍🏫', '😄']);
});

test('each catalogue has data with the same emoji', () => {
  const emojiOf = file => dataOf(file).categories.map(rows => rows.map(([emoji]) => emoji));
  for (const file of readdirSync(new URL('i18n', PAGE)).filter(name => name.endsWith('.json'))) {
    assert.deepEqual(emojiOf(file), emojiOf('en.json'), file);
  }
});

test('the data loads once, and again after a failure', async () => {
  const browser = new Browser();
  const { loadEmoji } = await browser.open().load('features/emoji/search.js');
  const refused = assert.rejects(loadEmoji(), /Can’t reach Parley/);
  await browser.take().answer({}, 404);
  await refused;
  const loading = [loadEmoji(), loadEmoji()];
  await browser.take().answer(dataOf('en.json'));
  assert.equal(await loading[0], await loading[1]);
});
