import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const tab = new Browser().open();
Object.assign(tab.window, { TextDecoder, TextEncoder });
const { inBatches, readClassList } = await tab.load('invitation/class-list.js');
const { readText } = await tab.load('my-data/csv.js');

const GROUPS = [{ name: '2031b', displayName: 'Klasse 4b' }, { name: 'choir' }];
const read = (text, groups = GROUPS) => readClassList(text, groups, ['en', 'de', 'tr', 'ar']);
const people = (...input) => Array.from(read(...input).rows, ({ invitee }) => Object.values(invitee).join('|'));

const CLEAN = 'Email,Name,Group,Language\njo@a.test,Jörg Berg,2031b,de\neva@a.test,Eva Ay,choir,tr\n';
for (const [form, content] of Object.entries({
  'that is clean': CLEAN,
  'without a header': CLEAN.replace(/.*\n/, ''),
  'in UTF-16 with tabs': Buffer.from(`\ufeff${CLEAN.replaceAll(',', '\t')}`, 'utf16le'),
  'from a German Excel': Buffer.from(
    'E-Mail-Liste Klasse 4b;;;;;\r\n;;;;;\r\nNr.;Nachname;Vorname;Klasse;E-Mail-Adresse;Sprache\r\n' +
      '1;Berg;Jörg;klasse 4B;jo@a.test;Deutsch\r\n2;Ay;Eva;Choir; eva@a.test\xa0;Türkisch\r\n;;;;;\r\n',
    'latin1',
  ),
  'with Arabic headings': CLEAN.replace(/.*/, 'البريد الإلكتروني,الاسم,الصف,اللغة'),
  'with a repeated header': CLEAN.replace('eva@', 'Email,Name,Group,Language\neva@'),
  'with names before the addresses': 'Jörg Berg <jo@a.test>;2031b;de\n"Eva Ay" <mailto:eva@a.test>;@choir;Türkçe',
  'with numbered rows': '1,2031b,Jörg Berg,jo@a.test,de\n2,choir,Eva Ay,eva@a.test,tr',
})) {
  test(`reads a class list ${form}`, async () => {
    assert.deepEqual(people(await readText(new Blob([content]))), [
      'jo@a.test|Jörg Berg|2031b|de',
      'eva@a.test|Eva Ay|choir|tr',
    ]);
  });
}

test('reads the recipients of a mail program', () => {
  for (const text of [
    '"Berg, Jo" <jo@a.test>, eva@a.test',
    'Berg, Jo <jo@a.test>; eva@a.test;',
    'Berg, Jo <jo@a.test>\neva@a.test',
  ]) {
    assert.deepEqual(people(text), ['jo@a.test|Berg, Jo||', 'eva@a.test|||']);
  }
});

test('invites both parents, and names the columns that it ignores', () => {
  const text = 'Name;Email mother;Email father;Teacher;Groups\nMia;a@a.test;b@a.test / c@a.test;t@a.test;2031b, choir';
  assert.deepEqual(
    people(text),
    ['a', 'b', 'c'].map(name => `${name}@a.test|Mia|2031b,choir|`),
  );
  assert.equal(read(text).ignored.join(), 'Teacher');
});

test('keeps faulty rows with their numbers, and never repairs an address', () => {
  const { rows } = read('jo.mail.test;Family Berg\n\neva ay@a.test;Eva\n;Tom\nok@a.test;Ok');
  assert.deepEqual(
    Array.from(rows, row => `${row.line} ${row.invitee.address}`),
    ['1 jo.mail.test', '3 eva ay@a.test', '4 ', '5 ok@a.test'],
  );
});

test('does not choose between groups with one display name', () => {
  const groups = [...GROUPS, { name: 'fake', displayName: 'Klasse 4b' }];
  assert.deepEqual(people('jo@a.test,Jo,Klasse 4b', groups), ['jo@a.test|Jo|Klasse 4b|']);
});

test('refuses lists without addresses, or with too many', () => {
  assert.throws(() => read('Name;Email\nJo;'), /no email addresses/);
  assert.throws(() => read('jo@a.test\n'.repeat(1_001)), /more than 1,000 rows/);
});

test('splits a long list into requests, and keeps siblings together', () => {
  const { rows } = read(Array.from({ length: 1_000 }, (_, i) => `p${i % 500}@a.test,${'ع'.repeat(90)}`).join('\n'));
  const batches = inBatches(rows);
  assert.equal(batches.flat().length, 1_000);
  for (const batch of batches) {
    assert.ok(Buffer.byteLength(JSON.stringify(batch)) < 128 << 10);
    assert.equal(new Set(batch.map(row => row.invitee.address)).size, batch.length / 2);
  }
});
