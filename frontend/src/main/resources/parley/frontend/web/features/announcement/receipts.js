/** Read receipts: readers mark an announcement as read, and its author sees who has not. */
import { follow } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { answerCount } from '../../store/community.js';
import { meet } from '../../store/people.js';
import { postOf } from '../../store/posts.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { closingButtons, openDialog } from '../../widgets/dialog.js';
import { h, icon } from '../../widgets/dom.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { isRead, markRead } from './unread.js';

/** @typedef {import('./unread.js').Post} Post */
/** @typedef {Record<string, any> & {unread?: {name: string}[]}} Receipts a page of read receipts, as in parley.proto */

const PAGE_SIZE = 50;

/** @param {Post} post @param {number} pageSize @param {string} [pageToken] @returns {Promise<Receipts>} */
const load = ({ author, index }, pageSize, pageToken) =>
  call('GET', path`/v1/users/${author}/posts/${index}/receipts` + query({ pageSize, pageToken }));

/** @param {Receipts} receipts */
const summary = ({ readCount: read = 0, memberCount: total = 0, partial }) =>
  partial ? t('Read by {read} of the first {total}', { read, total }) : t('Read by {read} of {total}', { read, total });

/** @param {Receipts} receipts */
const unusedWords = ({ unusedInvitationCount: count }) =>
  count ? t('{count, plural, one {# invitation is unused} other {# invitations are unused}}', { count }) : '';

/** @param {Post} post @param {Receipts} first */
function showUnread(post, first) {
  const people = h('ul', { class: 'not-read' });
  let token = first.nextPageToken;
  const more = actionButton('more-unread', t('Show more'), async () => {
    add(await load(post, PAGE_SIZE, token))[0]
      ?.querySelector('a')
      .focus();
  });
  /** @param {Receipts} page */
  function add({ unread = [], nextPageToken }) {
    meet(unread);
    const rows = unread.map(({ name }) => h('li', { 'data-user': name }, avatar(name), nameLink(name)));
    people.append(...rows);
    token = nextPageToken;
    more.hidden = !token;
    return rows;
  }
  const isComplete = !add(first).length && !token;
  const { dialog } = openDialog(
    summary(first),
    h('h2', {}, summary(first)),
    Boolean(first.unusedInvitationCount) && h('p', {}, unusedWords(first)),
    h('p', {}, isComplete ? t('Everyone has marked it as read.') : t('These people haven’t marked it as read:')),
    people,
    more,
    closingButtons(h('button', { 'data-action': 'close' }, t('Close'))),
  );
  people.addEventListener(
    'click',
    (/** @type {Event} */ { target }) => target instanceof Element && target.closest('a') && dialog.close(),
  );
}

/** @param {HTMLElement} row @param {Post} post */
function forAuthor(row, post) {
  const unused = h('small', { 'data-unused-invitations': true });
  /** @param {Receipts} [receipts] */
  const draw = receipts => {
    button.textContent = receipts ? summary(receipts) : t('Who has read this?');
    unused.textContent = unusedWords(receipts ?? {});
  };
  const open = async () => {
    const first = await load(post, PAGE_SIZE);
    draw(first);
    showUnread(post, first);
  };
  const button = actionButton('receipts', t('Who has read this?'), open, { class: 'link', 'aria-haspopup': 'dialog' });
  row.append(button, unused);
  // Counting looks at every member, so it waits until the row is on the screen.
  const observer = new IntersectionObserver(async entries => {
    if (entries.some(entry => entry.isIntersecting)) {
      observer.disconnect();
      draw(await load(post, 1).catch(() => undefined)); // a click on the button shows the error
    }
  });
  return follow(
    row,
    () => [answerCount(), postOf(post).editTime],
    () => observer.observe(row),
  ); // about once a minute
}

/** @param {HTMLElement} row @param {Post} post */
function forReader(row, post) {
  const request = [
    h('small', {}, t('The author sees who has marked this as read.')),
    actionButton('mark-read', t('Mark as read'), () => markRead(post)),
  ];
  const done = [h('small', { 'data-read': true }, icon('check'), t('Marked as read'))];
  return follow(
    row,
    () => isRead(post),
    read => {
      row.hidden = read === undefined;
      if (row.contains(document.activeElement)) {
        row.closest('article')?.focus({ preventScroll: true });
      }
      row.replaceChildren(...(read ? done : request));
    },
  );
}

/** Creates the row below an announcement, for a member. @param {Post} post */
export const receiptRow = post =>
  Boolean(post.announcement && me()) &&
  (post.author === me() ? forAuthor : forReader)(h('div', { class: 'receipt' }), post);
