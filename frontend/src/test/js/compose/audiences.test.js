import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { memberIn } from '../forms.js';

const PARENT = { index: '7', author: 'bob', text: 'Who comes?' };

/** Opens a tab at a host that has `posts` and `talks`. @param {object} [original] the page that is reloaded */
async function open(browser = new Browser(), original = undefined) {
  original?.tab.crash();
  const tab = browser.open(original?.tab);
  const { window } = tab;
  const { document } = window;
  Object.assign(document.documentElement.dataset, { pictureTypes: 'image/png', textBytesMax: '4096' });
  window.matchMedia = () => ({});
  window.history = { replaceState: (_state, _title, address) => Object.assign(page, { address }) };
  const member = memberIn(tab);
  const main = document.body.appendChild(document.createElement('main'));
  const page = {
    ...member,
    ...(await tab.load('features/compose/composer.js', 'features/message/talks.js', 'features/drafts/view.js')),
    ...(await tab.load('transport/session.js', 'base/events.js', 'drafts/outbox.js', 'store/posts.js')),
    browser,
    tab,
    document,
    posts: [PARENT],
    talks: [],
    asked: [],
    /** Answers all reads, and leaves the writes waiting. */
    async run() {
      for (let round = 0; round < 4; round++) {
        await browser.advance(1);
        for (const request of browser.requests.filter(request => request.method === 'GET')) {
          browser.requests.splice(browser.requests.indexOf(request), 1);
          page.asked.push(request.url.pathname);
          const users = request.url.searchParams.getAll('names').map(name => ({ name, hasPassword: true }));
          await request.answer({ users, posts: page.posts, talks: page.talks });
        }
      }
    },
    async show(creating) {
      await page.run();
      const view = await creating;
      main.replaceChildren(view.element ?? view);
      await page.run();
      return view;
    },
    writeTo: to => page.show(page.messagesView({ part: 'new', to, go: address => Object.assign(page, { address }) })),
    write: text => member.type(main.querySelector('[name=text]'), text),
    /** Returns the text and the recipients of the view's form. */
    form: () => [
      document.querySelector('[name=text]').value,
      ...[...document.querySelectorAll('[data-recipient]')].map(chip => chip.dataset.recipient),
    ],
    rows: () => [...main.querySelectorAll('[data-draft]')].map(row => row.textContent),
    act(action) {
      document.querySelector(`[data-action=${action}]`).click();
      return page.run();
    },
    async confirm() {
      await member.fire(document.querySelector('dialog form'), 'submit');
      await page.run();
    },
  };
  return page;
}

test('a first message stays with its recipient, also after a reload', async () => {
  const page = await open();
  await page.writeTo('cem');
  await page.write('For Cem only');
  await page.writeTo('bob');
  assert.deepEqual(page.form(), ['', 'bob']);
  await page.writeTo('');
  assert.deepEqual(page.form(), ['']);
  const reloaded = await open(page.browser, page);
  await reloaded.writeTo('cem');
  assert.deepEqual(reloaded.form(), ['For Cem only', 'cem']);
});

test('the draft and the address follow the recipients whom the writer enters', async () => {
  const page = await open();
  await page.writeTo('');
  await page.write('Hello, both');
  await page.type(page.document.querySelector('[name=to]'), 'cem, bob,');
  await page.run();
  assert.equal(page.address, '/messages/new?to=cem%2Cbob');
  const reloaded = await open(page.browser, page);
  await reloaded.writeTo('bob,cem');
  assert.deepEqual(reloaded.form(), ['Hello, both', 'bob', 'cem']);
  await reloaded.show(reloaded.draftsView());
  assert.match(reloaded.rows().join('|'), /^To [^|]*cem[^|]*bob[^|]*Hello, both[^|]*$/);
});

test('the draft that all new conversations shared in release 1.5 gets no recipients', async () => {
  const browser = new Browser();
  browser.stored['parley.private.ann draft new'] = JSON.stringify({ text: 'Old secret', id: '5-1', revision: 2 });
  const page = await open(browser);
  await page.writeTo('bob');
  assert.deepEqual(page.form(), ['', 'bob']);
  await page.writeTo('');
  assert.deepEqual(page.form(), ['Old secret']);
});

test('a first message leads to its conversation', async () => {
  const page = await open();
  await page.writeTo('bob');
  await page.write('Hello');
  await page.fire(page.document.querySelector('form'), 'submit');
  await page.run();
  assert.match(page.document.querySelector('[data-unsent]').textContent, /sending.*Hello/);
  await page.browser.take().answer({ kind: 'TEXT', author: 'ann', people: ['bob'], talk: '9', index: '9' });
  assert.equal(page.address, '/messages/9#write');
});

test('a reply continues as a reply, and can only be copied or discarded once its parent is gone', async () => {
  const page = await open();
  await page.show(page.composer({ answered: PARENT }));
  await page.write('@bob I do');
  await page.show(page.draftsView());
  await page.act('continue-draft');
  assert.equal(page.document.querySelector('dialog [data-answer="7"] [name=text]').value, '@bob I do');

  const later = await open(page.browser, page);
  later.posts = [];
  await later.show(later.draftsView());
  assert.match(later.rows()[0], /^Reply to bob.*@bob I do.*no longer available\.CopyDiscard$/);
  assert.equal(later.composer().elements.text.value, '');
  await later.act('discard-draft');
  await later.confirm();
  assert.deepEqual(later.rows(), []);
  assert.doesNotMatch(JSON.stringify([page.browser.stored, later.tab.window.sessionStorage]), /I do/);
});

test('a draft that is discarded in the list leaves the tab that has written it', async () => {
  const page = await open();
  await page.show(page.composer({ group: 'choir' }));
  await page.write('Sing louder');
  const other = await open(page.browser);
  await other.show(other.draftsView());
  await other.act('discard-draft');
  await other.confirm();
  assert.deepEqual([page.form(), other.rows()], [[''], []]);
});

test('the list has refused and waiting entries, and a refused one continues in its group', async () => {
  const page = await open();
  page.send({ text: 'Refused', group: 'choir' });
  await page.browser.take().answer({ error: 'Not now' }, 400);
  await page.show(page.draftsView());
  assert.match(page.rows()[0], /not posted.*choir.*Refused.*Not now/);
  await page.act('continue-draft');
  assert.equal(page.document.querySelector('dialog [data-composer=choir] [name=text]').value, 'Refused');
  page.sendMessage({ people: ['bob'] }, { text: 'Waiting' });
  await settle();
  assert.match(page.rows().join('|'), /^To [^|]*bob.*sending.*Waiting.*\|New post[^|]*Refused[^|]*$/);
});

for (const next of ['ann', 'bob']) {
  test(`after an expired session, only their author gets drafts back: ${next}`, async () => {
    const page = await open();
    for (const group of [undefined, 'choir']) {
      await page.show(page.composer({ group }));
      await page.write(group ? 'Secret' : 'Open');
    }
    page.expireSession();
    const later = await open(page.browser, page);
    later.setSession(next, 'fresh');
    await later.show(later.draftsView());
    assert.equal(later.rows().length, next === 'ann' ? 2 : 0);
    const stored = JSON.stringify([page.browser.stored, later.tab.window.sessionStorage]);
    assert.equal(stored.includes('Secret'), next === 'ann');
  });
}

test('an edit outlasts an expired session, as a text to copy', async () => {
  const page = await open();
  const { h, edit } = await page.tab.load('widgets/dom.js', 'features/compose/editor.js');
  const article = h('article', {}, h('div', { class: 'content' }));
  await page.show(article);
  edit(article, { author: 'ann', index: '3', text: 'Hi', group: 'choir' });
  await page.write('Secret');
  page.expireSession();
  page.setSession('ann', 'fresh');
  await page.show(page.draftsView());
  assert.match(page.rows().join(), /^Edit your post.*Secret.*CopyDiscard$/);
});

test('a sign-out that reaches no host still ends the session in this browser', async () => {
  const page = await open();
  (await page.tab.load('features/entrance/sign-out.js')).signOut();
  await page.browser.advance(9_000);
  assert.equal(page.me(), undefined);
  assert.doesNotMatch(JSON.stringify(page.browser.stored), /secret/);
});

test('a sign-out asks before it deletes a private draft', async () => {
  const page = await open();
  await page.writeTo('bob');
  await page.write('Secret');
  (await page.tab.load('features/entrance/sign-out.js')).signOut();
  assert.match(page.document.querySelector('dialog').textContent, /Signing out deletes them/);
  await page.confirm();
  await page.browser.take().answer({});
  assert.doesNotMatch(JSON.stringify([page.browser.stored, page.tab.window.sessionStorage]), /Secret/);
});

test('the list of conversations names a deleted partner, and asks for nothing once the session has ended', async () => {
  const page = await open();
  const lastMessage = { author: 'ann', people: ['dora'], text: 'Hi', pictures: [] };
  page.talks = [
    { id: '3', people: [], lastMessage },
    { id: '4', people: [] },
  ];
  await page.show(page.messagesView({}));
  const titles = [...page.document.querySelectorAll('.others')].map(title => title.textContent);
  assert.deepEqual(titles, ['dora (no longer here)', 'Nobody else is left']);
  page.asked = [];
  page.expireSession();
  page.tell('live', { inbox: {} });
  await page.run();
  assert.deepEqual(
    page.asked.filter(path => path.endsWith('/talks')),
    [],
  );
});
