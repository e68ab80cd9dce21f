/** What a tab does while its host is late: hedged calls, missing heartbeats, and the check that tells why. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, HOSTS, settle } from '../browser.js';

const [OWN, SECOND, THIRD] = HOSTS;
const LATE_MS = 1_000;
const GRACE_MS = 1_000;
const PAUSE_MS = 100;
const BEAT = ': heartbeat 1000\n';

/** @param {number} id */
const event = id => `id: ${id}\ndata: ${id}\n\n`;

/** @param {{method: string, url: URL}[]} requests */
const lines = requests => requests.map(({ method, url }) => `${method} ${url}`);

async function open(browser = new Browser()) {
  const tab = browser.open();
  const net = await tab.load('transport/call.js', 'transport/hosts.js', 'transport/stream.js', 'transport/upload.js');
  /** Lets these hosts answer their probes. The others stay silent. @param {string[]} hosts */
  async function answerProbes(...hosts) {
    for (const host of hosts) {
      await browser.probes.findLast(probe => probe.url.origin === host)?.answer({});
    }
    browser.probes.length = 0;
  }
  /** Starts a call, and lets it be late. Only these hosts answer their probes. */
  async function lateCall(hosts, method = 'GET', options = {}) {
    const result = net.call(method, '/call', options);
    const first = browser.take();
    await browser.advance(LATE_MS);
    await answerProbes(...hosts);
    return { result, first, hedge: browser.requests.pop() };
  }
  /** Opens a stream, which begins with this text. */
  async function watch(beginning = event(2) + BEAT) {
    const seen = [];
    net.watch('/events', { cursor: '1' }, { event: ({ data }) => seen.push(data) });
    await settle();
    const stream = browser.take();
    if (beginning) {
      await stream.emit(beginning);
    }
    return { stream, seen };
  }
  /** Lets 3 s pass, in which the heartbeats of a stream stop and the tab leaves its host.  */
  async function loseHost() {
    const pending = browser.requests.splice(0);
    await watch();
    await browser.advance(2_000);
    await answerProbes(SECOND);
    await browser.advance(GRACE_MS + PAUSE_MS);
    const [resumed] = browser.requests.splice(
      browser.requests.findIndex(request => request.url.pathname === '/events'),
      1,
    );
    await resumed.emit(event(3));
    return { pending, repeated: browser.requests.splice(0) };
  }
  return { browser, tab, net, answerProbes, lateCall, watch, loseHost };
}

for (const [method, key] of [['GET'], ['POST', 'k']]) {
  test(`a late ${method} also goes to a host that answers, and the tab leaves its silent host`, async () => {
    const { browser, net, lateCall } = await open();
    const { result, first, hedge } = await lateCall([SECOND], method, { key });
    assert.deepEqual([hedge.url.origin, hedge.key], [SECOND, key]);
    await hedge.answer({ index: 7 });
    assert.equal((await result).index, 7);
    assert.ok(first.signal.aborted);
    assert.equal(net.hostInUse(), OWN);
    await browser.assertSilent(GRACE_MS);
    assert.deepEqual([net.hostInUse(), net.connection.state], [SECOND, 'connected']);
  });
}

test('a check asks one other host, if that answers in time', async () => {
  const { browser, net } = await open();
  net.checkHost(OWN);
  await browser.advance(LATE_MS - 1);
  await browser.probes[1].answer({});
  await browser.advance(8_000);
  assert.deepEqual(lines(browser.probes), [`GET ${OWN}/livez`, `GET ${SECOND}/livez`]);
});

for (const what of ['fails', 'is late']) {
  test(`a check asks a further host if the first ${what}`, async () => {
    const { browser, net, answerProbes } = await open();
    const other = net.checkHost(OWN);
    await (what === 'fails' ? browser.probes[1].fail() : browser.advance(LATE_MS));
    await answerProbes(THIRD);
    assert.equal(await other, THIRD);
    await browser.advance(GRACE_MS);
    assert.equal(net.hostInUse(), THIRD);
  });
}

test('the first host can still win', async () => {
  const { browser, net, lateCall } = await open();
  const { result, first, hedge } = await lateCall([SECOND]);
  await first.answer({ index: 7 });
  assert.equal((await result).index, 7);
  assert.ok(hedge.signal.aborted);
  await browser.assertSilent();
  assert.equal(net.hostInUse(), OWN);
});

for (const [what, method, options] of [
  ['a write without a key', 'PUT', {}],
  ['a creation whose id a deletion would erase', 'POST', { body: { requestId: 'r' } }],
  ['a download', 'GET', { read: response => response.text() }],
]) {
  test(`${what} is neither hedged nor given up early`, async () => {
    const { browser, net, answerProbes } = await open();
    net.call(method, '/call', options);
    const first = browser.take();
    await browser.advance(LATE_MS);
    assert.deepEqual(browser.probes, []);
    net.checkHost(OWN);
    await answerProbes(SECOND);
    await browser.assertSilent(6_999);
    assert.ok(!first.signal.aborted);
  });
}

const PASSWORD = { body: { password: 'amber lantern' } };

test('a call with a password keeps its turn at a host that is ready', async () => {
  const { browser, net, answerProbes } = await open();
  const result = net.call('POST', '/call', PASSWORD);
  const first = browser.take();
  for (let i = 0; i < 5; i++) {
    await browser.assertSilent(4_000);
    assert.deepEqual(lines(browser.probes), [`GET ${OWN}/readyz`]);
    await answerProbes(OWN);
  }
  await first.answer({ token: 'only' });
  assert.equal((await result).token, 'only');
  await browser.assertSilent();
  assert.deepEqual(browser.probes, []);
});

for (const [what, react] of [
  ['is silent', () => {}],
  ['is gone', probe => probe.fail()],
  ['has no primary', probe => probe.answer({}, 503)],
]) {
  test(`a call with a password leaves a host that ${what} as soon as any other write`, async () => {
    const { browser, net } = await open();
    net.call('POST', '/call', PASSWORD);
    browser.take();
    await browser.advance(4_000);
    await react(browser.probes[0]);
    await browser.advance(4_000);
    await browser.advance(2 * PAUSE_MS);
    assert.equal(browser.take().url.origin, SECOND);
  });
}

test('a call with a password ends although a ready host never answers it', async () => {
  const { browser, net, answerProbes } = await open();
  const refused = assert.rejects(net.call('POST', '/call', PASSWORD), /reach Parley/);
  browser.take();
  for (let i = 0; i < 8; i++) {
    await browser.advance(4_000);
    await answerProbes(OWN);
  }
  await refused;
});

test('a response that has begun is not hedged', async () => {
  const { browser, tab, net } = await open();
  tab.window.fetch = async () => ({ ok: true, json: () => new Promise(() => {}) });
  net.call('GET', '/call');
  await settle();
  tab.window.fetch = assert.fail;
  await browser.advance(7_000);
});

test('a call that is no longer wanted is not hedged', async () => {
  const { lateCall } = await open();
  let asked = 0;
  assert.equal((await lateCall([SECOND], 'GET', { isWanted: () => asked++ === 0 })).hedge, undefined);
});

test('a page with one address neither probes nor hedges', async () => {
  const browser = new Browser();
  delete browser.stored['parley.hosts'];
  (await open(browser)).net.call('GET', '/call');
  browser.take();
  await browser.assertSilent(7_999);
  assert.deepEqual(browser.probes, []);
});

test('a refusal of the hedge is final, and says that the first attempt may have succeeded', async () => {
  const { lateCall } = await open();
  const { result, hedge } = await lateCall([SECOND], 'POST', { key: 'k' });
  const refused = assert.rejects(result, { status: 409, unsure: true });
  await hedge.answer({}, 409);
  await refused;
});

test('a call is hedged only once, and outlives the failure of either attempt', async () => {
  const { browser, answerProbes, lateCall } = await open();
  const { result, first, hedge } = await lateCall(HOSTS);
  await hedge.fail();
  await browser.assertSilent(2_000);
  await first.fail();
  await browser.advance(PAUSE_MS);
  const repeated = browser.take();
  await browser.advance(LATE_MS);
  await answerProbes(...HOSTS);
  await browser.assertSilent(5_000);
  await repeated.answer({ index: 7 });
  assert.equal((await result).index, 7);
});

test('a tab hedges five calls in a row, and then one in ten', async () => {
  const { lateCall } = await open();
  const hedged = [];
  for (let number = 1; number <= 31; number++) {
    const { first, hedge } = await lateCall(HOSTS);
    await first.answer({});
    hedged.push(...(hedge ? [number] : []));
  }
  assert.deepEqual(hedged, [1, 2, 3, 4, 5, 11, 21, 31]);
});

for (const status of [429, 503]) {
  test(`after status ${status}, the call is never hedged, and others not for a while`, async () => {
    const { browser, net, lateCall } = await open();
    net.call('GET', '/busy');
    await browser.take().answer({}, status);
    await browser.advance(PAUSE_MS);
    const repeated = browser.take();
    const during = await lateCall(HOSTS);
    assert.equal(during.hedge, undefined);
    await Promise.all([repeated.answer({}), during.first.answer({})]);
    await browser.advance(10_000);
    assert.ok((await lateCall(HOSTS)).hedge);
  });
}

test('calls that are late together share one check, and those beyond the budget move with the tab', async () => {
  const { browser, net, answerProbes } = await open();
  for (let number = 0; number < 7; number++) {
    net.call('GET', `/call${number}`);
  }
  browser.requests.length = 0;
  await browser.advance(LATE_MS);
  assert.equal(browser.probes.length, 2);
  await answerProbes(SECOND);
  assert.equal(browser.requests.length, 5);
  await browser.advance(GRACE_MS + PAUSE_MS);
  assert.deepEqual(
    browser.requests.map(request => request.url.origin),
    Array(7).fill(SECOND),
  );
});

test('a pause of the primary moves neither the tab nor its stream, whoever answers first', async () => {
  const { browser, net, lateCall, watch } = await open();
  const { stream } = await watch();
  const beat = async seconds => {
    for (let second = 0; second < seconds; second++) {
      await stream.emit(BEAT);
      await browser.advance(1_000);
    }
  };
  const short = await lateCall([SECOND]);
  await beat(2);
  await short.hedge.answer({});

  net.call('PUT', '/call');
  browser.take();
  await beat(12);
  const repeated = browser.take();
  assert.equal(repeated.url.origin, SECOND);
  await repeated.answer({});
  assert.deepEqual([net.hostInUse(), stream.signal.aborted], [OWN, false]);
});

test('without heartbeats, the answer to its probe keeps a tab at its host', async () => {
  const { browser, net, lateCall } = await open();
  await (await lateCall([SECOND, OWN])).hedge.answer({});
  await browser.assertSilent();
  assert.equal(net.hostInUse(), OWN);
});

test('a tab leaves a living host that cannot do what another one does at once', async () => {
  const { browser, net } = await open();
  net.call('PUT', '/call');
  await browser.advance(5_000);
  await browser.take().answer({}, 503);
  await browser.advance(PAUSE_MS);
  assert.deepEqual([net.hostInUse(), net.connection.state], [OWN, 'reconnecting']);
  await browser.take().answer({});
  assert.equal(net.hostInUse(), SECOND);
});

test('a stream whose heartbeats stop resumes at another host after 3 s, without a reconnect delay', async () => {
  const { browser, answerProbes, watch } = await open();
  const { stream, seen } = await watch(`retry: 2500\n${event(2)}${BEAT}`);
  assert.equal(stream.headers['Parley-Heartbeat'], 'frequent');
  await browser.advance(1_999);
  assert.deepEqual(browser.probes, []);
  await browser.advance(1);
  await answerProbes(SECOND);
  await browser.advance(GRACE_MS + PAUSE_MS);
  const resumed = browser.take();
  assert.equal(resumed.url.href, `${SECOND}/events?cursor=2`);
  await resumed.emit(event(3));
  assert.deepEqual(seen, [2, 3]);
});

for (const [what, beginning] of [
  ['is told nothing', event(2)],
  ['has become part of a crowd', `${event(2)}${BEAT}: heartbeat 10000\n`],
]) {
  test(`a stream that ${what} waits 15 s, even if calls have left its host`, async () => {
    const { browser, net, lateCall, watch } = await open();
    const { stream } = await watch(beginning);
    await (await lateCall([SECOND])).hedge.answer({});
    await browser.assertSilent(13_999);
    assert.deepEqual([browser.probes, net.hostInUse(), stream.signal.aborted], [[], SECOND, false]);
    await browser.advance(1);
    assert.ok(stream.signal.aborted);
  });
}

test('a link that is down for a while costs no stream', async () => {
  const { browser, net, watch } = await open();
  const { stream } = await watch();
  await browser.assertSilent(14_000);
  assert.equal(browser.probes.length, 6, 'one check at a time');
  await stream.emit(BEAT);
  await browser.assertSilent(14_000);
  assert.deepEqual([net.hostInUse(), stream.signal.aborted], [OWN, false]);
});

test('on a slow link, the host gets as long again as another has needed', async () => {
  const { browser, net, answerProbes, watch } = await open();
  const { stream } = await watch();
  await browser.advance(2_000 + 3_000);
  await answerProbes(SECOND);
  await browser.advance(2_900);
  await stream.emit(BEAT);
  await browser.assertSilent(1_000);
  assert.deepEqual([net.hostInUse(), stream.signal.aborted], [OWN, false]);
});

/** Starts an upload, and returns the address to which it goes, once it does. */
async function startUpload(tab, net) {
  const upload = {};
  tab.window.XMLHttpRequest = class {
    upload = {};
    open = (_, address) => Object.assign(upload, { address });
    setRequestHeader() {}
    send() {
      upload.end = () => Object.assign(this, { status: 200 }).onloadend();
    }
  };
  net.upload('/file', { type: 'image/png' }, { progress() {}, signal: new AbortController().signal });
  await settle();
  return upload;
}

test('a host is not left while an upload fills the link', async () => {
  const { browser, tab, net, answerProbes, lateCall, watch } = await open();
  const upload = await startUpload(tab, net);
  await browser.take().answer({});
  const { stream } = await watch();
  await (await lateCall([SECOND])).hedge.answer({});
  await browser.advance(3_000);
  await answerProbes(SECOND);
  await browser.assertSilent(5_000);
  assert.deepEqual([net.hostInUse(), stream.signal.aborted], [OWN, false]);

  upload.end();
  await stream.emit(BEAT);
  await Promise.all(browser.probes.splice(0).map(probe => probe.fail()));
  await browser.advance(2_000);
  await answerProbes(SECOND);
  await browser.advance(GRACE_MS);
  assert.ok(stream.signal.aborted);
});

test('an upload goes to the host that has answered', async () => {
  const { browser, tab, net, answerProbes } = await open();
  const upload = await startUpload(tab, net);
  browser.take();
  await browser.advance(LATE_MS);
  await answerProbes(SECOND);
  await browser.take().answer({});
  await browser.advance(GRACE_MS);
  assert.deepEqual([upload.address, net.hostInUse()], [`${SECOND}/file`, SECOND]);
});

test('a hidden tab checks no host', async () => {
  const { browser, tab, watch } = await open();
  await watch();
  Object.defineProperty(tab.window.document, 'hidden', { value: true });
  await browser.advance(14_000);
  assert.deepEqual(browser.probes, []);
});

test('a tab that was frozen does not blame its host', async () => {
  const { browser, net, answerProbes, watch } = await open();
  const { stream } = await watch();
  await browser.advance(2_000);
  await answerProbes(SECOND);
  browser.clock.jump(5_000);
  await settle();
  assert.deepEqual([net.hostInUse(), stream.signal.aborted], [OWN, false]);
});

test('a stream does not wait long to open at a silent host, but does at a busy one', async () => {
  const { browser, answerProbes, watch } = await open();
  await watch('');
  await browser.advance(2_000);
  await answerProbes(SECOND);
  await browser.advance(GRACE_MS + PAUSE_MS);
  assert.equal(browser.take().url.origin, SECOND);
  await browser.advance(2_000);
  await answerProbes(THIRD, SECOND);
  await browser.assertSilent(5_999);
});

test('a stream of a crowd checks no host while it returns', async () => {
  const { browser, watch } = await open();
  const { stream } = await watch(`retry: 5000\n${event(2)}`);
  await stream.fail();
  await browser.advance(5_000 + 59_000);
  assert.deepEqual([browser.take().url.origin, browser.probes], [OWN, []]);
});

test('the outbox sends its next post only after one of both attempts is acknowledged', async () => {
  const { browser, tab, answerProbes } = await open();
  const outbox = await tab.load('drafts/outbox.js');
  outbox.send({ text: 'one' });
  outbox.send({ text: 'two' });
  const first = browser.take();
  await browser.advance(LATE_MS);
  await answerProbes(SECOND);
  const hedge = browser.take();
  assert.deepEqual([hedge.key, hedge.body], [first.key, first.body]);
  await hedge.answer({ index: '1', author: 'ann', text: 'one' });
  assert.ok(first.signal.aborted);
  assert.equal(browser.take().body.text, 'two');
});

/** The time from the end of `loseHost` until a call that began before it times out. */
const REST_MS = 8_000 - 2_000 - GRACE_MS - PAUSE_MS;

for (const where of ['the same tab', 'another tab']) {
  test(`a like moves with the tab, and taking it back in ${where} waits for the timeout of the first copy`, async () => {
    const { browser, tab, loseHost } = await open();
    const outbox = await tab.load('drafts/outbox.js');
    outbox.wish('like', '7', true);
    const { pending, repeated } = await loseHost();
    assert.ok(pending[0].signal.aborted);
    assert.deepEqual(lines(repeated), [`PUT ${SECOND}/v1/users/ann/reactions/like/7`]);
    await repeated[0].answer({});

    outbox.wish('like', '8', true);
    await browser.take().answer({});

    (where === 'the same tab' ? outbox : await browser.open().load('drafts/outbox.js')).wish('like', '7', false);
    await browser.assertSilent(REST_MS - 1);
    await browser.advance(1);
    assert.equal(browser.take().method, 'DELETE');
    await browser.advance(8_000 - REST_MS);
    assert.equal(browser.stored['parley.abandoned'], '{}');
  });
}

test('a follow moves with the tab, and holds back a block of that person', async () => {
  const { browser, tab, loseHost } = await open();
  const people = await tab.load('store/people.js');
  people.setFollowing('bob', true);
  const { repeated } = await loseHost();
  assert.deepEqual(lines(repeated), [`PUT ${SECOND}/v1/users/ann/followees/bob?allowRequest=true`]);
  people.setBlocked('bob', true);
  await browser.assertSilent(REST_MS - 1);
  await browser.advance(1);
  assert.equal(browser.take().url.pathname, '/v1/users/ann/blocked/bob');
});

test('of two pending writes with one subject, only the first moves with the tab', async () => {
  const { browser, net, loseHost } = await open();
  net.call('PUT', '/call', { subject: 's' });
  net.call('DELETE', '/call', { subject: 's' });
  const { repeated } = await loseHost();
  assert.deepEqual(lines(repeated), [`PUT ${SECOND}/call`]);
  await browser.assertSilent(REST_MS);
  await browser.advance(PAUSE_MS);
  assert.equal(browser.take().method, 'DELETE');
});

test('a write waits for its timeout if the browser cannot hold back later ones', async () => {
  const { tab, net, loseHost } = await open();
  tab.window.localStorage = undefined;
  net.call('PUT', '/call', { subject: 's' });
  const { pending, repeated } = await loseHost();
  assert.deepEqual([pending[0].signal.aborted, repeated], [false, []]);
});

test('a late write with a subject starts no check, and is not hedged', async () => {
  const { browser, net } = await open();
  net.call('PUT', '/call', { subject: 's' });
  browser.take();
  await browser.assertSilent(7_999);
  assert.deepEqual(browser.probes, []);
});
