/** Shows the pinned posts of a profile or a group above its feed. */
import { h, icon } from '../dom.js';
import { steadily } from '../feed.js';
import { t } from '../i18n/translate.js';
import { call, inTurn, path, query } from '../net.js';
import { meetPosts, postElement } from '../post/post.js';
import { drawReactions } from '../reactions.js';
import { keepFresh } from '../refresh/schedule.js';
import { hear, me } from '../session.js';
import { replacePins } from './button.js';

/** @typedef {import('./button.js').Post} Post */

const REFRESH_MS = 20_000;

/**
 * Adds the pins to the top of a started feed. Returns the `feed`, `ready` and `end` of a view with both.
 *
 * @param {{feed: import('../feed.js').Feed, end: () => void}} list
 * @param {string} owner the name of a user or a group
 */
export function withPins({ feed, end }, owner) {
  const element = h('section', { class: 'list pins', 'aria-label': t('Pinned posts') });
  /** @type {Map<string, HTMLElement>} by index */
  const articles = new Map();
  feed.element.prepend(element);

  /** Keeps the articles that stay, and those in which the reader writes. @param {Post[]} posts */
  function draw(posts) {
    const hadFocus = element.contains(document.activeElement);
    for (const [index, article] of articles) {
      if (!posts.some(post => post.index === index) && !article.querySelector('textarea')) {
        article.remove();
        articles.delete(index);
      }
    }
    for (const post of posts.filter(one => !articles.has(one.index)).reverse()) {
      const article = postElement(post, { why: [icon('pin'), t('Pinned')], context: post.group ? 'HOME' : 'ACCOUNT' });
      articles.set(post.index, article);
      element.prepend(article);
    }
    if (hadFocus && !element.contains(document.activeElement)) {
      feed.element.querySelector('article')?.focus({ preventScroll: true });
    }
  }

  const refresh = inTurn(async () => {
    const address = path`/v1/pins/${owner}` + query({ viewer: me() });
    // After a failure, the next refresh asks again.
    const answer = await call('GET', address).catch(() => undefined);
    if (answer) {
      const { posts = [] } = answer;
      await meetPosts(posts);
      replacePins(owner, posts);
      // A new pin must not push the button that made it off the screen.
      const pressed = feed.element.querySelector('[data-menu]:focus');
      if (pressed) {
        steadily([pressed], () => draw(posts));
      } else {
        feed.above(() => draw(posts));
      }
      drawReactions(element);
    }
  });
  /** @param {{detail: {index: number}}} event whose index is 0 for all posts of a user */
  const removed = ({ detail: { index } }) => (!index || articles.has(String(index))) && refresh();
  /** @param {{detail: string}} event */
  const pins = ({ detail }) => detail === owner && refresh();
  const endListening = hear({ pins, removed, withdrawn: removed });
  const endRefreshing = keepFresh(feed, () => REFRESH_MS, refresh);
  return {
    feed,
    ready: Promise.all([feed.ready, refresh()]),
    end: () => {
      end();
      endListening();
      endRefreshing();
    },
  };
}
