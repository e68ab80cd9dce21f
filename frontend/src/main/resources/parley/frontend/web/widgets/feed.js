/**
 * Shows lists of any length. Only items near the screen are in the page, and nothing moves the text that is being read.
 *
 * A list consists of parts, from top to bottom. A block has items. When it is far from the screen, it leaves only its
 * height in the page. A gap stands for items that are not loaded, between the indexes `after` and `before` (0: no
 * limit). It is loaded when it comes near, from the end that is closer to the screen. So a list can begin anywhere, and
 * skip what nobody reads. Example:
 *
 * 1. A reader returns to post 500. The list has a gap, a block with posts 530 to 471, and another gap below.
 * 2. The reader scrolls up. The upper gap loads posts 531 to 560.
 * 3. Posts 900 and 901 arrive, and go above the gap. It now stands for posts 561 to 899.
 */
import { follow } from '../base/follow.js';
import { moment } from '../base/text.js';
import { t } from '../i18n/translate.js';
import { placeOf } from '../store/posts.js';
import { call, query } from '../transport/call.js';
import { h, say } from './dom.js';
import { withPlaceholder } from './placeholder.js';

const NEAR_PX = 1_500;
const TOP_PX = 8;
const BLOCK = 30;
const KEPT_WAITING = 300;
const KEPT_BLOCKS = 100;
const TRICKLE = 3;
const TRICKLE_MS = 10_000;
const IN_USE = '[data-edit], [data-playing]';

/** Changes the page, and keeps the first of these elements that is still there at its place on the screen. */
export function steadily(elements, change) {
  const seen = elements.map(element => [element, element.getBoundingClientRect().top]);
  change();
  const anchor = seen.find(([element]) => element.isConnected);
  if (anchor) {
    scrollBy({ top: anchor[0].getBoundingClientRect().top - anchor[1], behavior: 'instant' });
  }
}

/** Changes a post, and keeps the one with the focus at its place on the screen, or else the first whole one. */
export function keepingPlace(change) {
  const shown = [...document.querySelectorAll('main article')];
  const topOf = article => article.getBoundingClientRect().top;
  const seen = shown.filter(article => topOf(article) >= 0 && topOf(article) < innerHeight);
  const tall = shown.findLast(article => topOf(article) < 0); // it may fill the screen
  steadily([seen.find(article => article.contains(document.activeElement)), seen[0], tall].filter(Boolean), change);
}

export class Feed {
  #parts = [];
  #known = new Set();
  #waiting = [];
  #count = 0;
  #since = 0; // all waiting posts have higher indexes
  #skipped = false; // too many posts wait, so only their number is kept
  #arrivals = [];
  #line = 0;
  #list;
  #button = h('button', { 'data-new-posts': '0', hidden: true, onclick: () => this.reveal() });
  #lineElement = h('div', { class: 'line', 'data-line': true });
  #observer = new IntersectionObserver(entries => this.#near(entries), { rootMargin: `${NEAR_PX}px 0px` });

  /**
   * @param label names the list for screen readers
   * @param load promises `{items, next, notice}` for a gap `{before, after, oldest, token}`; `next` is empty if the gap
   *   has no further items, and `notice` may say why they are late
   * @param render creates the article of an item
   * @param nothing replaces an empty list
   * @param key returns a different value for each item
   * @param stillLoading stands in a gap after a page that was empty but not the last
   * @param isGone returns whether an item must leave the list. It is asked after each change of the store
   * @param {Record<string, any>} options
   */
  constructor(options) {
    const { label, load, render, nothing = t('Nothing here yet.'), key = placeOf, stillLoading = '', isGone } = options;
    Object.assign(this, { load, render: withPlaceholder(render), nothing, key, stillLoading, isGone });
    this.#list = h('div', { class: 'list', role: 'feed', 'aria-label': label });
    this.element = h('div', { class: 'feed' }, h('div', { class: 'fresh' }, this.#button), this.#list);
    if (isGone) {
      // A subclass is not ready before this constructor has ended.
      const held = () => [...this.#waiting, ...this.#parts.flatMap(part => part.items ?? [])];
      const goneKeys = () => (held().length ? [...held(), ...this.shown()] : []).filter(isGone).map(key);
      follow(this.element, goneKeys, keys => keys.length && this.prune());
    }
  }

  /**
   * Starts at the top, or at an earlier {@link place}. To find a place, the list must be in the page. `ready` resolves
   * when there are items to show.
   */
  start(place) {
    const gap = this.#gap({ before: 0, after: 0 });
    this.#insert(0, gap);
    if (place) {
      this.goTo(place.index, place.top, place.post);
    } else {
      this.ready = this.#fill(gap);
    }
  }

  // ------------------------------------------------------------ parts

  #gap(limits) {
    return { ...limits, element: h('div', { class: 'gap' }, t('Loading…')) };
  }

  #block(items) {
    items.forEach(item => this.#known.add(this.key(item)));
    return { items, element: h('div', { class: 'block', role: 'presentation' }) };
  }

  #insert(at, ...parts) {
    const next = this.#parts[at]?.element ?? null;
    this.#parts.splice(at, 0, ...parts);
    for (const part of parts) {
      this.#list.insertBefore(part.element, next);
      if (part.items) {
        this.#draw(part);
      }
      this.#observer.observe(part.element);
    }
  }

  #delete(part) {
    this.#observer.unobserve(part.element);
    part.element.remove();
    this.#parts.splice(this.#parts.indexOf(part), 1);
  }

  #near(entries) {
    for (const { target, isIntersecting, boundingClientRect: box } of entries) {
      const at = this.#parts.findIndex(part => part.element === target);
      const part = this.#parts[at];
      if (!part || !target.isConnected) {
        continue;
      }
      if (!part.items) {
        if (isIntersecting) {
          const fromAbove = Math.abs(box.top - innerHeight / 2) <= Math.abs(box.bottom - innerHeight / 2);
          this.#fill(part, !fromAbove && at + 1 < this.#parts.length);
        }
      } else if (isIntersecting) {
        this.#steadily(() => this.#draw(part));
      } else if (part.drawn && !target.contains(document.activeElement) && !target.querySelector(IN_USE)) {
        target.style.height = `${box.height}px`;
        target.replaceChildren();
        part.drawn = null;
      }
    }
  }

  #draw(part) {
    if (!part.drawn) {
      part.drawn = new Map(part.items.map(item => [this.key(item), this.render(item)]));
      part.element.style.height = '';
      part.element.replaceChildren(...part.drawn.values());
      this.#changed();
    }
  }

  #changed() {
    this.arrange(this.#parts.flatMap(part => part.items ?? []));
    this.#drawLine();
  }

  /** Returns what a subclass shows besides the items. @returns {any[]} */
  shown() {
    return [];
  }

  /** Lets a subclass fill the elements of the items. Called with all items after each change. */
  arrange(_items) {}

  /** Takes a test for removed posts, and returns one for the items to drop. A subclass may still need some. */
  release(isGone) {
    return isGone;
  }

  /** Changes the list, and keeps the text that is being read at its place on the screen. */
  #steadily(change) {
    steadily(this.#visible().slice(0, 3), change);
  }

  #visible() {
    return [...this.#list.querySelectorAll('article')].filter(element => {
      const { top, bottom } = element.getBoundingClientRect();
      return bottom > 60 && top < innerHeight;
    });
  }

  async #fill(gap, upwards) {
    if (gap.busy) {
      return;
    }
    gap.busy = true;
    const { before } = gap;
    let page;
    try {
      page = await this.load({ before: gap.before, after: gap.after, token: gap.token, oldest: upwards });
    } catch (error) {
      gap.element.replaceChildren(error.message);
      return;
    }
    gap.busy = false;
    if (!this.#parts.includes(gap)) {
      return;
    }
    let items = page.items.filter(item => !this.#known.has(this.key(item)) && !this.isGone?.(item));
    const change = () => {
      if (gap.before !== before) {
        // a post has arrived above the gap meanwhile
        items.filter(item => this.key(item) > gap.before).forEach(item => this.#add(item));
        items = items.filter(item => this.key(item) < gap.before);
      }
      if (items.length) {
        this.#insert(this.#parts.indexOf(gap) + (upwards ? 1 : 0), this.#block(items));
      }
      if (upwards && page.items.length) {
        gap.after = this.key(page.items[0]);
      } else if (!upwards && page.next) {
        gap.token = page.next;
        const notice = page.notice || (page.items.length ? '' : this.stillLoading);
        if (notice && gap.element.textContent !== notice) {
          gap.element.textContent = notice;
          say(notice, true);
        }
        gap.before = page.items.length ? this.key(page.items.at(-1)) : gap.before;
      } else {
        this.#delete(gap);
      }
    };
    if (upwards || gap.element.getBoundingClientRect().bottom < 0) {
      this.#steadily(change);
    } else {
      change(); // a reader who waits at the gap sees the posts replace it
    }
    this.#observeAgain(gap);
    this.#drawNothing();
  }

  /** A gap that has stayed near while it was loading gets no further report by itself. */
  #observeAgain(gap) {
    this.#observer.unobserve(gap.element);
    if (this.#parts.includes(gap)) {
      this.#observer.observe(gap.element);
    }
  }

  #drawNothing() {
    this.#list.querySelector(':scope > .nothing')?.remove();
    const hasArticles = this.#list.querySelector('article, .gap, .block:empty');
    this.#list.setAttribute('role', hasArticles ? 'feed' : 'group');
    if (!this.#parts.length) {
      this.#list.append(h('div', { class: 'nothing' }, this.nothing));
    }
  }

  // ------------------------------------------------------------ posts that come and go

  /** Adds posts at their places in the order. Ignores posts that are already there. */
  add(posts) {
    this.above(() => posts.toSorted((a, b) => this.key(a) - this.key(b)).forEach(post => this.#add(post)));
    this.#drawNothing();
  }

  /** Adds posts, and removes their copies with lower keys, except one in which the reader writes. */
  replace(posts) {
    const isOutdated = item => posts.some(post => post.index === item.index && this.key(post) > this.key(item));
    const isBusy = item => this.#parts.some(part => part.drawn?.get(this.key(item))?.querySelector('textarea'));
    this.above(() => this.#remove(item => isOutdated(item) && !isBusy(item)));
    const kept = this.#parts.flatMap(part => part.items ?? []).map(item => item.index);
    this.add(posts.filter(post => !kept.includes(post.index)));
  }

  /** Renders the items that pass a test again, except one in which the reader writes. */
  redraw(test) {
    for (const { items, drawn } of this.#parts.filter(part => part.drawn)) {
      for (const item of items.filter(test)) {
        const old = drawn.get(this.key(item));
        if (!old.querySelector('textarea')) {
          drawn.set(this.key(item), this.render(item));
          old.replaceWith(drawn.get(this.key(item)));
        }
      }
    }
    this.#drawNothing();
  }

  /** Changes the top of the list. A reader at the very top sees the change. For all others, nothing moves. */
  above(change) {
    if (scrollY <= TOP_PX) {
      change();
    } else {
      this.#steadily(change);
    }
  }

  #add(post) {
    const index = this.key(post);
    if (this.#known.has(index) || this.isGone?.(post)) {
      return;
    }
    const below = this.#parts.findIndex(part =>
      part.items ? this.key(part.items.at(-1)) < index : part.after < index,
    );
    const part = this.#parts[below];
    if (part && !part.items && part.before !== 0 && part.before <= index) {
      this.#insert(below, this.#block([post]));
    } else if (part && !part.items) {
      if (below > 0 || part.before !== 0) {
        return; // the gap will load it
      }
      part.before = index;
      this.#insert(0, this.#block([post]));
    } else if (!part || (part.items.length >= BLOCK && this.key(part.items[0]) < index)) {
      this.#insert(below < 0 ? this.#parts.length : below, this.#block([post]));
    } else {
      const at = part.items.findIndex(item => this.key(item) < index);
      const next = part.drawn?.get(this.key(part.items[at]));
      part.items.splice(at, 0, post);
      this.#known.add(index);
      if (part.drawn) {
        const element = this.render(post);
        part.element.insertBefore(element, next);
        part.drawn.set(index, element);
      }
    }
    this.#changed();
  }

  /**
   * Takes new posts, oldest first. A reader at the very top sees them at once, if they come one by one. Otherwise they
   * wait behind a button.
   *
   * @param after given if there are further posts behind this index that are not loaded
   * @param mustWait whether they wait in any case
   */
  arrive(posts, after, mustWait = false) {
    const more = after !== undefined;
    const now = Date.now();
    const fresh = posts.filter(
      post => !this.#known.has(this.key(post)) && !this.#waiting.some(other => this.key(other) === this.key(post)),
    );
    if (!fresh.length) {
      return;
    }
    this.#arrivals = [...this.#arrivals, ...fresh.map(() => now)]
      .filter(time => time > now - TRICKLE_MS)
      .slice(-TRICKLE - 1);
    const reading =
      !this.element.isConnected ||
      document.hidden ||
      scrollY > TOP_PX ||
      !getSelection().isCollapsed ||
      this.#list.querySelector(':focus-visible, [data-playing]');
    if (!reading && !mustWait && !more && !this.#count && this.#arrivals.length <= TRICKLE) {
      fresh.forEach(post => this.#add(post));
      this.#drawNothing();
      this.#trim();
      return;
    }
    if (!this.#count) {
      this.#since = after ?? this.key(fresh[0]) - 1;
    }
    this.#count += fresh.length;
    this.#waiting.push(...fresh);
    if (more || this.#waiting.length > KEPT_WAITING) {
      this.#skipped = true;
    }
    if (this.#skipped) {
      this.#waiting = this.#waiting.slice(-1);
    }
    this.#drawButton(more);
  }

  #drawButton(more = false) {
    const count = this.#count;
    const text = more
      ? t('{count, plural, one {#+ new post} other {#+ new posts}}', { count })
      : t('{count, plural, one {# new post} other {# new posts}}', { count });
    if (this.#button.hidden && this.#count && this.element.isConnected && !document.hidden) {
      say(text, true);
    }
    this.#button.textContent = `↑ ${text}`;
    this.#button.dataset.newPosts = this.#count;
    this.#button.hidden = !this.#count;
    this.onwaiting?.(this.#count);
  }

  /** Shows the waiting posts, with a line where the reader had stopped. */
  reveal() {
    if (this.#count) {
      const read = this.#parts.flatMap(part => part.items ?? []).find(item => this.key(item) <= this.#since);
      if (this.#skipped) {
        this.#remove(item => this.key(item) > this.#since);
        const [top] = this.#parts;
        // Only a gap without an upper limit already stands for the skipped posts.
        if (top?.before !== 0) {
          this.#insert(0, this.#gap({ before: 0, after: top?.before ? top.before - 1 : this.#since }));
        }
      } else {
        this.#waiting.forEach(post => this.#add(post));
      }
      this.#waiting = [];
      this.#count = 0;
      this.#skipped = false;
      this.#drawButton();
      this.#drawNothing();
      if (read) {
        this.drawLineAt(this.key(read));
      }
      this.#trim();
    }
    scrollTo({ top: 0, behavior: 'instant' });
    this.#list.querySelector('article')?.focus({ preventScroll: true });
  }

  /** Drops the items that are gone. A list in the page does this by itself. */
  prune() {
    const waiting = this.#waiting.length;
    this.#waiting = this.#waiting.filter(item => !this.isGone(item));
    this.#count -= waiting - this.#waiting.length;
    this.#drawButton();
    this.#steadily(() => this.#remove(this.release(this.isGone)));
    this.#drawNothing();
  }

  #remove(gone) {
    for (const part of this.#parts.filter(part => part.items?.some(gone))) {
      for (const item of part.items.filter(gone)) {
        part.drawn?.get(this.key(item)).remove();
        this.#known.delete(this.key(item));
      }
      part.items = part.items.filter(item => !gone(item));
      if (!part.items.length) {
        this.#delete(part);
      }
    }
    this.#changed();
  }

  /** Drops the oldest posts of a page that has been open for long. They are loaded again when the reader gets there. */
  #trim() {
    if (this.#parts.length > KEPT_BLOCKS) {
      const last = this.#parts[KEPT_BLOCKS / 2 - 1];
      this.#parts.slice(KEPT_BLOCKS / 2).forEach(part => {
        part.items?.forEach(item => this.#known.delete(this.key(item)));
        this.#delete(part);
      });
      this.#insert(
        this.#parts.length,
        this.#gap({ before: last.items ? this.key(last.items.at(-1)) : last.after + 1, after: 0 }),
      );
      this.#changed();
    }
  }

  // ------------------------------------------------------------ places

  /** Draws a line above the post with this index, if there are newer ones. */
  drawLineAt(index) {
    this.#line = index;
    this.#steadily(() => this.#drawLine());
  }

  /** Draws no line while posts may be missing directly above it, because they could belong below. */
  #drawLine() {
    this.#lineElement.remove();
    const at = this.#parts.findIndex(part => part.items && this.key(part.items.at(-1)) <= this.#line);
    const part = this.#parts[at];
    const item = this.#line && part?.items.find(item => this.key(item) <= this.#line);
    const above = this.#parts[at - 1];
    if (item && part.drawn && (item !== part.items[0] || above?.items || above?.after >= this.#line)) {
      const time = moment(item.boost?.time ?? item.createTime);
      this.#lineElement.textContent = t('You left off here, {time}', { time });
      part.drawn.get(this.key(item)).before(this.#lineElement);
    }
  }

  /**
   * The index up to which the reader has seen all posts. The reader's own new post may be above others that still wait.
   */
  get readIndex() {
    const index = this.place?.index ?? 0;
    return this.#count ? Math.min(index, this.#since) : index;
  }

  /** Whether the reader is at the very top, and no posts wait. */
  get isCaughtUp() {
    return scrollY <= TOP_PX && !this.#count;
  }

  /** The post at the top of the screen and its height there. {@link start} and {@link goTo} return to it. */
  get place() {
    const element = this.#visible()[0];
    const slot = element?.parentElement.dataset.slot; // a conversation has several posts at one index
    const post = slot && element.dataset.post;
    return element && { index: Number(slot ?? element.dataset.place), top: element.getBoundingClientRect().top, post };
  }

  /** The range of the posts on the screen, for `load`; undefined if there are none. */
  get range() {
    const places = this.#visible().map(element => Number(element.dataset.place));
    return places.length ? { before: Math.max(...places) + 1, after: Math.min(...places) - 1 } : undefined;
  }

  /**
   * Shows the post with this index, or the next older one, at a height on the screen. Also shows newer posts above it.
   * If the list has `post`, it shows that one instead.
   */
  async goTo(index, top = innerHeight / 2, post = undefined) {
    const within = part =>
      part.items ? this.key(part.items.at(-1)) <= index : part.after < index && (!part.before || part.before > index);
    let part = this.#parts.find(within);
    if (part && !part.items) {
      const gap = part;
      gap.busy = true;
      const [older, newer] = await Promise.all([
        this.load({ before: index + 1, after: gap.after }),
        this.load({ before: gap.before, after: index, oldest: true }),
      ]);
      gap.busy = false;
      const at = this.#parts.indexOf(gap);
      if (at < 0 || !within(gap)) {
        return this.goTo(index, top, post); // the gap was loaded meanwhile
      }
      const items = [...newer.items, ...older.items].filter(item => !this.#known.has(this.key(item)));
      if (!items.length) {
        return;
      }
      part = this.#block(items);
      const below = older.next && this.#gap({ before: this.key(older.items.at(-1)), after: gap.after });
      this.#insert(at + 1, ...[part, below].filter(Boolean));
      if (newer.items.length) {
        gap.after = this.key(newer.items[0]);
        this.#observeAgain(gap);
      } else {
        this.#delete(gap);
      }
    }
    const item = part?.items.find(item => this.key(item) <= index) ?? part?.items.at(-1);
    if (item) {
      this.#draw(part);
      const drawn = part.drawn.get(this.key(item));
      const element = this.#list.querySelector(`[data-post="${post}"]`) ?? drawn.querySelector('article') ?? drawn;
      scrollBy({ top: element.getBoundingClientRect().top - top, behavior: 'instant' });
      element.focus({ preventScroll: true, focusVisible: false }); // keys continue from here, but none was pressed yet
    }
  }
}

/**
 * Creates and starts a {@link Feed} from a call with pages.
 *
 * @param list the field of the answer that has the items
 * @param parameters further parameters of the call
 * @param prepare promises the items for those of a page
 * @param {Record<string, any>} settings also those of a Feed. Items with the same `key` as one in `without` are left out
 */
export function pagedFeed(address, list, settings) {
  const { parameters = {}, prepare = items => items, ...options } = settings;
  const load = async ({ token }) => {
    const page = query({ ...parameters, pageSize: 50, pageToken: token });
    const answer = await call('GET', address + page, { patience: Infinity });
    const items = (answer[list] ?? []).filter(item => !options.without?.some(one => feed.key(one) === feed.key(item)));
    return { items: await prepare(items), next: answer.nextPageToken };
  };
  const feed = new Feed({ ...options, load });
  feed.start();
  return feed;
}

/**
 * Replaces the buttons of an item by what came of it. The item stays in its list, so that nothing moves. If it is drawn
 * again, its `outcome` stands in for the buttons.
 */
export function settle(item, buttons, words) {
  item.outcome = h('p', { class: 'outcome', tabindex: '-1' }, words);
  item.outcome.style.minHeight = `${buttons.offsetHeight}px`;
  buttons.replaceWith(item.outcome);
  item.outcome.focus({ preventScroll: true });
}
