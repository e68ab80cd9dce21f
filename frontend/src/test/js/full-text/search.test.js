import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const texts = (root, selector) => [...root.querySelectorAll(selector)].map(element => element.textContent);

/** Opens the view of a search. Its first request is in flight. @param {string} q */
async function search(q) {
  const browser = new Browser();
  const tab = browser.open();
  tab.window.document.documentElement.dataset.pictureTypes = 'image/png';
  const { searchView } = await tab.load('features/search/view.js');
  await tab.load('features/poll/register.js');
  (await tab.load('store/people.js')).meet([{ name: 'bob' }]);
  const { element } = searchView({ q, show: 'posts' });
  tab.window.document.body.append(element);
  await settle();
  const find = post => browser.take().answer({ posts: [{ index: '7', author: 'bob', ...post }] });
  return { browser, tab, element, find };
}

for (const [text, query, ...marked] of [
  ['Café, cafe\u0301!', 'cafe', 'Café', 'cafe\u0301'],
  ['Straße in Łodzi', 'lodzi strasse', 'Straße', 'Łodzi'],
  ['Ёлка مَدْرَسَة', 'елка مدرسة', 'Ёлка', 'مَدْرَسَة'],
  ['😀 can’t e\u2011mail ❤', "can't e-mail ❤\uFE0F", 'can’t', 'e\u2011mail', '❤'],
  ['Hausauf\u00ADgaben?', 'aufgaben? ?', 'auf\u00ADgaben'],
  ['カ ｶﾞ 東京へ', 'ガ 東京', 'ｶﾞ', '東京'],
  ['rabbit white \n rabbit', '“white rabbit”', 'white \n rabbit'],
  ['a new #vidéo here', '"new #video"', 'new ', '#vidéo'],
  ['مدرسة مستشفى ٥ ९', 'مدرسه مستشفي 5 ۹', 'مدرسة', 'مستشفى', '٥', '९'],
  ['in:all -is:reply has:poll language:en in:bed', 'in:all -is:reply has:poll language:en in:bed', 'in:bed'],
  ['teapot', 'teap apot', 'teapot'],
  ['<b>tea</b>', '<b>', '<b>'],
  ['from:bob is:reply after:2026-02-30', 'from:bob "is:reply" after:2026-02-30', 'is:reply', 'after:2026-02-30'],
]) {
  test(`a search for ${query} marks its matches and keeps the text`, async () => {
    const { element, find } = await search(query);
    await find({ text });
    assert.deepEqual(texts(element, 'mark'), marked);
    assert.deepEqual(texts(element, '.text'), [text]);
  });
}

test('a warning is marked, and still hides a matching picture description', async () => {
  const { element, find } = await search('cat');
  const pictures = ['A dog', 'A cat'].map(description => ({ name: 'a', width: 4, height: 3, description }));
  await find({ text: 'Look', warning: 'Cats', pictures });
  assert.deepEqual(texts(element, 'mark'), ['Cat', 'cat']);
  assert.deepEqual(texts(element, '[hidden] .described'), ['In a picture description: A cat']);
});

test('file names and poll options are marked', async () => {
  const { element, find } = await search('zoo');
  const poll = { options: [{ text: 'Zoo' }, { text: 'Park' }], endTime: '2020-01-01T00:00:00Z' };
  await find({ text: 'Look', poll, documents: [{ name: 'Zoo.pdf', sizeBytes: 1 }] });
  assert.deepEqual(texts(element, 'mark'), ['Zoo', 'Zoo']);
});

test('an edited post is marked again', async () => {
  const { tab, element, find } = await search('tea');
  await find({ text: 'tea' });
  (await tab.load('store/posts.js')).learnText({ index: '7', text: 'More TEA', editTime: '2026-01-01T00:00:00Z' });
  await settle();
  assert.deepEqual(texts(element, 'mark'), ['TEA']);
});

test('a search continues after an empty page, and says so', async () => {
  const { browser, tab, element } = await search('needle');
  await browser.take().answer({ nextPageToken: 'older' });
  assert.deepEqual(texts(element, '.gap, .nothing'), ['Still searching older posts…']);
  await tab.approach(element.querySelector('.gap'), 200);
  const next = browser.take();
  assert.equal(next.url.searchParams.get('pageToken'), 'older');
  await next.answer({});
  assert.deepEqual(texts(element, '.gap, .nothing'), ['No posts found for “needle”.']);
});

test('a search says that the index is behind', async () => {
  const { browser, element } = await search('needle');
  await browser.take().answer({ nextPageToken: 'older', incomplete: true, indexBehind: true });
  assert.deepEqual(texts(element, '.gap, .nothing'), [
    'The search index is catching up with new posts. Still searching…',
  ]);
});

test('a hashtag is a word, and only a query with operators asks for them', async () => {
  for (const [query, operators] of [
    ['#video', null],
    ['tea from:me', 'true'],
  ]) {
    const { searchParams } = (await search(query)).browser.take().url;
    assert.equal(searchParams.get('query'), query);
    assert.equal(searchParams.get('operators'), operators);
  }
});
