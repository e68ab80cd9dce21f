import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const FIRST_PAUSE_MS = 100;
const CODE = { name: 'ann', ticket: 'ticket', code: '123456' };

/** Calls SignIn. `message` resolves with the error's text. */
async function request(credentials) {
  const browser = new Browser();
  const tab = browser.open();
  tab.window.navigator.userAgent = 'Firefox';
  const events = [];
  (await tab.load('base/events.js')).hear({ unproven: event => events.push(event.type) });
  const { requestToken } = await tab.load('features/entrance/credentials.js');
  const message = requestToken(credentials).catch(error => error.message);
  await settle();
  return { browser, events, message };
}

for (const [reason, credentials] of Object.entries({
  CODE_ALREADY_USED: CODE,
  WRONG_CODE: { ...CODE, code: 'a recovery code' },
  PASSKEY_REFUSED: { passkey: '{}' },
})) {
  test(`after a failover, ${reason} blames the connection`, async () => {
    const { browser, message } = await request(credentials);
    await browser.take().fail();
    await browser.advance(FIRST_PAUSE_MS);
    await browser.take().answer({ reason }, 400);
    assert.match(await message, /^The connection was interrupted/);
  });
}

for (const [seconds, wait] of [
  [7, 'in 1 minute'],
  [960, 'in 16 minutes'],
  [61_440, 'in 18 hours'],
]) {
  test(`a limit of ${seconds} s is shown as "${wait}", and not tried at other hosts`, async () => {
    const { browser, message } = await request(CODE);
    await browser.take().answer({ reason: 'TOO_MANY_WRONG_CODES', metadata: { seconds: String(seconds) } }, 429);
    assert.match(await message, new RegExp(`Try again ${wait}\\.`));
  });
}

for (const reason of ['SECOND_FACTOR_REQUIRED', 'SIGN_IN_EXPIRED', 'PASSKEY_NEEDS_PASSWORD']) {
  test(`${reason} does not end the session`, async () => {
    const { browser, events, message } = await request(CODE);
    await browser.take().answer({ reason }, 401);
    await message;
    assert.deepEqual(events, []);
  });
}

test('a device is stored in English, and shown in the reader’s language, also if it was stored in another', async () => {
  const tab = new Browser().open();
  tab.window.navigator.userAgent = 'Linux; Android Chrome Safari';
  tab.window.document.documentElement.lang = 'de';
  tab.window.parleyCatalogue = { '{browser} on {system}': '{browser} auf {system}' };
  const { device, deviceName } = await tab.load('features/entrance/credentials.js');
  assert.equal(device(), 'Chrome on Android');
  for (const stored of [device(), '\u200F\u2068Chrome\u2069 على \u2068Android\u2069', 'Chrome (Android)']) {
    assert.equal(deviceName(stored), 'Chrome auf Android');
  }
  assert.deepEqual(['متصفح', 'Tusky on Android', ''].map(deviceName), ['Browser', 'Tusky on Android', '']);
});
