import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, settle } from '../browser.js';

const POST = { index: '7', author: 'weber', text: 'Tuesday' };
const FIRST = { posts: [POST], versions: ['7'] };

/** Opens a tab whose host lists these announcements. */
async function open(first) {
  const browser = new Browser();
  const page = { browser, ...(await browser.open().load('features/announcement/unread.js')) };
  page.learn = async list => {
    page.refreshAnnouncements();
    for (await settle(); browser.requests.length;) {
      const request = browser.requests.shift();
      await request.answer(request.url.pathname === '/v1/announcements' ? list : { standing: 'MEMBER' });
    }
  };
  await page.learn(first);
  return page;
}

test('a correction is unread although this browser remembers the first version', async () => {
  const { browser, markRead, learn, unreadAnnouncements } = await open(FIRST);
  markRead(POST);
  const request = browser.take();
  assert.deepEqual(request.body, { announcement: '7', announcementVersion: '7' });
  await request.answer({});
  await learn(FIRST);
  assert.equal(unreadAnnouncements().length, 0);

  await learn({ posts: [POST], versions: ['9'] });
  assert.equal(unreadAnnouncements().length, 1);
});

test('an announcement stays unread if the host refuses the receipt', async () => {
  const { browser, markRead, unreadAnnouncements } = await open(FIRST);
  const refused = assert.rejects(markRead(POST));
  await browser.take().answer({ error: 'no' }, 400);
  await refused;
  assert.equal(unreadAnnouncements().length, 1);
});

test('own announcements and those read on another device are not unread', async () => {
  const posts = [{ index: '9', author: 'ann' }, { ...POST, index: '8' }, POST];
  const { unreadAnnouncements } = await open({ posts, dismissed: ['8'] });
  assert.deepEqual(
    Array.from(unreadAnnouncements(), entry => entry.index),
    [POST.index],
  );
});
