import { COMMUNITY } from './host.js';
import { enumerate } from './table.js';

const SUBMIT = 'form .primary';
const PASSWORD = 'tulip radar oboe';
const TOKENS = '/v1/users/ann/tokens';

const visiting = (at, community, host) => ({
  at,
  isDisposable: true,
  prepare: page => delete page.browser.stored['parley.session'],
  host: {
    '/v1/community': ({ headers }) => ({ ...COMMUNITY, standing: headers.Authorization && 'MEMBER', ...community }),
    [TOKENS]: { token: 'new' },
    ...host,
  },
});
const waiting = fields => ({ '/v1/community': { ...COMMUNITY, standing: 'WAITING', ...fields } });
const signIn = [{ name: 'ann', password: PASSWORD }, SUBMIT];

const NEEDS_CODE = {
  status: 401,
  reason: 'SECOND_FACTOR_REQUIRED',
  metadata: { name: 'ann', ticket: 't', methods: 'authenticator' },
};

enumerate(
  'entrance',
  [
    [
      'sign in',
      { ...visiting('/login'), steps: signIn },
      'POST /v1/users/ann/tokens {password:tulip radar oboe,device:Firefox}',
    ],
    [
      'give a second factor',
      {
        ...visiting('/login', {}, { [TOKENS]: ({ body }) => (body.code ? { token: 'new' } : NEEDS_CODE) }),
        steps: [...signIn, { code: '123456' }, SUBMIT],
      },
      'POST /v1/users/ann/tokens {ticket:t,code:123456,device:Firefox}',
    ],
    [
      'sign in with a passkey',
      {
        ...visiting(
          '/login',
          { passkeyDomain: 'one.test' },
          { '/v1/passkey-challenges': { json: '{"challenge": ""}' }, '/v1/tokens': { name: 'ann', token: 'new' } },
        ),
        prepare({ browser, tab: { window } }) {
          delete browser.stored['parley.session'];
          window.PublicKeyCredential = {};
          window.navigator.credentials = { get: async () => ({ id: 'key', response: {} }) };
        },
        steps: ['passkey'],
      },
      'POST /v1/passkey-challenges {}',
      'POST /v1/tokens {passkey:{id:key,rawId:,clientExtensionResults:{},response:{clientDataJSON:,authenticatorData:,signature:}},device:Firefox}',
    ],
    [
      'sign up with a link',
      {
        ...visiting('/invite/c0de', { invitation: { by: 'ben' } }),
        steps: [{ displayName: 'Ann', name: 'ann', password: PASSWORD }, SUBMIT],
      },
      'POST /v1/users {displayName:Ann,name:ann,password:tulip radar oboe,invitation:c0de}',
      'POST /v1/users/ann/tokens {password:tulip radar oboe,device:Firefox}',
      'PUT /v1/users/ann/followees/ben',
    ],
    [
      'ask for a password link',
      { ...visiting('/forgot-password'), steps: [{ account: 'ann' }, SUBMIT] },
      'POST /v1/password-resets {account:ann}',
    ],
    [
      'set a password with a link',
      {
        ...visiting('/invite/c0de', { invitation: { by: 'ben', forUser: 'ann' } }),
        steps: [{ newPassword: PASSWORD }, SUBMIT],
      },
      'PUT /v1/users/ann/password {newPassword:tulip radar oboe,invitation:c0de}',
      'POST /v1/users/ann/tokens {password:tulip radar oboe,device:Firefox}',
    ],
    [
      'join a group with a link',
      {
        at: '/invite/c0de',
        host: {
          '/v1/community': { ...COMMUNITY, invitation: { by: 'ben', groups: ['chess'] } },
          '/v1/groups/chess': { name: 'chess' },
        },
        steps: [SUBMIT],
      },
      'POST /v1/groups/chess/members {user:ann,invitation:c0de}',
    ],
    [
      'end the wait with a link',
      { at: '/invite/c0de', host: waiting({ invitation: { by: 'ben' } }), steps: [SUBMIT] },
      'POST /v1/users {name:ann,invitation:c0de}',
      'PUT /v1/users/ann/followees/ben',
    ],
    [
      'withdraw the request to join',
      { at: '/', host: waiting(), steps: ['withdraw', 'confirm'] },
      'DELETE /v1/users/ann',
    ],
    [
      'confirm the identity',
      {
        at: '/settings?show=security',
        isDisposable: true,
        host: { [TOKENS]: { token: 'new' } },
        steps: ['turn-off-authenticator', { password: PASSWORD }, SUBMIT],
      },
      'POST /v1/users/ann/tokens {password:tulip radar oboe,device:Firefox}',
      'DELETE /v1/users/ann/tokens',
    ],
    [
      'sign out with a private draft',
      { at: '/groups/choir', steps: [{ text: 'Rehearsal' }, page => page.go('/settings'), 'sign-out', 'confirm'] },
      'DELETE /v1/users/ann/tokens',
    ],
    ['sign out', { at: '/settings', steps: ['sign-out'] }, 'DELETE /v1/users/ann/tokens'],
  ],
  [
    ['features/entrance/archive.js', /Download my data/, 'It only downloads.'],
    ['features/entrance/authorize.js', /passkey-challenges/, 'It belongs to the page that authorizes an app.'],
    ['features/entrance/sign-on.js', /Confirm it’s you/, 'It only leaves for the provider.'],
  ],
);
