import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, HOSTS } from '../browser.js';

/** Opens a stranger's tab, which records where it is sent. */
function open() {
  const browser = new Browser();
  delete browser.stored['parley.session'];
  const tab = browser.open();
  const visited = [];
  tab.window.sessionStorage = new Browser().storageFor(tab);
  tab.window.location.replace = address => visited.push(address);
  return { browser, tab, visited };
}

/** Loads the document that ends single sign-on. */
function finish(tab) {
  tab.window.document.body.innerHTML = '<meta name="parley-user" content="uma"><meta name="parley-token" content="t">';
  return tab.load('features/entrance/sign-on-finish.js');
}

test('the button appears when the settings arrive, and sign-on returns to its view', async () => {
  const { browser, tab, visited } = open();
  const element = (await tab.load('features/entrance/sign-on.js')).signOnButton('/search?q=zoo');
  await browser.advance(0);
  await browser.take().answer({ signOnProvider: 'id.example.org' });
  assert.equal(element.querySelector('a').textContent, 'Continue with id.example.org');

  element.querySelector('a').click();
  await finish(tab);

  assert.deepEqual(JSON.parse(browser.stored['parley.session']), { name: 'uma', token: 't' });
  assert.deepEqual(visited, [`${HOSTS[0]}/search?q=zoo`]);
});

test('after a sign-out, the provider must ask who signs in, and its logout is offered', async () => {
  const { browser, tab } = open();
  const { signOnButton } = await tab.load('features/entrance/sign-on.js');
  const links = element => Array.from(element.querySelectorAll('a'), link => link.getAttribute('href'));
  const before = signOnButton('/');
  await browser.advance(0);
  await browser.take().answer({ signOnProvider: 'id.example.org' });
  assert.deepEqual(links(before), ['/oidc/start']);

  (await tab.load('transport/session.js')).setSession();
  const after = signOnButton('/');
  await browser.advance(0);
  await browser.take().answer({ signOnProvider: 'id.example.org' });
  assert.deepEqual(links(after), ['/oidc/start?prompt=login', '/oidc/sign-out']);
});

test('a community without a provider has no button', async () => {
  const { browser, tab } = open();
  const element = (await tab.load('features/entrance/sign-on.js')).signOnButton('/');
  await browser.advance(0);
  await browser.take().answer({});
  assert.equal(element.innerHTML, '');
});

test('the settings of a linked account name a provider that is known only later', async () => {
  const browser = new Browser();
  const tab = browser.open();
  tab.window.document.documentElement.dataset.pictureTypes = 'image/png';
  const { settingsView } = await tab.load('features/settings/view.js');
  const loading = settingsView({ show: 'security' });
  await browser.advance(1_000);
  const answer = (path, json) => browser.requests.find(({ url }) => url.pathname === path).answer(json);
  await answer('/v1/community', { signOnProvider: 'id.example.org', sendsEmail: true, standing: 'MEMBER' });
  await answer('/v1/users/ann', { name: 'ann', singleSignOn: true });
  await answer('/v1/users/ann/tokens', {});

  const text = (await loading).element.querySelector('section p');
  assert.equal(text.textContent, 'You sign in with id.example.org. Change your password there.');
});

test('a destination stays on this site, and is used once', async () => {
  const { tab } = open();
  const { setDestination } = await tab.load('base/storage.js');
  const { takeDestination } = await tab.load('features/entrance/destination.js');
  setDestination('//elsewhere.test/');
  assert.equal(new URL(takeDestination(), HOSTS[0]).origin, HOSTS[0]);
  assert.equal(takeDestination(), `${HOSTS[0]}/`);
});

test('a browser without storage says why sign-on failed', async () => {
  const { tab, visited } = open();
  tab.window.localStorage = null;
  await finish(tab);
  assert.match(tab.window.document.querySelector('[role=alert]').textContent, /Allow this site to store data/);
  assert.deepEqual(visited, []);
});
