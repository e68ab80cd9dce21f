import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { memberIn } from '../forms.js';

const PAGE = new URL('../../../main/resources/parley/frontend/web/', import.meta.url);

/** Opens a dialog with a text and further fields. It knows nothing of the guard. */
async function openDialog(more = () => []) {
  const browser = new Browser();
  const tab = browser.open();
  const member = memberIn(tab);
  const dom = await tab.load('widgets/dom.js', 'widgets/dialog.js', 'widgets/form.js');
  const text = dom.h('textarea', { name: 'text' }, 'Match');
  const saves = [];
  dom.ask(
    'Edit',
    [text, ...more(dom.h)],
    'Save',
    () => new Promise((resolve, reject) => saves.push({ resolve, reject })),
  );
  const dialog = text.closest('dialog');
  return { ...member, browser, text, dialog, saves, submit: () => member.fire(dialog.firstChild, 'submit') };
}

/** Plays a request to close, as from Escape or Android's Back. */
async function requestClose({ dialog, fire }, cancelable) {
  if (!(await fire(dialog, 'cancel', { cancelable })).defaultPrevented || !cancelable) {
    dialog.close();
  }
  await settle();
}

const EXITS = {
  'a tap beside it': ({ drag, dialog }) => drag(dialog, 50, dialog, 50),
  Cancel: ({ fire, dialog }) => fire(dialog.querySelector('[type=button]'), 'click'),
  async Escape(page) {
    if (!(await page.fire(page.text, 'keydown', { key: 'Escape' })).defaultPrevented) {
      await requestClose(page, true);
    }
  },
  'a request that the page may refuse': page => requestClose(page, true),
  'a request that the page cannot refuse': page => requestClose(page, false),
};

for (const [name, exit] of Object.entries(EXITS)) {
  test(`${name} closes a dialog with changed input only after a question`, async () => {
    const page = await openDialog();
    await page.type(page.text, 'Away match');
    for (const answer of ['', 'yes']) {
      assert.equal(await page.warns(), true);
      await exit(page);
      assert.deepEqual([page.isAsked(), page.dialog.hasAttribute('open')], [true, true]);
      await page.answer(answer);
      assert.equal(page.dialog.isConnected, !answer);
    }
    assert.equal(await page.warns(), false);
  });

  test(`${name} closes a dialog at once if its input is as before`, async () => {
    const page = await openDialog();
    await page.type(page.text, 'Away match');
    await page.type(page.text, 'Match');
    await exit(page);
    assert.deepEqual([page.isAsked(), page.dialog.isConnected], [false, false]);
  });
}

test('a selection past the edge, and a tap on the padding, leave a dialog open', async () => {
  const { drag, text, dialog, isAsked } = await openDialog();
  await drag(text, 150, dialog, 50);
  await drag(dialog, 105, dialog, 105);
  assert.deepEqual([isAsked(), dialog.isConnected], [false, true]);
});

test('input is unsaved until its save has succeeded', async () => {
  const page = await openDialog();
  await page.type(page.text, 'Away match');
  await page.submit();
  page.saves.pop().reject(new Error('Refused'));
  await settle();
  assert.equal(await page.warns(), true);

  await page.submit();
  await EXITS.Cancel(page);
  await page.browser.advance(500);
  assert.equal(page.isAsked(), true);
  page.saves.pop().resolve();
  await settle();
  assert.deepEqual([page.isAsked(), page.dialog.isConnected, await page.warns()], [false, false, false]);
});

test('usernames, passwords, codes and searches get no question, and no input is stored', async () => {
  const kinds = [
    { type: 'password' },
    { type: 'text', autocomplete: 'new-password' },
    { autocomplete: 'one-time-code' },
    { autocomplete: 'username' },
    { autocomplete: 'username webauthn' },
    { name: 'code', autocomplete: 'off' },
    { type: 'search' },
  ];
  const page = await openDialog(h => kinds.map(attributes => h('input', attributes)));
  for (const input of page.dialog.querySelectorAll('input')) {
    await page.type(input, 'hidden words');
  }
  assert.equal(await page.warns(), false);
  await page.type(page.text, 'hidden words');
  assert.doesNotMatch(JSON.stringify(page.browser.stored), /hidden words/);
});

/** Opens the page with its router. Hosts answer with `answers`, by the last part of the path. */
async function openPage(address, answers = {}) {
  const browser = new Browser();
  const tab = browser.open();
  const { window } = tab;
  const { document } = window;
  const member = memberIn(tab);
  const html = readFileSync(new URL('index.html', PAGE), 'utf8');
  document.body.innerHTML = html.slice(html.indexOf('<a class="skip"'), html.indexOf('</body>'));
  document.body.append(Object.assign(document.createElement('template'), { id: 'reading-modules' }));
  Object.assign(document.documentElement.dataset, { pictureTypes: 'image/png', textBytesMax: '4096' });
  const entries = [{ state: null, url: address }];
  const enter = () => Object.assign(window.location, { href: new URL(entries.at(-1).url, window.location).href });
  const observers = new Set();
  let scrollMax = 5_000;
  Object.assign(window, {
    console: { ...console, info() {} },
    matchMedia: () => ({ addEventListener() {} }),
    requestAnimationFrame() {},
    scrollTo: ({ top }) => Object.assign(window, { scrollY: Math.min(top, scrollMax) }),
    ResizeObserver: class {
      constructor(listener) {
        this.observe = () => observers.add(listener);
        this.disconnect = () => observers.delete(listener);
      }
    },
    history: {
      get state() {
        return entries.at(-1).state;
      },
      pushState: (state, _, url) => entries.push({ state, url }) && enter(),
      replaceState: (state, _, url = entries.at(-1).url) => entries.splice(-1, 1, { state, url }) && enter(),
      back: () => entries.pop() && enter() && tab.fire('popstate', { state: entries.at(-1).state }),
    },
  });
  enter();
  async function run() {
    for (let round = 0; round < 5; round++) {
      await settle();
      for (const request of browser.requests.splice(0)) {
        await request.answer(answers[request.url.pathname.split('/').at(-1)] ?? {});
      }
    }
  }
  for (const module of [
    'shell/reading.js',
    'features/upcoming/view.js',
    'features/scheduled/view.js',
    'features/tags/views.js',
  ]) {
    await tab.load(module);
  }
  const router = await tab.load('shell/router.js');
  router.show(new URL(window.location));
  await run();
  return {
    ...member,
    window,
    run,
    tell: (await tab.load('base/events.js')).tell,
    title: () => document.querySelector('main h1').textContent,
    input: () => document.querySelector('main input'),
    go: to => run(router.go(to)),
    back: () => run(window.history.back()),
    setHeight(height) {
      scrollMax = height;
      for (const listener of [...observers]) {
        listener();
      }
    },
  };
}

test('a link and Back leave a view with unsaved input only after a question', async () => {
  for (const leave of [page => page.go('/upcoming'), page => page.back()]) {
    const page = await openPage('/upcoming');
    await page.go('/tags');
    await page.type(page.input(), 'rowing');
    await leave(page);
    await page.answer('');
    assert.deepEqual([page.window.location.pathname, page.input().value], ['/tags', 'rowing']);
    await leave(page);
    await page.answer('yes');
    await page.run();
    assert.deepEqual([page.window.location.pathname, page.title()], ['/upcoming', 'Upcoming']);
  }
});

test('a view is drawn again only when its input is saved', async () => {
  const page = await openPage('/tags');
  const input = page.input();
  await page.type(input, 'rowing');
  await page.run(page.tell('redraw'));
  assert.deepEqual([input.isConnected, page.isAsked()], [true, false]);
  await page.fire(input.closest('form'), 'submit');
  await page.run();
  assert.deepEqual([input.isConnected, page.isAsked(), page.title()], [false, false, 'Followed hashtags']);
});

test('Back returns to the position in a list that is created again', async () => {
  for (const [address, whileAway] of [
    ['/upcoming', () => {}],
    ['/scheduled', () => {}],
    ['/tags', page => page.tell('outdated')],
  ]) {
    const page = await openPage(address);
    page.window.scrollY = 1_800;
    await page.go(address === '/tags' ? '/upcoming' : '/tags');
    assert.equal(page.window.scrollY, 0);
    whileAway(page);
    await page.back();
    assert.equal(page.window.scrollY, 1_800, address);
  }
});

test('Back follows a list that is still loading, until the reader scrolls', async () => {
  for (const [scrolledTo, expected] of [
    [600, 1_800],
    [200, 200],
  ]) {
    const page = await openPage('/upcoming');
    page.window.scrollY = 1_800;
    await page.go('/tags');
    page.setHeight(0);
    await page.back();
    page.setHeight(600);
    page.window.scrollY = scrolledTo;
    page.setHeight(5_000);
    assert.equal(page.window.scrollY, expected);
  }
});

const sourcesIn = folder =>
  readdirSync(new URL(folder, PAGE), { withFileTypes: true }).flatMap(entry =>
    entry.isDirectory()
      ? sourcesIn(`${folder}${entry.name}/`)
      : /\.(js|html)$/.test(entry.name)
        ? folder + entry.name
        : [],
  );

test('no dialog and no view can bypass the question', () => {
  const sources = sourcesIn('').map(name => [name, readFileSync(new URL(name, PAGE), 'utf8')]);
  const using = pattern => sources.flatMap(([name, source]) => (pattern.test(source) ? name : [])).sort();
  assert.deepEqual(
    using(/showModal|\(\s*'dialog',|Element\('dialog'|<dialog/),
    ['widgets/dialog.js'],
    'use openDialog',
  );
  assert.deepEqual(using(/onclick: \(\) => \w*dialog\.close\(\)/i), [], 'use cancelButton or dismiss');
  assert.deepEqual(using(/pushState|\bmain\.replaceChildren/), ['shell/router.js'], 'use go');
  assert.deepEqual(using(/contenteditable|attachShadow/i), [], 'shell/unsaved.js sees only ordinary fields');
  assert.deepEqual(
    using(/beforeunload/),
    ['drafts/attachments.js', 'widgets/action.js', 'widgets/unsaved.js'],
    'use guard for input. The others protect a running upload, and a running write',
  );
});

test('a phone’s top bar links to Upcoming while that has entries', async () => {
  const page = await openPage('/tags');
  const link = page.window.document.querySelector('.bar > [href="/upcoming"]');
  assert.equal(link.hasAttribute('hidden'), true);
  page.window.localStorage.setItem('parley.hasUpcoming', 'true');
  await page.go('/scheduled');
  assert.equal(link.hasAttribute('hidden'), false);
});
