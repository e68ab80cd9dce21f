import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, HOSTS, settle } from './browser.js';

const FIRST_PAUSE_MS = 100;

async function open() {
  const browser = new Browser();
  const tab = browser.open();
  return { browser, tab, net: await tab.load('transport/call.js', 'transport/hosts.js', 'transport/stream.js') };
}

async function watch() {
  const { browser, tab, net } = await open();
  const seen = [];
  const listener = { event: ({ data }) => seen.push(data), lost: () => seen.push('lost') };
  const stop = net.watch('/events', { cursor: '1' }, listener);
  await settle();
  return { browser, tab, net, seen, stop, stream: browser.take() };
}

/** @param {number} id @param {string} text */
const event = (id, text) => `id: ${id}\ndata: "${text}"\n\n`;

for (const [failure, cause] of Object.entries({
  'a broken connection': request => request.fail(),
  'a timeout': (_, browser) => browser.advance(8_000),
  'status 503': request => request.answer({}, 503),
  'status 429': request => request.answer({}, 429),
  'an unknown path': request => request.answer({ error: 'any wording', reason: 'UNKNOWN_PATH' }, 404),
  'an unknown field': request => request.answer({ error: 'any wording', reason: 'UNKNOWN_FIELD' }, 400),
})) {
  test(`after ${failure}, a call continues at the next host with its key`, async () => {
    const { browser, net } = await open();
    const result = net.call('POST', '/call', { key: 'k' });
    await cause(browser.take(), browser);
    await browser.advance(FIRST_PAUSE_MS);
    const second = browser.take();
    assert.deepEqual([second.url.origin, second.key], [HOSTS[1], 'k']);
    await second.answer({ index: 7 });
    assert.deepEqual(await result, { index: 7 });
  });
}

test('calls that fail together skip only one host', async () => {
  const { browser, net } = await open();
  net.call('GET', '/a');
  net.call('GET', '/b');
  await Promise.all(browser.requests.splice(0).map(request => request.fail()));
  await browser.advance(FIRST_PAUSE_MS);
  assert.deepEqual(
    browser.requests.map(request => request.url.origin),
    [HOSTS[1], HOSTS[1]],
  );
});

test('a refusal is final, and says that an earlier attempt may have succeeded', async () => {
  const { browser, net } = await open();
  const refused = assert.rejects(net.call('POST', '/call'), { status: 409, unsure: true });
  await browser.take().fail();
  await browser.advance(FIRST_PAUSE_MS);
  await browser.take().answer({}, 409);
  await refused;
  await browser.assertSilent();
});

test('pauses grow once all hosts have failed, until the call gives up', async () => {
  const { browser, net } = await open();
  const givenUp = assert.rejects(net.call('GET', '/call', { patience: 1_000 }), /reach Parley/);
  for (const pauseMs of [100, 100, 100, 200, 400, 800]) {
    await browser.take().fail();
    await browser.assertSilent(pauseMs - 1);
    await browser.advance(1);
  }
  await browser.take().fail();
  await givenUp;
  assert.equal(net.connection.state, 'cut');
});

test('a stream resumes at the next host after its last complete event', async () => {
  const { browser, seen, stream } = await watch();
  await stream.emit(event(2, 'two') + event(3, 'three').slice(0, -1));
  await stream.fail();
  await browser.advance(FIRST_PAUSE_MS);
  const resumed = browser.take();
  assert.equal(resumed.url.href, `${HOSTS[1]}/events?cursor=2`);
  await resumed.emit(event(3, 'three'));
  assert.deepEqual(seen, ['two', 'three']);
});

test('events may be split at any byte', async () => {
  const { seen, stream } = await watch();
  for (const byte of Buffer.from(event(2, 'Grüße 😀') + event(3, 'three').replaceAll('\n', '\r\n'))) {
    await stream.emit(Uint8Array.of(byte));
  }
  assert.deepEqual(seen, ['Grüße 😀', 'three']);
});

test('heartbeats keep a stream, and silence ends it', async () => {
  const { browser, stream } = await watch();
  for (let beat = 0; beat < 3; beat++) {
    await stream.emit(':\n\n');
    await browser.assertSilent(14_000);
  }
  await browser.advance(1_000 + FIRST_PAUSE_MS);
  assert.equal(browser.take().url.href, `${HOSTS[1]}/events?cursor=1`);
});

function pressKey({ window: { document } }) {
  document.dispatchEvent(new document.defaultView.Event('keydown'));
  return settle();
}

async function watchInCrowd() {
  const watching = await watch();
  await watching.stream.emit(`retry: 5000\n${event(2, 'two')}${event(3, 'three')}`);
  return watching;
}

test('a stream of a crowd returns to its restarted host, and calls follow later', async () => {
  const { browser, net, seen, stream } = await watchInCrowd();
  const hostOfCall = async () => {
    net.call('POST', '/call');
    const request = browser.take();
    await request.answer({});
    return request.url.origin;
  };
  await stream.fail();
  assert.equal(await hostOfCall(), HOSTS[1]);
  await browser.assertSilent(4_999);
  await browser.advance(1);
  const resumed = browser.take();
  assert.equal(resumed.url.href, `${HOSTS[0]}/events?cursor=3`);
  await browser.assertSilent(59_000);
  for (const id of [4, 5]) {
    await resumed.emit(event(id, 'more'));
    assert.equal(await hostOfCall(), HOSTS[1]);
    await browser.advance(10_000);
  }
  assert.equal(await hostOfCall(), HOSTS[0]);
  assert.deepEqual(seen, ['two', 'three', 'more', 'more']);
});

test('a stream of a crowd fails over if its host stays down', async () => {
  const { browser, stream } = await watchInCrowd();
  await stream.fail();
  for (const ms of [5_000, 2_000, 2_000, 2_000]) {
    await browser.advance(ms);
    const refused = browser.take();
    assert.equal(refused.url.origin, HOSTS[0]);
    await refused.fail();
  }
  await browser.advance(FIRST_PAUSE_MS);
  assert.equal(browser.take().url.href, `${HOSTS[1]}/events?cursor=3`);
});

test('a stream of a crowd does not return to a host that has hung', async () => {
  const { browser } = await watchInCrowd();
  await browser.advance(15_000 + 5_000);
  const second = browser.take();
  assert.equal(second.url.origin, HOSTS[1]);
  await second.emit(`retry: 3000\n${event(4, 'four')}`);
  await second.fail();
  await browser.advance(3_000);
  assert.equal(browser.take().url.origin, HOSTS[2]);
});

test('a reader who uses the page does not wait with the crowd', async () => {
  const { browser, tab, stream } = await watchInCrowd();
  await stream.fail();
  await pressKey(tab);
  assert.equal(browser.take().url.href, `${HOSTS[1]}/events?cursor=3`);
});

test('a reader who uses the page does not wait a minute for a restarted host that hangs', async () => {
  const { browser, tab, stream } = await watchInCrowd();
  await stream.fail();
  await browser.advance(5_000);
  assert.equal(browser.take().url.origin, HOSTS[0]);
  for (const ms of [4_000, 4_000 + FIRST_PAUSE_MS]) {
    await pressKey(tab);
    await browser.advance(ms);
  }
  assert.equal(browser.take().url.origin, HOSTS[1]);
});

test('a page behind the Back button has no stream, and resumes at the same host', async () => {
  const { browser, tab, stream } = await watch();
  await stream.emit(event(2, 'two'));
  await tab.fire('pagehide');
  assert.ok(stream.signal.aborted);
  await browser.assertSilent();
  await tab.fire('pageshow');
  assert.equal(browser.take().url.href, `${HOSTS[0]}/events?cursor=2`);
});

test('an unknown cursor is reported once', async () => {
  const { browser, seen, stream } = await watch();
  await stream.answer({}, 400);
  await browser.assertSilent();
  assert.deepEqual(seen, ['lost']);
});

test('a cursor before damaged data is reported once', async () => {
  const { browser, seen, stream } = await watch();
  await stream.emit('event: lost\ndata: {}\n\n');
  await browser.assertSilent();
  assert.deepEqual(seen, ['lost']);
});

test('a stopped stream delivers nothing more, and does not reconnect', async () => {
  const { browser, seen, stop, stream } = await watch();
  await stream.emit(event(2, 'two'));
  stream.emit(event(3, 'three'));
  stop();
  await browser.assertSilent();
  assert.deepEqual(seen, ['two']);
});

test('after two timeouts a stream waits longer to open, until it has had an event', async () => {
  const { browser } = await watch();
  await browser.advance(8_000 + FIRST_PAUSE_MS);
  browser.take();
  await browser.advance(8_000 + FIRST_PAUSE_MS);
  const patient = browser.take();
  await browser.assertSilent(59_000);
  await patient.emit(event(2, 'two'));
  await patient.fail();
  await browser.advance(FIRST_PAUSE_MS);
  const next = browser.take();
  await browser.advance(8_000);
  assert.ok(next.signal.aborted);
});

test('a deletion is not retried after its dialog has closed', async () => {
  const { browser, tab } = await open();
  const { sendDeletion } = await tab.load('features/retention/pending.js');
  let isOpen = true;
  const deletion = sendDeletion({ name: 'bob' }, { now: true }, () => isOpen);
  const ended = assert.rejects(deletion, /no longer wanted/);
  await browser.take().fail();
  isOpen = false;
  await browser.advance(FIRST_PAUSE_MS);
  await ended;
});

/** Opens a page into which its host has written these settings. */
async function openWith(dataset, hosts = HOSTS) {
  const browser = new Browser();
  browser.stored['parley.hosts'] = JSON.stringify(hosts);
  const tab = browser.open();
  Object.assign(tab.window.document.documentElement.dataset, dataset);
  return { browser, net: await tab.load('transport/call.js', 'transport/hosts.js', 'transport/stream.js') };
}

test('an exposed page sends no stored token, password or code', async () => {
  const { browser, net } = await openWith({ takesPasswords: 'false', takesPlaintext: 'false' });
  for (const [address, options] of [
    ['/v1/tokens', { body: { password: 'secret' } }],
    ['/v1/users/ann/password', { body: { newPassword: 'secret' } }],
    ['/v1/community?invitation=secret', {}],
    ['/v1/users/ann/tokens', { bearer: 'secret' }],
  ]) {
    await assert.rejects(net.call('POST', address, options), { reason: 'INSECURE_CONNECTION' });
  }
  await browser.assertSilent();
  net.call('POST', '/v1/users', { body: { name: 'bob', password: '' } });
  await settle();
  assert.equal(browser.take().headers.Authorization, undefined);
});

for (const [takesPlaintext, expected] of [
  ['false', ['http://127.0.0.2:8055', 'https://three.test']],
  ['true', ['http://two.test', 'http://127.0.0.2:8055', 'https://three.test']],
]) {
  test(`a page with a token fails over to ${expected} if takesPlaintext is ${takesPlaintext}`, async () => {
    const others = ['http://two.test', 'http://127.0.0.2:8055', 'https://three.test'];
    const { browser, net } = await openWith({ takesPasswords: 'true', takesPlaintext }, others);
    const known = () => Array.from({ length: net.hostCount() - 1 }, (_, i) => net.fileAddress('', i + 1));
    assert.deepEqual(known(), expected);
    const learning = net.cluster();
    await settle();
    await browser.take().answer({ hosts: others.map(webAddress => ({ webAddress })) });
    await learning;
    assert.deepEqual(known().sort(), [...expected].sort());
  });
}
