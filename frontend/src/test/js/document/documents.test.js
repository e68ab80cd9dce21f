import assert from 'node:assert/strict';
import { File } from 'node:buffer';
import { test } from 'node:test';
import { Browser, HOSTS } from '../browser.js';

const LETTER = { id: '3', name: 'letter.pdf', sizeBytes: 2_048 };

async function open(module) {
  const browser = new Browser();
  const tab = browser.open();
  tab.window.document.documentElement.dataset.pictureTypes = 'image/png';
  return { browser, tab, ...(await tab.load(module)) };
}

test('a slow download continues, and a stalled one restarts at the next host', async () => {
  const { browser, fetchDocument } = await open('widgets/download.js');
  const progress = {};
  fetchDocument('7', 1, progress);
  const slow = browser.take();
  for (let chunk = 0; chunk < 6; chunk++) {
    await slow.emit('0123456789');
    await browser.assertSilent(10_000);
  }
  assert.equal(progress.value, 60);
  await browser.advance(6_000);
  const { url, headers } = browser.take();
  assert.deepEqual([url.href, headers.Authorization], [`${HOSTS[1]}/v1/posts/7/documents/1`, 'Bearer secret']);
});

test('a download keeps a name in any script, and never takes the type of the response', async () => {
  const { tab, fetchDocument } = await open('widgets/download.js');
  const name = '手紙 "für" אמא;.pdf';
  const headers = {
    'Content-Type': 'text/html',
    'Content-Disposition': `attachment; filename="_.pdf"; filename*=UTF-8''${encodeURIComponent(name)}`,
  };
  Object.assign(tab.window, { File, fetch: async () => new Response('%PDF-', { headers }) });
  const file = await fetchDocument('7', 0, {});
  assert.deepEqual([file.name, file.type, await file.text()], [name, 'application/octet-stream', '%PDF-']);
});

test('a report numbers its documents across its copies', async () => {
  const { browser, markCopies, documentList } = await open('widgets/documents.js');
  const posts = [{ index: '4', documents: [LETTER, LETTER] }, { index: '5' }, { index: '6', documents: [LETTER] }];
  markCopies({ index: '9', posts });
  documentList(posts[2]).querySelector('button').click();
  assert.equal(browser.take().url.pathname, '/v1/posts/9/documents/2');
});

test('files that hosts would refuse are not uploaded, and a fifth is not added', async () => {
  const { browser, Attachments } = await open('drafts/attachments.js');
  const uploads = new Attachments();
  uploads.addDocuments([{ name: 'SCAN.PDF', size: (8 << 20) + 1 }, ...Array(4).fill({ name: 'page.html', size: 1 })]);
  assert.match(uploads.element.textContent, /The limit is 8 MB.*ends in \.pdf, /);
  assert.deepEqual([uploads.count, uploads.hasFailed, uploads.content.documents], [4, true, undefined]);
  await browser.assertSilent(30_000);
});

test('an unsupported document gets the advice to export a PDF', async () => {
  const { Attachments } = await open('drafts/attachments.js');
  for (const name of ['a.pages', 'a.doc', 'a.xls', 'a.ppsx']) {
    const uploads = new Attachments();
    uploads.add([{ name, size: 1 }]);
    assert.match(uploads.element.textContent, /Export this file as a PDF/);
  }
});

test('a calendar with an untrimmed name is uploaded, and the limit of a proxy is explained', async () => {
  const { browser, tab, Attachments } = await open('drafts/attachments.js');
  tab.window.XMLHttpRequest = class {
    upload = {};
    status = 413;
    open() {}
    setRequestHeader() {}
    send() {
      this.onloadend();
    }
  };
  const uploads = new Attachments();
  uploads.add([new File(['BEGIN:VCALENDAR'], 'dates.ics \u200e')]);
  await browser.take().answer({});
  assert.match(uploads.element.textContent, /too large for the server’s proxy.*raise the limit/);
  assert.doesNotMatch(uploads.element.textContent, /Try again/);
});

test('an old draft reports its expired document instead of dropping it', async () => {
  const { browser, Attachments } = await open('drafts/attachments.js');
  const uploads = new Attachments();
  uploads.show({ documents: [{ ...LETTER, time: browser.clock.now - 86_400_000 }] });
  assert.match(uploads.element.textContent, /letter.pdf 2 kB.*has expired/);
  assert.ok(uploads.hasFailed);
});

test('a message with another document does not confirm an unsent one', async () => {
  const browser = new Browser();
  const tab = browser.open();
  const outbox = await tab.load('drafts/outbox.js');
  const { tell } = await tab.load('base/events.js');
  outbox.sendMessage({ people: ['bob'], talk: '5', after: 5 }, { text: '', documents: [LETTER] });
  assert.deepEqual(browser.take().body.documents, [{ id: '3', name: 'letter.pdf' }]);
  const message = { kind: 'TEXT', author: 'ann', talk: '5', index: '6', text: '' };
  tell('message', { ...message, documents: [{ ...LETTER, id: '2' }] });
  assert.equal(outbox.unsentMessages().length, 1);
  tell('message', { ...message, documents: [LETTER] });
  assert.equal(outbox.unsentMessages().length, 0);
});
