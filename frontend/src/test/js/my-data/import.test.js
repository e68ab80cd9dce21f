import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { allowFiles } from './files.js';

async function open(module) {
  const browser = new Browser();
  const tab = browser.open();
  allowFiles(tab);
  return { browser, ...(await tab.load(module)) };
}

const { readCsv, guessKind, rowsOf } = await open('base/csv.js');
const read = content => readCsv(new Blob([content]));
const rows = async (content, kind) => rowsOf(await read(content), kind);
const columns = (items, ...names) => Array.from(items, item => names.map(name => item[name]).join(' '));
const utf16 = text => Buffer.from(text, 'utf16le');

const LISTS = '"Chöre, 3b",bob@old.test\nTee,eve@old.test\n';
for (const [form, content] of Object.entries({
  'as exported': LISTS,
  'with a BOM and CRLF': `\ufeff${LISTS.replaceAll('\n', '\r\n')}`,
  'with a line break in a title': '"Chöre,\r\n\r\n3b","bob@old.test\n"\r\nTee,eve@old.test',
  'with the address first': 'bob@old.test,"Chöre, 3b"\neve@old.test,Tee',
  'with CR': LISTS.replaceAll('\n', '\r'),
  'in UTF-16 with tabs': utf16('\ufeffChöre, 3b\tbob@old.test\r\nTee\teve@old.test'),
  'in big-endian UTF-16': utf16(`\ufeff${LISTS}`).swap16(),
  'in Windows-1252 with semicolons': Buffer.from('sep=;\nChöre, 3b;bob@old.test;\n;;\nTee;eve@old.test;', 'latin1'),
  'with a title and swapped columns': 'Lists\n\nACCOUNT ADDRESS;List name\nbob;Chöre, 3b\neve;Tee',
  'typed by hand': ' "Chöre, 3b" , \u200e@bob \nTee, https://old.test/@eve'.normalize('NFD'),
})) {
  test(`reads lists ${form}`, async () => {
    assert.deepEqual(columns(await rows(content, 'lists'), 'list', 'name'), ['Chöre, 3b bob', 'Tee eve']);
    assert.equal(guessKind('renamed.csv', await read(content)), 'lists');
  });
}

test('removes only the apostrophe that guards a formula', async () => {
  const file = ["'=1+1", "''=2", "'tis", "'@home", '"a;=4"', '"a ""b"""'].map(title => `${title},'-x@y`).join('\n');
  const expected = ['=1+1', "'=2", "'tis", '@home', 'a;=4', 'a "b"'].map(title => `${title} -x`);
  assert.deepEqual(columns(await rows(file, 'lists'), 'list', 'name'), expected);
});

test('keeps a quoted cell with line breaks in its row', async () => {
  for (const separator of ',;\t|') {
    const file = `"oops\nbob@x${separator}"Knows ""them""\nmax@x\nzoe@x\nwell"\n"eve@x"`;
    assert.deepEqual(columns(await rows(file, 'blocks'), 'line', 'address'), ['1 "oops', '2 bob@x', '3 eve@x']);
  }
});

test('reads post alerts with and without a header', async () => {
  for (const header of ['', 'Account address;Show boosts;Notify on new posts;Languages\n']) {
    const found = await rows(`${header}bob@x;WAHR;WAHR;de, en\n@eve@x;true;false;`, 'follows');
    assert.deepEqual(columns(found, 'name', 'notify'), ['bob true', 'eve false']);
  }
});

test('never guesses whether plain addresses are follows or blocks', async () => {
  assert.equal(guessKind('list.csv', await read('bob@x')), undefined);
  assert.equal(guessKind('blocked_accounts (1).csv', await read('bob@x')), 'blocks');
  assert.equal(guessKind('follows.csv', await read('Account address,Hide notifications\nbob@x,true')), 'mutes');
});

test('offers each address of a line under its own key', async () => {
  for (const file of [
    'mia@a.example, paul@a.example, ben@a.example\neve@x',
    'mia; paul; ben\neve',
    '@mia,@paul,@ben\n@eve',
  ]) {
    assert.deepEqual(columns(await rows(file, 'follows'), 'key', 'name'), ['1 mia', '1-1 paul', '1-2 ben', '2 eve']);
    assert.equal(guessKind('a.csv', await read(file)), undefined);
  }
  assert.deepEqual(columns(await rows('Tee,mia@x,ben@x', 'lists'), 'list', 'name'), ['Tee mia', 'Tee ben']);
  await assert.rejects(rows('a@x,'.repeat(10_001), 'follows'), /10,000 rows/);
});

test('a part of a word in the name of a file is no hint', async () => {
  for (const name of ['lists Blockflöte.csv', 'lists-commuters.csv', 'lists block party.csv', 'Blockflöte.csv']) {
    assert.equal(guessKind(name, await read(LISTS)), 'lists');
  }
  assert.equal(guessKind('commuters.csv', await read('bob@x')), undefined);
  assert.equal(guessKind('blocked.csv', await read('bob@x,Spam')), 'blocks');
});

test('takes neither the names of people nor options for titles', async () => {
  for (const file of ['Name,E-Mail\nMia Berg,mia@x', 'E-posta;Ad\nmia@x;Mia', 'bob@x,true,false']) {
    assert.equal(guessKind('class.csv', await read(file)), undefined);
  }
});

test('refuses empty, binary, damaged and oversized files with the cause', async () => {
  await assert.rejects(read(''), /no accounts/);
  await assert.rejects(read('Account address\n'), /no accounts/);
  await assert.rejects(read('PK\x03\x04\x14\0'), /Unpack a ZIP/);
  await assert.rejects(read(utf16('\ufeffJ\ud800rg,bob@x')), /characters that can’t be read/);
  await assert.rejects(read('x'.repeat(3 << 20)), /2 MB/);
  await assert.rejects(read('x\n'.repeat(10_002)), /10,000 rows/);
});

test('names each row without a match, and a stray quote spoils only its own', async () => {
  const { browser, matchRows } = await open('features/my-data/importer.js');
  const matching = matchRows(await rows('"oops\n\nBob@old.test\ngone@x\nann@x', 'blocks'), 'blocks');
  await browser.take().answer({ users: [{ name: 'bob' }, { name: 'ann' }] });
  const { matches, skipped } = await matching;
  assert.deepEqual(columns(matches, 'line', 'domain'), ['3 old.test']);
  assert.match(columns(skipped, 'line', 'reason').join(), /^1 .*no address.*,4 No account.*,5 .*your own/);
});

const MATCHES = ['bob', 'eve', 'max'].map((name, i) => ({ line: i + 1, user: { name, id: name }, list: '' }));

test('continues after a refused row, and stops when canceled', async () => {
  const { browser, importRows } = await open('features/my-data/importer.js');
  const importing = importRows(MATCHES, 'mutes', done => done < 2);
  await settle();
  await browser.take().answer({ error: 'gone' }, 404);
  await browser.take().answer({});
  assert.deepEqual(columns(await importing, 'line'), ['1', '3']);
  assert.deepEqual(browser.requests, []);
});

test('names all remaining rows once no host answers', async () => {
  const { browser, importRows } = await open('features/my-data/importer.js');
  const importing = importRows(MATCHES, 'follows', () => true);
  await settle();
  await browser.take().answer({});
  await browser.advance(50_000);
  assert.deepEqual(columns(await importing, 'line'), ['2', '3']);
});

test('follows a person, and adds them to the existing list with that title', async () => {
  const { browser, importRows } = await open('features/my-data/importer.js');
  const importing = importRows([{ ...MATCHES[0], list: 'Tee' }], 'lists', () => true);
  await browser.take().answer({ lists: [{ id: '7', title: 'Tee' }] });
  for (const expected of ['PUT /v1/users/ann/followees/bob', 'PATCH /v1/users/ann/lists/7']) {
    const request = browser.take();
    assert.equal(`${request.method} ${request.url.pathname}`, expected);
    await request.answer({});
  }
  assert.equal((await importing).length, 0);
});

test('asks to follow a locked account, and reports that the row waits', async () => {
  const { browser, importRows } = await open('features/my-data/importer.js');
  const user = { ...MATCHES[0].user, locked: true };
  const importing = importRows([{ ...MATCHES[0], user, list: 'Tee' }], 'lists', () => true);
  await browser.take().answer({ lists: [{ id: '7', title: 'Tee' }] });
  const request = browser.take();
  assert.equal(request.url.search, '?allowRequest=true');
  await request.answer({ changed: true, requested: true });
  assert.match((await importing)[0].reason, /waiting for approval/);
});

for (const [kind, column, expected] of [
  [
    'follows',
    'Show boosts',
    ['followees/bob?allowRequest=true', 'relationships/bob', 'followees/eve?allowRequest=true'],
  ],
  ['mutes', 'Hide notifications', ['muted/bob?keepNotifications=true', 'muted/eve']],
]) {
  test(`imports the column "${column}"`, async () => {
    const { browser, importRows } = await open('features/my-data/importer.js');
    const found = await rows(`Account address,${column}\nbob@x,FALSCH\neve@x,true`, kind);
    const matches = found.map(row => ({ ...row, user: { name: row.name } }));
    const importing = importRows(matches, kind, () => true);
    await settle();
    for (const address of expected) {
      const request = browser.take();
      assert.equal(request.url.pathname + request.url.search, `/v1/users/ann/${address}`);
      await request.answer({});
    }
    assert.equal((await importing).length, 0);
  });
}

for (const [kind, relation] of [
  ['follows', 'followedByViewer'],
  ['mutes', 'mutedByViewer'],
  ['blocks', 'blockedByViewer'],
]) {
  test(`the store knows imported ${kind} at once`, async () => {
    const browser = new Browser();
    const { importRows, knownOf } = await browser.open().load('features/my-data/importer.js', 'store/people.js');
    const importing = importRows([MATCHES[0]], kind, () => true);
    await settle();
    await browser.take().answer({});
    await importing;
    assert.equal(knownOf('bob')[relation], true);
  });
}
