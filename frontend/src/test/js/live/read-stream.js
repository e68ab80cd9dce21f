/**
 * Plays a host's stream to the page, for AwkwardEventsTest. Each line of the file in the argument has one piece of the
 * stream in Base64. For each piece, one line of JSON tells what the page has made of it.
 */
import { readFileSync } from 'node:fs';
import { Browser, settle } from '../browser.js';
import { OpenHome } from './open-home.js';

/** Finds the data of events as a client does that splits at every Unicode line break. @param {Buffer} piece */
const dataByLines = piece => [...String(piece).matchAll(/^data: ?(.*)$/gm)].map(([, data]) => data);

const parsed = [];
const plain = new Browser();
(await plain.open().load('transport/stream.js')).watch(
  '/events',
  {},
  { event: ({ data }) => parsed.push(JSON.stringify(data)) },
);
await settle();
const stream = plain.take();

const home = await OpenHome.open();
const { MessageLog, forgetPost } = await home.tab.load('features/message/log.js', 'store/posts.js');
(await home.tab.load('base/events.js')).hear({ message: ({ detail }) => new MessageLog().add([detail]) });

for (const line of readFileSync(process.argv[2], 'ascii').trim().split('\n')) {
  const piece = Buffer.from(line, 'base64');
  // A network splits a stream anywhere, also inside a character.
  const parts = [piece.subarray(0, piece.length >> 1), piece.subarray(piece.length >> 1)];
  for (const part of parts) {
    await stream.emit(part);
  }
  await home.receive(...parts);
  const result = {
    parsed: parsed.splice(0),
    parsedByLines: dataByLines(piece),
    newestText: home.texts[0],
    errors: home.errors.splice(0).map(error => error.stack),
    connections: home.streams.length,
  };
  console.log(JSON.stringify(result));
  for (const article of home.view.feed.element.querySelectorAll('[data-author=bob]')) {
    forgetPost(article.dataset.post); // keeps the list short
  }
}
