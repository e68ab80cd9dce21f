import { POST, TIME } from './host.js';
import { enumerate } from './table.js';

const OWN = '/v1/users/ann';
const MINE = { author: 'ann' };
const LATER = '2026-02-01T12:00';
const MESSAGE = { kind: 'TEXT', index: '31', talk: '30', author: 'ann', people: ['ben'], text: 'Hi', createTime: TIME };

/** A button of the thread's own post, and not of one above it. */
const own = action => `.large [data-action=${action}]`;

/** The thread of a post. @param {object} fields of that post */
function thread(fields, ...steps) {
  const post = { ...POST, ...fields };
  const ancestors = post.quoteOf ? [post.quote.post] : [];
  const host = {
    '/v1/posts/10/thread': { post, ancestors },
    '/v1/posts/10': post,
    '/v1/posts:batchGet': { posts: [post, ...ancestors] },
    '/v1/announcements': post.announcement && { posts: [post], versions: ['10'] },
    [`${OWN}/posts/10`]: post,
    [`POST ${OWN}/posts`]: { ...POST, ...MINE, index: '11' },
    [`${OWN}/reply-rules/10`]: { mayReply: true, mayModerate: true, closed: post.threadClosed },
  };
  return { at: `/@${post.author}/10`, host, steps };
}
const composing = (...steps) => ({
  at: '/groups/choir',
  host: { 'POST /v1/groups/choir/posts': { ...POST, ...MINE, group: 'choir' }, '/v1/scheduled': { publishTime: TIME } },
  steps: [{ text: 'Rehearsal' }, ...steps],
});
const scheduled = (...steps) => ({
  at: '/scheduled',
  host: {
    [`${OWN}/scheduled/3`]: { publishTime: TIME },
    [`${OWN}/scheduled`]: {
      scheduledPosts: [{ id: '3', publishTime: '2026-01-05T12:00:00Z', post: { text: 'Soon' } }],
    },
  },
  steps,
});
const talk = (...steps) => ({
  at: '/messages/30',
  host: {
    [`${OWN}/talks/30`]: {
      talk: { id: '30', people: ['ben'], readIndex: '31' },
      messages: [MESSAGE],
      deletedPeople: [],
    },
    [`${OWN}/talks`]: { talks: [] },
    [`${OWN}/messages`]: { ...MESSAGE, index: '32' },
  },
  steps,
});
const queued = row => ({ ...row, isQueued: true });

enumerate(
  'posts',
  [
    ['post', queued(composing('post')), 'POST /v1/groups/choir/posts {post:{text:Rehearsal,author:ann}}'],
    [
      'reply',
      queued(thread({}, own('reply'), { text: '@ben Yes' }, 'answer')),
      'POST /v1/users/ann/posts {text:@ben Yes,replyTo:10}',
    ],
    ['like', queued(thread({}, own('like'))), 'PUT /v1/users/ann/reactions/like/10'],
    ['boost', queued(thread({}, own('toggle-boost'))), 'PUT /v1/users/ann/reactions/boost/10'],
    ['bookmark', queued(thread({}, own('bookmark'))), 'PUT /v1/users/ann/reactions/bookmark/10'],
    [
      'edit a post',
      { ...thread(MINE, own('edit'), { text: 'Hello all' }, 'save'), isEdit: true },
      'PUT /v1/users/ann/posts/10 {text:Hello all,warning:,pictures:[],sensitive:false,replaces:2025-12-31T12:00:00Z}',
    ],
    ['delete a post', thread(MINE, own('remove'), 'confirm'), 'DELETE /v1/users/ann/posts/10'],
    ['pin', thread(MINE, own('pin')), 'PUT /v1/posts/10/pin {user:ann}'],
    ['unpin', thread({ ...MINE, pinned: true }, own('pin')), 'DELETE /v1/posts/10/pin?user=ann'],
    [
      'limit replies',
      {
        ...thread(MINE, own('change-policy'), { replyPolicy: 'NOBODY' }, 'confirm'),
        isEdit: true,
        meanwhile: { '/v1/posts:batchGet': { posts: [{ ...POST, ...MINE, quotePolicy: 'NOBODY' }] } },
      },
      'PATCH /v1/users/ann/posts/10/policy {replyPolicy:NOBODY}',
    ],
    [
      'detach a quoted post',
      thread(
        { quoteOf: '9', quote: { state: 'SHOWN', post: { ...POST, ...MINE, index: '9' } } },
        own('detach'),
        'confirm',
      ),
      'DELETE /v1/users/ann/quotes/10',
    ],
    ['mute a thread', thread({}, own('mute-thread')), 'PUT /v1/users/ann/muted-threads/10'],
    ['close a thread', thread({}, own('close-thread'), 'confirm'), 'PUT /v1/posts/10/closure {rule:0}'],
    ['reopen a thread', thread({ threadClosed: true }, own('close-thread')), 'PUT /v1/posts/10/closure {reopen:true}'],
    [
      'mark an announcement as read',
      thread({ announcement: true }, 'mark-read'),
      'PUT /v1/users/ann/home/read {announcement:10,announcementVersion:10}',
    ],
    [
      'schedule a post',
      composing('schedule', { publishTime: LATER }, 'confirm'),
      'POST /v1/scheduled {post:{text:Rehearsal,author:ann},group:choir,followersOnly:false,publishTime:2026-02-01T12:00:00.000Z}',
    ],
    [
      'move a scheduled post',
      { ...scheduled('edit-scheduled', { publishTime: LATER }, 'confirm'), isEdit: true },
      'PATCH /v1/users/ann/scheduled/3 {publishTime:2026-02-01T12:00:00.000Z}',
    ],
    [
      'edit a scheduled post',
      scheduled('edit-scheduled', { text: 'Later' }, 'confirm'),
      'PUT /v1/users/ann/scheduled/3 {publishTime:2026-01-05T12:00:00Z,text:Later,warning:,keepPublishTime:true,keepText:false,keepWarning:true}',
    ],
    ['delete a scheduled post', scheduled('cancel-scheduled', 'confirm'), 'DELETE /v1/users/ann/scheduled/3'],
    ['send a message', queued(talk({ text: 'See you' }, 'send')), 'POST /v1/users/ann/messages {text:See you,talk:30}'],
    ['delete a message', talk('remove', 'confirm'), 'DELETE /v1/users/ann/messages/31'],
    ['hide a conversation', talk('hide'), 'POST /v1/users/ann/talks/30/hide {}'],
    ['leave a conversation', talk('leave', 'confirm'), 'DELETE /v1/users/ann/talks/30'],
  ],
  [
    ['features/drafts/view.js', /^ask/, 'Drafts are only in the browser.'],
    ['drafts/clip-upload.js', /'DELETE'/, 'It only tidies up after a removed upload.'],
  ],
);
