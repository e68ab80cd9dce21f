import { ben } from './host.js';
import { enumerate } from './table.js';

const MEMBERS = '/community?show=members';
const SUSPENDED = { standing: 'SUSPENDED' };
const FORMER = { ...SUSPENDED, membershipEnded: true };

/** Another administrator promotes Ben while the dialog is open. The write still names what the dialog has shown. */
const deciding = (at, shown, ...steps) => ({
  at,
  host: ben(shown),
  steps,
  meanwhile: ben({ standing: 'ADMINISTRATOR' }),
});
const managing = (action, shown) => deciding('/@ben', shown, 'manage', action, 'confirm');
const inBulk = (at, shown, ...steps) =>
  deciding(at, shown, '[data-member=ben] input', 'manage-selection', ...steps, 'confirm');

enumerate('members', [
  [
    'approve an applicant',
    { at: '/community?show=decide', host: ben({ standing: 'WAITING' }), steps: ['approve'] },
    'PUT /v1/users/ben/standing {standing:MEMBER,ifState:APPLICANT,ifStaff:false}',
  ],
  [
    'decline an applicant',
    deciding('/community?show=decide', { standing: 'WAITING' }, 'decline', 'confirm'),
    'DELETE /v1/users/ben?ifState=APPLICANT',
  ],
  ['mark as staff', managing('staff'), 'PUT /v1/users/ben/staff {staff:true,ifState:MEMBER}'],
  ['promote', managing('promote'), 'PUT /v1/users/ben/standing {standing:ADMINISTRATOR,ifState:MEMBER,ifStaff:false}'],
  [
    'demote',
    managing('demote', { standing: 'ADMINISTRATOR' }),
    'PUT /v1/users/ben/standing {standing:MEMBER,ifState:ADMINISTRATOR,ifStaff:false}',
  ],
  [
    'suspend',
    managing('suspend', { staff: true }),
    'PUT /v1/users/ben/standing {standing:SUSPENDED,rule:0,ifState:MEMBER,ifStaff:true}',
  ],
  [
    'end a suspension',
    managing('end-suspension', SUSPENDED),
    'PUT /v1/users/ben/standing {standing:MEMBER,ifState:SUSPENDED,ifStaff:false}',
  ],
  [
    'end a membership',
    managing('end-membership'),
    'PUT /v1/users/ben/standing {standing:SUSPENDED,membershipEnded:true,ifState:MEMBER,ifStaff:false}',
  ],
  [
    'restore a membership',
    managing('readmit', FORMER),
    'PUT /v1/users/ben/standing {standing:MEMBER,ifState:FORMER_MEMBER,ifStaff:false}',
  ],
  ['delete an account', managing('remove-account'), 'DELETE /v1/users/ben?wait=true&ifState=MEMBER'],
  ['clear a profile', managing('clear-profile'), 'PATCH /v1/users/ben {displayName:,about:,picture:0,rule:0}'],
  ['sign a member out', managing('sign-out-member'), 'DELETE /v1/users/ben/tokens?everywhere=true'],
  [
    'remove a second factor',
    managing('remove-second-factor', { hasSecondFactor: true }),
    'DELETE /v1/users/ben/second-factors',
  ],
  [
    'end memberships',
    inBulk(MEMBERS, {}, 'end-memberships'),
    'PUT /v1/users/ben/standing {standing:SUSPENDED,membershipEnded:true,ifState:MEMBER,ifStaff:false}',
  ],
  [
    'restore memberships',
    inBulk(`${MEMBERS}&standing=FORMER`, FORMER, 'restore-memberships'),
    'PUT /v1/users/ben/standing {standing:MEMBER,ifState:FORMER_MEMBER,ifStaff:false}',
  ],
  ['mark several as staff', inBulk(MEMBERS, {}, 'make-staff'), 'PUT /v1/users/ben/staff {staff:true,ifState:MEMBER}'],
  [
    'add several to a group',
    inBulk(MEMBERS, {}, 'add-to-group', { group: 'choir' }),
    'PUT /v1/groups/choir/members/ben {user:ann}',
  ],
  ['delete accounts', inBulk(MEMBERS, {}, 'remove-accounts'), 'DELETE /v1/users/ben?wait=true&ifState=MEMBER'],
]);
