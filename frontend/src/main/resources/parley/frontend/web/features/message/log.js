/**
 * Shows the messages of a talk, oldest first. Older ones are loaded when the reader scrolls up. A reader at the end sees
 * each new message. For all others, nothing moves.
 */
import { h } from '../../widgets/dom.js';
import { t } from '../../i18n/translate.js';
import { withPlaceholder } from '../../widgets/placeholder.js';
import { messageElement } from './message.js';
import { me } from '../../transport/session.js';

const NEAR_PX = 600;
const END_PX = 40;
const KEPT = 500;
const TOGETHER_MS = 5 * 60_000;

export const isAtEnd = () => document.documentElement.scrollHeight - innerHeight - scrollY < END_PX;

export const toEnd = () => scrollTo({ top: document.documentElement.scrollHeight, behavior: 'instant' });

export class MessageLog {
  /** The messages in the page, oldest first, each with its `element` and with its `index` as a number. */
  #items = [];
  /** The indexes of deleted messages. An answer that was on its way may still have them. */
  #deleted = new Set();
  /** The parameters that load the page above; undefined at the beginning of the talk. */
  #older;
  #isLoading = false;
  #load;
  #gap = h('div', { class: 'gap', hidden: true }, t('Loading…'));
  /** Older messages stand outside the log, because a screen reader says all that is added there. */
  #earlier = h('div');
  #log = h('div', { role: 'log', 'aria-label': t('Messages'), 'aria-relevant': 'additions' });
  #observer = new IntersectionObserver(entries => entries.at(-1).isIntersecting && this.#loadOlder(), {
    rootMargin: `${NEAR_PX}px 0px`,
  });
  line = h('div', { class: 'line', 'data-line': true }, t('New'));
  element = h('div', {}, this.#gap, this.#earlier, this.#log);

  /** @param load promises an answer of ListMessages for some parameters */
  constructor(load) {
    this.#load = load;
  }

  get indexes() {
    return this.#items.map(item => item.index);
  }

  get newestIndex() {
    return this.#items.at(-1)?.index ?? 0;
  }

  get lastArticle() {
    return this.#items.findLast(item => item.kind === 'TEXT')?.element;
  }

  #unread(readIndex) {
    return this.#items.filter(item => item.index > readIndex && item.kind === 'TEXT' && item.author !== me());
  }

  /** Counts the messages by others behind an index. */
  countUnread(readIndex) {
    return this.#unread(readIndex).length;
  }

  /** Draws a line between the messages that the reader knows and the others, if there are both. */
  drawLineBehind(readIndex) {
    const [first] = this.#unread(readIndex);
    if (first && first !== this.#items[0]) {
      first.element.before(this.line);
      this.#group();
    }
  }

  /** Changes the view. The end stays on the screen if it was there, and otherwise the message that is being read. */
  steadily(change) {
    if (!this.element.isConnected) {
      change();
      this.#trim();
    } else if (isAtEnd() && !document.hidden) {
      change();
      this.#trim();
      toEnd();
    } else {
      const seen = this.#items
        .map(({ element }) => [element, element.getBoundingClientRect()])
        .filter(([, box]) => box.top > 0);
      change();
      const [element, box] = seen.find(([element]) => element.isConnected) ?? [];
      scrollBy({ top: element ? element.getBoundingClientRect().bottom - box.bottom : 0, behavior: 'instant' });
    }
  }

  /** Adds messages at their places in the order. Ignores those that are there already. */
  add(messages, { areOlder = false } = {}) {
    for (const message of areOlder ? messages : messages.toReversed()) {
      const index = Number(message.index);
      const at = this.#items.findLastIndex(item => item.index <= index) + 1;
      if (this.#items[at - 1]?.index !== index && !this.#deleted.has(index)) {
        const element = withPlaceholder(messageElement)(message);
        if (areOlder && !at) {
          this.#earlier.prepend(element);
        } else {
          this.#items[at] ? this.#items[at].element.before(element) : this.#log.append(element);
        }
        this.#items.splice(at, 0, { ...message, index, element });
      }
    }
    this.#group();
  }

  remove(index) {
    this.#deleted.add(Number(index));
    this.#drop(item => item.index === Number(index));
  }

  /** Takes away all that a deleted user has written. */
  removeAllBy(author) {
    this.#items.filter(item => item.author === author).forEach(item => this.#deleted.add(item.index));
    this.#drop(item => item.author === author);
  }

  /**
   * Takes the page with the newest messages. Known messages that it lacks were deleted, or a block hides them. If it
   * does not reach the known ones, they go, too, and are loaded again on the way up.
   *
   * @param known the {@link indexes} when the page was requested
   */
  renew(page, known) {
    const there = new Set(page.messages.map(message => Number(message.index)));
    const oldest = page.nextPageToken ? Math.min(...there) : 0;
    const reaches = oldest > 0 && known.at(-1) >= oldest;
    const wasKnown = new Set(known);
    this.#drop(({ index }) => (index < oldest ? !reaches : wasKnown.has(index) && !there.has(index)));
    this.add(page.messages);
    if (!reaches) {
      this.#setOlder(page.nextPageToken && { pageToken: page.nextPageToken });
    }
  }

  #drop(gone) {
    const kept = this.#items.filter(item => !gone(item));
    for (const { index, element } of this.#items.filter(gone)) {
      if (element.contains(document.activeElement)) {
        const articles = kept.filter(item => item.kind === 'TEXT');
        (articles.find(item => item.index > index) ?? articles.at(-1))?.element.focus({ preventScroll: true });
      }
      element.remove();
    }
    this.#items = kept;
    this.#group();
  }

  /** Drops the oldest messages of a talk that has been open for long. */
  #trim() {
    if (this.#items.length > KEPT) {
      const { index } = this.#items.at(-KEPT / 2);
      this.#drop(item => item.index < index);
      this.#setOlder({ 'range.before': index });
    }
  }

  /** Marks each message that follows one of the same author within minutes. It needs no face and name of its own. */
  #group() {
    if (!this.#items.some(item => item.element === this.line.nextSibling)) {
      this.line.remove();
    }
    this.#items.forEach(({ author, createTime, element }, i) => {
      const before = this.#items[i - 1];
      const follows =
        before?.kind === 'TEXT' &&
        before.author === author &&
        Date.parse(createTime) - Date.parse(before.createTime) < TOGETHER_MS &&
        element.previousSibling !== this.line;
      element.classList.toggle('follows', follows);
    });
  }

  #setOlder(older) {
    this.#older = older || undefined;
    this.#gap.hidden = !older;
    this.#observer.unobserve(this.#gap);
    this.#observer.observe(this.#gap); // it may still be near
  }

  async #loadOlder() {
    const older = this.#older;
    if (!older || this.#isLoading) {
      return;
    }
    this.#isLoading = true;
    try {
      const { messages, nextPageToken } = await this.#load(older);
      this.steadily(() => {
        const isWanted = older === this.#older;
        this.add(isWanted ? messages : [], { areOlder: true });
        this.#setOlder(isWanted ? nextPageToken && { pageToken: nextPageToken } : this.#older);
      });
    } catch (error) {
      this.#gap.textContent = error.message;
    } finally {
      this.#isLoading = false;
    }
  }
}
