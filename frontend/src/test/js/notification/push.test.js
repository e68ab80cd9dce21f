import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

/** Gives a tab a service worker whose endpoint names the key with which it has subscribed. @param {string} key */
function allowPush({ window }, key) {
  const subscriptionFor = serverKey => ({
    endpoint: `https://push.test/${serverKey}`,
    toJSON: () => ({ endpoint: `https://push.test/${serverKey}`, keys: {} }),
    unsubscribe() {
      present = null;
    },
  });
  let present = subscriptionFor(key);
  const pushManager = {
    getSubscription: () => present,
    subscribe({ applicationServerKey }) {
      assert.equal(present, null, 'browsers refuse a second key');
      present = subscriptionFor(applicationServerKey);
      return present;
    },
  };
  const registration = { pushManager, getNotifications: () => [] };
  const serviceWorker = { ready: registration, register() {}, addEventListener() {} };
  Object.assign(window.navigator, { serviceWorker, locks: { request: (_, work) => work() } });
  const caches = { open: () => ({ put() {} }) };
  Object.assign(window, { caches, Response, PushManager: {}, Notification: { permission: 'granted' } });
}

/** Opens a tab that has subscribed with the key "old", and still takes that for the cluster's key. */
async function open() {
  const browser = new Browser();
  browser.stored['parley.push.ann'] = 'true';
  const tab = browser.open();
  allowPush(tab, 'old');
  const { learnCommunity } = await tab.load('store/community.js');
  const learnKey = pushKey => {
    learnCommunity();
    return browser.take().answer({ pushKey, standing: 'MEMBER' });
  };
  await learnKey('old');
  const { wantedAlerts } = await tab.load('features/push/kinds.js');
  await tab.load('features/push/push.js');
  await settle();
  return { browser, learnKey, alerts: wantedAlerts() };
}

/** Answers the subscription that the tab sends, and returns its endpoint. @param {Browser} browser */
async function subscribed(browser) {
  const request = browser.take();
  assert.equal(`${request.method} ${request.url.pathname}`, 'PUT /v1/users/ann/push');
  await request.answer({ serverKey: 'new' });
  return request.body.endpoint;
}

test('an open page subscribes again when it learns of a new key', async () => {
  const { browser, learnKey, alerts } = await open();
  await browser.take().answer({ endpoint: 'https://push.test/old', alerts });
  await learnKey('old');
  assert.deepEqual(browser.requests, []);

  await learnKey('new');
  await browser.take().answer({ reason: 'PUSH_NOT_FOUND' }, 404);

  assert.equal(await subscribed(browser), 'https://push.test/new');
  assert.deepEqual(browser.requests, []);
});

test('a page that has subscribed with an outdated key corrects that', async () => {
  const { browser } = await open();
  await browser.take().answer({ reason: 'PUSH_NOT_FOUND' }, 404);

  assert.equal(await subscribed(browser), 'https://push.test/old');
  assert.equal(await subscribed(browser), 'https://push.test/new');
  assert.deepEqual(browser.requests, []);
});
