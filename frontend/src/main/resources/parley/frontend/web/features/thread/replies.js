/**
 * Shows the replies to a post in reading order. All answers to a reply follow it directly. They are indented once,
 * however deep the conversation goes.
 */
import { t } from '../../i18n/translate.js';
import { h, setChildren } from '../../widgets/dom.js';
import { missingPost } from '../post/content.js';
import { postOrMissing } from '../post/post.js';

/** @typedef {import('../../store/posts.js').Entry & {isGap?: boolean}} Reply a gap stands for a deleted one */

const DRAWN_AT_ONCE = 200;

export class Replies {
  #post;
  /** @type {Reply[]} */
  #replies = [];
  /** @type {Map<string, HTMLElement>} */
  #items = new Map();
  #drawn = DRAWN_AT_ONCE;
  #nothing = h('p', { class: 'nothing' }, t('No replies yet.'));
  #list = h('ol', { class: 'list', 'aria-label': t('Replies') });
  element = h('div', { class: 'replies' }, this.#nothing, this.#list);

  /** @param {string} post the index of the answered post */
  constructor(post) {
    this.#post = post;
  }

  get indexes() {
    return this.#replies.flatMap(reply => (reply.isGap ? [] : [reply.index]));
  }

  /** @param {string | undefined} index */
  has(index) {
    return this.#replies.some(reply => reply.index === index);
  }

  /** Whether some replies are not in the page yet. */
  get hasMore() {
    return this.#replies.length > this.#drawn;
  }

  /** Adds further replies at the end. @param {Reply[]} replies */
  append(replies) {
    this.#replies.push(...replies.filter(reply => !this.has(reply.index)));
    this.#draw();
  }

  showMore() {
    this.#drawn += DRAWN_AT_ONCE;
    this.#draw();
  }

  /** Adds a new reply behind all earlier answers to the same post. Returns its article; a gap has none. @param {Reply} reply */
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
    return this.#items.get(reply.index)?.querySelector('article');
  }

  #draw() {
    const items = this.#replies.slice(0, this.#drawn).map((reply, at) => {
      const isDeep = reply.replyTo !== this.#post;
      // Name the answered post, unless it is directly above.
      const inThread = !isDeep || this.#replies[at - 1]?.index === reply.replyTo;
      const content = () => (reply.isGap ? missingPost() : postOrMissing(reply, { inThread, context: 'THREAD' }));
      const item = this.#items.get(reply.index) ?? h('li', { class: isDeep && 'deep' }, content());
      this.#items.set(reply.index, item);
      return item;
    });
    setChildren(this.#list, items);
    this.#list.hidden = !items.length;
    this.#nothing.hidden = items.length > 0;
  }
}
