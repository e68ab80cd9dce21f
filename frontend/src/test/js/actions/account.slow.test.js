import { COMMUNITY, TIME } from './host.js';
import { enumerate } from './table.js';

const OWN = '/v1/users/ann';
const FILTER = { id: '5', title: 'Films', contexts: ['HOME'], action: 'WARN', keywords: [{ id: '1', text: 'end' }] };
const FACTORS = {
  enabled: true,
  freshSignIn: true,
  authenticator: 'ON',
  passkeys: [{ id: 'k', label: 'Key', createTime: TIME }],
};

const filters = { at: '/settings?show=filters', host: { [`${OWN}/filters`]: { filters: [FILTER] } } };
const email = fields => ({
  at: '/settings?show=email',
  host: { [`${OWN}/email`]: { address: 'a@x.test', ...fields } },
});
const security = {
  at: '/settings?show=security',
  host: {
    '/v1/community': { ...COMMUNITY, passkeyDomain: 'one.test' },
    [`${OWN}/second-factors`]: FACTORS,
    [`${OWN}/tokens`]: {
      tokens: [
        { id: 'phone', createTime: TIME },
        { id: 'bot', script: true, createTime: TIME },
      ],
      token: 'new',
    },
    [`${OWN}/script-tokens`]: { token: 'secret' },
    [`${OWN}/recovery-codes`]: { recoveryCodes: ['1234'] },
    [`${OWN}/authenticator-secrets`]: { secret: 'ABCD', uri: 'otpauth:', qrCode: { rows: ['1'] } },
    [`${OWN}/passkey-options`]: { json: '{"challenge": "", "user": {"id": ""}}' },
  },
  prepare({ tab: { window } }) {
    window.PublicKeyCredential = {};
    window.navigator.credentials = { create: async () => ({ id: 'new', response: {} }) };
  },
};

/** Gives the tab a browser that can get push notifications. */
function allowPush({ tab: { window } }) {
  const subscription = { toJSON: () => ({ endpoint: 'https://push.test', keys: {} }) };
  const pushManager = { getSubscription() {}, subscribe: () => subscription };
  const ready = { pushManager, getNotifications: () => [] };
  const serviceWorker = { ready, getRegistration: () => ready, register() {}, addEventListener() {} };
  const Notification = { permission: 'granted', requestPermission: () => 'granted' };
  Object.assign(window.navigator, { serviceWorker, locks: { request: (_, work) => work() } });
  Object.assign(window, { Notification, Response, PushManager: {}, caches: { open: () => ({ put() {} }) } });
}

const importing = (kind, text) => ({
  at: '/settings?show=data',
  refusal: /was not imported/,
  host: { [`POST ${OWN}/lists`]: { id: '7' } },
  steps: [
    page => Object.assign(page.find('[name=importFile]'), { files: [new File([text], 'people.csv')] }),
    page => Object.assign(page.find('[name=importKind]'), { value: kind }),
    'import',
    'confirm',
  ],
});

enumerate(
  'account',
  [
    [
      'edit the profile',
      {
        at: '/settings?show=profile',
        isEdit: true,
        steps: [{ displayName: 'Anna' }, 'form .primary'],
        meanwhile: { [OWN]: { about: 'Rows' } },
      },
      'PATCH /v1/users/ann {displayName:Anna,keepDisplayName:false,keepAbout:true}',
    ],
    [
      'lock the account',
      { at: '/settings?show=privacy', steps: ['[name=locked]'] },
      'PUT /v1/users/ann/locked {locked:true}',
    ],
    [
      'change a default for posts',
      {
        at: '/settings?show=privacy',
        steps: ['[name=unlisted]'],
        meanwhile: { [`${OWN}/preferences`]: { limitNewTalks: true } },
      },
      'PATCH /v1/users/ann/preferences {unlisted:true}',
    ],
    [
      'add a filter',
      { ...filters, steps: ['add-filter', { title: 'Sport', keywords: 'goal' }, 'confirm'] },
      'POST /v1/users/ann/filters {change:{title:Sport,contexts:[ACCOUNT,HOME,NOTIFICATIONS,PUBLIC,THREAD],action:WARN,keywords:[{text:goal,wholeWord:true}]}}',
    ],
    [
      'edit a filter',
      {
        ...filters,
        isEdit: true,
        steps: ['edit-filter', { title: 'Series' }, 'confirm'],
        meanwhile: { [`${OWN}/filters`]: { filters: [{ ...FILTER, action: 'HIDE' }] } },
      },
      'PATCH /v1/users/ann/filters/5 {change:{title:Series,keywords:[]}}',
    ],
    ['delete a filter', { ...filters, steps: ['remove-filter', 'confirm'] }, 'DELETE /v1/users/ann/filters/5'],
    [
      'change the email address',
      { ...email(), steps: ['change-email', { address: 'b@x.test', password: 'old' }, 'confirm'] },
      'PATCH /v1/users/ann/preferences {deviceLocale:en}',
      'POST /v1/users/ann/email/verification {address:b@x.test,password:old}',
    ],
    [
      'confirm the email address',
      {
        ...email({ pendingAddress: 'b@x.test' }),
        isDisposable: true,
        steps: [{ code: '1234' }, 'form .primary'],
      },
      'PUT /v1/users/ann/email {code:1234}',
    ],
    [
      'cancel a new email address',
      { ...email({ pendingAddress: 'b@x.test' }), steps: ['cancel-email'] },
      'DELETE /v1/users/ann/email/verification',
    ],
    ['remove the email address', { ...email(), steps: ['remove-email', 'confirm'] }, 'DELETE /v1/users/ann/email'],
    [
      'choose what is mailed',
      { ...email(), steps: ['[name=mentions]'], meanwhile: { [`${OWN}/email`]: { messages: true } } },
      'PATCH /v1/users/ann/email {mentions:true}',
    ],
    [
      'change the password',
      {
        ...security,
        isDisposable: true,
        steps: [{ oldPassword: 'old', newPassword: 'tulip radar oboe' }, 'form .primary'],
      },
      'PUT /v1/users/ann/password {oldPassword:old,newPassword:tulip radar oboe}',
      'POST /v1/users/ann/tokens {password:tulip radar oboe,device:Firefox}',
    ],
    ['sign a device out', { ...security, steps: ['revoke'] }, 'DELETE /v1/users/ann/tokens/phone'],
    [
      'create a token',
      { ...security, steps: ['create-token', { label: 'Robot' }, 'confirm'] },
      'POST /v1/users/ann/script-tokens {label:Robot,access:READ}',
    ],
    ['delete a token', { ...security, steps: ['delete-token', 'confirm'] }, 'DELETE /v1/users/ann/tokens/bot'],
    [
      'begin to set up an authenticator',
      { ...security, steps: ['replace-authenticator'] },
      'POST /v1/users/ann/authenticator-secrets {}',
    ],
    [
      'turn the authenticator on',
      { ...security, isDisposable: true, steps: ['replace-authenticator', { code: '123456' }, 'confirm'] },
      'PUT /v1/users/ann/authenticator {secret:ABCD,code:123456,endOtherSessions:false}',
    ],
    [
      'turn the authenticator off',
      { ...security, steps: ['turn-off-authenticator', 'confirm'] },
      'DELETE /v1/users/ann/authenticator',
    ],
    [
      'add a passkey',
      { ...security, steps: ['add-passkey', { label: 'Laptop' }, 'confirm'] },
      'POST /v1/users/ann/passkey-options {}',
      'POST /v1/users/ann/passkeys {passkey:{id:new,rawId:,clientExtensionResults:{},response:{clientDataJSON:,attestationObject:,transports:[]}},label:Laptop,endOtherSessions:false}',
    ],
    [
      'rename a passkey',
      { ...security, isEdit: true, steps: ['rename-passkey', { label: 'Laptop' }, 'confirm'] },
      'PATCH /v1/users/ann/passkeys/k {label:Laptop}',
    ],
    ['remove a passkey', { ...security, steps: ['remove-passkey', 'confirm'] }, 'DELETE /v1/users/ann/passkeys/k'],
    [
      'renew the recovery codes',
      { ...security, steps: ['renew-codes', 'confirm'] },
      'POST /v1/users/ann/recovery-codes {}',
    ],
    [
      'turn push notifications on',
      {
        at: '/settings?show=notifications',
        host: { '/v1/community': { ...COMMUNITY, pushKey: 'key' } },
        prepare: allowPush,
        steps: ['[name=push]'],
      },
      'PATCH /v1/users/ann/preferences {deviceLocale:en}',
      'PUT /v1/users/ann/push {endpoint:https://push.test,standard:true,alerts:[mention,report_closed,status,poll,favourite,reblog,follow,follow_request,no_group_joined,admin.sign_up,admin.report],origin:http://one.test,ring:true}',
    ],
    [
      'import follows',
      importing('follows', 'Account address,Show boosts\nben@one.test,false'),
      'PUT /v1/users/ann/followees/ben?allowRequest=true',
      'PATCH /v1/users/ann/relationships/ben {hideBoosts:true}',
    ],
    [
      'import lists',
      importing('lists', 'Friends,ben@one.test'),
      'POST /v1/users/ann/lists {title:Friends}',
      'PUT /v1/users/ann/followees/ben?allowRequest=true',
      'PATCH /v1/users/ann/lists/7 {addMemberIds:[2]}',
    ],
    [
      'delete the own account',
      { at: '/settings?show=data', isDisposable: true, steps: ['remove-account', { name: 'ann' }, 'confirm'] },
      'DELETE /v1/users/ann',
    ],
  ],
  [
    ['features/my-data/settings.js', /Download my data/, 'It only downloads.'],
    ['features/push/push.js', /'DELETE'/, 'The browser ends the subscription. This call only tidies up, and may fail.'],
  ],
);
