import assert from 'node:assert/strict';
import { test } from 'node:test';
import { everyone, hashtag, IdleTab } from './idle-tab.js';

for (const options of [{ isBusy: false }, { isBusy: true }, { hasStream: false }]) {
  test(`the first vote appears within 30 s, and further ones within 2 s: ${JSON.stringify(options)}`, async () => {
    const page = await IdleTab.open(everyone, options);
    for (let phase = 0; phase < 30; phase += 3) {
      await page.run(120 + phase);
      for (const seconds of [30, 2, 2]) {
        page.vote();
        await page.run(seconds);
        assert.match(page.text, new RegExp(` ${page.poll.voterCount} (person has|people have) voted`));
      }
    }
  });
}

for (const [list, view] of Object.entries({ 'a polling list': everyone, 'a list without polling': hashtag })) {
  for (const options of [{ isBusy: false }, { isBusy: true }, { hasStream: false }]) {
    test(`a deletion leaves ${list} within 30 s, in each second of a round: ${JSON.stringify(options)}`, async () => {
      const posts = Array.from({ length: 29 }, (_, at) => ({ index: String(99 - at), author: 'bob', text: `<${at}>` }));
      const page = await IdleTab.open(view, { ...options, posts });
      // Each step is one second longer than a round, and than a skipped one after it.
      while (posts.length) {
        assert.ok(page.text.includes(posts[0].text));
        const { text } = posts.shift();
        page.cursor++;
        await page.run(30);
        assert.ok(!page.text.includes(text), text);
        await page.run(options.isBusy === false ? 14 : 0);
      }
    });
  }
}
