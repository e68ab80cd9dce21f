import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser, HOSTS, settle } from '../browser.js';

const HAVE_ENOUGH_DATA = 4;

/** Opens a tab whose media elements behave as a browser's do. `draw` creates the box of a clip. */
async function open() {
  const browser = new Browser();
  const tab = browser.open();
  const { document } = tab.window;
  const create = document.createElement.bind(document);
  document.createElement = tag => (tag === 'video' ? asMedia(create(tag), document) : create(tag));
  await tab.load('widgets/player.js');
  const { pictureGrid } = await tab.load('widgets/pictures.js');
  const draw = name => pictureGrid({ pictures: [{ name, width: 16, height: 9, clip: { durationMs: 65_000 } }] });
  async function play(name) {
    const box = document.body.appendChild(draw(name));
    await settle();
    const video = box.querySelector('video');
    video.play();
    return { box, video };
  }
  return { browser, draw, play };
}

function asMedia(element, document) {
  const fire = (type, fields) => Object.assign(element, fields).dispatchEvent(new document.defaultView.Event(type));
  Object.defineProperty(element, 'src', {
    get: () => element.getAttribute('src'),
    set: src => Object.assign(element, { paused: true, readyState: 0, currentTime: 0 }).setAttribute('src', src),
  });
  return Object.assign(element, {
    fire,
    paused: true,
    readyState: 0,
    play: async () => fire('play', { paused: false }),
    pause: () => fire('pause', { paused: true }),
  });
}

test('after an error or a stall, playback resumes at the next host and the same position', async () => {
  const { browser, play } = await open();
  const { video } = await play('a');
  video.fire('error', { readyState: 2, currentTime: 31 });
  assert.deepEqual([video.src, video.paused], [`${HOSTS[1]}/media/a.mp4`, false]);
  await browser.advance(8_000);
  assert.deepEqual([video.src, video.paused], [`${HOSTS[2]}/media/a.mp4`, false]);
  video.fire('loadedmetadata', { readyState: HAVE_ENOUGH_DATA });
  await browser.advance(60_000);
  assert.deepEqual([video.src, video.currentTime], [`${HOSTS[2]}/media/a.mp4`, 31]);
});

test('a slow host that still sends data is kept', async () => {
  const { browser, play } = await open();
  const { video } = await play('a');
  for (let piece = 0; piece < 5; piece++) {
    await browser.advance(7_000);
    video.fire('progress');
  }
  assert.equal(video.src, `${HOSTS[0]}/media/a.mp4`);
});

test('if no host answers, the player says so, and tries again only on request', async () => {
  const { browser, play } = await open();
  const { box, video } = await play('a');
  await browser.advance(600_000);
  assert.match(box.textContent, /1:05.*can’t be played/);
  assert.equal(video.paused, true);
  box.querySelector('.problem button').click();
  assert.deepEqual([video.paused, box.querySelector('.problem').textContent], [false, '']);
});

test('one clip plays at a time', async () => {
  const { play } = await open();
  const [first, second] = [await play('a'), await play('b')];
  assert.deepEqual([first.video.paused, second.video.paused], [true, false]);
});

test('a redrawn post keeps its player, and a second copy gets its own', async () => {
  const { draw, play } = await open();
  const { box, video } = await play('a');
  const copy = draw('a');
  box.after(copy);
  await settle();
  assert.ok(box.contains(video));
  const again = draw('a');
  box.replaceWith(again);
  await settle();
  assert.ok(again.contains(video));
  assert.deepEqual(
    [box, copy, again].map(each => each.querySelectorAll('video').length),
    [1, 1, 1],
  );
});
