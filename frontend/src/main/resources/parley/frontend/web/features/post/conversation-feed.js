/** A feed that shows the rows of {@link Conversations}. Each slot has an element, which may be empty. */
import { inTurn } from '../../base/async.js';
import { t } from '../../i18n/translate.js';
import { placeOf } from '../../store/posts.js';
import { me } from '../../transport/session.js';
import { h, setChildren } from '../../widgets/dom.js';
import { Feed } from '../../widgets/feed.js';
import { Conversations, parentOf } from './conversations.js';
import { postAddress } from './labels.js';

/** @typedef {import('../../store/posts.js').Entry} Post */
/** @typedef {import('./lists.js').Source} Source */

/** Shows the link to the replies that a row omits after a post. @param {Element} article @param {Post} post @param {number} count */
function drawOmitted(article, post, count) {
  const link = article.querySelector(':scope > .omitted');
  const text = count ? t('{count, plural, one {Show # more reply} other {Show # more replies}}', { count }) : undefined;
  if (link?.textContent !== text) {
    link?.remove();
    article.append(text ? h('a', { class: 'omitted', href: postAddress(post) }, text) : '');
  }
}

export class ConversationFeed extends Feed {
  #conversations = new Conversations();
  /** @type {Map<Post, HTMLElement>} those in the page */
  #elements = new Map();
  /** @type {Post[]} new replies whose parents are not requested yet */
  #orphans = [];
  #source;
  #renderPost;
  #isHidden;

  /**
   * @param {object} options
   * @param {string} options.label
   * @param {any} options.nothing
   * @param {Source} options.load
   * @param {Source} options.source loads the same pages as `load`, without any other effect
   * @param {(post: Post) => HTMLElement} options.render
   * @param {(post: Post) => boolean} options.isHidden whether the timeline never shows a post
   * @param {(post: Post) => boolean} options.isGone see {@link Feed}
   */
  constructor({ label, nothing, load, source, render, isHidden, isGone }) {
    super({
      label,
      nothing,
      isGone,
      load: (/** @type {Parameters<Source>[0]} */ range) => load(range).then(page => this.#keepParents(page)),
      render: (/** @type {Post} */ item) => h('div', { role: 'presentation', 'data-slot': placeOf(item) }),
    });
    this.#source = source;
    this.#renderPost = render;
    this.#isHidden = isHidden;
  }

  /** @param {Awaited<ReturnType<Source>>} page */
  #keepParents(page) {
    this.#conversations.addParents(page.parents.filter(post => !this.#isHidden(post)));
    return page;
  }

  /** The stream brings no parents. One call reads the page of all replies that have come meanwhile. */
  #loadParents = inTurn(async () => {
    const places = this.#orphans.splice(0).map(placeOf);
    if (places.length) {
      // After a failure, a reply still names the post that it answers.
      await this.#source({ after: Math.min(...places) - 1, before: Math.max(...places) + 1 }).then(
        page => this.#keepParents(page),
        error => console.info('New replies appear without their parents.', error),
      );
    }
  });

  /** @param {Post[]} posts */
  #requestParents(posts) {
    const orphans = posts.filter(
      post => this.#conversations.lacksParent(post) && !posts.some(other => other.index === post.replyTo),
    );
    this.#orphans.push(...orphans);
    return orphans.length ? this.#loadParents() : undefined;
  }

  /** Adds the reader's own posts. A reply waits for its parent, so that it appears in one step. @param {Post[]} posts */
  add(posts) {
    this.#conversations.expect(posts, 'own');
    const loading = this.#requestParents(posts);
    if (loading) {
      loading.then(() => super.add(posts));
    } else {
      super.add(posts);
    }
  }

  /**
   * Replies always wait behind the button, because they may move a conversation. The reader's own replies do not, and
   * nor do boosts of shown posts, which change nothing.
   *
   * @param {Post[]} posts
   * @param {number} [after]
   */
  arrive(posts, after, mustWait = false) {
    const isQuiet = (/** @type {Post} */ post) =>
      after === undefined && (this.#conversations.has(post.index) || (parentOf(post) && post.author === me()));
    const news = posts.filter(post => !isQuiet(post));
    if (news.length < posts.length) {
      this.add(posts.filter(isQuiet));
    }
    this.#conversations.expect(news, 'live');
    this.#requestParents(news);
    super.arrive(news, after, mustWait || news.some(parentOf));
  }

  /** @param {(post: Post) => boolean} test */
  redraw(test) {
    for (const [post, element] of this.#elements) {
      if (test(post) && !element.querySelector('textarea')) {
        this.#elements.delete(post);
      }
    }
    this.#draw();
    super.redraw(() => false); // updates the list's role
  }

  /** The parents in its rows are no items of the timeline. */
  shown() {
    return this.#conversations.posts();
  }

  /** @param {(post: Post) => boolean} isGone */
  release(isGone) {
    return this.#conversations.remove(isGone);
  }

  /** @param {Post[]} items */
  arrange(items) {
    this.#conversations.update(items.filter(item => !this.#isHidden(item)));
    this.#draw();
  }

  #draw() {
    const before = new Map([...this.#elements].filter(([, element]) => this.element.contains(element)));
    this.#elements = new Map();
    for (const slot of this.element.querySelectorAll('[data-slot]')) {
      const { posts, omitted } = this.#conversations.row(Number(slot.dataset.slot));
      const elements = posts.map(post => before.get(post) ?? this.#renderPost(post));
      setChildren(slot, elements);
      elements.forEach((element, at) => {
        const followsParent = at > 0 && !elements[at - 1].hidden && posts[at - 1].index === posts[at].replyTo;
        this.#elements.set(posts[at], element);
        element.classList.toggle('continued', at + 1 < posts.length);
        element.classList.toggle('below-parent', followsParent);
        drawOmitted(element, posts[at], at === 0 ? omitted : 0);
      });
    }
  }
}
