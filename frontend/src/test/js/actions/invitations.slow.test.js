import { fire } from './dom.js';
import { ben, TIME } from './host.js';
import { enumerate } from './table.js';

const INVITATION = { index: '4', by: 'ann', links: 2, people: 1, createTime: TIME };
const host = {
  '/v1/invitations': { invitations: [INVITATION] },
  'POST /v1/invitations': { invitation: INVITATION, codes: ['c0de'] },
  '/v1/invitations/4/links': { links: [{ number: 1, state: 'VALID' }] },
  '/v1/invitations/4/links/1': { number: 1, state: 'WITHDRAWN' },
  '/v1/qr-codes': { codes: [] },
  '/v1/mail/invitations': { results: [{ status: 'INVITED' }] },
};
const links = (...steps) => ({ at: '/community?show=links', host, steps });
const showLinks = page => fire(Object.assign(page.find('.single-links'), { open: true }), 'toggle');

enumerate('invitations', [
  [
    'make links',
    links({ labels: 'Family Berg' }, 'make-links'),
    'POST /v1/invitations {links:1,people:1,groups:[],labels:[Family Berg],days:7}',
    'POST /v1/qr-codes {texts:[http://one.test/invite/c0de]}',
  ],
  ['withdraw an invitation', links('withdraw', 'confirm'), 'DELETE /v1/invitations/4?evenIfFinished=true'],
  ['withdraw one link', links(showLinks, 'withdraw-link', 'confirm'), 'DELETE /v1/invitations/4/links/1'],
  [
    'invite by email',
    links('invite-by-mail', { invitees: 'mia@x.test' }, 'confirm', 'confirm'),
    'POST /v1/mail/invitations {invitees:[{address:mia@x.test,name:,groups:[],language:en}],days:7}',
  ],
  [
    'make a link for a new password',
    { at: '/@ben', host, steps: ['manage', 'password-link', 'confirm'] },
    'POST /v1/invitations {forUser:ben}',
    'POST /v1/qr-codes {texts:[http://one.test/invite/c0de]}',
  ],
  [
    'make links for users without a password',
    {
      ...links('find-without-password', 'password-links'),
      host: { ...host, ...ben({ hasPassword: false }) },
    },
    'POST /v1/invitations {forUser:ben}',
    'POST /v1/qr-codes {texts:[http://one.test/invite/c0de]}',
  ],
]);
