/**
 * Groups the posts of a timeline into rows, so that each post appears once and replies follow their parents. Pure.
 *
 * Each item of the timeline has a slot: its index, or that of its boost. A conversation's row takes the slot of its
 * newest post, so an unread post is never below the line where the reader left off. Example:
 *
 * 1. A page has the reply 90, and the host adds its parent 12. Slot 90 shows 12 and 90.
 * 2. An older page has the reply 40 to 12, and 12 itself. Pages change no row, so slot 40 shows 40, and slot 12 nothing.
 * 3. The reader answers 12 with 95. It joins the row in slot 90, where the reader is.
 * 4. The reply 99 to 90 arrives, and the reader asks for new posts. The whole row moves up to slot 99.
 */
import { placeOf } from '../../store/posts.js';
import { keepNewest } from '../../store/table.js';

/** @typedef {import('../../store/posts.js').Entry} Post */
/** @typedef {{posts: Post[], omitted: Set<Post>}} Row its posts are in reading order, and include the omitted ones */

const WHOLE_MAX = 6;
const PARENTS_MAX = 1_000;

/** Returns the index of the post to which an item is joined. A boost stands by itself. @param {Post} post */
export const parentOf = post => (!post.boost && Number(post.replyTo) > 0 ? String(post.replyTo) : undefined);

/** @param {Post} a @param {Post} b */
const byAge = (a, b) => Number(a.index) - Number(b.index);

/** Puts each post before its replies, and older replies first. @param {Post[]} posts */
function inReadingOrder(posts) {
  /** @type {Map<string | undefined, Post[]>} */
  const replies = new Map(posts.map(post => [post.index, []]));
  /** @type {Post[]} */
  const heads = [];
  for (const post of posts.toSorted(byAge)) {
    (replies.get(parentOf(post)) ?? heads).push(post);
  }
  /** @type {(post: Post) => Post[]} */
  const branch = post => [post, ...(replies.get(post.index) ?? []).flatMap(branch)];
  return heads.flatMap(branch);
}

/** Abridges a long conversation to its first post, its newest one, and that one's parent or predecessor. @param {Post[]} members */
function rowOf(members) {
  const posts = inReadingOrder(members);
  const replies = posts.slice(1).sort(byAge);
  const newest = replies.pop();
  const before = replies.find(post => post.index === newest?.replyTo) ?? replies.at(-1);
  return { posts, omitted: new Set(posts.length > WHOLE_MAX ? replies.filter(post => post !== before) : []) };
}

/** Splits posts into conversations. Replies to the same post belong together, even without it. @param {Post[]} posts */
function conversationsOf(posts) {
  /** @type {Map<string | undefined, Post[]>} */
  const byPost = new Map();
  for (const post of posts.toSorted(byAge)) {
    const parent = parentOf(post) ?? post.index;
    const members = byPost.get(parent) ?? [];
    members.push(post);
    byPost.set(parent, members).set(post.index, members);
  }
  return new Set(byPost.values());
}

export class Conversations {
  /** @type {Map<number, Row>} by slot */
  #rows = new Map();
  /** @type {Map<string | undefined, number>} the slot of each post in a row, by the post's index */
  #slots = new Map();
  /** @type {Map<string, Post>} posts that hosts have sent as parents, by index */
  #parents = new Map();
  /** @type {WeakMap<Post, 'own' | 'live' | 'removed'>} the items of pages have no entry */
  #kinds = new WeakMap();
  /** @type {Post[]} */
  #items = [];

  /** Returns the posts that a slot shows, and how many it omits after the first one. @param {number} slot */
  row(slot) {
    const { posts = [], omitted = new Set() } = this.#rows.get(slot) ?? {};
    return { posts: posts.filter(post => !omitted.has(post)), omitted: omitted.size };
  }

  /** Returns the posts of all rows. */
  posts() {
    return [...this.#rows.values()].flatMap(row => row.posts);
  }

  /** Returns whether a row has this post, perhaps among those that it omits. @param {string | undefined} index */
  has(index) {
    return this.#slots.has(index);
  }

  /** @param {Post} post */
  lacksParent(post) {
    const parent = parentOf(post);
    return parent !== undefined && !this.has(parent) && !this.#parents.has(parent);
  }

  /** Stores posts that later items may answer. @param {Post[]} posts */
  addParents(posts) {
    for (const post of posts) {
      keepNewest(this.#parents, post.index, post, PARENTS_MAX);
    }
  }

  /**
   * Notes how posts come to the timeline. An `own` reply joins its parent's row, and a `live` one moves that row.
   *
   * @param {Post[]} posts
   * @param {'own' | 'live'} kind
   */
  expect(posts, kind) {
    for (const post of posts) {
      this.#kinds.set(post, kind);
    }
  }

  /** Drops the rows of slots that are gone, and finds a row for each post without one. @param {Post[]} items all of them */
  update(items) {
    this.#items = items;
    const slots = new Set(items.map(placeOf));
    for (const slot of [...this.#rows.keys()].filter(slot => !slots.has(slot))) {
      this.#take(slot);
    }
    // Of a post and its boosts, the oldest one stays, as within a host's page.
    const unplaced = items.filter(item => !this.has(item.index) && this.#kinds.get(item) !== 'removed');
    const distinct = new Map(unplaced.sort((a, b) => placeOf(b) - placeOf(a)).map(item => [item.index, item]));
    for (const members of conversationsOf([...distinct.values()])) {
      this.#place(members);
    }
  }

  /** @param {Post[]} members oldest first */
  #place(members) {
    const parent = parentOf(members[0]);
    const parentSlot = this.#slots.get(parent);
    const slot = Math.max(...members.map(placeOf));
    const kind = this.#kinds.get(members[members.length - 1]);
    if (parentSlot === undefined) {
      const context = this.#parents.get(parent ?? '');
      this.#put(slot, rowOf(context ? [context, ...members] : members));
    } else if (kind === 'own') {
      const { posts, omitted } = this.#take(parentSlot);
      this.#put(parentSlot, { posts: inReadingOrder([...posts, ...members]), omitted });
    } else {
      this.#put(slot, rowOf(kind === 'live' ? [...this.#take(parentSlot).posts, ...members] : members));
    }
  }

  /**
   * Removes posts and boosts. The rest of a row keeps its slot. Returns a test for the items that the timeline can drop.
   *
   * @param {(post: Post) => boolean} isGone
   * @returns {(item: Post) => boolean}
   */
  remove(isGone) {
    for (const item of this.#items.filter(isGone)) {
      this.#kinds.set(item, 'removed');
    }
    for (const parent of [...this.#parents.values()].filter(isGone)) {
      this.#parents.delete(parent.index);
    }
    for (const [slot] of [...this.#rows].filter(([, row]) => row.posts.some(isGone))) {
      const row = this.#take(slot);
      const posts = row.posts.filter(post => !isGone(post));
      if (posts.length) {
        this.#put(slot, { posts, omitted: new Set(posts.slice(1).filter(post => row.omitted.has(post))) });
      }
    }
    return item => this.#kinds.get(item) === 'removed' && !this.#rows.has(placeOf(item));
  }

  /** @param {number} slot @param {Row} row */
  #put(slot, row) {
    this.#rows.set(slot, row);
    for (const post of row.posts) {
      this.#slots.set(post.index, slot);
    }
  }

  /** @param {number} slot one with a row */
  #take(slot) {
    const row = /** @type {Row} */ (this.#rows.get(slot));
    this.#rows.delete(slot);
    for (const post of row.posts) {
      this.#slots.delete(post.index);
    }
    return row;
  }
}
