/**
 * Shows the replies to a post in reading order. All answers to a reply follow it directly. They are indented once,
 * however deep the conversation goes.
 */
import { h } from './dom.js';
import { t } from './i18n/translate.js';
import { postElement } from './post/post.js';

const DRAWN_AT_ONCE = 200;

export class Replies {
  #post;
  #replies = [];
  #items = new Map();
  #drawn = DRAWN_AT_ONCE;
  #nothing = h('p', { class: 'nothing' }, t('No replies yet.'));
  #list = h('ol', { class: 'list', 'aria-label': t('Replies') });
  element = h('div', { class: 'replies' }, this.#nothing, this.#list);

  /** @param post the index of the answered post */
  constructor(post) {
    this.#post = post;
  }

  get indexes() {
    return this.#replies.map(reply => reply.index);
  }

  has(index) {
    return this.#replies.some(reply => reply.index === index);
  }

  /** Whether some replies are not in the page yet. */
  get hasMore() {
    return this.#replies.length > this.#drawn;
  }

  /** Adds further replies at the end. */
  append(replies) {
    this.#replies.push(...replies.filter(reply => !this.has(reply.index)));
    this.#draw();
  }

  showMore() {
    this.#drawn += DRAWN_AT_ONCE;
    this.#draw();
  }

  /** Adds a new reply behind all earlier answers to the same post. Returns its article; a gap has none. */
  insert(reply) {
    if (!this.has(reply.index)) {
      const answered = new Set([reply.replyTo]);
      let at = this.#replies.findIndex(other => other.index === reply.replyTo) + 1;
      for (; answered.has(this.#replies[at]?.replyTo); at++) {
        answered.add(this.#replies[at].index);
      }
      this.#replies.splice(at, 0, reply);
      this.#drawn = Math.max(this.#drawn, at) + 1;
      this.#draw();
    }
    return this.#items.get(reply.index).querySelector('article');
  }

  /** Replaces a reply by a line, because others may answer it. */
  remove(index) {
    showMissing(this.#items.get(index)?.querySelector('article'));
  }

  #draw() {
    let last;
    this.#replies.slice(0, this.#drawn).forEach((reply, at) => {
      let item = this.#items.get(reply.index);
      if (!item) {
        const isDeep = reply.replyTo !== this.#post;
        // Name the answered post, unless it is directly above.
        const inThread = !isDeep || this.#replies[at - 1]?.index === reply.replyTo;
        const content = reply.isGap ? missingPost() : postElement(reply, { inThread, context: 'THREAD' });
        item = h('li', { class: isDeep && 'deep' }, content);
        this.#items.set(reply.index, item);
        last ? last.after(item) : this.#list.prepend(item);
      }
      last = item;
    });
    this.#list.hidden = !this.#replies.length;
    this.#nothing.hidden = this.#replies.length > 0;
  }
}

/** Replaces a post that was deleted, or whose author was deleted or muted. */
export const missingPost = () => h('p', { class: 'missing' }, t('This post is no longer available.'));

/** Replaces an article by {@link missingPost}. It stays while its author edits it. */
export async function showMissing(article) {
  await article?.editing;
  article?.replaceWith(missingPost());
}
