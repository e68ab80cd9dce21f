import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';
import { allowFiles } from '../my-data/files.js';

const tab = new Browser().open();
allowFiles(tab);
const { inBatches, readClassList } = await tab.load('features/invitation/class-list.js');
const { readText } = await tab.load('base/csv.js');

const GROUPS = [{ name: '2031b', displayName: 'Klasse 4b' }, { name: 'choir' }];
const read = (text, groups = GROUPS, answers = {}) => readClassList(text, groups, ['en', 'de', 'tr', 'ar'], answers);
const asked = text => Array.from(read(text).questions, ({ topic, columns }) => `${topic} ${columns.map(c => c.index)}`);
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
  'with surnames and first names': 'Berg;Jörg;jo@a.test;2031b;de\nAy;Eva;eva@a.test;choir;tr',
  'with numbered rows': '1,2031b,Jörg Berg,jo@a.test,de\n2,choir,Eva Ay,eva@a.test,tr',
})) {
  test(`reads a class list ${form}`, async () => {
    assert.deepEqual(people(await readText(new Blob([content]))), [
      'jo@a.test|Jörg Berg|2031b|de',
      'eva@a.test|Eva Ay|choir|tr',
    ]);
  });
}

for (const [own, previous, teacher] of [
  ['Class', 'Previous class', 'Class teacher'],
  ['Tutor group', 'Class 2025', 'Class tutor'],
  ['Klasse', 'Vorherige Klasse', 'Lehrerin der Klasse'],
  ['Classe', 'Classe précédente', 'Professeur de la classe'],
  ['Curso', 'Curso anterior', 'Tutora del curso'],
  ['Sınıfı', 'Önceki sınıf', 'SINIF ÖĞRETMENİ'],
  ['الصف', 'الصف السابق', 'معلمة الصف'],
]) {
  test(`asks whether ${own} or ${previous} is the group, and ignores ${teacher}`, () => {
    const text = `Email;${teacher};${previous};${own}\njo@a.test;Weber;choir;2031b`;
    assert.deepEqual(asked(text), ['group 2,3']);
    assert.deepEqual(people(text), ['jo@a.test|||']);
    assert.deepEqual(people(text, GROUPS, { group: [3] }), ['jo@a.test||2031b|']);
    assert.equal(read(text).ignored.join(), teacher);
    assert.deepEqual(asked(`Email;${previous}\njo@a.test;choir`), ['group 1']);
  });
}

test('asks about columns without headings, but not about pasted recipients or a plain list', () => {
  assert.deepEqual(asked('Mia;a@a.test;t@a.test;2031b;choir'), ['address 1,2', 'group 3,4']);
  assert.deepEqual(asked('a@a.test;b@a.test\nc@a.test;d@a.test'), []);
  assert.deepEqual(asked('First name;Last name;Email;Class name\nMia;Berg;a@a.test;2031b'), []);
});

test('tells first names from a mistyped group', () => {
  assert.deepEqual(people('Berg;Jo;jo@a.test\nAy;Eva;eva@a.test'), ['jo@a.test|Jo Berg||', 'eva@a.test|Eva Ay||']);
  assert.deepEqual(people('Berg;2013b;jo@a.test'), ['jo@a.test|Berg|2013b|']);
});

test('asks about several addresses, names and languages', () => {
  const text =
    'Name;Parent name;Student email;Parent email;Home language;Second language\nMia;Jo;m@a.test;j@a.test;tr;de';
  assert.deepEqual(asked(text), ['address 2,3', 'name 0,1', 'language 4,5']);
  assert.deepEqual(people(text), ['m@a.test|Mia||tr', 'j@a.test|Mia||tr']);
  assert.deepEqual(people(text, GROUPS, { address: [3], name: [1], language: [5] }), ['j@a.test|Jo||de']);
});

test('invites teachers only from a list of teachers', () => {
  for (const heading of ['Email', 'Contact']) {
    const text = `Teacher name;Teacher email;Name;${heading}\nWeber;w@a.test;Mia;jo@a.test`;
    assert.deepEqual(people(text), ['jo@a.test|Mia||']);
  }
  assert.deepEqual(people('Teacher name;Teacher email;Class\nWeber;w@a.test;2031b'), ['w@a.test|Weber|2031b|']);
});

test('leaves a language that is not shipped to the default', () => {
  const { rows } = read('Email;Home language\na@a.test;Polish\nb@a.test;Polish, German\nc@a.test;de_AT\nd@a.test;');
  assert.deepEqual(
    Array.from(rows, row => `${row.invitee.language}|${row.unknownLanguage ?? ''}`),
    ['|Polish', 'de|', 'de|', '|'],
  );
});

test('fills the gaps of merged cells only on request', () => {
  const text = 'Class;Name;Email\n2031b;Tom;\n;Mia;a@a.test\nchoir;Eva;b@a.test\n;Udo;c@a.test';
  const groups = answers => Array.from(read(text, GROUPS, answers).rows, row => row.invitee.groups.join());
  assert.ok(read(text).hasGaps);
  assert.deepEqual(groups({}), ['2031b', '', 'choir', '']);
  assert.deepEqual(groups({ fillsGaps: true }), ['2031b', '2031b', 'choir', 'choir']);
  assert.ok(!read(CLEAN).hasGaps);
});

for (const [name, bytes = name] of [
  ['Mia Berg'],
  ['Anna Weiß'],
  ['Lisa Schüßler'],
  ['José Muñoz'],
  ['Hélène François'],
  ['Þórður Søren Åberg'],
  ['Miloš Šimon O’Neil', 'Milo\x9a \x8aimon O\x92Neil'],
  ['Zoë d’Arc, Nº 3 “Süß”', 'Zo\xeb d\x92Arc, N\xba 3 \x93S\xfc\xdf\x94'],
]) {
  test(`reads ${name} in Windows-1252 and in UTF-8`, async () => {
    for (const encoded of [Buffer.from(bytes, 'latin1'), name]) {
      assert.equal(await readText(new Blob(['jo@a.test;', encoded])), `jo@a.test;${name}`);
    }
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
