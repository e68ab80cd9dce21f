import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

/** Opens a tab at Home, and takes the requests of the boot script. */
async function boot(browser = new Browser(), dataset = {}) {
  const tab = browser.open();
  const { window } = tab;
  Object.assign(window.document.documentElement.dataset, dataset);
  window.document.body.className = 'starting';
  window.document.body.innerHTML =
    '<main></main><template id="reading-modules"></template><template id="load-failure"><p>failed</p></template>';
  Object.assign(window, { history: {}, sessionStorage: window.localStorage });
  await tab.load('shell/boot.js');
  const [community, ...others] = browser.requests.splice(0);
  return {
    browser,
    tab,
    community,
    others,
    net: await tab.load('transport/call.js', 'transport/hosts.js', 'transport/stream.js'),
  };
}

test('the modules of the first view share a prefetched response', async () => {
  const { browser, community, net } = await boot();
  assert.equal(community.headers.Authorization, 'Bearer secret');
  const early = net.call('GET', '/v1/community');
  await community.answer({ name: 'Oak' });
  assert.equal((await early).name, 'Oak');
  assert.equal((await net.call('GET', '/v1/community')).name, 'Oak');
  await browser.assertSilent();
});

test('an exposed page prefetches without the stored token', async () => {
  const { community, others } = await boot(new Browser(), { takesPasswords: 'false' });
  assert.deepEqual(
    [community, ...others].filter(request => request.headers.Authorization),
    [],
  );
});

test('a visitor requests only the community', async () => {
  const { community, others } = await boot(Object.assign(new Browser(), { stored: {} }));
  assert.equal(community.headers.Authorization, undefined);
  assert.deepEqual(others, []);
});

for (const [failure, cause] of Object.entries({
  fails: request => request.fail(),
  'is refused': request => request.answer({}, 400),
})) {
  test(`a prefetch that ${failure} is repeated at the same host`, async () => {
    const { browser, community, net } = await boot();
    net.call('GET', '/v1/community');
    await cause(community);
    assert.equal(browser.take().url.href, community.url.href);
  });
}

for (const [change, cause] of Object.entries({
  'a write': ({ browser, net }) => Promise.all([net.call('PUT', '/write'), browser.take().answer({})]),
  'another sign-in': async ({ tab }) => (await tab.load('transport/session.js')).setSession('bob', 'other'),
  'a live event': async ({ browser, net }) => {
    net.watch('/events', {}, { event() {} });
    await settle();
    await browser.take().emit('data: {}\n\n');
  },
})) {
  test(`no prefetched response is used after ${change}`, async () => {
    const page = await boot();
    await page.community.answer({ name: 'old' });
    await cause(page);
    const answer = page.net.call('GET', '/v1/community');
    await page.browser.take().answer({ name: 'new' });
    assert.equal((await answer).name, 'new');
  });
}

/** Lets a file fail during the start, and returns what the page does. */
async function missFile(browser, hostAnswers) {
  const { tab } = await boot(browser);
  let outcome;
  tab.window.location.reload = () => {
    outcome = 'reloaded';
  };
  await tab.fire('error', { target: tab.window.document.createElement('script') });
  const probe = browser.probes.pop();
  await (hostAnswers ? probe?.answer({}) : probe.fail());
  await browser.advance(5_000);
  return outcome ?? tab.window.document.querySelector('main').textContent;
}

test('a missing file reloads the page, at most five times a minute', async () => {
  const browser = new Browser();
  for (let attempt = 0; attempt < 5; attempt++) {
    assert.equal(await missFile(browser, true), 'reloaded');
  }
  assert.equal(await missFile(browser, true), 'failed');
});

test('a page whose host is gone does not reload', async () => {
  assert.equal(await missFile(new Browser(), false), 'failed');
});
