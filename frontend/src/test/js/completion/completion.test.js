import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const WEBER = { name: 'a.weber', displayName: 'Frau Weber', hasPassword: true };
const BEN = { name: 'ben', displayName: '🛡️ Frau Weber (Klasse 3b)', hasPassword: true };
const MUELLER = { name: 'jm', displayName: 'Jörg Müller', hasPassword: true };

async function open() {
  const browser = new Browser();
  const tab = browser.open();
  const page = { browser, body: tab.window.document.body };
  for (const name of [
    'store/people',
    'widgets/person',
    'store/community',
    ...['begun', 'matches', 'resolve'].map(name => `features/completion/${name}`),
  ]) {
    Object.assign(page, await tab.load(`${name}.js`));
  }
  return page;
}

/** Answers the requests of some work in order, and returns its result. */
async function answering({ browser }, work, ...answers) {
  for (const answer of answers) {
    await settle();
    await browser.take().answer(answer);
  }
  return work;
}

test('any part of either name matches, and an administrator precedes her imitator', async () => {
  const page = await open();
  await answering(page, page.learnCommunity(), { standing: 'MEMBER', administrators: ['a.weber'] });
  page.meet([WEBER, BEN, MUELLER, { name: 'cobweb' }, { name: 'ann', displayName: 'Ann Weber' }]);
  assert.deepEqual(
    ['web', 'Frau We', 'Mü', 'ULLER', 'x'].map(typed => page.PEOPLE.known(typed).join()),
    ['a.weber,ben,cobweb', 'a.weber,ben', 'jm', 'jm', ''],
  );
});

test('staff come first, then exact matches, and matches inside a word last', async () => {
  const { meet, PEOPLE, body, nameLink } = await open();
  meet([{ name: 'reuben', staff: true }, WEBER, { name: 'twin', displayName: 'Frau Weber' }, BEN]);
  body.append(nameLink(WEBER.name));
  meet([{ ...WEBER, displayName: 'Frau Weber (3b)', staff: true }, BEN]);
  assert.equal(PEOPLE.known('Frau Weber').join(), 'a.weber,twin,ben');
  assert.equal(PEOPLE.known('ben').join(), 'ben,reuben');
  await settle();
  assert.equal(body.querySelector('[data-badge]').textContent, 'Staff');
});

test('staff are found although older accounts fill the page', async () => {
  const page = await open();
  const full = { users: [BEN], nextPageToken: 'more' };
  const { users } = await answering(page, page.searchUsers('weber', 1), full, { users: [{ ...WEBER, staff: true }] });
  assert.equal(users.map(user => user.name).join(), 'ben,a.weber');
});

test('a search continues past empty pages', async () => {
  const page = await open();
  const found = await answering(page, page.PEOPLE.search('mü'), { nextPageToken: 'more' }, { users: [MUELLER] });
  assert.equal(found.join(), 'jm');
});

test('each hashtag is offered once, and beginnings come first', async () => {
  const page = await open();
  const found = page.TAGS.search('fest');
  await settle();
  for (const request of page.browser.requests) {
    await request.answer({ posts: [{ text: '#Sommerfest #Festival #Kuchen https://a.test/#feste' }, {}] });
  }
  assert.equal((await found).join(), 'Festival,Sommerfest');
});

test('only a begun name or hashtag is completed', async () => {
  const { meet, begunInText, begunInList } = await open();
  meet([BEN]);
  const replaced = read => text => text.slice(read(text)?.start ?? text.length);
  assert.deepEqual(['Hi @Mü', '(@Frau We', 'يا @ليل', 'a #Aus'].map(replaced(begunInText)), [
    '@Mü',
    '@Frau We',
    '@ليل',
    '#Aus',
  ]);
  assert.deepEqual(['@ben we', '@Frau ', 'a@web', 'https://a.test/#b', 'no. #1'].filter(begunInText), []);
  assert.deepEqual(['jm, Frau We', 'ben We', '@x We', 'x @We', 'x, '].map(replaced(begunInList)), [
    'Frau We',
    'We',
    'We',
    '@We',
    '',
  ]);
});

test('a display name is a recipient only if it is complete and matches nobody else', async () => {
  const page = await open();
  const resolve = async (typed, ...answers) => {
    const { name, candidates } = await answering(page, page.resolveName(typed, false), ...answers);
    return name ?? `which of [${candidates ?? ''}]`;
  };
  assert.equal(await resolve('frau weber', { users: [WEBER] }), 'a.weber');
  assert.equal(await resolve('Frau Weber', { users: [WEBER, BEN] }), 'which of [a.weber,ben]');
  assert.equal(await resolve('Frau Web', { users: [WEBER] }), 'which of [a.weber]');
  assert.equal(await resolve('Ben', { users: [BEN] }), 'ben');
  assert.equal(await resolve('nobody', {}, {}), 'which of []');
});

test('no display name stands in for the username in a link', async () => {
  const page = await open();
  const { name, problem } = await answering(page, page.resolveName('weber', true), {});
  assert.equal(name, undefined);
  assert.match(problem[0], /no account/);
});

test('without an answer only a username is a recipient', async () => {
  const { browser, resolveName } = await open();
  const both = Promise.all(['ben', 'Frau Weber'].map(typed => resolveName(typed, false)));
  await browser.advance(50_000);
  assert.deepEqual(
    (await both).map(each => each.name),
    ['ben', undefined],
  );
});

test('names and initials follow a new display name, which earns no badge', async () => {
  const { body, meet, avatar, nameLabel, nameLink } = await open();
  meet([{ name: 'ben' }]);
  const shown = [avatar('ben'), nameLabel('ben')];
  body.append(...shown, nameLink('ben'));
  assert.deepEqual(
    shown.map(each => each.textContent),
    ['B', 'ben'],
  );
  meet([BEN]);
  await settle();
  assert.deepEqual(
    shown.map(each => each.textContent),
    ['FW', `${BEN.displayName} @ben`],
  );
  assert.equal(body.querySelector('[data-badge]'), null);
});
