import { BEN, ben, POST, TIME } from './host.js';
import { enumerate } from './table.js';

const OWN = '/v1/users/ann';
const LIST = { id: '7', title: 'Friends', repliesPolicy: 'LIST' };
const REPORT = { index: '20', user: 'eve', about: 'ben', createTime: TIME };

const profile = (shown, ...steps) => ({ at: '/@ben', host: ben(shown), steps });
const lists = (at, ...steps) => ({
  at,
  host: { [`${OWN}/lists`]: { lists: [LIST] }, [`${OWN}/lists/7`]: LIST, [`${OWN}/followees`]: { users: [BEN] } },
  steps,
});
const request = action => ({
  at: '/follow-requests',
  host: { [`${OWN}/followRequests`]: { users: [BEN] } },
  steps: [action],
});
const report = (fields, ...steps) => ({
  at: '/community?show=decide',
  host: { '/v1/users': {}, '/v1/reports': { reports: [{ ...REPORT, ...fields }] } },
  steps,
});

enumerate('people', [
  ['follow', profile({}, 'follow'), 'PUT /v1/users/ann/followees/ben?allowRequest=true'],
  [
    'unfollow a locked account',
    profile({ followedByViewer: true, locked: true }, 'follow', 'confirm'),
    'DELETE /v1/users/ann/followees/ben',
  ],
  ['mute', profile({}, 'mute'), 'PUT /v1/users/ann/muted/ben'],
  ['block', profile({}, 'block', 'confirm'), 'PUT /v1/users/ann/blocked/ben'],
  ['unblock', profile({ blockedByViewer: true }, 'block'), 'DELETE /v1/users/ann/blocked/ben'],
  [
    'ask for a notification of each post',
    profile({ followedByViewer: true }, 'notify'),
    'PATCH /v1/users/ann/relationships/ben {notify:true}',
  ],
  ['hide boosts', profile({}, 'hide-boosts'), 'PATCH /v1/users/ann/relationships/ben {hideBoosts:true}'],
  [
    'write a private note',
    {
      ...profile({}, 'note', { note: 'Plays chess' }, 'confirm'),
      isEdit: true,
      meanwhile: { [`${OWN}/relationships`]: { relationships: [{ hideBoosts: true }] } },
    },
    'PATCH /v1/users/ann/relationships/ben {note:Plays chess}',
  ],
  ['approve a follower', request('approve'), 'PUT /v1/users/ann/followRequests/ben'],
  ['decline a follower', request('decline'), 'DELETE /v1/users/ann/followRequests/ben'],
  [
    'remove a follower',
    {
      at: '/@ann?show=followers',
      host: { [`${OWN}/followers`]: { users: [BEN] } },
      steps: ['remove-follower', 'confirm'],
    },
    'DELETE /v1/users/ann/followers/ben',
  ],
  [
    'create a list',
    lists('/lists', 'edit-list', { title: 'Family' }, 'confirm'),
    'POST /v1/users/ann/lists {title:Family,repliesPolicy:LIST,exclusive:false}',
  ],
  [
    'edit a list',
    {
      ...lists('/lists/7', 'edit-list', { title: 'Family' }, 'confirm'),
      isEdit: true,
      meanwhile: { [`${OWN}/lists/7`]: { exclusive: true } },
    },
    'PATCH /v1/users/ann/lists/7 {title:Family}',
  ],
  ['delete a list', lists('/lists/7', 'delete-list', 'confirm'), 'DELETE /v1/users/ann/lists/7'],
  [
    'add a person to a list',
    lists('/lists/7?show=members', '[name=member]'),
    'PATCH /v1/users/ann/lists/7 {addMemberIds:[2]}',
  ],
  [
    'follow a hashtag',
    { at: '/tags/tea', host: { [`${OWN}/tags/tea`]: { name: 'tea' } }, steps: ['follow-tag'] },
    'PUT /v1/users/ann/tags/tea',
  ],
  ['follow a typed hashtag', { at: '/tags', steps: [{ tag: 'tea' }, 'form .primary'] }, 'PUT /v1/users/ann/tags/tea'],
  [
    'report a person',
    profile({}, 'report', { text: 'Rude' }, 'confirm'),
    'POST /v1/reports {user:ann,about:ben,text:Rude,rules:[],withNewestMessages:false}',
  ],
  [
    'close a report',
    report({}, 'close-report', { result: 'NO_ACTION' }, 'confirm'),
    'DELETE /v1/reports/20?result=NO_ACTION',
  ],
  ['delete a reported post', report({ posts: [POST] }, 'remove-post', 'confirm'), 'DELETE /v1/users/ben/posts/10'],
  [
    'delete a reported message',
    report({ posts: [POST], messages: ['10'] }, 'remove-message', 'confirm'),
    'DELETE /v1/users/ben/messages/10',
  ],
]);
