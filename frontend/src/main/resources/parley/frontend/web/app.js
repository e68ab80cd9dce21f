/** Starts the page. Shows the view for its address, and brings readers back to where they were. */
import { applyTheme, settingsView } from './account.js';
import { clusterView } from './cluster.js';
import { access, administers, community, communityKnown, toDecide } from './community.js';
import { communityView } from './community-view.js';
import { write } from './composer.js';
import { documentView } from './document/view.js';
import { badge, drawCount, h, openDialog, soon } from './dom.js';
import { drawEdits } from './edits.js';
import { expired, inviteView, loginView, signupView, waitingView } from './entrance.js';
import { followedTagsView } from './followed-tags/views.js';
import { searchView } from './full-text/view.js';
import { groupsView } from './group/directory.js';
import { drawGroups } from './group/labels.js';
import { groupsKnown } from './group/memberships.js';
import { groupView } from './group/view.js';
import { homeView } from './home.js';
import { inbox, listen } from './inbox.js';
import { cluster, connection } from './net.js';
import { notificationsView } from './notifications.js';
import { avatar, drawPeople } from './people.js';
import { drawReactions } from './reactions.js';
import { bus, me, tell } from './session.js';
import { recall } from './storage.js';
import { messagesView } from './talks.js';
import { threadView } from './thread.js';
import { peopleView, publicView, reactorsView, tagView, userView } from './timelines.js';
import { listsView, listView } from './user-lists/views.js';

const KEPT_VIEWS = 8;
const LEARNING_MS = 5 * 60_000;
const RESTING_MS = 200;

const main = document.querySelector('main');
/** Views by address, so that the back button finds them as they were. The last one left is at the end. */
const views = new Map();
let shown;
let going = 0;
/** The reader's access to the community when the last view was made. */
let madeFor;

// ------------------------------------------------------------ views

/** The path of a link, also in capitals or with more after the code. The host finds the code in the group. */
const LINK = /^\/invite\/+([^/]+)/i;

const DOCUMENT = /^\/documents\/(\d+)\/(\d+)(?:\/file)?$/;

/** Returns whether this address is a way in. Its view goes on by itself after the sign-in. */
const isEntrance = url => /^\/(login|signup)$/.test(url.pathname) || LINK.test(url.pathname);

function viewOf(url, place) {
  const parameters = Object.fromEntries(url.searchParams);
  madeFor = access();
  if (madeFor !== 'reader' && !isEntrance(url)) {
    return madeFor === 'waits' ? waitingView() : loginView({ go });
  }
  const [, code] = url.pathname.match(LINK) ?? [];
  const [, name, index] = url.pathname.match(/^\/@([^/]+)(?:\/(\d+))?$/) ?? [];
  const [, tag] = url.pathname.match(/^\/tags\/([^/]+)$/) ?? [];
  const [messages, part] = url.pathname.match(/^\/messages(?:\/(new|\d+))?$/) ?? [];
  const [, list] = url.pathname.match(/^\/lists\/([^/]+)$/) ?? [];
  const [, group] = url.pathname.match(/^\/groups\/([^/]+)$/) ?? [];
  const [, holder, position] = url.pathname.match(DOCUMENT) ?? [];
  if (index) {
    const view = parameters.show ? reactorsView : threadView;
    return view({ ...parameters, name: decodeURIComponent(name), index });
  } else if (name) {
    const asked = { ...parameters, name: decodeURIComponent(name), place };
    // Apps show a group as an account, and link to it like one.
    return userView(asked).catch(error => (error.status === 404 ? groupView(asked) : Promise.reject(error)));
  } else if (group) {
    return groupView({ ...parameters, name: decodeURIComponent(group), place });
  } else if (holder) {
    return documentView({ index: holder, position: Number(position), signIn: () => loginView({ go }) });
  } else if (tag) {
    return tagView({ tag: decodeURIComponent(tag) });
  } else if (list) {
    return me() ? listView({ ...parameters, id: decodeURIComponent(list), place }) : loginView({ go });
  } else if (code) {
    return inviteView({ code, go });
  } else if (messages) {
    return me() ? messagesView({ ...parameters, part, go }) : loginView({ go });
  }
  switch (url.pathname) {
    case '/':
      return me() ? homeView({ place, onwaiting: drawWaiting }) : publicView({ place });
    case '/notifications':
      return me() ? notificationsView(parameters) : loginView({ go });
    case '/lists':
      return me() ? listsView() : loginView({ go });
    case '/tags':
      return me() ? followedTagsView() : loginView({ go });
    case '/public':
      return publicView({ place });
    case '/search':
      return searchView(parameters);
    case '/groups':
      return groupsView(parameters);
    case '/people':
      return peopleView();
    case '/community':
      return communityView(parameters);
    case '/cluster':
      return clusterView();
    case '/settings':
      return settingsView();
    case '/login':
      return loginView({ ...parameters, go });
    case '/signup':
      return signupView({ go });
    default:
      throw Object.assign(new Error(), { status: 404 });
  }
}

function drop(address) {
  views.get(address)?.end?.();
  views.delete(address);
}

const addressOf = url => url.pathname + url.search;

/** Stores the reader's position in the browser's history, for the back button and for a reload. */
function leaveMark() {
  if (shown?.address === addressOf(location)) {
    history.replaceState({ y: scrollY, place: scrollY > 200 ? shown.feed?.place : null }, '');
  }
}

/** Shows the view of an address. With `back`, the view is as the reader left it, if it is still kept. */
async function show(url, { back = false, place } = {}) {
  const address = addressOf(url);
  const turn = ++going;
  if (!back && address !== '/') {
    drop(address);
  }
  let view = views.get(address);
  const y = view?.y ?? 0;
  if (!view) {
    main.setAttribute('aria-busy', 'true');
    try {
      await Promise.race([Promise.all([communityKnown(), groupsKnown()]), soon()]);
      if (turn !== going) {
        return;
      }
      view = await viewOf(url, place);
      await Promise.race([view.ready ?? view.feed?.ready, soon()]);
    } catch (error) {
      const missing = error.status === 404;
      const title = missing ? 'Page not found' : 'Something went wrong';
      view = {
        title,
        passing: true,
        element: h(
          'div',
          {},
          h('h1', { tabindex: '-1' }, title),
          h('p', {}, missing ? 'The link may be wrong, or what it led to was deleted.' : error.message),
          missing
            ? h('a', { class: 'button', href: '/' }, 'Go to Home')
            : h('button', { onclick: () => show(url, { place }) }, 'Try again'),
        ),
      };
    }
    if (turn !== going) {
      view.end?.();
      return;
    }
  }
  views.delete(address);
  if (!view.passing) {
    views.set(address, view);
  }
  [...views.keys()]
    .filter(key => key !== '/')
    .slice(0, -KEPT_VIEWS)
    .forEach(drop);
  if (shown) {
    shown.y = scrollY;
  }
  shown = Object.assign(view, { address });
  drawPeople(view.element);
  drawReactions(view.element);
  drawEdits(view.element);
  main.removeAttribute('aria-busy');
  main.replaceChildren(view.element);
  scrollTo({ top: y, behavior: 'instant' });
  view.element.querySelector('h1')?.focus({ preventScroll: true });
  view.shown?.();
  drawCommunity();
}

/** Makes the view again, and all others when the reader returns to them. */
function redraw() {
  [...views.keys()].forEach(drop);
  show(new URL(location.href));
}

/** Takes away all that was shown to the previous reader, or under the previous access. */
function changeReader() {
  madeFor = access();
  document.querySelectorAll('dialog').forEach(dialog => dialog.close());
  if (me() && isEntrance(location)) {
    [...views.keys()].forEach(drop);
  } else {
    main.replaceChildren();
    redraw();
  }
}

/** Goes to an address of this page. With `replace`, the back button skips the present one. */
function go(address, { replace = false } = {}) {
  const url = new URL(address, location.href);
  if (url.href === location.href && shown) {
    shown.feed?.reveal();
    scrollTo({ top: 0 });
    return;
  }
  leaveMark();
  history[replace ? 'replaceState' : 'pushState'](null, '', url);
  show(url);
}

// ------------------------------------------------------------ around the view

let waiting = 0;

function drawWaiting(count) {
  waiting = count;
  drawNavigation();
}

function drawNavigation() {
  const here = location.pathname === '/' && !me() ? '/public' : location.pathname.replace(/^(\/messages)\/.*/, '$1');
  document.title = `${waiting ? `(${waiting}) ` : ''}${shown?.title ?? 'Parley'} · ${community.name || 'Parley'}`;
  for (const link of document.querySelectorAll('#navigation a, .bar a')) {
    const current = link.getAttribute('href') === here;
    link.toggleAttribute('aria-current', current);
    if (current) {
      link.setAttribute('aria-current', 'page');
    }
  }
  document.getElementById('waiting').textContent = badge(waiting);
}

function drawNumber(attribute, number, words) {
  for (const element of document.querySelectorAll(`[${attribute}]`)) {
    element.setAttribute(attribute, number);
    drawCount(element, number, words);
  }
}

function drawInbox() {
  drawNumber('data-unread', inbox.unread, ' new');
  drawNumber('data-unread-talks', inbox.unreadTalks, ' new');
}

/** Updates all that depends on the community. The classes of the body show and hide buttons, also in kept views. */
function drawCommunity() {
  const { classList } = document.body;
  classList.toggle('outside', access() !== 'reader');
  classList.toggle('administers', administers());
  classList.toggle('administered', community.administrators?.length > 0);
  document.querySelector('.brand bdi').textContent = community.name || 'Parley';
  document.querySelectorAll('[data-audience]').forEach(line => line.draw());
  drawGroups();
  drawNumber('data-to-decide', toDecide(), ' open');
  drawNavigation();
}

const WORDS = {
  connecting: () => 'Connecting…',
  connected: host => `Connected to ${host}`,
  live: host => `Live at ${host}`,
  reconnecting: host => `${host} isn’t responding, trying others…`,
  cut: () => 'No connection, retrying…',
};

function drawConnection() {
  const link = document.getElementById('connection');
  const text = WORDS[connection.state](connection.host);
  link.dataset.state = connection.state;
  link.querySelector('span').textContent = text[0].toUpperCase() + text.slice(1);
}

function drawSession() {
  const name = me();
  document.body.classList.toggle('signed-in', Boolean(name));
  const you = document.getElementById('you');
  you.href = name ? `/@${name}` : '/login';
  you.replaceChildren(
    name ? avatar(name) : document.getElementById('face').content.cloneNode(true),
    h('span', {}, name ? h('bdi', {}, name) : 'Sign in'),
  );
}

// ------------------------------------------------------------ keys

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
  ['j', 'Next post'],
  ['k', 'Previous post'],
  ['Enter', 'Open post'],
  ['r', 'Reply'],
  ['b', 'Boost'],
  ['l', 'Like'],
  ['s', 'Bookmark'],
  ['e', 'Edit your post'],
  ['p', 'Show pictures'],
  ['n', 'New post'],
  ['m', 'Messages, and there a new message'],
  ['.', 'Show new posts'],
  ['/', 'Search'],
  ['?', 'Show this list'],
];

/** Moves to the next or previous post. Starts with the first one on the screen. */
function step(by) {
  const articles = [...main.querySelectorAll('article')];
  const at = articles.indexOf(document.activeElement.closest('article'));
  const next = at < 0 ? articles.find(article => article.getBoundingClientRect().top >= 0) : articles[at + by];
  next?.focus({ preventScroll: true });
  next?.scrollIntoView({ block: 'nearest' });
}

/**
 * Presses a button of the post that has the focus, or else of the post that the view shows. If the button is hidden with
 * what an author has marked as sensitive, it shows that first.
 */
function press(action) {
  const post = document.activeElement.closest('article.post, article.message') ?? main.querySelector('article.large');
  const button = post?.querySelector(`[data-action=${action}]`);
  (button?.closest('[hidden]') ? post.querySelector('[data-action=unfold]') : button)?.click();
}

const ACTIONS = {
  r: () => press('reply'),
  b: () => press('boost'),
  l: () => press('like'),
  s: () => press('bookmark'),
  e: () => press('edit'),
  p: () => press('picture'),
  j: () => step(1),
  k: () => step(-1),
  n: () => (me() ? access() === 'reader' && write() : go('/login')),
  m: () => access() === 'reader' && go('/messages'),
  '.': () => shown.feed?.reveal(),
  '/': () => (location.pathname === '/search' ? main.querySelector('input')?.focus() : go('/search')),
  '?': () =>
    openDialog(
      'Keyboard shortcuts',
      h('h2', {}, 'Keyboard shortcuts'),
      h(
        'dl',
        { class: 'keys' },
        KEYS.map(([key, what]) => h('div', {}, h('dt', {}, h('kbd', {}, key)), h('dd', {}, what))),
      ),
      h('form', { method: 'dialog', class: 'buttons' }, h('button', { class: 'primary' }, 'Close')),
    ),
  Enter: () => openArticle(document.activeElement),
};

/** Opens the post or person of an article. */
function openArticle(article) {
  const address = article?.dataset.opens;
  if (address && address !== location.pathname) {
    go(address);
  }
}

addEventListener('keydown', event => {
  const typing = event.target.closest('input, textarea, select, dialog');
  if (
    typing ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    recall('shortcuts') === false ||
    !Object.hasOwn(ACTIONS, event.key) ||
    (event.key === 'Enter' && !event.target.matches('article'))
  ) {
    return;
  }
  event.preventDefault();
  (shown?.keys?.[event.key] ?? ACTIONS[event.key])(); // a view may give a key its own meaning
});

// ------------------------------------------------------------ start

addEventListener('click', event => {
  if (event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) {
    return;
  }
  const link = event.target.closest('a[href]');
  if (link?.origin === location.origin && !link.target) {
    event.preventDefault();
    go(link.href);
  } else if (!link && !event.target.closest('button, form') && getSelection().isCollapsed) {
    openArticle(event.target.closest('article')); // no text is selected
  }
});
addEventListener('submit', event => {
  if (event.target.matches('form.search')) {
    event.preventDefault();
    go(`${event.target.action}?${new URLSearchParams(new FormData(event.target))}`);
  }
});
addEventListener('popstate', event => show(new URL(location.href), { back: true, place: event.state?.place }));
// Store the position while the reader rests. When the page is left, some browsers store nothing more.
let resting;
addEventListener(
  'scroll',
  () => {
    clearTimeout(resting);
    resting = setTimeout(leaveMark, RESTING_MS);
  },
  { passive: true },
);
document.querySelector('[data-action=write]').addEventListener('click', ACTIONS.n);
document.querySelector('.skip').addEventListener('click', event => {
  event.preventDefault();
  event.stopPropagation();
  main.querySelector('h1')?.focus();
});

bus.addEventListener('connection', drawConnection);
bus.addEventListener('unproven', expired);
bus.addEventListener('login', ({ detail }) => {
  // A document's view asks for the sign-in itself, so that its link survives an expired token.
  if (!DOCUMENT.test(location.pathname)) {
    go(`/login?name=${encodeURIComponent(detail)}`);
  }
});
bus.addEventListener('open', ({ detail: address }) => go(address)); // the reader has tapped a notification
bus.addEventListener('home', () => drop('/')); // the home timeline has other posts now
bus.addEventListener('inbox', drawInbox);
bus.addEventListener('groups', drawCommunity);
bus.addEventListener('membership', ({ detail: group }) => {
  if (shown?.group === group && shown.address === addressOf(location)) {
    redraw();
  } else {
    tell('outdated');
  }
});
bus.addEventListener('outdated', () => [...views.keys()].filter(address => address !== shown?.address).forEach(drop));
bus.addEventListener('redraw', ({ detail: address }) => (address ? go(address, { replace: true }) : redraw()));
bus.addEventListener('community', () => {
  drawCommunity();
  if (madeFor && madeFor !== access()) {
    changeReader();
  }
});
bus.addEventListener('removed', ({ detail }) => {
  if (location.pathname === `/@${detail.author}/${detail.index}`) {
    history.replaceState(null, '', `/@${detail.author}`);
    show(new URL(location.href));
  }
});
bus.addEventListener('stale', () => {
  drop('/');
  if (location.pathname === '/') {
    show(new URL(location.href));
  }
});
bus.addEventListener('session', () => {
  drawWaiting(0);
  drawSession();
  drawCommunity();
  changeReader();
});

history.scrollRestoration = 'manual';
applyTheme();
drawSession();
drawInbox();
drawConnection();
if (location.pathname !== '/') {
  listen(); // the home timeline starts this itself
}
show(new URL(location.href), { place: history.state?.place });
const learn = () => cluster().catch(() => {}); // the page keeps the addresses that it knows
learn();
setInterval(learn, LEARNING_MS);
