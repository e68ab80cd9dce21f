import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { openTab } from './posts.js';

const OPEN = { options: [{ text: 'Monday' }, { text: 'Friday' }], endTime: '2026-01-01T03:00:00Z' };
const VOTED = { ...OPEN, voterCount: 1, ownChoices: [1] };

async function selectFriday() {
  const browser = new Browser();
  const tab = browser.open();
  const { Ballot } = await tab.load('store/ballot.js');
  return { browser, tab, ballot: Object.assign(new Ballot('7', OPEN), { selected: [1] }) };
}

async function show(poll) {
  const opened = await openTab('poll');
  const form = opened.show({ index: '7', author: 'bob', poll });
  const box = { top: 100, bottom: 300 };
  form.getBoundingClientRect = () => box;
  return { ...opened, form, box };
}

for (const reason of ['ALREADY_VOTED', 'POLL_ENDED']) {
  test(`a vote whose response was lost succeeds, although its retry gets ${reason}`, async () => {
    const { browser, ballot } = await selectFriday();
    const voting = ballot.vote();
    await browser.take().fail();
    await browser.advance(100);
    await browser.take().answer({ reason }, 412);
    await browser.take().answer(VOTED);
    await voting;
    assert.ok(ballot.hasVoted);
  });
}

for (const [reason, poll, message] of [
  ['ALREADY_VOTED', { ...VOTED, ownChoices: [0] }, /already voted/],
  ['POLL_ENDED', { ...OPEN, ended: true }, /ended before your vote/],
]) {
  test(`the reader learns that a vote did not count because of ${reason}`, async () => {
    const { browser, ballot } = await selectFriday();
    const refused = assert.rejects(ballot.vote(), message);
    await browser.take().answer({ reason }, 412);
    await browser.take().answer(poll);
    await refused;
    assert.equal(ballot.acceptsVote, false);
  });
}

test('a slow refresh does not undo the vote', async () => {
  const { browser, ballot } = await selectFriday();
  ballot.reload();
  const slow = browser.take();
  ballot.vote();
  await browser.take().answer(VOTED);
  await slow.answer(OPEN);
  assert.ok(ballot.hasVoted);
});

test('a vote is not retried with the token of the next user', async () => {
  const { browser, tab, ballot } = await selectFriday();
  const refused = assert.rejects(ballot.vote());
  await browser.take().fail();
  (await tab.load('transport/session.js')).setSession('bob', 'other');
  await browser.assertSilent();
  await refused;
});

test('only a visible poll is refreshed, with one request at a time', async () => {
  const { browser, form, box, document } = await show(OPEN);
  assert.match(form.textContent, /ends in 3 hours/);
  await browser.advance(6_000);
  await browser.take().answer({ ...OPEN, voterCount: 1_200 });
  assert.match(form.textContent, /1,200 people have voted/);
  document.hidden = true;
  await browser.assertSilent();
  document.hidden = false;
  Object.assign(box, { top: 900, bottom: 1_100 });
  await browser.assertSilent();
});

test('the cluster ends a poll, whatever the clock of the device says', async () => {
  const { browser, form } = await show({ ...OPEN, totalsHidden: true, endTime: '2025-01-01T00:00:00Z' });
  assert.equal(form.querySelector('button').hidden, false);
  assert.doesNotMatch(form.textContent, /%/);
  await browser.advance(2_000);
  const options = OPEN.options.map((option, i) => ({ ...option, voteCount: 3 + i }));
  await browser.take().answer({ ...OPEN, options, voterCount: 4, ended: true });
  assert.match(form.textContent, /3 votes 75%.*4 votes 100%.*has ended/);
  assert.equal(form.querySelector('button').hidden, true);
  await browser.assertSilent();
});

test('a vote that reached no host says so until it turns out to have counted', async () => {
  const { browser, page, form, document } = await show(OPEN);
  form.querySelector('[value="1"]').checked = true;
  for (const type of ['change', 'submit']) {
    form.dispatchEvent(new document.defaultView.Event(type));
  }
  await browser.advance(120_000);
  assert.match(form.textContent, /Not saved: Can’t reach Parley/);
  page.learnPosts({ posts: [{ index: '7', author: 'bob', poll: VOTED }] });
  await settle();
  assert.doesNotMatch(form.textContent, /Not saved/);
});

test('a poll that no longer exists takes its post along', async () => {
  const { browser, page } = await show(OPEN);
  await browser.advance(2_000);
  await browser.take().answer({}, 404);
  assert.ok(page.postAt('7').isGone);
});

test('a vote shows in every view of its poll, and neither a slow list nor the stream undoes it', async () => {
  const { browser, tab, page, form, fire, show: showAgain } = await show(OPEN);
  const post = page.postAt('7');
  const other = showAgain(post);
  const list = (await tab.load('transport/call.js')).call('GET', '/v1/posts');
  const slow = browser.take();
  form.querySelector('[value="1"]').checked = true;
  await fire(form, 'change');
  await fire(form, 'submit');
  await fire(form, 'submit');
  await browser.take().answer(VOTED);
  await slow.answer({ posts: [post] });
  page.learnPosts(await list);
  page.learnNew(post);
  await settle();
  assert.match(other.textContent, /Your vote was counted/);
  assert.equal(page.postAt('7').poll.voterCount, 1);
});

/** Shows a poll whose first reload the stream has answered with a watch. */
async function watched() {
  const shown = await show(OPEN);
  const { browser, tab } = shown;
  (await tab.load('store/inbox.js')).listen();
  await settle();
  const stream = browser.take();
  const emit = (data, to = stream) => to.emit(`id: 1\ndata: ${JSON.stringify(data)}\n\n`);
  const push = (poll, remainingMs) => emit({ watchedPoll: { index: '7', poll, remainingMs } });
  /** Lets time pass with heartbeats, and counts the reloads. */
  async function reloadsIn(seconds, poll = OPEN, beats = stream) {
    let count = 0;
    for (let second = 0; second < seconds; second++) {
      await (beats && emit({}, beats));
      await browser.advance(1_000);
      const request = shown.take('/poll');
      count += Number(Boolean(request));
      await request?.answer(poll);
    }
    return count;
  }
  assert.equal(await reloadsIn(2), 1);
  await push(OPEN, 60_000);
  return { ...shown, stream, emit, push, reloadsIn };
}

test('a watched poll gets its counts from the stream, and asks again only when the watch ends', async () => {
  const { form, push, reloadsIn } = await watched();
  assert.equal(await reloadsIn(30), 0);
  const counted = { ...OPEN, options: [{ text: 'Monday', voteCount: 3 }, OPEN.options[1]], voterCount: 3 };
  await push(counted);
  assert.match(form.textContent, /3 people have voted/);
  assert.equal(await reloadsIn(29, counted), 0);
  assert.equal(await reloadsIn(5, counted), 3);
});

test('a late message does not undo the own vote', async () => {
  const { page, form, fire, take, push, reloadsIn } = await watched();
  form.querySelector('[value="1"]').checked = true;
  await fire(form, 'change');
  await fire(form, 'submit');
  await take('/votes').answer(VOTED);
  await push({ ...OPEN, voterCount: 5 });
  assert.deepEqual(page.postAt('7').poll.ownChoices, [1]);
  assert.equal(await reloadsIn(2, VOTED), 1);
});

for (const [what, poll] of [
  ['changes more than the counts', { ...OPEN, ended: true }],
  ['has lost its poll', undefined],
]) {
  test(`a message that ${what} reloads the post at once`, async () => {
    const { browser, page, take, push } = await watched();
    await push(poll);
    page.postAt('7');
    await browser.advance(1);
    assert.ok(take(':batchGet'));
  });
}

test('a poll is reloaded while the stream is broken, and after it has moved to a host without the watch', async () => {
  const { browser, stream, take, emit, reloadsIn } = await watched();
  await stream.fail();
  assert.equal(await reloadsIn(2, OPEN, null), 1);
  await browser.advance(1);
  const next = take('/events');
  assert.equal(next.url.searchParams.get('withStartIndex'), 'true');
  await emit({ startIndex: '9' }, next);
  assert.equal(await reloadsIn(10, OPEN, next), 5);
});
