import assert from 'node:assert/strict';
import { test } from 'node:test';
import { office, STATE_CHANGED } from '../member/office.js';

const GROUP = { name: '5a', role: 'MANAGER' };

async function manager(part, members, host) {
  const ann = await office(['features/group/members.js'], { 'GET /v1/groups/5a/members': { members }, ...host });
  await ann.show(ann.page[part](GROUP, { manages: true }).content);
  return ann;
}

test('the list marks former members, and a change names the role that it has shown', async () => {
  const user = { name: 'ben', standing: 'SUSPENDED', membershipEnded: true };
  const ann = await manager('membersPart', [{ user, role: 'GROUP_MEMBER' }]);
  assert.equal(ann.text('[data-standing]'), 'Membership ended');
  await ann.tap('manage-member');
  await ann.pick('NONE');
  await ann.submit();
  assert.deepEqual(ann.writes, [['DELETE /v1/groups/5a/members/ben?user=ann&ifRole=GROUP_MEMBER']]);
});

test('declining a request does not remove a member', async () => {
  const request = { user: { name: 'ben' }, role: 'REQUESTED' };
  const ann = await manager('requestsPart', [request], { 'DELETE /v1/groups/5a/members/ben': STATE_CHANGED });
  await ann.tap('decline');
  assert.deepEqual(ann.writes, [['DELETE /v1/groups/5a/members/ben?user=ann&ifRole=REQUESTED']]);
  assert.equal(ann.text('.outcome'), 'Decided already');
});

test('"Add members" takes usernames, and a display name after showing its account', async () => {
  const weber = { name: 'kw', displayName: 'Frau Weber' };
  const ann = await manager('membersPart', [], { 'GET /v1/users': { users: [weber] } });
  ann.users.push({ name: 'ben' }, { name: 'cem' });
  ann.find('[name=members]').value = 'ben cem, Frau Weber';
  await ann.submit('form');
  assert.match(ann.text('dialog'), /Frau Weber @kw/);
  assert.deepEqual(ann.writes, []);
  await ann.submit();
  assert.deepEqual(
    ann.writes.map(([request]) => request.split('/').at(-1)),
    ['ben', 'cem', 'kw'],
  );
});
