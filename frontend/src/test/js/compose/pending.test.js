import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { completeDom } from '../forms.js';

const file = (name, type) => ({ name, type, size: 1_000, slice: () => ({}) });
const VIDEO = file('trip.mov', 'video/quicktime');
const LETTER = file('letter.pdf', '');
const UPLOADED = { id: '7', name: 'letter.pdf' };
const clip = state => ({ id: '7', name: 'abc', clip: { state } });

/** Opens a tab with the tray. `uploads` collects its XMLHttpRequests. */
async function open(browser = new Browser()) {
  const tab = browser.open();
  const { document } = tab.window;
  const uploads = [];
  Object.assign(document.documentElement.dataset, { pictureTypes: 'image/png', textBytesMax: '4096' });
  completeDom(tab);
  Object.assign(tab.window, {
    TextEncoder,
    matchMedia: () => ({}),
    URL: Object.assign(class extends URL {}, { createObjectURL: () => 'blob:file', revokeObjectURL() {} }),
    XMLHttpRequest: class {
      upload = {};
      open() {}
      setRequestHeader() {}
      send = () => uploads.push(this);
      abort = () => Object.assign(this, { isAborted: true }).onloadend();
      end(response, status = 200) {
        Object.assign(this, { response, status }).onloadend();
        return settle();
      }
    },
  });
  (await tab.load('store/community.js')).community.clipLimits = { sizeBytes: '9999' };
  await tab.load('drafts/clip-upload.js');
  await tab.load('features/compose/tray.js');
  const page = {
    ...(await tab.load('features/compose/composer.js')),
    ...(await tab.load('transport/session.js')),
    browser,
    tab,
    document,
    tray: document.querySelector('.pending'),
    /** Writes a text, attaches a file, and returns its upload. */
    async fill(form, attached = VIDEO) {
      page.type(form, 'Our trip');
      form.attach([attached]);
      await settle();
      await page.run(3_000);
      return uploads.pop();
    },
    type(form, text) {
      form.elements.text.value = text;
      form.dispatchEvent(new document.defaultView.Event('input'));
    },
    submit(form) {
      form.dispatchEvent(new document.defaultView.Event('submit'));
      return settle();
    },
    act(action) {
      document.querySelector(`[data-action=${action}]`).click();
      return settle();
    },
    /** Lets time pass, answers polls with this and other reads with nothing, and returns the writes. */
    async run(ms, poll = clip('CONVERTING'), status = 200) {
      await settle();
      await browser.advance(ms);
      const writes = [];
      while (browser.requests.length) {
        const request = browser.requests.shift();
        if (request.method !== 'GET') {
          writes.push(request);
        } else {
          await (request.url.pathname.includes('/pictures/') ? request.answer(poll, status) : request.answer({}));
        }
      }
      return writes;
    },
    finishConversion: () => page.run(2_000, clip('READY')),
    async warns() {
      let isPrevented = false;
      await tab.fire('beforeunload', { preventDefault: () => (isPrevented = true) });
      return isPrevented;
    },
    uploads,
  };
  await page.run(0);
  return page;
}

/** Chooses Post while a file uploads. */
async function post(attached) {
  const page = await open();
  const form = page.write();
  const upload = await page.fill(form, attached);
  await page.submit(form);
  return { ...page, upload };
}

const lines = requests => requests.map(({ method, url }) => `${method} ${url.pathname}`);
const POSTED = ['POST /v1/users/ann/posts'];

test('a post leaves its dialog at once, shows its progress, and is sent when its clip is ready', async () => {
  const { document, tray, upload, run, finishConversion, warns, write } = await post();
  assert.ok(!document.querySelector('dialog'));
  assert.ok(document.activeElement === tray.firstChild);
  upload.upload.onprogress({ loaded: 42, total: 100 });
  assert.deepEqual(lines(await run(500)), []);
  assert.match(tray.textContent, /Our trip.*trip.mov.*Uploading… 42%.*Cancel/);
  assert.equal(await warns(), true);

  await upload.end(clip('WAITING'));
  assert.equal(await warns(), false);
  assert.match(tray.textContent, /Preparing…/);
  const [{ body }] = await finishConversion();
  assert.deepEqual(Object.keys(body), ['text', 'sensitive', 'pictures', 'authorTime']);
  assert.deepEqual([body.text, body.pictures], ['Our trip', [{ id: '7', description: '' }]]);
  assert.deepEqual([tray.textContent, write().elements.text.value], ['', '']);
});

test('a draft shows the name and the percentage of its clip, and warns before the page is left', async () => {
  const { write, fill, warns, act } = await open();
  const form = write();
  (await fill(form)).upload.onprogress({ loaded: 1, total: 4 });
  assert.equal(form.querySelector('.file-name').textContent, 'trip.mov25%');
  assert.equal(await warns(), true);
  await act('remove-picture');
  assert.equal(await warns(), false);
});

for (const [options, address] of [
  [{ group: 'choir' }, '/v1/groups/choir/posts'],
  [{ answered: { index: '3', author: 'bob', followersOf: 'bob' } }, '/v1/users/ann/followers-posts'],
  [{ audience: () => ({ talk: '5', people: ['bob'], after: 5 }) }, '/v1/users/ann/messages'],
  [{}, '/v1/users/ann/posts'],
]) {
  async function converting() {
    const page = await open();
    const form = options.audience
      ? (await page.tab.load('features/message/form.js')).messageForm(options)
      : page.composer(options);
    const upload = await page.fill(form);
    await page.submit(form);
    await upload.end(clip('WAITING'));
    return page;
  }

  test(`after a reload, a converting clip still goes to ${address}`, async () => {
    const { browser, tab } = await converting();
    await tab.close();
    assert.deepEqual(lines(await (await open(browser)).finishConversion()), [`POST ${address}`]);
  });

  test(`only a public post outlasts a sign-out: ${address}`, async () => {
    const { tray, run, setSession, finishConversion } = await converting();
    setSession();
    assert.deepEqual([lines(await finishConversion()), tray.textContent], [[], '']);
    setSession('ann', 'another');
    await run(500);
    assert.deepEqual(lines(await finishConversion()), Object.keys(options).length ? [] : POSTED);
  });
}

test('Cancel returns to the draft, whose upload continues and can be posted again', async () => {
  const { document, tray, upload, act, submit, finishConversion } = await post();
  await act('cancel-pending');
  await upload.end(clip('WAITING'));
  assert.deepEqual([lines(await finishConversion()), tray.textContent], [[], '']);
  await submit(document.querySelector('dialog form'));
  const [{ body }] = await finishConversion();
  assert.deepEqual([body.text, body.pictures.length], ['Our trip', 1]);
});

test('Cancel keeps a newer draft beside the post', async () => {
  const { browser, tab, tray, act, type, composer } = await post();
  type(composer(), 'Newer');
  await browser.advance(1);
  await act('cancel-pending');
  const { storedDrafts } = await tab.load('drafts/records.js');
  assert.deepEqual([tray.textContent, ...storedDrafts().map(draft => draft.text)], ['', 'Our trip', 'Newer']);
});

test('Cancel stops a post even if its author keeps a newer draft whose file is uploading', async () => {
  const { document, tray, upload, act, type, fill, composer, finishConversion } = await post();
  const newer = composer();
  await fill(newer);
  type(newer, 'Newer');
  await act('cancel-pending');
  document.querySelector('dialog').close('');
  await upload.end(clip('WAITING'));
  assert.deepEqual([lines(await finishConversion()), composer().elements.text.value], [[], 'Newer']);
  assert.match(tray.textContent, /not posted/);
  await act('cancel-pending');
  document.querySelector('dialog').close('yes');
  await settle();
  assert.equal(composer().elements.text.value, 'Our trip');
});

test('another tab shows a pending post, does not send it, and can cancel it', async () => {
  const { browser, upload, run } = await post();
  const other = await open(browser);
  assert.deepEqual(lines(await run(50_000)), []);
  assert.match(other.tray.textContent, /Uploading…/);
  await other.act('cancel-pending');
  assert.deepEqual([lines(await run(1_000)), upload.isAborted], [[], true]);
});

test('a post that waits for its clip delays no other', async () => {
  const { write, type, submit, browser } = await post();
  const form = write();
  type(form, 'Quick');
  await submit(form);
  assert.equal(browser.take().body.text, 'Quick');
});

for (const hours of [0, 30]) {
  test(`a post whose upload ${hours ? 'has expired' : 'was interrupted'} says so, and keeps its text`, async () => {
    const { browser, tab, upload } = await post();
    if (hours) {
      await upload.end(clip('WAITING'));
    }
    await tab.close();
    browser.clock.setSystemTime(browser.clock.now + hours * 3_600_000);
    const { tray, act, composer, finishConversion } = await open(browser);
    assert.deepEqual(lines(await finishConversion()), []);
    assert.match(tray.textContent, /not posted.*Add the file again/);
    await act('cancel-pending');
    assert.equal(composer().elements.text.value, 'Our trip');
  });
}

test('a failed conversion sends nothing, and its reason survives a reload', async () => {
  const { browser, tab, upload, run } = await post();
  await upload.end(clip('WAITING'));
  assert.deepEqual(lines(await run(1_000, { reason: 'CLIP_DAMAGED' }, 400)), []);
  await tab.close();
  const { tray, act } = await open(browser);
  assert.match(tray.textContent, /not posted.*damaged/);
  await act('discard-pending');
  assert.doesNotMatch(JSON.stringify(browser.stored), /trip/);
});

for (const [attached, uploaded, field] of [
  [VIDEO, clip('WAITING'), 'pictures'],
  [LETTER, UPLOADED, 'documents'],
]) {
  test(`after its host has stopped responding, Try again uploads ${attached.name} and sends the post`, async () => {
    const { tray, upload, uploads, act, run, finishConversion } = await post(attached);
    await upload.end(null, 0);
    assert.match(tray.textContent, /not posted.*stopped responding/);
    await act('retry-pending');
    assert.deepEqual(lines(await run(3_000)), []);
    await uploads.pop().end(uploaded);
    assert.equal((await finishConversion())[0].body[field][0].id, '7');
  });
}

test('an offline post with a file goes on by itself, before the post that followed it', async () => {
  const { browser, tray, write, type, submit, run, uploads } = await open();
  for (const text of ['first', 'second']) {
    const form = write();
    type(form, text);
    form.attach(text === 'first' ? [LETTER] : []);
    await submit(form);
  }
  await browser.advance(120_000);
  assert.ok(browser.requests.every(request => request.method === 'GET'));
  assert.match(tray.textContent, /waiting for connection/);
  await run(0);
  await run(8_000);
  await uploads.pop().end(UPLOADED);
  const first = browser.take();
  await first.answer({ ...first.body, author: 'ann', index: '8' });
  assert.deepEqual([first.body.text, (await run(0))[0].body.text], ['first', 'second']);
});

test('an upload that breaks because the device goes offline is repeated', async () => {
  const { tab, upload, uploads, run } = await post(LETTER);
  tab.window.navigator.onLine = false;
  await upload.end(null, 0);
  await run(1_000);
  await uploads.pop().end(UPLOADED);
  assert.deepEqual(lines(await run(0)), POSTED);
});

for (const next of ['ann', 'bob']) {
  test(`after an expired session, an upload continues only for its author: ${next}`, async () => {
    const { upload, uploads, run, expireSession, setSession } = await post(LETTER);
    expireSession();
    await upload.end({}, 401);
    await run(60_000);
    assert.equal(uploads.length, 0);
    setSession(next, 'fresh');
    await run(2_000);
    await uploads.pop()?.end(UPLOADED);
    assert.deepEqual(lines(await run(0)), next === 'ann' ? POSTED : []);
  });
}

test('a post that a suspension holds back is not sent when its clip is ready', async () => {
  const { tab, upload, finishConversion } = await post();
  await upload.end(clip('WAITING'));
  (await tab.load('drafts/outbox.js')).holdBack('ann', 'Suspended');
  assert.deepEqual(lines(await finishConversion()), []);
});

test('signing out warns of an upload', async () => {
  const { tab, document } = await post();
  (await tab.load('features/entrance/sign-out.js')).signOut();
  assert.match(document.querySelector('dialog').textContent, /still uploading/);
});

test('a view that loads behind the dialog does not overwrite its text', async () => {
  const { write, composer, fill, type } = await open();
  const form = write();
  const upload = await fill(form);
  composer();
  type(form, 'Our trip to the sea');
  await upload.end(clip('WAITING'));
  assert.equal(composer().elements.text.value, 'Our trip to the sea');
});

test('the clock says that the files must be ready', async () => {
  const { write, fill, act } = await open();
  const form = write();
  await fill(form);
  await act('schedule');
  assert.match(form.textContent, /when its files are ready/);
});

/** Chooses Save while a clip converts. */
async function saveEdit() {
  const page = await open();
  const { h } = await page.tab.load('widgets/dom.js');
  const article = page.document.body.appendChild(h('article', {}, h('div', { class: 'content' })));
  const form = (await page.tab.load('features/compose/editor.js')).edit(
    article,
    { author: 'ann', index: '3' },
    h('button'),
  );
  await (await page.fill(form)).end(clip('WAITING'));
  await page.submit(form);
  return { ...page, article };
}

test('an edit that changes nothing sends nothing', async () => {
  const { tab, document, submit, run } = await open();
  const { h } = await tab.load('widgets/dom.js');
  const menu = h('div', { class: 'reactions' }, h('div', { class: 'action-menu' }, h('button')));
  const article = document.body.appendChild(h('article', {}, h('div', { class: 'content' }), menu));
  await submit((await tab.load('features/compose/editor.js')).edit(article, { author: 'ann', index: '3', text: 'Hi' }));
  assert.deepEqual([lines(await run(0)), article.querySelector('form')], [[], null]);
});

test('removing the clip for which an edit waits saves nothing', async () => {
  const { act, finishConversion } = await saveEdit();
  await act('remove-picture');
  assert.deepEqual(lines(await finishConversion()), ['DELETE /v1/users/ann/clips/7']);
});

test('an edit that waits warns before a reload, and reports its refusal in another view', async () => {
  const { document, article, warns, finishConversion } = await saveEdit();
  assert.equal(await warns(), true);
  article.remove();
  await (await finishConversion())[0].answer({}, 404);
  assert.match(document.getElementById('said').textContent, /wasn’t saved: This post was deleted/);
});
