/** Shows the view for the page's address, follows links, and restores the reader's position after the back button. */
import { painted, soon } from '../base/async.js';
import { hear, tell } from '../base/events.js';
import { catchUp, observe } from '../base/follow.js';
import { t } from '../i18n/translate.js';
import { access, community, communityKnown } from '../store/community.js';
import { isCut } from '../transport/hosts.js';
import { LoadError, loadAll, onDemand, restart } from '../transport/modules.js';
import { isNewcomer, me, setNewcomer } from '../transport/session.js';
import { dismiss, mayDiscard, openDialogs } from '../widgets/dialog.js';
import { h, say } from '../widgets/dom.js';
import { hasUnsaved, whenSaved } from '../widgets/unsaved.js';
import { showAround } from './navigation.js';
import { isEntrance, routeOf } from './routes.js';

const importAccountNotice = onDemand(() => import('../features/settings/account-notice.js'));
const importOffline = onDemand(() => import('../transport/saved-page.js'));

/** @typedef {import('./routes.js').View & {address?: string, y?: number}} View */

const importReading = onDemand(() => {
  // Requests all imports at once, unless `boot.js` has done so.
  document.head.append(/** @type {HTMLTemplateElement} */ (document.getElementById('reading-modules')).content);
  return import('./reading.js');
});

const KEPT_VIEWS = 8;
const RESTING_MS = 200;
/** These views are useful without a host. */
const OFFLINE_PATHS = ['/', '/drafts', '/login', '/settings'];

export const main = /** @type {HTMLElement} */ (document.querySelector('main'));
/** @type {Map<string, View>} by address, for the back button. The last one shown is at the end */
const views = new Map();
/** @type {View | undefined} */
export let shown;
let going = 0;
/** @type {string | undefined} the reader's access to the community when the last view was made */
export let madeFor;
/** @type {typeof import('./reading.js') | undefined} set once a view has needed it */
export let reading;
/** @type {string | undefined} the address at which a new member is being welcomed. The welcome outlasts a redraw */
let welcomedAt;
/** @type {ResizeObserver | undefined} watches a view that is still too short for the reader's earlier position */
let growth;

/** @param {string} address */
function drop(address) {
  views.get(address)?.end?.();
  views.delete(address);
}

/** @param {URL | Location} url */
const addressOf = url => url.pathname + url.search;

/** Stores the reader's position in the browser's history, for the back button and for a reload. */
function leaveMark() {
  if (shown?.address === addressOf(location)) {
    history.replaceState({ ...history.state, y: scrollY, place: scrollY > 200 ? shown.feed?.place : null }, '');
  }
}

/** Scrolls to a position. A list may still be loading, so this goes on while it grows, until the reader acts. @param {number} top */
function returnTo(top) {
  stopReturning();
  scrollTo({ top, behavior: 'instant' });
  let reached = scrollY;
  if (reached < top - 1) {
    growth = new ResizeObserver(() => {
      const hasMoved = scrollY !== reached;
      if (!hasMoved) {
        scrollTo({ top, behavior: 'instant' });
        reached = scrollY;
      }
      if (hasMoved || reached >= top - 1) {
        stopReturning();
      }
    });
    growth.observe(main);
  }
}

const stopReturning = () => growth?.disconnect();

async function loadReading() {
  reading ??= await importReading();
}

/**
 * Waits for the community and the reader's groups. They decide which view a visitor or a new member gets. Other views
 * wait only briefly, and so does the cluster's status, which matters most when hosts do not answer.
 *
 * @param {URL} url
 */
function settingsKnown(url) {
  const known = Promise.all([communityKnown(), reading?.groupsKnown()]);
  return (me() && !isNewcomer()) || url.pathname === '/cluster' ? Promise.race([known, soon()]) : known;
}

function drawAccountNotice() {
  if (community.accountChanges) {
    importAccountNotice().then(
      module => module.drawAccountNotice(main),
      error => say(error.message),
    );
  }
}

/** Scrolls a phone's line of tabs to the current one. */
function revealTab() {
  const tab = main.querySelector('.views > [aria-current]');
  if (tab?.parentElement) {
    const { left, width } = tab.getBoundingClientRect();
    tab.parentElement.scrollLeft += left + (width - innerWidth) / 2;
  }
}

/** Shows the welcome above a new member's first view. @param {View} view */
function drawWelcome(view) {
  const isFirst = isNewcomer() && madeFor === 'reader' && !isEntrance(location) && !document.hidden;
  if (!reading || (!isFirst && welcomedAt !== view.address)) {
    welcomedAt = undefined;
    return;
  }
  setNewcomer(false);
  welcomedAt = view.address;
  const card = reading.welcome(view.element, () => {
    welcomedAt = undefined;
  });
  main.prepend(card);
  card.querySelector('h2').focus({ preventScroll: true });
}

/**
 * @param {Error & {status?: number, metadata?: Record<string, string>}} error
 * @param {() => void} retry
 * @returns {View}
 */
function errorView(error, retry) {
  const missing = error.status === 404;
  const isDeleted = Boolean(error.metadata?.deletion_pending);
  const title = isDeleted ? t('Deleted') : missing ? t('Page not found') : t('Something went wrong');
  const element = h(
    'div',
    {},
    h('h1', { tabindex: '-1' }, title),
    h('p', {}, missing && !isDeleted ? t('The link may be wrong, or what it led to was deleted.') : error.message),
    missing ? h('a', { class: 'button', href: '/' }, t('Go to Home')) : h('button', { onclick: retry }, t('Try again')),
  );
  return { title, element, passing: true };
}

/**
 * Shows the view of an address. With `back`, the view is as the reader left it, if it is still kept.
 *
 * @param {URL} url
 * @param {{back?: boolean, place?: object, top?: number}} [options] `place` and `top` say where the reader had left it
 * @returns {Promise<void>}
 */
export async function show(url, { back = false, place, top = 0 } = {}) {
  const address = addressOf(url);
  const turn = ++going;
  if (!back && address !== '/') {
    drop(address);
  }
  let view = views.get(address);
  const keptTop = view && (view.y ?? 0);
  if (!view) {
    main.setAttribute('aria-busy', 'true');
    try {
      communityKnown();
      await (me() && loadReading());
      await settingsKnown(url);
      if (turn !== going) {
        return;
      }
      if (reading && address === '/' && isNewcomer() && access() === 'reader') {
        reading.listen(); // in place of the home timeline
        return go(reading.landingAddress(), { replace: true });
      }
      madeFor = access();
      const { route, parameters } = routeOf(url);
      const [module] = await Promise.all([route.load(), !route.isPlain && loadReading()]);
      if (turn !== going) {
        return;
      }
      view = /** @type {View} */ (
        await route.create(module, {
          ...parameters,
          place,
          go,
          onwaiting: (/** @type {number} */ waiting) => showAround({ waiting }),
        })
      );
      await Promise.race([view.ready ?? view.feed?.ready, soon()]);
    } catch (error) {
      const retry = () =>
        error instanceof LoadError ? restart().catch(({ message }) => say(message)) : show(url, { place });
      // The first view never restarts the page by itself, because a broken module would do so without end.
      if (error instanceof LoadError && shown && turn === going) {
        retry();
      }
      view = errorView(/** @type {Error} */ (error), retry);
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
  if (shown?.passing) {
    shown.end?.();
  }
  shown = Object.assign(view, { address });
  main.removeAttribute('aria-busy');
  main.replaceChildren(view.element);
  showAround({ title: view.title });
  catchUp(); // a kept view has missed changes, and they may move the reader's position
  // A feed that has started at a place finds it by itself. It has no `ready` then.
  returnTo(keptTop ?? (view.feed && place && !view.feed.ready ? 0 : top));
  view.element.querySelector('h1')?.focus({ preventScroll: true });
  revealTab();
  drawWelcome(view);
  drawAccountNotice();
  view.shown?.();
  if (me()) {
    painted()
      .then(loadAll)
      .then(() => importOffline())
      .then(({ savePage }) => savePage())
      .catch(error => console.info('The page is not saved for outages.', error));
  }
}

function redrawNow() {
  [...views.keys()].forEach(drop);
  show(new URL(location.href));
}

/** Makes the view again once it has no unsaved input, and all others when the reader returns to them. */
const redraw = () => whenSaved(main, redrawNow);

function redrawHome() {
  drop('/');
  if (location.pathname === '/') {
    show(new URL(location.href));
  }
}

/** Takes away all that was shown to the previous reader, or under the previous access. */
export function changeReader() {
  welcomedAt = undefined;
  madeFor = access();
  for (const dialog of document.querySelectorAll('dialog')) {
    dialog.close();
  }
  if (me() && isEntrance(location)) {
    [...views.keys()].forEach(drop);
  } else {
    main.replaceChildren();
    redraw();
  }
}

/** Asks before the view's unsaved input is lost. @param {() => void} leave */
async function leaveIfWanted(leave) {
  if (await mayDiscard(main)) {
    leave();
  }
}

/** Goes to an address of this page. With `replace`, the back button skips the present one. @param {string} address */
export function go(address, { replace = false } = {}) {
  const url = new URL(address, location.href);
  if (url.href === location.href && shown) {
    shown.feed?.reveal();
    scrollTo({ top: 0 });
    return;
  }
  // A device without a network can still reach a host on itself, so a call must have failed, too.
  const isUnreachable = !navigator.onLine && isCut() && !replace && !OFFLINE_PATHS.includes(url.pathname);
  if (isUnreachable && !views.has(addressOf(url))) {
    say(t('This device is offline.'));
    return;
  }
  if (hasUnsaved(main)) {
    leaveIfWanted(() => go(address, { replace }));
    return;
  }
  leaveMark();
  // `hasPrevious` tells a view's back arrow that the browser's history stays within the page.
  history[replace ? 'replaceState' : 'pushState']({ hasPrevious: !replace || history.state?.hasPrevious }, '', url);
  show(url, { back: isUnreachable });
}

/** Opens the post or person of an article. @param {Element | null} article */
export function openArticle(article) {
  const address = article?.getAttribute('data-opens');
  if (address && address !== location.pathname) {
    go(address);
  }
}

addEventListener('click', event => {
  if (event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) {
    return;
  }
  const target = /** @type {Element} */ (event.target);
  const link = /** @type {HTMLAnchorElement | null} */ (target.closest('a[href]'));
  if (link?.origin === location.origin && !link.target) {
    event.preventDefault();
    go(link.href);
  } else if (
    !link &&
    !target.closest('button, form, .action-menu, .menu-items, .clip') &&
    getSelection()?.isCollapsed
  ) {
    openArticle(target.closest('article')); // no text is selected
  }
});
addEventListener('submit', event => {
  const form = /** @type {HTMLFormElement} */ (event.target);
  if (form.matches('form.search')) {
    event.preventDefault();
    go(`${form.action}?${new URLSearchParams(/** @type {string[][]} */ ([...new FormData(form)]))}`);
  }
});

const isBackHeld = () => openDialogs().length > 0 || hasUnsaved(main);

/** Dismisses the dialog on top, or else asks about the view's input. @param {() => void} goBack */
function onHeldBack(goBack) {
  const dialog = openDialogs().at(-1);
  if (dialog) {
    dismiss(dialog);
  } else {
    leaveIfWanted(goBack);
  }
}

// Back closes a dialog. Dialogs have no history entries, because removing one would race with the next navigation.
// Cancelling is better than restoring the entry: Chrome's button skips entries that a page adds without a click.
const browserNavigation = Reflect.get(window, 'navigation');
browserNavigation?.addEventListener(
  'navigate',
  (/** @type {Event & {navigationType: string, destination: {key: string}}} */ event) => {
    if (event.navigationType === 'traverse' && event.cancelable && isBackHeld()) {
      event.preventDefault();
      onHeldBack(() => browserNavigation.traverseTo?.(event.destination.key));
    }
  },
);
addEventListener('popstate', event => {
  if (shown && isBackHeld()) {
    history.pushState({ hasPrevious: true }, '', shown.address);
    onHeldBack(() => history.back());
  } else {
    show(new URL(location.href), { back: true, place: event.state?.place, top: event.state?.y });
  }
});
// Store the position while the reader rests. When the page is left, some browsers store nothing more.
let resting = 0;
addEventListener(
  'scroll',
  () => {
    clearTimeout(resting);
    resting = setTimeout(leaveMark, RESTING_MS);
  },
  { passive: true },
);
for (const type of ['pointerdown', 'keydown']) {
  addEventListener(type, stopReturning);
}
history.scrollRestoration = 'manual';

observe(() => community.accountChanges, drawAccountNotice);
hear({
  open: ({ detail: address }) => go(address), // the reader has tapped a notification
  membership: ({ detail: group }) => {
    if (shown && shown.group === group && shown.address === addressOf(location)) {
      redraw();
    } else {
      tell('outdated');
    }
  },
  outdated: () => [...views.keys()].filter(address => address !== shown?.address).forEach(drop),
  redraw: ({ detail: address }) => (address ? go(address, { replace: true }) : redraw()),
  stale: () => (location.pathname === '/' ? whenSaved(main, redrawHome) : redrawHome()),
});
