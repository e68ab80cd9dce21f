import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { openTab } from '../poll/posts.js';

const SHEET = { names: 'AUTHOR', notice: 'Nicht anonym.' };
const OPEN = {
  options: [{ text: 'Yes' }, { text: 'I drive', places: 3 }],
  endTime: '2026-01-08T00:00:00Z',
  sheet: SHEET,
};
const POST = { index: '7', author: 'coach', createTime: '2026-01-01T00:00:00Z', poll: OPEN };

const answered = (choice, ownAnswer) => ({
  ...OPEN,
  voterCount: 1,
  ownChoices: [choice],
  sheet: { ...SHEET, ownAnswer, ownPeople: [{ choices: [choice] }] },
});

async function open(poll) {
  const browser = new Browser();
  const tab = browser.open();
  const { SheetState, answer } = await tab.load('store/sheet.js', 'features/sheet/answer.js');
  const state = new SheetState('7', poll);
  return { browser, tab, state, send: choices => answer(state, () => [{ choices }]) };
}

async function show(poll, post = {}) {
  const opened = await openTab();
  return { ...opened, form: opened.show({ ...POST, ...post, poll }) };
}

const linesOf = file => new TextDecoder('utf-16le').decode(file).split('\r\n').slice(1, -1);

/** Shows a sheet, and checks its first option. */
async function choose(poll = { ...OPEN, multiple: true }, key = '') {
  const shown = await show(poll);
  const { form, fire } = shown;
  const input = form.querySelector('input');
  await fire(input, 'keydown', { key });
  for (const each of form.querySelectorAll('input')) {
    each.checked = each === input;
  }
  await fire(input, 'change');
  return { ...shown, bar: form.querySelector('.sheet-save'), submit: () => fire(form, 'submit') };
}

test('a slow refresh does not bring back a withdrawn answer', async () => {
  const { browser, state, send } = await open(answered(1, '9'));
  state.reload();
  const slow = browser.take();
  send([]);
  const withdrawal = browser.take();
  assert.deepEqual(withdrawal.body, { choices: [], replaces: '9', keepIfOthersWait: true });
  await withdrawal.answer(OPEN);
  await slow.answer(answered(1, '9'));
  assert.equal(state.held.length, 0);
});

test('a selection does not replace an answer that another device gave meanwhile', async () => {
  const { browser, state, send } = await open(OPEN);
  state.selected = [0];
  state.reload();
  await browser.take().answer(answered(1, '9'));
  const refused = assert.rejects(send(state.selected), /changed elsewhere/);
  const request = browser.take();
  assert.deepEqual(request.body, { choices: [0], keepIfOthersWait: true });
  await request.answer({ reason: 'ANSWER_CONFLICT' }, 412);
  await browser.take().answer(answered(1, '9'));
  await refused;
  assert.deepEqual([...state.selected], [1]);
  send([0]);
  assert.equal(browser.take().body.replaces, '9');
});

test('a reminder whose response was lost succeeds, and a second one does not', async () => {
  const { browser, state } = await open(OPEN);
  async function refuse() {
    await browser.take().answer({ reason: 'REMINDED_RECENTLY' }, 412);
    await browser.take().answer(OPEN);
  }
  const first = state.remind();
  await browser.take().fail();
  await browser.advance(100);
  await Promise.all([first, refuse()]);
  await Promise.all([assert.rejects(state.remind(), /one reminder a day/), refuse()]);
});

test('a reader learns who sees the names, and only a holder can choose a full option', async () => {
  const options = [OPEN.options[0], { ...OPEN.options[1], voteCount: 3 }];
  const { browser, form } = await show({ ...OPEN, options, voterCount: 3 });
  assert.match(form.textContent, /The author sees your name.*I drive.*3 of 3/);
  assert.ok(form.querySelector('[data-action=names]').hidden);
  assert.ok(form.querySelector('[value="1"]').disabled);
  await browser.advance(2_000);
  await browser.take().answer({ ...answered(1, '9'), options });
  assert.ok(!form.querySelector('[value="1"]').disabled);
});

test('a choice is marked, and has the button below it, until it is saved', async () => {
  const { browser, form, bar, submit } = await choose();
  assert.ok(!bar.hidden && form.querySelector('.unsaved + .sheet-save [data-action=answer-sheet]'));
  assert.match(bar.textContent, /Not saved yet/);
  submit();
  await browser.take().answer(answered(0, '9'));
  assert.ok(bar.hidden && !form.querySelector('.unsaved'));
});

test('a single choice is sent at once, unless an arrow key made it', async () => {
  const { browser, form, bar } = await choose(OPEN);
  const request = browser.take();
  assert.deepEqual(request.body, { choices: [0], keepIfOthersWait: true });
  await request.answer(answered(0, '9'));
  assert.ok(bar.hidden);
  assert.match(form.textContent, /Your answer: Yes/);

  const browsing = await choose(OPEN, 'ArrowDown');
  assert.deepEqual([browsing.browser.requests.length, browsing.bar.hidden], [0, false]);
});

test('a full option offers its waiting list, and shows the position', async () => {
  const full = withSheet({ ...OPEN, options: [{ text: 'Yes', places: 1, voteCount: 1 }] }, { waitingList: true });
  const { browser, form } = await choose(full);
  assert.match(form.textContent, /Join the waiting list/);
  const request = browser.take();
  assert.deepEqual(request.body, { people: [{ choices: [0], mayWait: true }], keepIfOthersWait: true });
  await request.answer(withSheet(full, { ownPeople: [{ waiting: [{ position: 2 }] }] }));
  assert.match(form.textContent, /Waiting list: no. 2/);
  assert.doesNotMatch(form.textContent, /Your answer/);
});

test('quick taps for two children both count, and a second tap takes one back', async () => {
  const poll = withSheet(OPEN, { severalPeople: true, waitingList: true });
  const { browser, form } = await show(poll);
  const names = [
    { id: '1', name: 'Leo' },
    { id: '2', name: 'Mia' },
  ];
  await browser.advance(0);
  await browser.take().answer({ names });
  const tap = (name, position) => form.querySelector(`[aria-label=${name}] [value="${position}"]`).click();
  const ownPeople = names.map((name, i) => ({ ...name, choices: [i] }));
  const sent = ownPeople.map(({ id, choices }) => ({ id, choices }));
  tap('Leo', 0);
  tap('Mia', 1);
  await settle();
  await browser.take().answer(withSheet(poll, { ownAnswer: '8', ownPeople: ownPeople.slice(0, 1) }));
  const second = browser.take();
  assert.deepEqual(second.body, { people: sent, replaces: '8', keepIfOthersWait: true });
  await second.answer(withSheet(poll, { ownAnswer: '9', ownPeople }));
  tap('Leo', 0);
  await settle();
  assert.deepEqual(browser.take().body, { people: sent.slice(1), replaces: '9', keepIfOthersWait: true });
});

test('the CSV file names each person, her member, and who waits', async () => {
  const { csvOf } = await new Browser().open().load('features/sheet/files.js');
  const answers = [
    { user: 'al', people: [{ id: '1', name: '=Mia', waiting: [{ position: 1 }] }] },
    {
      user: 'jo',
      people: [
        { id: '0', name: '', choices: [0] },
        { id: '2', name: '', choices: [0] },
      ],
    },
  ];
  assert.deepEqual(linesOf(csvOf([{ text: 'Yes' }], answers)), [
    '"jo"\t"jo"\t"jo"\t"Yes"\t\t',
    '"Name removed"\t"jo"\t"jo"\t"Yes"\t\t',
    `"'=Mia"\t"al"\t"al"\t"Yes"\t1\t`,
  ]);
});

test('an answer that reached no host says so until it turns out to be saved', async () => {
  const { browser, page, bar, submit } = await choose();
  submit();
  await browser.advance(120_000);
  assert.ok(!bar.hidden);
  assert.match(bar.textContent, /Not saved: Can’t reach Parley.*Save answer/);
  page.learnPosts({ posts: [{ ...POST, poll: answered(0, '9') }] });
  await settle();
  assert.ok(bar.hidden);
});

test('the reason for a refusal stays on the sheet until a place becomes free', async () => {
  const full = { ...OPEN, options: [{ text: 'Yes', places: 1, voteCount: 1 }, OPEN.options[1]] };
  const { browser, form, bar, submit } = await choose();
  submit();
  await browser.take().answer({ reason: 'OPTION_FULL' }, 412);
  await browser.take().answer(full);
  await browser.advance(2_000);
  await browser.take().answer(full);
  assert.ok(!bar.hidden && !form.querySelector('input').checked);
  assert.match(bar.textContent, /Not saved: No place is free/);
  await browser.advance(2_000);
  await browser.take().answer(OPEN);
  assert.ok(bar.hidden);
});

test('counts are refreshed after the end, until the sheet is final', async () => {
  const { browser, form } = await show({ ...OPEN, ended: true, voterCount: 3 });
  await browser.advance(6_000);
  await browser.take().answer({ ...OPEN, ended: true, voterCount: 2, sheet: { ...SHEET, isFinal: true } });
  assert.match(form.textContent, /2 answers. Answers are closed/);
  await browser.assertSilent(10_000);
});

test('the outbox recognizes a sheet although its text has gained the notice', async () => {
  const { browser, tab } = await open(OPEN);
  const outbox = await tab.load('drafts/outbox.js');
  await browser.advance(0);
  outbox.send({ text: 'Who?', poll: { options: ['Yes', 'No'], sheet: { names: 'AUTHOR' } } });
  outbox.recognize([{ ...browser.take().body, ...POST, author: 'ann', text: `Who?\n\n${SHEET.notice}` }]);
  assert.equal(outbox.unsent().length, 0);
});

test('the CSV file has the last answer of each user from all pages', async () => {
  const { browser, tab, state } = await open(OPEN);
  const file = (await tab.load('features/sheet/dialogs.js')).loadCsv(state);
  await browser.take().answer({ answers: [{ user: 'bob', choices: [0] }], nextPageToken: '1' });
  await browser.take().answer({ nextPageToken: '2' });
  const last = browser.take();
  assert.equal(last.url.searchParams.get('pageToken'), '2');
  const time = new Date(2026, 0, 2, 9, 30).toISOString();
  await last.answer({ answers: [{ user: 'bob', displayName: 'Bob "B", Jr', choices: [1], time }] });
  assert.deepEqual(linesOf(await file), ['"Bob ""B"", Jr"\t"bob"\t"I drive"\t2026-01-02 09:30']);
});

test('the CSV file is UTF-16 with tabs, in the order of the options', async () => {
  const { csvOf } = await new Browser().open().load('features/sheet/files.js');
  const answers = [
    { user: 'jo', displayName: 'Jörg 🚗', choices: [1] },
    { user: 'al', choices: [0] },
  ];
  const file = csvOf([{ text: '16:10' }, { text: '18:10' }], answers);
  assert.deepEqual([file[0], file[1]], [0xff, 0xfe]);
  assert.deepEqual(linesOf(file), ['"al"\t"al"\t"16:10"\t', '"Jörg 🚗"\t"jo"\t"18:10"\t']);
});

test('only a text that a spreadsheet would run or change gets an apostrophe', async () => {
  const { csvOf } = await new Browser().open().load('features/sheet/files.js');
  const row = text => linesOf(csvOf([{ text }], [{ user: text, choices: [0] }]))[0];
  for (const text of ['=1+1', '+1', '-x', '@SUM(A1)', '\t=1', '\uFF1D1', '007', '1-2']) {
    assert.equal(row(text), `"'${text}"\t`.repeat(3));
  }
  assert.equal(row('a;=1,@b'), `"a;'=1,'@b"\t`.repeat(3));
  for (const text of ['08:00', '16:00-16:10', '2 cakes', '3', '4b', 'Monday; 16:00', 'Yes, +1']) {
    assert.equal(row(text), `"${text}"\t`.repeat(3));
  }
});

const withSheet = (poll, sheet) => ({ ...poll, sheet: { ...poll.sheet, ...sheet } });

test('the tools follow the rights and the thread', async () => {
  const manager = { organizes: true };
  for (const [sheet, post, expected] of [
    [{}, {}, ''],
    [{}, { author: 'ann' }, 'names unanswered correct-sheet end-sheet cancel-sheet use-again'],
    [manager, {}, 'remind-unnamed correct-sheet end-sheet cancel-sheet use-again'],
    [{ ...manager, managesAnswers: true }, {}, 'names unanswered correct-sheet end-sheet cancel-sheet use-again'],
    [
      { ...manager, series: { id: '3' } },
      {},
      'remind-unnamed correct-sheet end-sheet cancel-sheet use-again all-dates',
    ],
    [manager, { threadClosed: true }, 'end-sheet cancel-sheet use-again'],
  ]) {
    const { form } = await show(withSheet({ ...OPEN, voterCount: 1 }, sheet), { group: 'team', ...post });
    const tools = [...form.querySelectorAll('.sheet-tools [data-action]:not([hidden])')];
    assert.equal(tools.map(tool => tool.dataset.action).join(' '), expected);
  }
});

test('a quiet sheet follows a manager’s change, and marks what is newer than the answer', async () => {
  const poll = answered(1, '9');
  const { browser, page, form } = await show(poll);
  for (let i = 0; i < 100; i++) {
    await browser.advance(2_000);
    await browser.requests.shift()?.answer(poll);
  }
  await browser.assertSilent(10_000);
  const changes = [
    { kind: 'OPTION_ADDED', option: 2, revision: 1 },
    { kind: 'OPTION_REWORDED', option: 1, oldText: 'I drive', revision: 2 },
  ].map(change => ({ ...change, by: 'max', time: POST.createTime }));
  const options = ['Yes', 'Van', 'Cake'].map(text => ({ text }));
  page.learnPosts({
    posts: [{ ...POST, poll: withSheet({ ...poll, options }, { changes, revision: 2, ownRevision: 1 }) }],
  });
  await settle();
  assert.match(form.querySelector('fieldset').textContent, /Yes.*Van.*Cake/);
  assert.match(form.querySelector('.sheet-news').textContent, /Van.*I drive.*@max/);
  assert.match(form.querySelector('details').textContent, /Cake/);
});

test('after the end, a reader can give up one of two choices, and take no other', async () => {
  const { state } = await open(
    withSheet({ ...OPEN, ended: true, ownChoices: [0, 1] }, { mayWithdraw: true, ownPeople: [{ choices: [0, 1] }] }),
  );
  state.selected = [1];
  assert.deepEqual([...state.selected], [1]);
  state.selected = [1, 2];
  assert.deepEqual([...state.selected], [0, 1]);
});

test('after the end, a reader can change Yes to No, but not back', async () => {
  const options = [{ text: 'Yes' }, { text: 'No', declines: true }, { text: 'Maybe' }];
  for (const [held, offered] of [
    [0, [0, 1]],
    [1, []],
  ]) {
    const { state } = await open(
      withSheet(
        { ...OPEN, options, ended: true, ownChoices: [held] },
        { mayWithdraw: true, ownPeople: [{ choices: [held] }] },
      ),
    );
    assert.deepEqual(
      [0, 1, 2].filter(position => state.mayToggle(position)),
      offered,
    );
  }
});

test('notifications about one sheet say what happened, and to which option', async () => {
  const { tab, page } = await show(OPEN);
  const { reasonFor } = await tab.load('features/notification/lines.js');
  const sheetChanges = [{ kind: 'TIME' }, { kind: 'PLACES', option: 1 }];
  for (const [notification, expected, post] of [
    [{ kind: 'SHEET_CHANGED', sheetChanges }, /changed a sign-up · Time changed · Number of places changed: I drive$/],
    [{ kind: 'SHEET_CHANGED', sheetChanges }, /changed a sign-up$/, { warning: 'Surprise' }],
    [{ kind: 'SHEET_PLACE_FREED', freedOptions: [1] }, /^A place became free on your sign-up · I drive$/],
    [{ kind: 'SHEET_PLACE_FREED', freedOptions: [0] }, /^Somebody withdrew an answer from your sign-up · Yes$/],
    [{ kind: 'SHEET_PLACE_GIVEN' }, /^You got a place/],
    [
      { kind: 'SHEET_PLACE_GIVEN', placedPeople: [{ name: 'Mia', choices: [1] }, { choices: [0] }] },
      /list · Mia: I drive · Yes$/,
    ],
    [{ kind: 'SHEET_ANSWER_GIVEN', about: 'eve' }, /eve.* answered a sign-up for you$/],
    [{ kind: 'SHEET_REMINDER' }, /is waiting for your answer/],
    [{ kind: 'SHEET_REMINDER' }, /reminded you/, { poll: answered(0, '9') }],
    [{ kind: 'SHEET_REMINDER' }, /reminded you/, { poll: { ...OPEN, ended: true } }],
  ]) {
    const [entry] = page.learnPosts({ posts: [{ ...POST, ...post }] });
    const [, words] = reasonFor({ ...notification, user: 'coach', post: entry });
    assert.match(words.map(word => word.textContent ?? word).join(''), expected);
  }
});

test('only a web address as the place becomes a link', async () => {
  const map = `https://maps.example/@52.5,13.4/${'x'.repeat(500)}!`;
  for (const [location, href] of [[map, map], [`Gym, ${map}`, map], ['javascript:alert(1)'], ['https://[']]) {
    const { form } = await show(withSheet(OPEN, { event: { location } }));
    assert.equal(form.querySelector('a')?.getAttribute('href'), href);
    assert.ok(form.textContent.includes(location));
  }
});

test('a sheet that is used again keeps its audience, and its hour in summer time', async () => {
  process.env.TZ = 'Europe/Berlin';
  const { nextDraft } = await new Browser().open().load('features/sheet/again.js');
  const startTime = '2040-03-24T09:00:00Z';
  const { group, poll } = nextDraft({
    ...POST,
    group: 'team',
    poll: withSheet({ ...OPEN, endTime: startTime }, { event: { startTime } }),
  });
  const later = '2040-03-31T08:00:00.000Z';
  assert.deepEqual([group, poll.sheet.event.startTime, poll.sheet.endTime], ['team', later, later]);
});

test('a correction sends only what differs, and keeps another organizer’s changes after a conflict', async () => {
  const poll = withSheet(OPEN, { organizes: true });
  const { browser, document, form, confirm } = await show(poll);
  const create = document.createElement;
  document.createElement = tag => Object.assign(create(tag), { validity: { valid: true } });
  form.querySelector('[data-action=correct-sheet]').click();
  await confirm();
  assert.deepEqual([browser.requests.length, document.querySelector('dialog')], [0, null], 'nothing was changed');
  form.querySelector('[data-action=correct-sheet]').click();
  const dialog = document.querySelector('dialog');
  assert.ok(!dialog.querySelector('textarea'), 'only the author has the text');
  dialog.querySelector('[data-action=add-option]').click();
  dialog.querySelector('li:last-child input').value = 'Cake';
  dialog.querySelector('[name=location]').value = 'Hall';
  function save(replaces, position, event) {
    dialog.firstChild.dispatchEvent(new document.defaultView.Event('submit'));
    const request = browser.take();
    assert.deepEqual(request.body, { user: 'ann', replaces, event, options: [{ position, text: 'Cake', places: 3 }] });
    return request;
  }
  await save(0, 2, { location: 'Hall' }).answer({ reason: 'EDIT_CONFLICT' }, 412);
  const event = { startTime: OPEN.endTime };
  await browser
    .take()
    .answer(withSheet({ ...poll, options: [...OPEN.options, { text: 'Tea' }] }, { revision: 1, event }));
  save(1, 3, { ...event, location: 'Hall' });
});

test('the tools follow a thread that is closed later', async () => {
  const { page, form } = await show(withSheet(OPEN, { organizes: true }));
  page.changePost('7', { threadClosed: true });
  await settle();
  assert.ok(form.querySelector('[data-action=correct-sheet]').hidden);
});

test('a radio button asks before a place is traded for the waiting list, and Cancel keeps it', async () => {
  const options = ['16:00', '16:15'].map(text => ({ text, places: 1, voteCount: 1 }));
  const { browser, document, form, bar } = await choose(
    withSheet({ ...answered(1, '9'), options }, { waitingList: true }),
  );
  assert.match(document.querySelector('dialog').textContent, /Give up your place.*16:15/);
  document.querySelector('dialog').close();
  await settle();
  assert.ok(bar.hidden && form.querySelector('[value="1"]').checked);
  assert.equal(browser.requests.length, 0);
});

test('a posted date offers its series only while that exists, and a change only until the date begins', async () => {
  const dates = [{ index: '7' }];
  for (const [series, status, expected] of [
    [{ organizes: true, dates }, 200, 'all-dates series-table change-following'],
    [{ organizes: true }, 200, 'all-dates series-table'],
    [{ dates }, 200, 'all-dates series-table'],
    [{ reason: 'SERIES_NOT_FOUND' }, 404, 'all-dates'],
  ]) {
    const { form, take } = await show(withSheet(OPEN, { series: { id: '3' } }));
    form.querySelector('[data-menu]').click();
    await take('/series/3').answer(series, status);
    const tools = [...form.querySelectorAll('.sheet-tools [data-action]:not([hidden])')];
    assert.equal(tools.map(tool => tool.dataset.action).join(' '), expected);
  }
});

test('an absence on a posted date is taken back for its day in the event’s zone', async () => {
  const event = { startTime: '2026-01-08T03:00:00Z', timeZone: 'America/Vancouver' };
  const { form, take } = await show(withSheet(OPEN, { series: { id: '3' }, event, ownAway: [{}] }));
  form.querySelector('[data-action=toggle-away][aria-pressed=true]').click();
  await take('/series/3').answer({});
  assert.deepEqual(take('/absences').body, { firstDay: '2026-01-07', lastDay: '2026-01-07', away: false });
});

test('an organizer adds a child to a member’s answer, and the names show who is away or was answered for', async () => {
  const sheet = { severalPeople: true, organizes: true, managesAnswers: true, ownAnswerBy: 'eve' };
  const { document, form, take, fire, browser } = await show(withSheet({ ...OPEN, voterCount: 1 }, sheet), {
    group: 'team',
  });
  assert.match(form.textContent, /Entered by @eve/);
  async function list(action, answer) {
    form.querySelector(`[data-action=${action}]`).click();
    await take('/sheet/answers').answer({ answers: [answer] });
    await browser.advance(0);
    await take('users:batchGet')?.answer({ users: [{ name: 'ben' }] });
    return document.querySelector('dialog');
  }
  const unanswered = await list('unanswered', { user: 'ben', away: [{}] });
  assert.match(unanswered.textContent, /ben.*Away/);
  assert.ok(unanswered.querySelector('[data-action=answer-for]'));
  unanswered.close();

  const answer = { user: 'ben', index: '9', by: 'eve', people: [{ id: '5', name: 'Mia', choices: [0] }] };
  const names = await list('names', answer);
  assert.match(names.textContent, /Mia.*Entered by @eve/);
  names.querySelector('[data-action=answer-for]').click();
  const dialog = document.querySelector('dialog + dialog');
  for (const input of dialog.querySelectorAll('[name=choice1][checked], [name=other][value="1"]')) {
    input.checked = true;
  }
  await fire(dialog.firstChild, 'submit');
  assert.match(dialog.textContent, /Enter a name/);
  dialog.querySelector('[name=person]').value = 'Leo';
  await fire(dialog.firstChild, 'submit');
  const people = [
    { id: '5', choices: [0] },
    { name: 'Leo', choices: [1] },
  ];
  assert.deepEqual(take('/answers/ann').body, { member: 'ben', people, replaces: '9' });

  const { csvOf } = await new Browser().open().load('features/sheet/files.js');
  assert.deepEqual(linesOf(csvOf(OPEN.options, [answer])), ['"Mia"\t"ben"\t"ben"\t"Yes"\t\t"eve"']);
});

test('a notification about a series counts its dates', async () => {
  const { tab } = await show(OPEN);
  const { lineElement } = await tab.load('features/notification/lines.js');
  const line = { kind: 'SERIES_CHANGED', group: 'team', users: new Set(['coach']) };
  const element = lineElement({ ...line, dates: { moved: 3, removed: 1, firstTime: OPEN.endTime } });
  assert.match(element.textContent, /^Dates in team have changed · Moved: 3 · Removed: 1 · First date affected: /);
});
