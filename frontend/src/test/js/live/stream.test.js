import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';
import { OpenHome } from './open-home.js';

const PLACEHOLDER = 'This can’t be shown here.';

const { EventStreamParser } = await new Browser().open().load('transport/event-stream.js');

const message = (data, id = '') => ({ type: 'message', data, id });

for (const [rule, [stream, expected]] of Object.entries({
  'a line ends with LF, CR or both': [
    'data: a\rdata: b\r\ndata: c\n\r\ndata: d\r\r',
    [message('a\nb\nc'), message('d')],
  ],
  'no other character ends a line': ['data: \u2028\u2029\u0085\v\f\0\n\n', [message('\u2028\u2029\u0085\v\f\0')]],
  'one space after the colon is dropped': ['data:a\ndata:  b: c\n\n', [message('a\n b: c')]],
  'a field needs no colon': ['data\n\ndata\ndata\n\n', [message(''), message('\n')]],
  'comments and unknown fields are ignored': [': data: a\nData: b\ndata : c\n\ndata: d\n:\n\n', [message('d')]],
  'a type ends with its event': [
    'event: a\n\ndata: 1\n\nevent: b\ndata: 2\n\n',
    [message('1'), { ...message('2'), type: 'b' }],
  ],
  'an id stays until the next one': ['id: 1\n\ndata: a\n\nid\ndata: b\n\n', [message('a', '1'), message('b')]],
  'an id with a null is ignored': ['id: 1\nid: 2\0\ndata: a\n\n', [message('a', '1')]],
  'an unfinished event is not delivered': ['data: a\n\ndata: b\n', [message('a')]],
})) {
  test(`${rule}, wherever the stream is split`, () => {
    for (let at = 1; at <= stream.length; at++) {
      const parser = new EventStreamParser();
      const parts = [stream.slice(0, at), stream.slice(at)].filter(Boolean);
      assert.deepEqual(structuredClone(parts.flatMap(part => parser.push(part))), expected);
    }
  });
}

test('only digits set the delay of a reconnection', () => {
  const parser = new EventStreamParser();
  parser.push('retry: 300\nretry: 4e2\nretry: -1\nretry\n');
  assert.equal(parser.retryMs, 300);
});

const event = (index, type, data) => `id: c1.0.${index.toString(36)}\nevent: ${type}\ndata: ${data}\n\n`;

function post(index, text, more = {}) {
  const fields = { index: String(index), author: 'bob', text, createTime: '2026-01-01T00:00:00Z', ...more };
  return event(index, 'post', JSON.stringify({ post: fields }));
}

for (const [kind, [awkward, shown, errors]] of Object.entries({
  'a post with an unescaped line separator': [post(41, 'one\u2028two'), ['one\ntwo'], 0],
  'a post that is not JSON': [event(41, 'post', '{"post":{"te'), [PLACEHOLDER], 1],
  'a post that cannot be drawn': [post(41, 'when?', { createTime: 'never' }), [PLACEHOLDER], 1],
  'an event that its handler fails on': [event(41, 'removed', 'null'), [], 1],
  'another event that is not JSON': [event(41, 'edited', '}'), [], 1],
})) {
  test(`${kind} costs no other event, and no connection`, async () => {
    const home = await OpenHome.open();
    await home.receive(post(40, 'before') + awkward + post(42, 'after'));
    await home.receive(post(43, 'later'));

    assert.deepEqual(home.texts, ['later', 'after', ...shown, 'before']);
    assert.equal(home.errors.length, errors);
    assert.deepEqual([home.net.connection.state, home.streams.length], ['live', 1]);
  });
}

test('a stream resumes after an event that has failed', async () => {
  const home = await OpenHome.open();
  await home.receive(event(41, 'post', '{'));
  await home.streams[0].fail();
  await home.receive();
  assert.equal(home.streams[1].url.searchParams.get('cursor'), `c1.0.${(41).toString(36)}`);
});

/** Breaks the stream of a tab that shows one post, and begins the next stream. */
async function resumedHome() {
  const start = index => event(index, 'cursor', JSON.stringify({ startIndex: String(index) }));
  const home = await OpenHome.open();
  await home.send(start(39) + post(40, 'before'));
  await home.streams[0].fail();
  await home.send();
  await home.send(start(40));
  return home;
}

for (const [cause, between] of Object.entries({
  'a pause': '',
  'a removal': event(42, 'removed', '{"removed":{"author":"cy","index":"7"}}'),
})) {
  test(`all missed posts wait behind the button, even if ${cause} follows the first`, async () => {
    const home = await resumedHome();
    await home.send(post(41, 'first') + between);
    await home.send(post(43, 'second') + post(44, 'third'));

    assert.deepEqual(home.texts, ['before']);
    assert.equal(home.view.element.querySelector('[data-new-posts]').textContent, '↑ 3 new posts');
  });
}

test('a post appears at once again some seconds after a break', async () => {
  const home = await resumedHome();
  await home.browser.advance(5_000);
  await home.send(post(41, 'live'));
  assert.deepEqual(home.texts, ['live', 'before']);
});

test('a message that cannot be drawn costs no other message', async () => {
  const { tab, errors } = await OpenHome.open();
  const log = new (await tab.load('features/message/log.js')).MessageLog();
  const times = ['2026-01-01T00:00:00Z', 'never', '2026-01-01T00:00:00Z'];
  log.add(
    times.map((createTime, at) => ({ kind: 'TEXT', index: 3 - at, author: 'bob', text: `m${3 - at}`, createTime })),
  );

  const texts = [...log.element.querySelectorAll('.text, .unreadable')].map(element => element.textContent);
  assert.deepEqual(texts, ['m1', PLACEHOLDER, 'm3']);
  assert.equal(errors.length, 1);
});

test('a post whose link preview has an address that browsers refuse appears without the card', async () => {
  const home = await OpenHome.open();
  await home.receive(post(41, 'look', { linkPreview: { url: 'http://web.1/', title: 'Intranet' } }));
  assert.deepEqual([home.texts, home.errors], [['look'], []]);
  assert.equal(home.view.element.querySelector('.link-preview'), null);
});
