/** The buttons below each post. They change at once, and `outbox.js` tells the cluster. */
import { h, icon } from './dom.js';
import { t } from './i18n/translate.js';
import { call, path, query } from './net.js';
import { wish, wished } from './outbox.js';
import { bus, me, tell } from './session.js';
import { menuItem } from './shell/menu.js';
import { shortly } from './text.js';

const KNOWN_MAX = 5_000;

const REACTIONS = {
  boost: { label: t('verb|Boost'), number: 'boostCount', key: 'b' },
  like: { label: t('verb|Like'), number: 'likeCount', key: 'l' },
  bookmark: { label: t('verb|Bookmark'), key: 's' },
};

/** The latest numbers of each post. Lists that were loaded earlier have older ones. */
const known = new Map();

/** Stores the numbers and the reader's reactions from posts that were just loaded. */
export function learn(posts) {
  for (const { index, replyCount = 0, likeCount = 0, boostCount = 0, viewerReactions = [] } of posts) {
    known.delete(index);
    known.set(index, {
      replyCount,
      likeCount,
      boostCount,
      mine: new Set(viewerReactions.map(each => each.toLowerCase())),
    });
  }
  for (const index of known.keys()) {
    if (known.size <= KNOWN_MAX) {
      break;
    }
    known.delete(index);
  }
}

/** Applies a reaction to the stored numbers, unless an answer of the cluster already includes it. */
function change(index, reaction, on) {
  const post = known.get(index);
  if (post && post.mine.has(reaction) !== on) {
    post.mine[on ? 'add' : 'delete'](reaction);
    if (REACTIONS[reaction].number) {
      post[REACTIONS[reaction].number] += on ? 1 : -1;
    }
  }
}

const isOn = (reaction, index) => wished(reaction, index) ?? known.get(index)?.mine.has(reaction) ?? false;

/** Returns the numbers to show for a post. They include wishes that the cluster may not know yet. */
export function numbersOf(index) {
  const post = known.get(index);
  const wishedFor = reaction => Number(isOn(reaction, index)) - Number(post?.mine.has(reaction) ?? false);
  return {
    replies: post?.replyCount ?? 0,
    boosts: (post?.boostCount ?? 0) + wishedFor('boost'),
    likes: (post?.likeCount ?? 0) + wishedFor('like'),
  };
}

function drawNumber(row, action, number, label) {
  const button = row.querySelector(`[data-action=${action}]`);
  button.setAttribute('aria-label', number ? label : button.title);
  button.querySelector('span').textContent = shortly(number);
}

function draw(row) {
  const index = row.dataset.reactions;
  const { replies, boosts, likes } = numbersOf(index);
  drawNumber(
    row,
    'reply',
    replies,
    t('{count, plural, one {Reply, # reply} other {Reply, # replies}}', { count: replies }),
  );
  if (row.querySelector('[data-action=boost]')) {
    drawNumber(
      row,
      'boost',
      boosts,
      t('{count, plural, one {Boost, # boost} other {Boost, # boosts}}', { count: boosts }),
    );
  }
  const item = row.querySelector('[data-action=toggle-boost]');
  if (item) {
    item.lastChild.textContent = isOn('boost', index) ? t('Undo boost') : REACTIONS.boost.label;
  }
  drawNumber(row, 'like', likes, t('{count, plural, one {Like, # like} other {Like, # likes}}', { count: likes }));
  for (const reaction of Object.keys(REACTIONS)) {
    row.querySelector(`[data-action=${reaction}]`)?.setAttribute('aria-pressed', isOn(reaction, index));
  }
}

/** Updates the buttons in a part of the page, for one post or for all. */
export function drawReactions(root, index) {
  root.querySelectorAll(index ? `[data-reactions="${index}"]` : '[data-reactions]').forEach(draw);
}

function button(action, label, key, onclick, attributes) {
  return h(
    'button',
    { 'data-action': action, 'aria-label': label, 'aria-keyshortcuts': key, title: label, onclick, ...attributes },
    icon(action),
    h('span', { 'aria-hidden': 'true' }),
  );
}

/** Loads the numbers of an older post. */
async function askAgain(index) {
  const post = await call('GET', path`/v1/posts/${index}` + query({ viewer: me() })).catch(() => null);
  if (post) {
    learn([post]);
    drawReactions(document, index);
  }
}

/** Creates the button that offers to boost or quote a post. @param {string} index @param {HTMLElement} quoteItem */
function boostMenu(index, quoteItem) {
  const { label, key } = REACTIONS.boost;
  const toggle = () => wish('boost', index, !isOn('boost', index));
  const boostItem = menuItem('toggle-boost', 'boost', label, toggle, { 'aria-keyshortcuts': key });
  return h(
    'div',
    { class: 'boost-menu' },
    button('boost', label, null, null, { 'data-menu': true, 'aria-expanded': 'false' }),
    h('div', { class: 'menu-items' }, boostItem, quoteItem),
  );
}

/** Creates the row of buttons for a post. `reply` opens the form for a reply. */
export function reactionsTo(post, reply, quoteItem) {
  if (!known.has(post.index)) {
    learn([post]); // the post came live, without numbers
    if (post.boost) {
      askAgain(post.index);
    }
  }
  const toggle = ({ currentTarget }) => {
    if (me()) {
      wish(currentTarget.dataset.action, post.index, currentTarget.getAttribute('aria-pressed') !== 'true');
    } else {
      tell('login', '');
    }
  };
  const row = h(
    'div',
    { class: 'reactions', 'data-reactions': post.index },
    button('reply', t('verb|Reply'), 'r', reply, { 'aria-expanded': 'false' }),
    Object.entries(REACTIONS)
      .filter(([reaction]) => !((post.group || post.followersOf) && reaction === 'boost'))
      .map(([reaction, { label, key }]) =>
        reaction === 'boost' && me() ? boostMenu(post.index, quoteItem) : button(reaction, label, key, toggle),
      ),
  );
  draw(row);
  return row;
}

bus.addEventListener('wish', ({ detail: { index, reaction, on, state } }) => {
  if (state === 'safe') {
    change(index, reaction, on);
  }
  drawReactions(document, index);
});
bus.addEventListener('session', () => known.clear()); // another reader has other reactions
bus.addEventListener('posted', ({ detail: { replyTo } }) => {
  if (known.has(replyTo)) {
    known.get(replyTo).replyCount++;
    drawReactions(document, replyTo);
  }
});
