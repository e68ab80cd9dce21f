import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const CHOIR = { name: 'choir', role: 'GROUP_MEMBER' };
const RESERVED = { onlyStaffStartPosts: true };

/** Opens a tab in a closed community, and returns the audience of a new post. */
async function open(settings, groups, browser = new Browser()) {
  const tab = browser.open();
  const { document } = tab.window;
  // The test's DOM cannot set the value of a select.
  Object.defineProperty(Object.getPrototypeOf(document.createElement('select')), 'value', { writable: true });
  const { Audience } = await tab.load('features/compose/audience.js');
  (await tab.load('store/community.js')).learnCommunity();
  await browser.take().answer({ readers: 'MEMBERS', standing: 'MEMBER', memberCount: 39, ...settings });
  (await tab.load('store/groups.js')).refreshGroups();
  await settle();
  await browser.take().answer({ groups });
  const audience = new Audience(undefined, false);
  audience.show({});
  const select = audience.picker.lastChild;
  const choose = value => Object.assign(select, { value }).dispatchEvent(new document.defaultView.Event('input'));
  async function redraw() {
    document.body.append(audience.line);
    (await tab.load('store/community.js')).learnCommunity();
    await browser.take().answer({ readers: 'MEMBERS', standing: 'MEMBER', memberCount: 40, ...settings });
  }
  return {
    browser,
    redraw,
    Audience,
    audience,
    choose,
    options: [...select.children].map(option => option.textContent),
  };
}

test('a member of no group has nothing to choose', async () => {
  const { audience } = await open({}, []);
  assert.deepEqual([audience.picker.hidden, audience.validate()], [true, true]);
  assert.equal(audience.line.textContent, 'Everyone here can read this (39 members).');
});

test('a member of a group chooses once', async () => {
  const { browser, audience, choose, options } = await open({}, [CHOIR]);
  assert.deepEqual(options, ['Choose…', '@choir', 'Everyone']);
  assert.equal(audience.validate(), false);
  choose('');
  assert.equal((await open({}, [CHOIR], browser)).audience.validate(), true);
});

test('a choice in another tab does not change an open composer', async () => {
  const { browser, audience, redraw } = await open({}, [CHOIR]);
  (await open({}, [CHOIR], browser)).choose('');
  await redraw();
  assert.equal(audience.validate(), false);
});

test('where only staff post to everybody, members write to groups and reply, whatever they chose before', async () => {
  const before = await open({}, [CHOIR]);
  before.choose('');
  const { Audience, audience, choose, options } = await open(RESERVED, [CHOIR], before.browser);
  assert.deepEqual(options, ['Choose…', '@choir']);
  assert.equal(audience.validate(), false);
  assert.match(audience.line.textContent, /Only staff/);
  choose('choir');
  assert.deepEqual([audience.validate(), audience.chosen.group], [true, 'choir']);
  assert.equal(new Audience(undefined, true).validate(), true);
  for (const role of [{ staff: true }, { standing: 'ADMINISTRATOR' }]) {
    assert.equal((await open({ ...RESERVED, ...role }, [])).audience.validate(), true);
  }
});

test('the audience has no number if the host sends none', async () => {
  const { audience } = await open({ memberCount: undefined }, []);
  assert.equal(audience.line.textContent, 'Only members can read this.');
});

test('locking the account asks for the audience once more', async () => {
  const before = await open({}, [CHOIR]);
  before.choose('');
  const { audience, choose, options } = await open({ locked: true }, [], before.browser);
  assert.deepEqual(options, ['Choose…', 'My followers', 'Everyone']);
  assert.equal(audience.validate(), false);
  choose('');
  assert.equal((await open({ locked: true }, [], before.browser)).audience.validate(), true);
});

test('a draft for followers keeps its audience after unlocking, and is no announcement', async () => {
  const { audience } = await open({ standing: 'ADMINISTRATOR' }, []);
  audience.show({ followersOf: 'ann', announce: true });
  assert.equal(JSON.stringify(audience.chosen), '{"followersOf":"ann"}');
  assert.deepEqual([audience.picker.hidden, audience.line.textContent], [false, 'Only your followers can read this.']);
});

test('the default "followers only" overrides an earlier choice, and everybody holds for one post', async () => {
  const before = await open({ locked: true }, []);
  before.choose('');
  const { audience, choose, redraw } = await open({ locked: true, followersOnlyDefault: true }, [], before.browser);
  assert.equal(JSON.stringify(audience.chosen), '{"followersOf":"ann"}');
  choose('');
  await redraw();
  assert.deepEqual([audience.validate(), JSON.stringify(audience.chosen)], [true, '{"unlisted":false}']);
  audience.show({});
  assert.equal(audience.chosen.followersOf, 'ann');
  const atOlderHost = await open({ locked: true }, [], before.browser);
  assert.equal(atOlderHost.audience.validate(), false);
});

test('the default "followers only" outlasts the lock, and changes no group post or reply', async () => {
  const { Audience, audience, choose } = await open({ followersOnlyDefault: true }, [CHOIR]);
  assert.equal(audience.chosen.followersOf, 'ann');
  choose('choir');
  assert.equal(JSON.stringify(audience.chosen), '{"group":"choir"}');
  const reply = new Audience(undefined, true);
  reply.show({});
  assert.equal(JSON.stringify(reply.chosen), '{}');
});
