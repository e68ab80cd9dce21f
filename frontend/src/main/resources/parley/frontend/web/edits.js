/**
 * Keeps shown posts up to date when their authors edit them, or a host adds a link preview.
 *
 * The cluster reports only the index of an edited post. The page reads the post again when it shows it. Example:
 *
 * 1. Post 500 is far below the screen, and so not in the page. The notice of its edit arrives, and costs no call.
 * 2. The reader scrolls down. The list draws the old text, still below the screen, and the page reads the post again.
 * 3. The new text replaces the old one, wherever the post is drawn from now on.
 */
import { steadily } from './feed.js';
import { call, path, query } from './net.js';
import { bus, me } from './session.js';
import { textOf } from './text.js';

const KNOWN_MAX = 5_000;
const SPREAD_MS = 3_000;
const CHANGING = ['text', 'warning', 'pictures', 'sensitive', 'language', 'mentions', 'editTime', 'filtered', 'linkPreview', 'quoteOf'];

/** The newest version of each edited post that the page has loaded, by index. */
const versions = new Map();
/** The indexes of posts that were edited since the page has loaded them, if it has. */
const outdated = new Set();
/** The indexes of posts from the live stream, which may wait behind the button for new posts. */
const live = new Set();

/** Returns the parts of a post that an edit can change. Those that it lacks are undefined, and so replace older ones. */
const versionOf = post => Object.fromEntries(CHANGING.map(part => [part, part === 'text' ? textOf(post) : post[part]]));

const isSame = (a, b) => JSON.stringify(versionOf(a)) === JSON.stringify(versionOf(b));

/** An answer may arrive after a later one. A link preview follows its post or edit, and does not change the time. */
const rank = post => 2 * (Date.parse(post.editTime) || 0) + (post.linkPreview ? 1 : 0);
const isOlder = (a, b) => rank(a) < rank(b);

function trim(known) {
  if (known.size > KNOWN_MAX) {
    known.delete(known.keys().next().value);
  }
}

/** Takes an edited post that was just loaded, and shows it. */
export function learnEdit(post) {
  const known = versions.get(post.index);
  if (!known || !(isOlder(post, known) || isSame(post, known))) {
    versions.set(post.index, versionOf(post));
    trim(versions);
    drawEdits(document, post.index);
  }
}

async function readAgain(index) {
  if (outdated.delete(index)) {
    try {
      learnEdit(await call('GET', path`/v1/posts/${index}` + query({ viewer: me() })));
    } catch (error) {
      if (!error.status) {
        outdated.add(index); // no host has answered; the next drawing tries again
      }
    }
  }
}

/**
 * Puts the newest known version into a post, and returns the post.
 *
 * @template {Record<string, any>} Post
 * @param {Post} post
 */
export function withKnownEdits(post) {
  const version = versions.get(post.index);
  if (version && !isOlder(version, post)) {
    // The reader may have changed a filter since that version was loaded.
    const { filtered } = isOlder(post, version) ? version : post;
    Object.assign(post, version, { filtered });
  }
  return post;
}

/** Does the same, and loads the post if a newer version exists. */
function update(post) {
  withKnownEdits(post);
  readAgain(post.index);
}

/** Calls `draw` now, and again after each edit of the post, which then has its new text. Returns the element. */
export function followEdits(element, post, draw) {
  update(post);
  let drawn = versionOf(post);
  draw();
  element.dataset.follows = post.index;
  element.drawEdit = () => {
    update(post);
    if (isSame(post, drawn)) {
      return;
    }
    // A late card would push aside what the reader looks at. Only its author expects it.
    const gainsOnlyCard = isSame({ ...post, linkPreview: undefined }, drawn);
    if (gainsOnlyCard && post.author !== me() && isOnScreen(element)) {
      drawOffScreen(element);
    } else {
      drawn = versionOf(post);
      steadily(anchors(), draw);
    }
  };
  return element;
}

function isOnScreen(element) {
  const { top, bottom } = (element.closest('article') ?? element).getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

function drawOffScreen(element) {
  const observer = new IntersectionObserver(() => {
    if (!isOnScreen(element)) {
      observer.disconnect();
      element.drawEdit();
    }
  });
  observer.observe(element.closest('article') ?? element);
}

/** Returns the articles that must keep their places: the one with the focus, or else the first whole one. */
export function anchors() {
  const shown = [...document.querySelectorAll('main article')];
  const beginsOnScreen = article => {
    const { top } = article.getBoundingClientRect();
    return top >= 0 && top < innerHeight;
  };
  const seen = shown.filter(beginsOnScreen);
  const tall = shown.findLast(article => article.getBoundingClientRect().top < 0); // it may fill the screen
  return [seen.find(article => article.contains(document.activeElement)), seen[0], tall].filter(Boolean);
}

/** Shows the edits in a part of the page, of one post or of all. */
export function drawEdits(root, index) {
  root.querySelectorAll(index ? `[data-follows="${index}"]` : '[data-follows]').forEach(element => element.drawEdit());
}

bus.addEventListener('edited', ({ detail: { index } }) => {
  outdated.add(index);
  trim(outdated);
  drawEdits(document, index);
  if (live.delete(index)) {
    // The post should have its card before the reader reveals it. All followers get this notice at the same time.
    setTimeout(() => readAgain(index), Math.random() * SPREAD_MS);
  }
});

bus.addEventListener('livePost', ({ detail: { index } }) => {
  live.add(index);
  trim(live);
});
