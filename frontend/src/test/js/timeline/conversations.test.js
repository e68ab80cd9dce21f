import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Browser } from '../browser.js';

const { Conversations } = await new Browser().open().load('features/post/conversations.js');

const post = (index, replyTo = 0) => ({ index: String(index), replyTo: String(replyTo) });
const boost = (index, boosted) => ({ ...boosted, boost: { index: String(index) } });
const slotOf = item => Number(item.boost?.index ?? item.index);

/** A timeline whose `rows` are the texts "slot: posts", newest first. */
function open() {
  const conversations = new Conversations();
  let items = [];
  function keep(kept) {
    items = kept.toSorted((a, b) => slotOf(b) - slotOf(a));
    conversations.update(items);
  }
  function describe(slot) {
    const { posts, omitted } = conversations.row(slot);
    const [first, ...rest] = posts.map(each => each.index);
    return first ? [[`${slot}:`, first, ...(omitted ? [`(${omitted})`] : []), ...rest].join(' ')] : [];
  }
  return {
    page(posts, parents = []) {
      conversations.addParents(parents);
      keep([...items, ...posts]);
    },
    add(kind, item) {
      conversations.expect([item], kind);
      keep([...items, item]);
    },
    remove(slot) {
      const canGo = conversations.remove(item => slotOf(item) === slot || Number(item.index) === slot);
      keep(items.filter(item => !canGo(item)));
    },
    dropBelow: slot => keep(items.filter(item => slotOf(item) >= slot)),
    rows: () => items.map(slotOf).flatMap(describe),
  };
}

test('a conversation is in reading order, at the place of its newest post', () => {
  const { page, rows } = open();
  page([post(7), post(6, 2), post(5), post(4, 1), post(2, 1), post(1)]);
  assert.deepEqual(rows(), ['7: 7', '6: 1 2 6 4', '5: 5']);
});

test('an older page changes no row, and repeats no parent', () => {
  const { page, rows } = open();
  page([post(90, 12)], [post(12)]);
  page([post(41, 12), post(40, 12), post(13), post(12)]);
  assert.deepEqual(rows(), ['90: 12 90', '41: 40 41', '13: 13']);
});

test('a long conversation shows its first post, its newest one and the parent of that', () => {
  const { page, rows } = open();
  page([post(1), ...[2, 3, 4, 5, 6].map(index => post(index, 1)), post(7, 3)]);
  page([post(11), ...[12, 13, 14, 15, 16, 17].map(index => post(index, 11))]);
  assert.deepEqual(rows(), ['17: 11 (4) 16 17', '7: 1 (4) 3 7']);
});

test('an own reply joins its parent in place, and a live one moves the conversation up', () => {
  const { page, add, rows } = open();
  page([post(3), post(2, 1), post(1)]);
  add('own', post(4, 1));
  assert.deepEqual(rows(), ['3: 3', '2: 1 2 4']);
  add('live', post(5, 2));
  assert.deepEqual(rows(), ['5: 1 2 5 4', '3: 3']);
});

test('a boosted post appears once, whichever page or event brings it again', () => {
  const { page, add, rows } = open();
  page([boost(50, post(1)), post(40)]);
  page([boost(30, post(1)), post(1)]);
  add('live', boost(60, post(40)));
  page([boost(80, post(70)), post(70)]);
  assert.deepEqual(rows(), ['70: 70', '50: 1', '40: 40']);
});

test('a post returns to its own place when its boost is undone', () => {
  const { page, remove, rows } = open();
  page([boost(50, post(1)), post(40)]);
  page([post(1)]);
  remove(50);
  assert.deepEqual(rows(), ['40: 40', '1: 1']);
});

test('a conversation keeps its place when a post is deleted, and a deleted parent never returns', () => {
  const { page, add, remove, rows } = open();
  page([post(5, 2), post(4), post(3, 2)], [post(2)]);
  remove(5);
  assert.deepEqual(rows(), ['5: 2 3', '4: 4']);
  remove(2);
  add('live', post(6, 2));
  assert.deepEqual(rows(), ['6: 6', '5: 3', '4: 4']);
});

test('a reply gets its own row when the feed drops that of its parent', () => {
  const { page, add, dropBelow, rows } = open();
  page([post(2), post(1)]);
  add('own', post(3, 1));
  dropBelow(2);
  assert.deepEqual(rows(), ['3: 3', '2: 2']);
});
