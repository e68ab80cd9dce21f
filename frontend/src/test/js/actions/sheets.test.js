import { POST } from './host.js';
import { enumerate } from './table.js';

const ADDRESS = '/v1/posts/10';
const END = '2026-01-10T12:00:00Z';
const EVENT = { startTime: '2026-01-13T17:00:00Z', endTime: '2026-01-13T18:00:00Z', location: 'Park', timeZone: 'UTC' };
const OPTIONS = [{ text: 'Early', places: 1, voteCount: 1, waitingCount: 1 }, { text: 'Late' }];
const SERIES = { id: '3', number: 1 };
const HELD = { ownAnswer: '12', ownPeople: [{ choices: [0] }] };
const MIA = { id: '5', name: 'Mia' };

/** The thread of a post in the choir, with a poll or a sheet. */
function polling(author, fields, steps) {
  const poll = { options: OPTIONS, endTime: END, voterCount: 1, ...fields };
  const post = { ...POST, author, group: 'choir', poll };
  const changes = ['poll/votes', 'sheet', 'sheet/answers/ann', 'sheet/removals', 'sheet/reminders'];
  const host = {
    ...Object.fromEntries(['poll', ...changes].map(suffix => [`${ADDRESS}/${suffix}`, () => poll])),
    [`${ADDRESS}/thread`]: { post },
    '/v1/posts:batchGet': { posts: [post] },
    [`${ADDRESS}/sheet/answers`]: { answers: [{ index: '13', user: 'ben', choices: [0], people: [{ choices: [0] }] }] },
    '/v1/users/ann/reply-rules/10': { mayReply: true },
    '/v1/users/ann/answer-names': { names: [MIA] },
    '/v1/users/ann/series/3': { author: 'ann', dates: [{ number: 1, text: 'Run', event: EVENT, options: OPTIONS }] },
  };
  return { at: `/@${author}/10`, host, steps };
}
const answering = (sheet, ...steps) => polling('ben', { sheet }, steps);
const organizing = (sheet, ...steps) => polling('ann', { sheet: { event: EVENT, revision: 2, ...sheet } }, steps);

const ENTRY = { group: 'choir', author: 'ann', text: 'Run', event: EVENT, series: SERIES, organizes: true };
const upcoming = (...steps) => ({
  at: '/upcoming',
  host: { '/v1/users/ann/upcoming': { entries: [ENTRY] }, '/v1/users/ann/script-tokens': { token: 'secret' } },
  steps,
});

enumerate(
  'sheets',
  [
    [
      'vote',
      { ...polling('ben', {}, [{ choice: '1' }, 'vote']), isDisposable: true },
      'POST /v1/posts/10/poll/votes {user:ann,choices:[1]}',
    ],
    [
      'answer on the post',
      { ...answering({}, '[name=choice][value="1"]'), refusal: /Give up your place/ },
      'PUT /v1/posts/10/sheet/answers/ann {choices:[1],keepIfOthersWait:true}',
    ],
    [
      'answer for a child',
      {
        ...answering({ severalPeople: true }, '[data-action=choose-option][value="1"]'),
        refusal: /Give up your place/,
      },
      'PUT /v1/posts/10/sheet/answers/ann {people:[{id:5,choices:[1]}],keepIfOthersWait:true}',
    ],
    [
      'give up a place',
      answering(HELD, 'withdraw-answer', 'confirm'),
      'PUT /v1/posts/10/sheet/answers/ann {choices:[],replaces:12}',
    ],
    [
      'remove a child’s name',
      answering({ severalPeople: true }, 'add-person', 'remove-name', 'confirm'),
      'DELETE /v1/users/ann/answer-names/5',
    ],
    [
      'edit a sign-up',
      { ...organizing({}, 'correct-sheet', { location: 'Hall' }, 'confirm'), isEdit: true },
      'PATCH /v1/posts/10/sheet {user:ann,event:{startTime:2026-01-13T17:00:00Z,endTime:2026-01-13T18:00:00Z,location:Hall,timeZone:UTC},replaces:2}',
    ],
    [
      'remove an answer',
      organizing({}, 'names', 'remove-answer', 'confirm'),
      'POST /v1/posts/10/sheet/removals {user:ann,answer:13}',
    ],
    ['send a reminder', organizing({}, 'unanswered', 'remind'), 'POST /v1/posts/10/sheet/reminders {user:ann}'],
    [
      'send a reminder without seeing names',
      answering({ organizes: true }, 'remind-unnamed', 'confirm'),
      'POST /v1/posts/10/sheet/reminders {user:ann}',
    ],
    ['close answers', organizing({}, 'end-sheet', 'confirm'), 'PATCH /v1/posts/10/sheet {user:ann,end:true}'],
    ['cancel an event', organizing({}, 'cancel-sheet', 'confirm'), 'PATCH /v1/posts/10/sheet {user:ann,cancel:true}'],
    [
      'start a series',
      {
        at: '/groups/choir',
        steps: [
          { text: 'Run' },
          'sheet',
          { startTime: '2026-01-13T17:00', everyWeeks: '1', lastDay: '2026-02-01' },
          'post',
          'confirm',
        ],
      },
      'POST /v1/series {post:{text:Run,poll:{options:[Yes,No,Maybe],durationSeconds:1123200,multiple:false,hideTotals:false,sheet:{names:READERS,places:[0,0,0],endTime:2026-01-13T17:00:00.000Z,event:{startTime:2026-01-13T17:00:00.000Z,location:,timeZone:UTC}}},author:ann},group:choir,everyWeeks:1,lastDay:2026-02-01,daysAhead:6}',
    ],
    [
      'change a series',
      { ...organizing({ series: SERIES }, 'change-following', { location: 'Hall' }, 'confirm'), isEdit: true },
      'PATCH /v1/users/ann/series/3 {number:1,location:Hall,following:true,replaces:0}',
    ],
    ['end a series', organizing({ series: SERIES }, 'end-series', 'confirm'), 'DELETE /v1/users/ann/series/3'],
    [
      'skip a date',
      { ...upcoming('skip-date'), refusal: /has just been posted/ },
      'PATCH /v1/users/ann/series/3 {number:1,skipped:true,ifNotPosted:true}',
    ],
    ['resume a series', upcoming('resume-series'), 'PATCH /v1/users/ann/series/3 {number:1,resume:true}'],
    [
      'create a calendar address',
      upcoming('create-calendar', 'confirm'),
      'POST /v1/users/ann/script-tokens {label:Calendar,access:CALENDAR}',
    ],
  ],
  [['features/sheet/names.js', /Add a person/, 'The host learns a name only with an answer.']],
);
