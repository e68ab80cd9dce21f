/** The keyboard shortcuts. */
import { recall } from '../base/storage.js';
import { t } from '../i18n/translate.js';
import { access } from '../store/community.js';
import { me } from '../transport/session.js';
import { closingButtons, openDialog } from '../widgets/dialog.js';
import { h } from '../widgets/dom.js';
import { go, main, openArticle, reading, shown } from './router.js';

// While an input method composes a word, its keys belong to it. So no part of the page hears of them. Safari reports the
// key that ends the word only afterwards, with the code 229.
addEventListener(
  'keydown',
  event => {
    if (event.isComposing || event.keyCode === 229) {
      event.stopPropagation();
    }
  },
  { capture: true },
);

const KEYS = [
  ['j', t('Next post')],
  ['k', t('Previous post')],
  ['Enter', t('Open post')],
  ['r', t('verb|Reply')],
  ['b', t('verb|Boost')],
  ['l', t('verb|Like')],
  ['s', t('verb|Bookmark')],
  ['e', t('Edit your post')],
  ['p', t('Show pictures')],
  ['n', t('New post')],
  ['m', t('Open Messages; press again for a new message')],
  ['.', t('Show new posts')],
  ['/', t('Search')],
  ['?', t('Show this list')],
];

/** Moves to the next or previous post. Starts with the first one on the screen. @param {1 | -1} by */
function step(by) {
  const articles = [...main.querySelectorAll('article')].filter(article => !article.closest('nav'));
  const at = articles.findLastIndex(article => article.contains(document.activeElement));
  const next = at < 0 ? articles.find(article => article.getBoundingClientRect().top >= 0) : articles[at + by];
  next?.focus({ preventScroll: true });
  next?.scrollIntoView({ block: 'nearest' });
}

/**
 * Presses a button of the post that has the focus, or else of the post that the view shows. If the button is hidden with
 * what an author has marked as sensitive, it shows that first.
 *
 * @param {string} action
 */
function press(action) {
  const post = document.activeElement?.closest('article.post, article.message') ?? main.querySelector('article.large');
  const button = post?.querySelector(`[data-action=${action}]`);
  const first = button?.closest('[hidden]') ? post?.querySelector('[data-action=unfold]') : button;
  if (first instanceof HTMLElement) {
    first.click();
  }
}

/** @type {Record<string, () => unknown>} */
const ACTIONS = {
  r: () => press('reply'),
  b: () => press(me() ? 'toggle-boost' : 'boost'),
  l: () => press('like'),
  s: () => press('bookmark'),
  e: () => press('edit'),
  p: () => press('picture'),
  j: () => step(1),
  k: () => step(-1),
  n: () => (me() ? access() === 'reader' && reading?.write() : go('/login')),
  m: () => access() === 'reader' && go('/messages'),
  '.': () => shown?.feed?.reveal(),
  '/': () => (location.pathname === '/search' ? main.querySelector('input')?.focus() : go('/search')),
  '?': () =>
    openDialog(
      t('Keyboard shortcuts'),
      h('h2', {}, t('Keyboard shortcuts')),
      h(
        'dl',
        { class: 'keys' },
        KEYS.map(([key, what]) => h('div', {}, h('dt', {}, h('kbd', {}, key)), h('dd', {}, what))),
      ),
      closingButtons(h('button', { class: 'primary' }, t('Close'))),
    ),
  Enter: () => openArticle(document.activeElement),
};

addEventListener('keydown', event => {
  const target = /** @type {Element} */ (event.target);
  const typing = target.closest('input, textarea, select, dialog');
  // An Arabic or Cyrillic keyboard has no Latin letters, so there the key's position counts.
  const key = /^[^\P{L}\p{Script=Latin}]/u.test(event.key) ? event.code.replace('Key', '').toLowerCase() : event.key;
  if (
    typing ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    recall('shortcuts') === false ||
    !Object.hasOwn(ACTIONS, key) ||
    (event.key === 'Enter' && !target.matches('article'))
  ) {
    return;
  }
  event.preventDefault();
  (shown?.keys?.[key] ?? ACTIONS[key])(); // a view may give a key its own meaning
});

for (const button of document.querySelectorAll('[data-action=write]')) {
  button.addEventListener('click', ACTIONS.n);
}
