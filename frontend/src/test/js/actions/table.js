/**
 * Plays each form and action of an area against a double tap, a reload, no network, and a change from another tab.
 * It fails if the area's sources have a write or a form that no row reaches. Uploads have tests of their own.
 */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { HOST } from './host.js';
import { Page } from './page.js';
import { sitesIn } from './sites.js';

/**
 * @typedef {object} Row
 * @property {string} at the address of the view
 * @property {unknown[]} steps see `Page.perform`. The last one is the tap that writes
 * @property {string[]} sends every write of that tap. So a form sends no other field, and an action has its condition
 * @property {object} [host] answers besides those of `host.js`
 * @property {object} [meanwhile] what another tab changes before the last tap
 * @property {(page: Page) => void} [prepare] runs before the page starts
 * @property {RegExp} [refusal] what the page says if the host refuses, unless that is the usual sentence
 * @property {boolean} [isEdit] whether the form shows saved values, so that it sends nothing without input
 * @property {boolean} [isDisposable] whether the input is not worth a question, such as a password or one choice
 * @property {boolean} [isQueued] whether the browser stores the write, and sends it by itself
 */

const PATIENCE_SECONDS = 60;

/** Opens a row's view, and performs all steps before the last. Then another tab writes. @param {Row} row */
async function begin({ at, host, prepare, steps, meanwhile }) {
  const page = new Page({ ...HOST, ...host });
  prepare?.(page);
  await page.open(at);
  for (const step of steps.slice(0, -1)) {
    await page.perform(step);
    await page.wait(600);
  }
  await page.changeElsewhere(meanwhile);
  const last = steps.at(-1);
  const control = page.find(last);
  const wasChecked = control?.checked;
  const isReady = () => page.find(last) === control && control.checked === wasChecked;
  return Object.assign(page, { finish: () => page.perform(last), isReady });
}

/** @param {Page} page */
const hasDraft = page => [...page.input.values()].some(([text]) => text.length > 3 && page.stored().includes(text));

/** @param {Page} page */
function assertInputKept(page) {
  for (const [field, value] of page.input) {
    assert.deepEqual([field.isConnected, field.value, field.checked], [true, ...value], `${field.name} is lost`);
  }
}

/** Each gets a page that waits for the last tap. @type {Record<string, (page: Page, row: Row) => Promise<void>>} */
const TRIALS = {
  async 'no network'(page, row) {
    const words = row.isQueued ? /No connection/ : /Can’t reach Parley/;
    page.host = 'is unreachable';
    await page.finish();
    for (let seconds = 0; seconds < PATIENCE_SECONDS && !words.test(page.text()); seconds += 4) {
      await page.wait(4_000);
    }
    assert.match(page.text(), words);
    page.host = 'answers';
    await page.tab.fire('online');
    await page.wait(1_000);
    assert.deepEqual(page.writes, row.isQueued ? row.sends : []);
    if (!row.isQueued) {
      assertInputKept(page);
    }
  },

  async 'a reload, and a second tap at a slow host that refuses'(page, row) {
    if (page.input.size && !row.isDisposable) {
      assert.ok(page.warns() || hasDraft(page), 'a reload loses the input');
    }
    const control = page.find(row.steps.at(-1));
    const before = page.stored();
    page.host = 'holds writes';
    await page.finish();
    await page.wait(600);
    if (row.isQueued) {
      return assert.notEqual(page.stored(), before, 'a reload loses the write');
    }
    assert.ok(page.warns(), 'a reload loses the write');
    assert.match(page.text(), /Saving…/);
    if (control.matches('button') && control.isConnected) {
      await page.tap(control);
      await page.wait(0);
    }
    await page.refuseHeld();
    await page.wait(1_000);
    assert.deepEqual(page.writes, row.sends.slice(0, 1));
    assert.match(page.text(), row.refusal ?? /changed in the meantime|Decided already/);
  },

  async 'a double tap at a quick host'(page, row) {
    await page.finish();
    await page.wait(200);
    if (page.find(row.steps.at(-1))) {
      await page.finish();
    }
    await page.wait(1_000);
    assert.deepEqual(page.writes, row.sends);
  },
};

/** Returns the places in the sources that the row has reached. @param {Row} row */
async function play(row) {
  let page;
  for (const [name, trial] of Object.entries(TRIALS)) {
    // After a failure, the member tries again in the same form, unless that has closed.
    // A batch drops the member whose state has changed.
    page = page?.isReady() && !row.isQueued && !page.text().match(/Couldn’t change/) ? page : await begin(row);
    page.writes.length = 0;
    await trial(page, row).catch(error => assert.fail(`With ${name}: ${error.stack}\n${page.text()}`));
  }
  if (row.isEdit) {
    const untouched = await begin({ ...row, steps: row.steps.filter(step => typeof step !== 'object') });
    await untouched.finish();
    await untouched.wait(1_000);
    assert.deepEqual(untouched.writes, [], 'without input, the form sends nothing');
  }
  return page.places;
}

/**
 * @param {string} area see `sites.js`
 * @param {[string, Omit<Row, 'sends'>, ...string[]][]} rows each with its name, and with what it sends
 * @param {[string, RegExp, string][]} [exemptions] the file, the code, and why no row reaches it
 */
export function enumerate(area, rows, exemptions = []) {
  const reached = new Set();
  for (const [name, row, ...sends] of rows) {
    if (process.env.ONLY && !name.match(process.env.ONLY)) continue;
    test(name, async () => {
      for (const place of await play({ ...row, sends })) {
        reached.add(place);
      }
    });
  }
  test(`each write and each form of the area "${area}" has a row, or a reason to have none`, () => {
    const missed = sitesIn(area).filter(({ place }) => !reached.has(place));
    const covers = ([file, pattern], { place, code }) => place.startsWith(file) && pattern.test(code);
    const forgotten = missed.filter(site => !exemptions.some(exemption => covers(exemption, site)));
    assert.deepEqual(
      forgotten.map(({ place, code }) => `${place} ${code.slice(0, 80)}`),
      [],
    );
    assert.deepEqual(
      exemptions.filter(exemption => !missed.some(site => covers(exemption, site))),
      [],
      'These exemptions are needless.',
    );
  });
}
