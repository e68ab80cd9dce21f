import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const { isWeak } = await new Browser().open().load('features/entrance/strength.js');
const NAMES = ['jm', 'Jürgen Müller', undefined];

test('common words, names, sequences, repetitions and dates are weak passwords', () => {
  const weak = `password P@ssw0rd2026! Passwort1 Contraseña Fußball99 şifre123 12345678 87654321 qwertzuiop 1q2w3e4r
    aaaaaaaa xkcdxkcd jurgenmuller Müller1984 24.12.1984 ١٢٣٤٥٦٧٨`;
  for (const password of weak.split(/\s+/)) {
    assert.equal(isWeak(password, NAMES), true, password);
  }
});

test('phrases and random passwords need no digits or symbols, and may contain a common word', () => {
  for (const password of ['a good password', 'correct horse', 'vkqzmwhx', 'Müller backt Brot', 'قمر باب تفاحة']) {
    assert.equal(isWeak(password, NAMES), false, password);
  }
});

test('a call that is refused while the reader signs out reports no expired session', async () => {
  const browser = new Browser();
  const tab = browser.open();
  tab.window.document.documentElement.dataset.pictureTypes = 'image/png';
  const { signOut } = await tab.load('features/entrance/sign-out.js');
  const { call } = await tab.load('transport/call.js');
  const { hear, me } = await tab.load('transport/session.js', 'base/events.js');
  const events = [];
  hear({ unproven: () => events.push('unproven'), session: () => events.push('session') });

  signOut();
  const deletion = browser.take();
  const refused = assert.rejects(call('GET', '/v1/groups'), { status: 401 });
  await browser.take().answer({}, 401);
  await deletion.answer({});
  await refused;

  assert.deepEqual(events, ['session']);
  assert.equal(me(), undefined);
});

for (const [community, takesPasswords, offered] of [
  [{ joiners: 'EVERYBODY' }, false, true],
  [{ joiners: 'EVERYBODY', readers: 'MEMBERS' }, false, false],
  [{ joiners: 'APPROVED' }, true, true],
  [{ joiners: 'APPROVED' }, false, false],
  [{ joiners: 'INVITED' }, true, false],
  [{ joiners: 'INVITED', signOnProvider: 'id.test' }, true, true],
]) {
  test(`sign-up is offered: ${offered}, for ${JSON.stringify({ ...community, takesPasswords })}`, async () => {
    const browser = new Browser();
    delete browser.stored['parley.session'];
    const tab = browser.open();
    tab.window.document.documentElement.dataset.takesPasswords = String(takesPasswords);
    const { communityKnown, maySignUp } = await tab.load('store/community.js');
    communityKnown();
    await browser.take().answer(community);
    assert.equal(maySignUp(), offered);
  });
}
