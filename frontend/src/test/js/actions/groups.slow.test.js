import { BEN, CHOIR } from './host.js';
import { enumerate } from './table.js';

const GROUP = '/v1/groups/choir';
const SETTINGS = '/groups/choir?show=settings';

const choir = fields => ({ [GROUP]: { ...CHOIR, ...fields }, '/v1/groups': { groups: [{ ...CHOIR, ...fields }] } });
const benAs = role => ({ [`${GROUP}/members`]: { members: [{ user: BEN, role }] } });
const member = (...steps) => ({
  at: '/groups/choir?show=members',
  host: benAs('GROUP_MEMBER'),
  steps,
  meanwhile: benAs('MANAGER'),
});
const request = action => ({
  at: '/groups/choir?show=requests',
  host: { ...choir({ closed: true }), ...benAs('REQUESTED') },
  steps: [action],
  meanwhile: benAs('GROUP_MEMBER'),
});

enumerate(
  'groups',
  [
    [
      'create a group',
      {
        at: '/groups',
        host: { 'POST /v1/groups': CHOIR },
        steps: ['new-group', { group: 'choir' }, 'confirm'],
      },
      'POST /v1/groups {user:ann,group:choir,displayName:,about:,closed:true}',
    ],
    [
      'join a group',
      {
        at: '/groups/choir',
        host: { ...choir({ role: undefined }), [`POST ${GROUP}/members`]: CHOIR },
        steps: ['join'],
      },
      'POST /v1/groups/choir/members {user:ann}',
    ],
    [
      'withdraw a request',
      { at: '/groups/choir', host: choir({ role: 'REQUESTED' }), steps: ['withdraw-request'] },
      'DELETE /v1/groups/choir/members/ann?user=ann&ifRole=REQUESTED',
    ],
    [
      'leave a group',
      { at: SETTINGS, steps: ['leave', 'confirm'] },
      'DELETE /v1/groups/choir/members/ann?user=ann&ifRole=MANAGER',
    ],
    [
      'change an own choice',
      { at: SETTINGS, steps: ['[name=notify]'], meanwhile: choir({ hideFromHome: true }) },
      'PATCH /v1/groups/choir/choices {user:ann,notify:true}',
    ],
    [
      'edit a group',
      {
        at: SETTINGS,
        isEdit: true,
        steps: [{ about: 'We sing' }, 'form:has([name=about]) .primary'],
        meanwhile: choir({ displayName: 'Chorus' }),
      },
      'PATCH /v1/groups/choir {user:ann,about:We sing}',
    ],
    [
      'close a group',
      { at: SETTINGS, steps: [{ closed: true }, 'form:has([name=about]) .primary', 'confirm'] },
      'PATCH /v1/groups/choir {user:ann,closed:true}',
    ],
    [
      'delete a group',
      { at: SETTINGS, host: { [`DELETE ${GROUP}`]: { done: true } }, steps: ['delete-group', 'confirm'] },
      'DELETE /v1/groups/choir?user=ann&wait=true',
    ],
    [
      'add a member',
      { at: '/groups/choir?show=members', steps: [{ members: '@ben' }, 'form .primary'] },
      'PUT /v1/groups/choir/members/ben {user:ann}',
    ],
    [
      'make a manager',
      member('manage-member', 'button[value=MANAGER]', 'confirm'),
      'PUT /v1/groups/choir/members/ben {user:ann,role:MANAGER,ifRole:GROUP_MEMBER}',
    ],
    [
      'remove a member',
      member('manage-member', 'button[value=NONE]', 'confirm'),
      'DELETE /v1/groups/choir/members/ben?user=ann&ifRole=GROUP_MEMBER',
    ],
    ['approve a request', request('approve'), 'PUT /v1/groups/choir/members/ben {user:ann,ifRole:REQUESTED}'],
    ['decline a request', request('decline'), 'DELETE /v1/groups/choir/members/ben?user=ann&ifRole=REQUESTED'],
  ],
  [['features/group/members.js', /Add these people/, 'It only confirms names. The form behind it writes.']],
);
