import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, HOSTS, settle } from '../browser.js';

const POST = { text: 'confidential', group: 'outbox' };
const ADDRESS = '/v1/groups/outbox/posts';
const CHOIR = { name: 'choir', role: 'GROUP_MEMBER' };

/** Opens a tab, and returns the exports of these modules. @param {string[]} names */
async function open(names, browser = new Browser()) {
  const tab = browser.open();
  const page = { browser, tab };
  for (const name of [...names, 'transport/session.js', 'transport/call.js', 'base/events.js']) {
    Object.assign(page, await tab.load(name));
  }
  await browser.advance(0);
  return page;
}

/** Lets the page ask for its groups, and answers. */
async function learn({ browser, refreshGroups }, ...answer) {
  refreshGroups();
  await settle();
  await browser.take().answer(...answer);
}

test('a group post is stored under no key that a released tab sends', async () => {
  const { browser, send } = await open(['drafts/outbox.js']);
  send(POST);
  const keys = Object.keys(browser.stored).filter(key => browser.stored[key].includes(POST.text));
  assert.equal(keys.length, 1);
  assert.doesNotMatch(keys[0], /^parley\.(outbox\.|wish\.|private\..* outbox )/);
});

test('a group post waits for a host that knows its call', async () => {
  const { browser, send, unsent } = await open(['drafts/outbox.js']);
  send(POST);
  for (const host of HOSTS) {
    const request = browser.take();
    assert.equal(request.url.href, host + ADDRESS);
    await request.answer({ reason: 'UNKNOWN_PATH' }, 404);
    await browser.advance(100);
  }
  assert.equal(unsent()[0].state, 'sending');
});

test('another tab sends a group post to the same group, and a public twin does not confirm it', async () => {
  const { browser, tab, send } = await open(['drafts/outbox.js']);
  const other = await open(['drafts/outbox.js'], browser);
  send(POST);
  const first = browser.take();
  await tab.close();
  await browser.advance(5_000);
  const second = browser.take();
  assert.deepEqual([second.url.pathname, second.key, second.body], [ADDRESS, first.key, first.body]);
  other.recognize([first.body.post]);
  assert.equal(other.unsent().length, 1);
  other.recognize([{ ...first.body.post, group: POST.group }]);
  assert.equal(other.unsent().length, 0);
});

test('an unsent group post leaves the browser when its author signs out', async () => {
  const { browser, send, setSession } = await open(['drafts/outbox.js']);
  send(POST);
  await browser.take().fail();
  setSession();
  setSession('ann', 'fresh');
  await browser.assertSilent();
  assert.doesNotMatch(JSON.stringify(browser.stored), /confidential/);
});

test('a user without a password is never asked about', async () => {
  const { browser, setSession } = await open(['store/groups.js']);
  setSession('bob');
  await browser.assertSilent();
});

test('the next user does not get the groups of the previous one', async () => {
  const page = await open(['store/groups.js']);
  page.refreshGroups();
  await settle();
  page.setSession('bob', 'other');
  await page.browser.take().answer({ groups: [CHOIR] });
  assert.equal(page.myGroups().length, 0);
});

test('a burst of posts costs one request for the unread counts', async () => {
  const { browser, tell, groupNamed } = await open(['store/groups.js']);
  for (let i = 0; i < 50; i++) {
    tell('live', { post: { group: 'choir' } });
    await browser.advance(10);
  }
  await browser.advance(3_000);
  await browser.take().answer({ groups: [{ ...CHOIR, unreadCount: 50 }] });
  assert.equal(groupNamed('choir').unreadCount, 50);
  await browser.assertSilent(50_000);
});

test('the stream asks every host for groups, also before the reader has one', async () => {
  const { browser, listen } = await open(['store/inbox.js']);
  listen('5');
  await settle();
  await browser.take().fail();
  await browser.advance(100);
  const { url, headers } = browser.take();
  assert.deepEqual(
    [url.origin, url.searchParams.get('cursor'), url.searchParams.get('withHiddenGroups'), headers['Parley-Features']],
    [HOSTS[1], '5', 'true', 'groups'],
  );
});

test('the warning before deleting an account gets the groups that have no other manager', async () => {
  const { browser, managedAlone } = await open(['store/groups.js']);
  const found = managedAlone();
  await settle();
  const groups = [CHOIR, { name: 'chess', role: 'MANAGER' }, { name: 'class5b', role: 'MANAGER', onlyManager: true }];
  await browser.take().answer({ groups });
  assert.equal((await found).map(group => group.name).join(), 'class5b');
});

test('twelve groups of a member differ in colour', async () => {
  const page = await open(['store/groups.js']);
  const groups = [...'amybnzcodpeq'].map(name => ({ ...CHOIR, name }));
  await learn(page, { groups });
  assert.equal(new Set(groups.map(({ name }) => page.groupTone(name))).size, 12);
});
