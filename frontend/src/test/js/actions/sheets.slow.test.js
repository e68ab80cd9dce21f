import { POST } from './host.js';
import { enumerate } from './table.js';

const ADDRESS = '/v1/posts/10';
const END = '2026-01-10T12:00:00Z';
const EVENT = { startTime: '2026-01-13T17:00:00Z', endTime: '2026-01-13T18:00:00Z', location: 'Park', timeZone: 'UTC' };
const OPTIONS = [{ text: 'Early', places: 1, voteCount: 1, waitingCount: 1 }, { text: 'Late' }];
const SERIES = { id: '3', number: 1 };
const HELD = { ownAnswer: '12', ownPeople: [{ choices: [0] }] };
const MIA = { id: '5', name: 'Mia' };
const DAYS = { firstDay: '2026-01-06', lastDay: '2026-03-31' };
const PLAN = {
  ...{ id: '3', author: 'ann', group: 'choir', organizes: true, revision: 4, ...DAYS },
  dates: [{ number: 1, index: '10', text: 'Run', event: EVENT, options: OPTIONS, deadlineTime: END }],
};
const MENU = '.sheet-tools [data-menu]';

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
    '/v1/users/ann/series/3': PLAN,
  };
  return { at: `/@${author}/10`, host, steps };
}
const answering = (sheet, ...steps) => polling('ben', { sheet }, steps);
const organizing = (sheet, ...steps) => polling('ann', { sheet: { event: EVENT, revision: 2, ...sheet } }, steps);

const ENTRY = { group: 'choir', author: 'ann', event: EVENT, series: SERIES, seriesExists: true, organizes: true };
const planning = (entry, series, ...steps) => ({
  at: '/upcoming',
  host: {
    '/v1/users/ann/upcoming': { entries: [{ ...ENTRY, day: '2026-01-13', ...entry }] },
    '/v1/users/ann/script-tokens': { token: 'secret' },
    '/v1/users/ann/answer-names': { names: [MIA] },
    '/v1/users/ann/series': { series: [{ ...PLAN, ...series }] },
    '/v1/users/ann/series/3': () => ({ ...PLAN, ...series }),
  },
  steps,
});
const upcoming = (...steps) => planning({}, {}, ...steps);
const away = (series, ...steps) => planning({ publishTime: END }, series, ...steps);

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
      'POST /v1/series {post:{text:Run,poll:{options:[Yes,No,Maybe],durationSeconds:1123200,multiple:false,hideTotals:false,sheet:{names:READERS,places:[0,0,0],endTime:2026-01-13T17:00:00.000Z,event:{startTime:2026-01-13T17:00:00.000Z,location:,timeZone:UTC}}},author:ann},group:choir,everyWeeks:1,lastDay:2026-02-01,daysAhead:6,utcOffsetsMinutes:[0,0,0]}',
    ],
    [
      'answer for a member',
      organizing({}, 'names', 'answer-for', { choice0: '1' }, 'confirm'),
      'PUT /v1/posts/10/sheet/answers/ann {member:ben,people:[{choices:[1]}],replaces:13}',
    ],
    [
      'change a planned date',
      { ...upcoming('change-date', { location: 'Hall' }, 'confirm'), isEdit: true },
      'PATCH /v1/users/ann/series/3 {number:1,location:Hall,following:false,replaces:4}',
    ],
    [
      'change a series',
      organizing({ series: SERIES }, MENU, 'change-following', { location: 'Hall' }, 'confirm', 'confirm'),
      'PATCH /v1/users/ann/series/3 {number:1,location:Hall,following:true,replaces:4,ifNotPosted:true}',
    ],
    [
      'end a series',
      upcoming('end-series', 'confirm'),
      'PATCH /v1/users/ann/series/3 {number:1,lastDay:2026-01-12,replaces:4,ifNotPosted:true}',
    ],
    [
      'change the last day',
      upcoming('last-day', { lastDay: '2026-05-01' }, 'confirm', 'confirm'),
      'PATCH /v1/users/ann/series/3 {number:1,lastDay:2026-05-01,replaces:4,ifNotPosted:true}',
    ],
    [
      'delete a series',
      { ...upcoming('delete-series', 'confirm'), at: '/groups/choir?show=events' },
      'DELETE /v1/users/ann/series/3',
    ],
    [
      'be away for a date',
      away({}, 'toggle-away'),
      'POST /v1/users/ann/series/3/absences {firstDay:2026-01-13,lastDay:2026-01-13,away:true}',
    ],
    [
      'say that a child is away',
      away({ severalPeople: true }, 'toggle-away', { '[type=checkbox]': true }, 'confirm'),
      'POST /v1/users/ann/series/3/absences {person:{id:5},firstDay:2026-01-13,lastDay:2026-01-13,away:true}',
    ],
    [
      'be away for some days',
      away({}, 'absences', { firstDay: '2026-02-01', lastDay: '2026-02-14' }, 'confirm'),
      'POST /v1/users/ann/series/3/absences {firstDay:2026-02-01,lastDay:2026-02-14,away:true}',
    ],
    [
      'remove an absence',
      away({ absences: [{ person: MIA, ...DAYS }] }, 'absences', 'remove-absence'),
      'POST /v1/users/ann/series/3/absences {person:{id:5},firstDay:2026-01-06,lastDay:2026-03-31,away:false}',
    ],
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
  [
    ['features/sheet/names.js', /Add a person/, 'The host learns a name only with an answer.'],
    ['features/sheet/answer.js', /waiting/, 'It follows a refusal, which upcoming.test.js plays.'],
  ],
);
