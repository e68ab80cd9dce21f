import { COMMUNITY, TIME } from './host.js';
import { enumerate } from './table.js';

const SETTINGS = '/community?show=settings';
const community = fields => ({ '/v1/community': { ...COMMUNITY, ...fields } });
const save = name => `[data-settings=${name}] .primary`;

/** A section of the settings. Another tab limits the messages, which no form may undo. */
const section = (name, input, ...then) => ({
  at: SETTINGS,
  isEdit: !then.length,
  steps: [input, save(name), ...then],
  meanwhile: { '/v1/community': { messages: 'OFF', contact: 'Office' } },
});
const retention = (rules, ...steps) => ({ at: SETTINGS, host: { '/v1/retention': rules }, steps });
const pending = (...steps) => ({
  at: '/community?show=members',
  isDisposable: true,
  host: { '/v1/pending-deletions': { deletions: [{ name: 'ben', pendingMinutes: 60 }] } },
  steps,
});

enumerate('community', [
  ['describe the community', section('description', { about: 'Parents' }), 'PATCH /v1/community {about:Parents}'],
  ['choose who joins', section('admission', { joiners: 'APPROVED' }), 'PATCH /v1/community {joiners:APPROVED}'],
  [
    'let everyone join',
    section('admission', { joiners: 'EVERYBODY' }, 'confirm'),
    'PATCH /v1/community {joiners:EVERYBODY}',
  ],
  [
    'close the community',
    { ...section('admission', { readers: 'MEMBERS' }, 'confirm'), host: community({ readers: 'EVERYBODY' }) },
    'PATCH /v1/community {readers:MEMBERS}',
  ],
  [
    'reserve rights for staff',
    section('staff', { '[data-settings=staff] input': true }),
    'PATCH /v1/community {onlyStaffCreateGroups:true}',
  ],
  ['limit messages', section('messages', { messages: 'WITH_STAFF' }), 'PATCH /v1/community {messages:WITH_STAFF}'],
  ['turn calendars off', section('calendars', { calendars: true }), 'PATCH /v1/community {calendarsOff:true}'],
  [
    'require a second factor',
    section('second-factor', { staffNeedSecondFactor: true }, 'confirm'),
    'PATCH /v1/community {staffNeedSecondFactor:true}',
  ],
  [
    'add a rule',
    {
      at: SETTINGS,
      isEdit: true,
      steps: ['add-rule', { '[aria-label="Rule 2"]': 'Be brief' }, save('rules')],
      meanwhile: { '/v1/community': { rules: ['Be fair'] } },
    },
    'PATCH /v1/community {rules:{texts:[Be fair,Be brief]}}',
  ],
  [
    'reword a rule',
    section('rules', { '[aria-label="Rule 1"]': 'Be fair' }, 'confirm'),
    'PATCH /v1/community {rules:{texts:[Be fair]}}',
  ],
  [
    'remove the logo',
    { at: SETTINGS, host: community({ logoPath: '/logo' }), steps: ['remove-logo'] },
    'PUT /v1/community/logo {user:ann}',
  ],
  [
    'edit a notice',
    {
      at: '/privacy?show=editor',
      isEdit: true,
      steps: [{ privacy: 'We store little.' }, 'form .primary'],
      meanwhile: { '/v1/community/notices': { legal: { text: 'Office', updateTime: TIME } } },
    },
    'PATCH /v1/community/notices {privacy:We store little.}',
  ],
  [
    'name the community in the setup',
    {
      at: '/setup',
      isEdit: true,
      steps: [{ name: 'Academy', displayName: 'Anna' }, 'form .primary'],
      meanwhile: { '/v1/community': { contact: 'Office' } },
    },
    'PATCH /v1/users/ann {displayName:Anna,keepAbout:true}',
    'PATCH /v1/community {name:Academy}',
  ],
  [
    'reserve rights in the setup',
    { at: '/setup?step=groups', isEdit: true, steps: [{ 'form input': true }, 'form .primary'] },
    'PATCH /v1/community {onlyStaffCreateGroups:true}',
  ],
  [
    'keep posts longer',
    { ...retention({ community: { days: 30 } }, { days: '60' }, save('retention')), isEdit: true },
    'PUT /v1/retention {days:60}',
  ],
  [
    'delete old posts',
    {
      at: SETTINGS,
      host: { '/v1/retention/preview': { now: TIME } },
      steps: [{ days: '60' }, save('retention'), 'confirm'],
    },
    'PUT /v1/retention {days:60}',
  ],
  [
    'withdraw a retention rule',
    retention({ community: { pendingDays: 30 } }, 'withdraw-retention'),
    'PUT /v1/retention {days:0}',
  ],
  [
    'resume deleting',
    retention({ suspension: 'RESTORE' }, 'resume-retention', 'confirm'),
    'POST /v1/retention/resume {}',
  ],
  ['undo a deletion', pending('undo-deletion'), 'DELETE /v1/pending-deletions/ben'],
  ['erase an account now', pending('erase-now', { name: 'ben' }, 'confirm'), 'DELETE /v1/users/ben?ifPending=true'],
  [
    'sign everyone out',
    { at: SETTINGS, host: { '/v1/cluster': { restore: {} } }, steps: ['sign-out-everybody', 'confirm'] },
    'POST /v1/restore/sign-out',
  ],
]);
