import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const EXAMPLES = new URL('../../../../../proto/log/src/test/resources/parley/log/links.txt', import.meta.url);

const tab = new Browser().open();
const { linked, linksIn } = await tab.load('widgets/links.js');
const { webLink } = await tab.load('widgets/web-link.js');

/** @param {string} written */
const visible = written => [...webLink(written).childNodes].find(node => !node.tagName).textContent;

test('the page finds the same addresses without a scheme as the hosts', () => {
  const examples = readFileSync(EXAMPLES, 'utf8').match(/^[^#\n].*www.*$|^www.*$/gim);
  assert.ok(examples.length > 5);
  for (const example of examples) {
    const [text] = example.split(' =>');
    assert.equal([`${text} =>`, ...linksIn(text, name => name).map(link => link.text)].join(' '), example);
  }
});

test('a long address is shortened, and its text stays whole', () => {
  const written = 'https://example.org/2026/minutes-of-the-meeting?page=2';
  assert.equal(visible(written), 'example.org/2026/minutes-of-th');
  assert.equal(webLink(written).textContent, written);
  assert.equal(webLink('www.example.org').getAttribute('href'), 'https://www.example.org');
});

test('the whole true host is visible', () => {
  const long = 'bank.example.accounts.sign-in.secure.evil.example';
  assert.equal(visible(`https://${long}/a/long/path`), `${long}/a/lon`);
  assert.equal(visible('https://bank.example@evil.example/'), 'evil.example/');
  assert.equal(visible('https://evil.example\\@bank.example'), 'evil.example\\@bank.example');
  assert.equal(visible('https://b\u0430nk.example'), 'xn--bnk-6cd.example');
  assert.equal(visible('http://2130706433/'), '127.0.0.1/');
});

test('only a whole email address becomes a link', () => {
  for (const [text, expected] of [
    ["Ask a.b+c@mail.example.org, or (o'neil@example.org).", "mailto:a.b+c@mail.example.org mailto:o'neil@example.org"],
    ['ann@example.org?bcc=eve@example.org', 'mailto:ann@example.org'],
    ['https://example.org/ann@example.org', 'https://example.org/ann@example.org'],
    ['@bob@elsewhere.example jürgen@example.org ann@mail.schüler.example 3@4.50', ''],
  ]) {
    const parts = linked(text, []);
    assert.equal(parts.flatMap(part => part.getAttribute?.('href') ?? []).join(' '), expected);
    assert.equal(parts.map(part => part.textContent ?? part).join(''), text);
  }
});
