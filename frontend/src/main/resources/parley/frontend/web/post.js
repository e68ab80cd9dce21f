/** Shows one post, and loads posts for lists. */
import { receiptRow } from './announcement/receipts.js';
import { publicTitle } from './community.js';
import { composer } from './composer.js';
import { documentList } from './document/list.js';
import { h, icon, say, sure } from './dom.js';
import { edit } from './editor.js';
import { followEdits, learnEdit } from './edits.js';
import { forManagers, groupMark } from './group/labels.js';
import { groupNamed, isManager } from './group/memberships.js';
import { rich, t } from './i18n/translate.js';
import { linked } from './links.js';
import { removePost, report } from './moderation.js';
import { call, path, query, unlessGone } from './net.js';
import { avatar, introduce, meet, nameLabel, nameLink, userLink } from './people.js';
import { filterWarnings, isFilteredOut } from './personal/matches.js';
import { pictureGrid } from './pictures.js';
import { learnPins, pinButton } from './pin/button.js';
import { pollOf } from './poll/view.js';
import { drawReactions, learn, reactionsTo } from './reactions.js';
import { me, tell } from './session.js';
import { exactly, moment, timeOf } from './text.js';

const LONG_BYTES = 1_500;
const LONG_LINES = 16;
const NUMBERS_MS = 20_000;

/**
 * Creates the text, files and poll of a post. A long text shows its beginning and a button, so that it cannot fill
 * others' pages.
 *
 * @param context selects the reader's filters that apply, such as 'HOME'
 */
export function contentOf(post, context) {
  const text = post.text ?? '';
  const long = !post.open && (text.length > LONG_BYTES || text.split('\n', LONG_LINES + 1).length > LONG_LINES);
  const look = { class: long ? 'text long' : 'text', dir: 'auto', lang: post.language };
  const element = h('p', look, linked(text, post.mentions));
  const more =
    long &&
    h(
      'button',
      {
        class: 'link',
        'data-action': 'open',
        onclick: () => {
          post.open = true;
          element.classList.remove('long');
          more.remove();
        },
      },
      t('Show more'),
    );
  const grid = pictureGrid(post);
  const { whole, pictures } = filterWarnings(post, context);
  const veil = grid && !post.warning && (pictures || (post.sensitive && t('Sensitive pictures')));
  const shownGrid = veil ? folded(post, veil, grid) : grid;
  const content = [element, more, shownGrid, documentList(post), pollOf(post)].flat().filter(Boolean);
  const warned = post.warning ? folded(post, post.warning, ...content) : content;
  return whole ? folded((post.filterFold ??= {}), whole, ...warned) : warned;
}

/**
 * Creates the content of a post that follows its edits.
 *
 * @param edited an element that gets the words "edited 14:05"
 * @param decorate takes the content each time it is drawn
 */
export function currentContent(post, edited, decorate, context) {
  const element = h('div', { class: 'content' });
  return followEdits(element, post, () => {
    const { editTime, boost } = post;
    if (element.contains(document.activeElement)) {
      element.closest('article').focus({ preventScroll: true });
    }
    element.replaceChildren(...contentOf(post, context));
    decorate?.(element);
    if (editTime) {
      edited.title = t('Edited {time}', { time: exactly(editTime) });
      edited.replaceChildren(...rich('edited {time}', { time: h('time', { datetime: editTime }, moment(editTime)) }));
    }
    if (Date.parse(editTime) > Date.parse(boost?.time)) {
      const words =
        boost.user === me()
          ? t('Edited after you boosted it.')
          : rich('Edited after {user} boosted it.', { user: nameLabel(boost.user) });
      element.append(h('p', { class: 'edited-later' }, words));
    }
  });
}

/** Hides content behind a warning until the reader opens it. */
function folded(post, warning, ...content) {
  const body = h('div', {}, content);
  const draw = () => {
    body.hidden = !post.unfolded;
    button.textContent = post.unfolded ? t('Hide') : t('Show');
    button.setAttribute('aria-expanded', Boolean(post.unfolded));
  };
  const button = h('button', {
    'data-action': 'unfold',
    onclick: () => {
      post.unfolded = !post.unfolded;
      draw();
    },
  });
  draw();
  return [h('div', { class: 'warning' }, h('p', { dir: 'auto' }, warning), button), body];
}

async function remove(post) {
  if (!(await sure(t('Delete this post?'), t('This deletes the post for everyone. It can’t be undone.'), t('Delete')))) {
    return;
  }
  try {
    await unlessGone(call('DELETE', path`/v1/users/${post.author}/posts/${post.index}`));
    tell('removed', { author: post.author, index: Number(post.index) });
    say(t('Post deleted'));
  } catch (error) {
    say(error.message);
  }
}

/** Opens a form for a reply below a post, or moves to the open one. Escape leads back to the button. */
function answer(article, post, button) {
  if (!me()) {
    return tell('login', '');
  }
  const group = groupNamed(post.group);
  if (group.managersOnly && !isManager(group)) {
    return say(t('Only managers can post in this group.'));
  }
  const close = () => {
    form.remove();
    button.setAttribute('aria-expanded', 'false');
    button.focus();
  };
  let form = article.querySelector('[data-answer]');
  if (!form) {
    form = composer({ answered: post, done: close });
    form.addEventListener('keydown', event => {
      if (event.key === 'Escape' && !event.defaultPrevented) {
        close();
      }
    });
    article.append(form);
    button.setAttribute('aria-expanded', 'true');
  }
  form.elements.text.focus();
  form.scrollIntoView({ block: 'nearest' });
}

/** Creates a link to the post that this one answers. */
function answeredLink({ replyTo, replyToAuthor }) {
  const words = !replyToAuthor
    ? t('in reply to a deleted post')
    : replyToAuthor === me()
      ? t('in reply to you')
      : rich('in reply to {user}', { user: nameLabel(replyToAuthor) });
  const address = replyToAuthor && `/@${replyToAuthor}/${replyTo}`;
  return h(address ? 'a' : 'span', { class: 'answered', href: address }, icon('reply'), h('span', {}, words));
}

/**
 * Creates a post with its author, for a {@link Feed}.
 *
 * @param {object} post
 * @param {object} [options]
 * @param {unknown} [options.why] a line above the post that explains why it is shown
 * @param {boolean} [options.inThread] whether the page already shows the answered post
 * @param {Function} [options.decorate] see {@link currentContent}
 * @param {string} [options.context] see {@link contentOf}
 */
export function postElement(post, { why, inThread, decorate, context = 'HOME' } = {}) {
  if (isFilteredOut(post, context)) {
    return h('div', { hidden: true });
  }
  const time = post.createTime ?? post.authorTime;
  const address = `/@${post.author}/${post.index}`;
  const boostedBy = post.boost && [icon('boost'), h('span', {}, rich('{user} boosted', { user: userLink(post.boost.user) }))];
  const edited = h('span', { class: 'edited' });
  const article = h(
    'article',
    {
      class: 'post',
      'data-place': post.boost?.index ?? post.index,
      'data-post': post.index,
      'data-author': post.author,
      'data-state': post.state,
      'data-opens': address,
      tabindex: '-1',
    },
    (why ?? boostedBy) && h('div', { class: 'why' }, why ?? boostedBy),
    h('a', { class: 'face', href: `/@${post.author}`, tabindex: '-1', 'aria-hidden': 'true' }, avatar(post.author)),
    h(
      'header',
      {},
      h(
        'div',
        { class: 'byline' },
        nameLink(post.author, post),
        post.announcement && h('span', { class: 'tag announced' }, icon('announce'), t('Announcement')),
        post.unlisted &&
          h(
            'span',
            { class: 'tag', title: t('Not in “{timeline}”, hashtags or search', { timeline: publicTitle() }) },
            t('unlisted'),
          ),
        edited,
        post.state === 'safe' && h('span', { class: 'tag safe' }, t('state of a post|posted')),
      ),
      pinButton(post),
      time && h('a', { href: address, class: 'when' }, timeOf(time)),
    ),
    groupMark(post.group),
    Number(post.replyTo) && !inThread ? answeredLink(post) : null,
    currentContent(post, edited, decorate, context),
    receiptRow(post),
  );
  const row = reactionsTo(post, ({ currentTarget }) => answer(article, post, currentTarget));
  const rare = (action, picture, label, onclick, look = '') =>
    h(
      'button',
      { class: `rare ${look}`, 'data-action': action, 'aria-label': label, title: label, onclick },
      icon(picture),
    );
  if (post.author === me()) {
    const correct = rare('edit', 'write', t('Edit post'), () => edit(article, post, correct));
    correct.setAttribute('aria-keyshortcuts', 'e');
    row.append(
      correct,
      rare('remove', 'remove', t('Delete post'), () => remove(post)),
    );
  } else if (post.group) {
    // Administrators can delete a group's post only after a report.
    const moderate = rare('moderate', 'remove', t('Delete post'), () => removePost(post));
    row.append(
      rare('report', 'report', t('Report post'), () => report(post.author, post), 'if-administered'),
      forManagers(moderate, post.group),
    );
  } else if (me()) {
    row.append(
      rare('report', 'report', t('Report post'), () => report(post.author, post), 'for-reporters'),
      rare('moderate', 'remove', t('Delete post'), () => removePost(post), 'for-administrators'),
    );
  }
  article.append(row);
  return article;
}

/**
 * Returns a function that loads pages of posts for a {@link Feed}.
 *
 * @param more further parameters of the call
 * @param extra takes each answer
 */
export function postsFrom(address, more = {}, extra = () => {}) {
  return async ({ before, after, oldest, size = 30 }) => {
    const range = { 'range.before': before, 'range.after': after, 'range.oldest': oldest };
    const plain = address + query({ ...more, pageSize: size, ...range });
    // Hosts up to release 0.3 cannot add the authors.
    const answer = await call('GET', `${plain}&withUsers=true`, { patience: Infinity, optional: true }).catch(error =>
      error.outdated ? call('GET', plain, { patience: Infinity }) : Promise.reject(error),
    );
    const { posts = [], users, nextPageToken } = answer;
    meet(users);
    await meetPosts(posts);
    extra(answer);
    return { items: posts, next: nextPageToken };
  };
}

/** Repeats an action while a feed is on the screen, never twice at once. Returns a function that ends it. */
export function whileSeen(feed, pauseMs, action) {
  let busy = false;
  const timer = setInterval(async () => {
    if (busy || document.hidden || !feed.element.isConnected) {
      return;
    }
    busy = true;
    try {
      await action();
    } finally {
      busy = false;
    }
  }, pauseMs);
  return () => clearInterval(timer);
}

/**
 * Refreshes the numbers of the posts on the screen, with one call for all. The cluster does not report new likes by
 * itself. Returns a function that ends it.
 *
 * @param load from {@link postsFrom}
 */
export function refreshNumbers(feed, load) {
  return whileSeen(feed, NUMBERS_MS, async () => {
    const { range } = feed;
    if (range) {
      await load(range);
      drawReactions(feed.element);
    }
  });
}

/** Prepares posts to be shown: stores their numbers and edits, and loads the names of their authors. */
export function meetPosts(posts) {
  learn(posts);
  learnPins(posts);
  posts.filter(post => post.editTime).forEach(learnEdit);
  return introduce(posts.flatMap(post => (post.boost ? [post.author, post.boost.user] : [post.author])));
}
