/** Starts the page. Shows the view for its address, and brings readers back to where they were. */
import {
  access,
  administers,
  community,
  communityKnown,
  isClosed,
  maySignUp,
  publicTitle,
  toDecide,
} from './community.js';
import { badge, drawCount, h, icon, openDialog, say, soon } from './dom.js';
import { drawGroups } from './group/labels.js';
import { groupsKnown } from './group/memberships.js';
import { t } from './i18n/translate.js';
import { inbox, listen } from './inbox.js';
import { cluster, connection } from './net.js';
import { bus, isNewcomer, me, setNewcomer, setSession, tell } from './session.js';
import { load, loadAll, LoadError, restart } from './shell/modules.js';
import { recall } from './storage.js';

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
/** The exports of `shell/reading.js`, once a view has needed them. */
let reading;
/** The address at which a new member is being welcomed. The welcome outlasts a redraw of that view. */
let welcomedAt;

// ------------------------------------------------------------ views

/** The path of a link, also in capitals or with more after the code. The host finds the code in the group. */
const LINK = /^\/invite\/+([^/]+)/i;

const DOCUMENT = /^\/documents\/(\d+)\/(\d+)(?:\/file)?$/;

/** Returns whether this address is a way in. Its view goes on by itself after the sign-in. */
const isEntrance = url => /^\/(login|signup)$/.test(url.pathname) || LINK.test(url.pathname);

const LOGIN = ['entrance', module => module.loginView({ go })];

const notFound = () => Object.assign(new Error(), { status: 404 });

/** Returns the name of an address's module in `shell/modules.js`, and a function that creates the view from it. */
function routeOf(url, place) {
  const parameters = Object.fromEntries(url.searchParams);
  madeFor = access();
  if (madeFor !== 'reader' && !isEntrance(url)) {
    return madeFor === 'waits' ? ['entrance', module => module.waitingView()] : LOGIN;
  }
  const [, code] = url.pathname.match(LINK) ?? [];
  const [, name, index] = url.pathname.match(/^\/@([^/]+)(?:\/(\d+))?$/) ?? [];
  const [, tag] = url.pathname.match(/^\/tags\/([^/]+)$/) ?? [];
  const [messages, part] = url.pathname.match(/^\/messages(?:\/(new|\d+))?$/) ?? [];
  const [, list] = url.pathname.match(/^\/lists\/([^/]+)$/) ?? [];
  const [, group] = url.pathname.match(/^\/groups\/([^/]+)$/) ?? [];
  const [, holder, position] = url.pathname.match(DOCUMENT) ?? [];
  if (index) {
    const asked = { ...parameters, name: decodeURIComponent(name), index };
    return parameters.show
      ? ['timelines', module => module.reactorsView(asked)]
      : ['thread', module => module.threadView(asked)];
  } else if (name) {
    const asked = { ...parameters, name: decodeURIComponent(name), place };
    // Apps show a group as an account, and link to it like one.
    const orGroup = async error =>
      error.status === 404 ? (await load('group')).groupView(asked) : Promise.reject(error);
    return ['timelines', module => module.userView(asked).catch(orGroup)];
  } else if (group) {
    return ['group', module => module.groupView({ ...parameters, name: decodeURIComponent(group), place })];
  } else if (holder) {
    const create = async ({ documentView }) => {
      const { loginView } = await load('entrance');
      return documentView({ index: holder, position: Number(position), signIn: () => loginView({ go }) });
    };
    return ['document', create];
  } else if (tag) {
    return ['timelines', module => module.tagView({ tag: decodeURIComponent(tag) })];
  } else if (list) {
    return me() ? ['lists', module => module.listView({ ...parameters, id: decodeURIComponent(list), place })] : LOGIN;
  } else if (code) {
    return ['entrance', module => module.inviteView({ code, go })];
  } else if (messages) {
    return me() ? ['talks', module => module.messagesView({ ...parameters, part, go })] : LOGIN;
  }
  switch (url.pathname) {
    case '/':
      return me()
        ? ['home', module => module.homeView({ place, onwaiting: drawWaiting })]
        : ['timelines', module => module.publicView({ place })];
    case '/announcements':
      return ['announcements', module => module.announcementsView()];
    case '/notifications':
      return me() ? ['notifications', module => module.notificationsView(parameters)] : LOGIN;
    case '/lists':
      return me() ? ['lists', module => module.listsView()] : LOGIN;
    case '/tags':
      return me() ? ['tags', module => module.followedTagsView()] : LOGIN;
    case '/public':
      return ['timelines', module => module.publicView({ place })];
    case '/search':
      return ['search', module => module.searchView(parameters)];
    case '/groups':
      return ['directory', module => module.groupsView(parameters)];
    case '/people':
      return ['timelines', module => module.peopleView()];
    case '/community':
      return ['community', module => module.communityView(parameters)];
    case '/cluster':
      if (isClosed() && community.standing === 'MEMBER') {
        throw notFound();
      }
      return ['cluster', module => module.clusterView()];
    case '/settings':
      return ['account', module => module.settingsView()];
    case '/setup':
      return ['setup', module => module.setupView({ ...parameters, go })];
    case '/login':
      return ['entrance', module => module.loginView({ ...parameters, go })];
    case '/signup':
      return ['entrance', module => module.signupView({ go })];
    default:
      throw notFound();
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

async function loadReading() {
  if (!reading) {
    reading = await load('reading');
    drawSession();
  }
}

/**
 * Waits for the community and the reader's groups. They decide which view a visitor or a new member gets. Other views
 * wait only briefly, and so does the cluster's status, which matters most when hosts do not answer.
 */
function settingsKnown(url) {
  const known = Promise.all([communityKnown(), groupsKnown()]);
  return (me() && !isNewcomer()) || url.pathname === '/cluster' ? Promise.race([known, soon()]) : known;
}

/** Shows the welcome above a new member's first view. */
function drawWelcome(view) {
  const isFirst = isNewcomer() && madeFor === 'reader' && !isEntrance(location) && reading && !document.hidden;
  if (!isFirst && welcomedAt !== view.address) {
    welcomedAt = undefined;
    return;
  }
  setNewcomer(false);
  welcomedAt = view.address;
  const card = reading.welcome(view.element, () => (welcomedAt = undefined));
  main.prepend(card);
  card.querySelector('h2').focus({ preventScroll: true });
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
      await Promise.all([settingsKnown(url), me() && loadReading()]);
      if (turn !== going) {
        return;
      }
      if (address === '/' && isNewcomer() && access() === 'reader') {
        listen(); // in place of the home timeline
        return go(reading.landingAddress(), { replace: true });
      }
      const [name, create] = routeOf(url, place);
      const [module] = await Promise.all([load(name), name !== 'entrance' && loadReading()]);
      if (turn !== going) {
        return;
      }
      view = await create(module);
      await Promise.race([view.ready ?? view.feed?.ready, soon()]);
    } catch (error) {
      const retry = () =>
        error instanceof LoadError ? restart().catch(({ message }) => say(message)) : show(url, { place });
      // The first view never restarts the page by itself, because a broken module would do so without end.
      if (error instanceof LoadError && shown && turn === going) {
        retry();
      }
      const missing = error.status === 404;
      const title = missing ? t('Page not found') : t('Something went wrong');
      view = {
        title,
        passing: true,
        element: h(
          'div',
          {},
          h('h1', { tabindex: '-1' }, title),
          h('p', {}, missing ? t('The link may be wrong, or what it led to was deleted.') : error.message),
          missing
            ? h('a', { class: 'button', href: '/' }, t('Go to Home'))
            : h('button', { onclick: retry }, t('Try again')),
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
  reading?.refresh(view.element);
  main.removeAttribute('aria-busy');
  main.replaceChildren(view.element);
  scrollTo({ top: y, behavior: 'instant' });
  view.element.querySelector('h1')?.focus({ preventScroll: true });
  drawWelcome(view);
  view.shown?.();
  drawCommunity();
  if (me()) {
    loadAll()
      .then(() => load('offline'))
      .then(({ savePage }) => savePage())
      .catch(error => console.info('The page is not saved for outages.', error));
  }
}

/** Makes the view again, and all others when the reader returns to them. */
function redraw() {
  [...views.keys()].forEach(drop);
  show(new URL(location.href));
}

/** Takes away all that was shown to the previous reader, or under the previous access. */
function changeReader() {
  welcomedAt = undefined;
  madeFor = access();
  document.querySelectorAll('dialog').forEach(dialog => dialog.close());
  if (me() && isEntrance(location)) {
    [...views.keys()].forEach(drop);
  } else {
    main.replaceChildren();
    redraw();
  }
}

/** Signs the reader out, because the token has expired or was revoked, or because the name has got a password. */
function expired() {
  const name = me();
  if (name) {
    const waited = community.standing === 'WAITING';
    setSession();
    say(
      waited
        ? t('You were signed out. Your request may have been declined.')
        : t('You were signed out. Please sign in again.'),
    );
    tell('login', name);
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

function drawNumber(attribute, number, kind) {
  for (const element of document.querySelectorAll(`[${attribute}]`)) {
    element.setAttribute(attribute, number);
    drawCount(element, number, kind);
  }
}

function drawInbox() {
  drawNumber('data-unread', inbox.unread);
  drawNumber('data-unread-talks', inbox.unreadTalks);
}

/** Updates all that depends on the community. The classes of the body show and hide buttons, also in kept views. */
function drawCommunity() {
  const { classList } = document.body;
  classList.toggle('outside', access() !== 'reader');
  classList.toggle('closed', isClosed());
  classList.toggle('no-sign-up', !maySignUp());
  classList.toggle('starting', !shown);
  classList.toggle('administers', administers());
  classList.toggle('administered', community.administrators?.length > 0);
  document.querySelector('.brand bdi').textContent = community.name || 'Parley';
  document.querySelectorAll('[data-audience]').forEach(line => line.draw());
  const everyone = document.querySelector('#navigation [href="/public"]');
  if (everyone.textContent !== publicTitle()) {
    everyone.replaceChildren(icon(isClosed() ? 'everyone' : 'public'), h('span', {}, publicTitle()));
  }
  drawGroups();
  drawNumber('data-to-decide', toDecide(), 'open');
  drawNavigation();
}

/** Shows a notice only when no host answers. A switch to another host needs nobody's attention. */
function drawConnection() {
  const notice = document.getElementById('connection');
  if (notice.dataset.state !== connection.state) {
    notice.dataset.state = connection.state;
    notice.textContent = connection.state === 'cut' ? t('No connection, retrying…') : '';
  }
}

/** Applies the reader's theme, or the system's. */
function applyTheme() {
  const theme = recall('theme');
  if (theme) {
    document.documentElement.dataset.theme = theme;
  } else {
    delete document.documentElement.dataset.theme;
  }
}

function drawSession() {
  const name = me();
  document.body.classList.toggle('signed-in', Boolean(name));
  const you = document.getElementById('you');
  you.href = name ? `/@${name}` : '/login';
  you.replaceChildren(
    name && reading ? reading.avatar(name) : document.getElementById('face').content.cloneNode(true),
    h('span', { dir: name ? 'ltr' : null }, name ? h('bdi', {}, name) : t('Sign in')),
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
  n: () => (me() ? access() === 'reader' && reading?.write() : go('/login')),
  m: () => access() === 'reader' && go('/messages'),
  '.': () => shown.feed?.reveal(),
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
      h('form', { method: 'dialog', class: 'buttons' }, h('button', { class: 'primary' }, t('Close'))),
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
  // An Arabic or Cyrillic keyboard has no Latin letters, so there the key's position counts.
  const key = /^[^\P{L}\p{Script=Latin}]/u.test(event.key) ? event.code.replace('Key', '').toLowerCase() : event.key;
  if (
    typing ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    recall('shortcuts') === false ||
    !Object.hasOwn(ACTIONS, key) ||
    (event.key === 'Enter' && !event.target.matches('article'))
  ) {
    return;
  }
  event.preventDefault();
  (shown?.keys?.[key] ?? ACTIONS[key])(); // a view may give a key its own meaning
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

// A visitor who only looks at one view needs no other.
for (const type of ['pointerdown', 'keydown', 'input']) {
  addEventListener(type, loadAll, { once: true, capture: true });
}

bus.addEventListener('theme', applyTheme);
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
  queueMicrotask(drawSession); // after people.js has forgotten what the previous reader knew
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
