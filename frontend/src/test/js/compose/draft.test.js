import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';
import { memberIn } from '../forms.js';

const LONG = 'Dear all, the camp begins on Friday at four, and ends on Sunday after lunch.';
const OTHER = 'Training is cancelled today.';

const PLACES = {
  'a group': ({ composer }) => composer({ group: 'choir' }),
  Home: ({ composer }) => composer(),
  'a reply': ({ composer }) => composer({ answered: { index: '7', author: 'ann' } }),
  'a conversation': ({ messageForm }) => messageForm({ audience: () => ({ talk: '3', people: ['ben'] }) }),
};

/** Opens a tab with a form for a place. @param {object} [original] the page that is reloaded or duplicated */
async function open(browser, place, original) {
  const tab = browser.open(original?.tab);
  const { document } = tab.window;
  Object.assign(document.documentElement.dataset, { pictureTypes: 'image/png', textBytesMax: '4096' });
  tab.window.matchMedia = () => ({});
  const member = memberIn(tab);
  const form = place({
    ...(await tab.load('features/compose/composer.js')),
    ...(await tab.load('features/message/form.js')),
  });
  document.body.append(form);
  return {
    ...member,
    tab,
    form,
    text: () => form.elements.text.value,
    async write(text) {
      await member.type(form.elements.text, text);
      await browser.advance(1);
    },
    async send() {
      await member.fire(form, 'submit');
      await browser.advance(1);
    },
    reload() {
      tab.crash();
      return open(browser, place, this);
    },
  };
}

const choseEverybody = browser => Object.assign(browser.stored, { 'parley.private.ann posts-to-everybody': 'true' });

for (const [name, place] of Object.entries(PLACES)) {
  function scenario(title, play) {
    test(`${name}: ${title}`, () => {
      const browser = new Browser();
      choseEverybody(browser);
      return play(original => open(browser, place, original), browser);
    });
  }

  scenario('a text survives another one that a second tab sends', async openTab => {
    const [first, earlier] = [await openTab(), await openTab()];
    await first.write(LONG);
    for (const second of [earlier, await openTab(), await openTab(first)]) {
      await second.write(OTHER);
      await second.send();
      assert.deepEqual([first.text(), second.text()], [LONG, '']);
    }
    assert.equal(await first.warns(), false);
    assert.equal((await first.reload()).text(), LONG);
    assert.equal((await openTab()).text(), LONG);
  });

  scenario('a sent draft leaves every tab that shows it', async openTab => {
    for (const sender of [0, 1]) {
      const first = await openTab();
      await first.write('Dear');
      const tabs = [first, await openTab()];
      await first.write(LONG);
      assert.equal(tabs[1].text(), LONG);
      await tabs[sender].send();
      assert.deepEqual([tabs[0].text(), tabs[1].text(), (await first.reload()).text()], ['', '', '']);
    }
  });
}

const inGroup = PLACES['a group'];

test('two tabs each get their own text back, and a new tab gets both in turn', async () => {
  const browser = new Browser();
  const tabs = [await open(browser, inGroup), await open(browser, inGroup)];
  await tabs[0].write(LONG);
  await tabs[1].write(OTHER);
  const reloaded = [await tabs[0].reload(), await tabs[1].reload()];
  assert.deepEqual([reloaded[0].text(), reloaded[1].text()], [LONG, OTHER]);
  await Promise.all(reloaded.map(page => page.tab.close()));

  const later = await open(browser, inGroup);
  assert.equal(later.text(), OTHER);
  await later.write('');
  later.form.refresh();
  assert.equal(later.text(), LONG);
  await later.write('');
  assert.equal((await later.reload()).text(), '');
});

test('a tab that slept gets its text back, unless another tab has sent it', async () => {
  for (const [sent, expected] of [
    [OTHER, LONG],
    [LONG, ''],
    [`${LONG.replace('four', 'five')} Bring a torch.`, ''],
  ]) {
    const browser = new Browser();
    const first = await open(browser, inGroup);
    await first.write(LONG);
    first.tab.crash();
    const second = await open(browser, inGroup);
    await second.write(sent);
    await second.send();
    assert.equal((await first.reload()).text(), expected);
  }
});

test('what the first tab adds after a second one has taken its text stays', async () => {
  const browser = new Browser();
  const first = await open(browser, inGroup);
  await first.write(LONG);
  const second = await open(browser, inGroup);
  await second.write(`${LONG} Bye.`);
  await first.write(`${LONG} Bring a torch.`);
  await second.send();
  assert.equal((await first.reload()).text(), `${LONG} Bring a torch.`);
});

test('the drafts of releases 1.4 and 1.5 open, and leave all tabs when they are sent', async () => {
  for (const [place, key, stored] of [
    ['Home', 'draft.ann', LONG],
    ['Home', 'draft.ann', { text: LONG, warning: 'Camp', pictures: [], sensitive: false }],
    ['Home', 'private.ann group-draft', { text: LONG, pictures: [], group: 'choir' }],
    ['a reply', 'draft.ann 7', LONG],
    ['a group', 'private.ann group-draft.choir', { text: LONG, pictures: [], group: 'choir' }],
    ['a conversation', 'private.ann draft 3', { text: LONG }],
    ['Home', 'private.ann followers-draft', { text: LONG, followersOf: 'ann', id: '5-1', revision: 3 }],
    ['a reply', 'private.ann group-draft 7', { text: LONG, group: 'choir', id: '5-1', revision: 3 }],
    ['Home', 'private.ann spare-draft 5-1', { place: 'draft.ann', content: { text: LONG, id: '5-1', revision: 3 } }],
  ]) {
    const browser = new Browser();
    choseEverybody(browser);
    browser.stored[`parley.${key}`] = JSON.stringify(stored);
    const tabs = [await open(browser, PLACES[place]), await open(browser, PLACES[place])];
    assert.deepEqual([tabs[0].text(), tabs[0].form.elements.warning.value], [LONG, stored.warning ?? ''], key);
    await tabs[0].send();
    assert.equal(tabs[1].text(), '', key);
  }
});

test('a draft for a group keeps its audience beside a public one, and leaves with its writer', async () => {
  const browser = new Browser();
  choseEverybody(browser);
  const [first, second] = [await open(browser, PLACES.Home), await open(browser, PLACES.Home)];
  const audienceIn = page => page.form.querySelector('[data-audience]').dataset.audience;
  await first.type(first.form.elements.group, 'choir');
  await first.write(LONG);
  await second.write(OTHER);
  const keysWithText = () => Object.keys(browser.stored).filter(key => browser.stored[key].includes(LONG));
  assert.match(keysWithText().join(), /^parley\.private\.ann [^,]*$/);
  await second.send();

  const third = await open(browser, PLACES.Home);
  assert.deepEqual([third.text(), audienceIn(third)], [LONG, 'choir']);
  await third.send();
  assert.deepEqual([first.text(), audienceIn(first)], ['', 'choir']);

  await first.write(LONG);
  (await second.tab.load('transport/session.js')).setSession();
  await browser.advance(1);
  assert.deepEqual(keysWithText(), []);
  assert.deepEqual(Object.keys(first.tab.window.sessionStorage), []);
});

test('a tab that follows a sent draft does not cancel the conversion of its clip', async () => {
  const browser = new Browser();
  const pictures = [{ id: '7', name: 'abc', clip: { state: 'CONVERTING' }, time: browser.clock.now }];
  browser.stored['parley.private.ann group-draft.choir'] = JSON.stringify({ text: LONG, pictures, group: 'choir' });
  const tabs = [await open(browser, inGroup), await open(browser, inGroup)];
  await settle();
  await browser.advance(2_000);
  assert.equal(browser.requests.filter(({ url }) => url.pathname.endsWith('/pictures/7')).length, 2);
  await tabs[0].send();
  assert.deepEqual([tabs[1].text(), tabs[1].form.querySelectorAll('.attachments li').length], ['', 0]);
  assert.deepEqual(
    browser.requests.filter(request => request.method === 'DELETE'),
    [],
  );
});

test('a reload gets a question if the browser refuses to store the draft', async () => {
  const page = await open(new Browser(), inGroup);
  page.tab.window.localStorage = undefined;
  await page.write(LONG);
  assert.equal(await page.warns(), true);
});

test('the audience that release 1.5 has kept for the next post stays chosen', async () => {
  const browser = new Browser();
  browser.stored['parley.private.ann group-draft'] = '{"group":"choir"}';
  const { form } = await open(browser, PLACES.Home);
  assert.equal(form.querySelector('[data-audience]').dataset.audience, 'choir');
});

test('the browser keeps 200 drafts, and drops those of other members first', async () => {
  const browser = new Browser();
  for (let id = 0; id < 200; id++) {
    const key = `parley.drafts.${id === 50 ? 'bob' : 'ann'} ${id}`;
    browser.stored[key] = JSON.stringify({ id, revision: 1, time: id, place: `reply ${id}`, text: 'old' });
  }
  const has = key => `parley.drafts.${key}` in browser.stored;
  await (await open(browser, inGroup)).write(LONG);
  assert.deepEqual([has('bob 50'), has('ann 0')], [false, true]);
  await (await open(browser, PLACES.Home)).write(OTHER);
  assert.deepEqual([has('ann 0'), has('ann 1')], [false, true]);
});
