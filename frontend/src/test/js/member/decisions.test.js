import assert from 'node:assert/strict';
import { test } from 'node:test';
import { office, STATE_CHANGED } from './office.js';

const person = (name, id, more) => ({ name, id, hasPassword: true, ...more });

async function community(show, users, host) {
  const ann = await office(['features/administration/view.js'], host);
  ann.users.push(...users);
  await ann.show((await ann.served(ann.page.communityView({ show }))).element);
  return ann;
}

const withRequest = (user, host) => community('decide', [user], { 'GET /v1/users': { users: [user] }, ...host });

test('"Decline" does not erase a member whom another administrator has approved', async () => {
  const hans = person('hans', '2', { standing: 'WAITING' });
  const ann = await withRequest(hans, { 'DELETE /v1/users/hans': STATE_CHANGED });
  await ann.tap('decline');
  await ann.submit();
  assert.deepEqual(ann.writes, [['DELETE /v1/users/hans?ifState=APPLICANT']]);
  assert.equal(ann.find('dialog'), undefined);
  assert.equal(ann.text('[data-user=hans] .outcome'), 'Decided already');
});

test('"Approve" does not let in another person who has taken the name', async () => {
  const ann = await withRequest(person('hans', '2', { standing: 'WAITING' }));
  ann.users[0] = person('hans', '3', { standing: 'WAITING' });
  await ann.tap('approve');
  assert.deepEqual(ann.writes, []);
  assert.equal(ann.text('[data-user=hans] .outcome'), 'Decided already');
});

test('declining a former member is a deletion that can be undone', async () => {
  const ann = await withRequest(person('eve', '2', { standing: 'WAITING', wasMember: true }));
  await ann.tap('decline');
  assert.match(ann.text('dialog'), /Delete the account of.*undo this for seven days/);
});

test('an open report shows that its post is deleted and its author is suspended', async () => {
  const report = { index: '9', user: 'cem', about: 'ben', posts: [{ index: '7', author: 'ben', text: 'Rude' }] };
  const ann = await community('decide', [person('ben', '2')], { 'GET /v1/reports': { reports: [report] } });
  assert.ok(ann.find('[data-action=remove-post]'));

  report.deletedPosts = ['7'];
  ann.users[0].standing = 'SUSPENDED';
  await ann.serve(30_000);
  const reloaded = await community('decide', ann.users, ann.host);
  for (const tab of [ann, reloaded]) {
    assert.equal(tab.text('blockquote footer'), 'Deleted');
    assert.equal(tab.text('[data-report] [data-standing]'), 'suspended');
  }
});

for (const [action, more] of [
  ['suspend', { rule: 0 }],
  ['end-membership', { membershipEnded: true }],
]) {
  test(`${action} says beforehand what stays lost, and names the state that it has shown`, async () => {
    const weber = person('weber', '2', { staff: true, workingLinks: 30 });
    const ann = await community('members', [weber], { 'GET /v1/users': { users: [weber] } });
    await ann.tap('manage');
    await ann.pick(action);
    assert.match(ann.text('[data-losses]'), /won’t restore these: staff role, 30 invitation links, sign-ins/);
    await ann.submit();
    const body = { standing: 'SUSPENDED', ...more, ifState: 'MEMBER', ifStaff: true };
    assert.deepEqual(ann.writes, [['PUT /v1/users/weber/standing', body]]);
  });
}

test('after a refusal, the dialog closes and the row shows the present state', async () => {
  const ben = person('ben', '2');
  const host = { 'GET /v1/users': { users: [ben] }, 'PUT /v1/users/ben/standing': STATE_CHANGED };
  const ann = await community('members', [ben], host);
  await ann.tap('manage');
  await ann.pick('promote');
  ben.standing = 'SUSPENDED';
  await ann.submit();
  await ann.serve(1);
  assert.equal(ann.find('dialog'), undefined);
  assert.match(ann.text('#said'), /changed in the meantime/);
  assert.equal(ann.text('[data-user=ben] [data-standing]'), 'suspended');
});

test('a search keeps the filter of Members', async () => {
  const ann = await community('members', [], { 'GET /v1/groups': { groups: [{ name: '5a' }] } });
  ann.find('[name=filter]').value = '?group=5a';
  await ann.served(ann.member.fire(ann.find('[name=filter]'), 'change'));
  assert.equal(ann.find('form.search [name=group]').getAttribute('value'), '5a');
});

test('ended memberships are restored together, except one that has changed meanwhile', async () => {
  const former = ['ben', 'cem'].map((name, i) => person(name, i + 2, { standing: 'SUSPENDED', membershipEnded: true }));
  const host = { 'GET /v1/users': { users: former }, 'PUT /v1/users/ben/standing': STATE_CHANGED };
  const ann = await office(['features/member/view.js'], host);
  await ann.show(ann.page.membersPart({ group: '5a', standing: 'FORMER' }).content);
  await ann.tap('select-all');
  await ann.tap('manage-selection');
  await ann.pick('restore-memberships');
  await ann.submit();
  assert.match(ann.text('dialog .problem'), /Couldn’t change ben: This has changed/);
  await ann.submit();
  const body = { standing: 'MEMBER', ifState: 'FORMER_MEMBER', ifStaff: false };
  assert.deepEqual(ann.writes, [
    ['PUT /v1/users/ben/standing', body],
    ['PUT /v1/users/cem/standing', body],
  ]);
  assert.equal(ann.text('#said'), 'Accounts changed: 1');
});

test('unchanged settings send nothing, and follow what another tab has saved', async () => {
  const ann = await community('settings', [], { 'GET /v1/retention': { community: { days: 30 } } });
  Object.assign(ann.community, { messages: 'OFF', calendarsOff: true });
  for (const name of ['messages', 'calendars', 'admission', 'staff', 'second-factor', 'description', 'rules']) {
    await ann.submit(`[data-settings=${name}] form`);
  }
  assert.deepEqual(ann.writes, []);
  assert.ok(ann.find('[value=OFF]').checked);

  ann.find('[name=calendars]').checked = true;
  await ann.submit('[data-settings=calendars] form');
  assert.deepEqual(ann.writes, [['PATCH /v1/community', { calendarsOff: false }]]);
});

test('a follow request that was decided elsewhere says so', async () => {
  const ann = await office(['features/people/followers.js']);
  await ann.show(ann.page.decisionButtons({ name: 'ben' }));
  await ann.tap('approve');
  assert.equal(ann.text('.outcome'), 'Decided already');
});
