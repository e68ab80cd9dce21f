/** Draws everything around the view: the title, the navigation with its counts, the connection notice and the theme. */
import { access, administers, community, isClosed, maySignUp, publicTitle, toDecide } from '../community.js';
import { badge, drawCount, h, icon } from '../dom.js';
import { t } from '../i18n/translate.js';
import { inbox } from '../inbox.js';
import { connection } from '../net.js';
import { hear, me } from '../session.js';
import { recall, remember } from '../storage.js';
import './menu.js';

/** @type {import('./routes.js').View | undefined} */
let shown;
/** @type {typeof import('./reading.js') | undefined} */
let reading;
let waiting = 0;

/** Returns an element of index.html. @param {string} selector */
const part = selector => /** @type {HTMLElement} */ (document.querySelector(selector));

/** @param {import('./routes.js').View} view the view that has entered the page */
export function drawAround(view) {
  shown = view;
  drawCommunity();
}

/** Supplies avatars and groups, whose modules load later than this one. @param {typeof import('./reading.js')} module */
export function useReading(module) {
  reading = module;
  drawSession();
  reading.drawGroups();
}

/** @param {number} count the posts that wait to be shown on Home */
export function drawWaiting(count) {
  waiting = count;
  drawNavigation();
}

/** Returns the name from the last visit until a host answers. @returns {string} */
const communityName = () => (community.readers ? community.name : recall('communityName')) || 'Parley';

function drawNavigation() {
  const here = location.pathname.replace(/^(\/messages)\/.*/, '$1');
  document.title = `${waiting ? `(${waiting}) ` : ''}${shown?.title ?? 'Parley'} · ${communityName()}`;
  const links = [...document.querySelectorAll('#navigation a, .bar a.small-only')];
  // Bookmarks have the path of the reader's profile, and differ only in the query.
  const address = links.some(link => link.getAttribute('href') === here + location.search)
    ? here + location.search
    : here;
  for (const link of links) {
    const current = link.getAttribute('href') === address;
    link.toggleAttribute('aria-current', current);
    if (current) {
      link.setAttribute('aria-current', 'page');
    }
  }
  part('#waiting').textContent = badge(waiting);
}

/** @param {string} attribute @param {number} number @param {'open'} [kind] */
function drawNumber(attribute, number, kind) {
  for (const element of document.querySelectorAll(`[${attribute}]`)) {
    element.setAttribute(attribute, String(number));
    drawCount(element, number, kind);
  }
}

/** @param {boolean} hasEntries see `upcoming/link.js` */
function drawUpcoming(hasEntries) {
  part('#navigation [href="/upcoming"]').hidden = !hasEntries;
}

function drawInbox() {
  drawNumber('data-unread', inbox.unread);
  drawNumber('data-unread-talks', inbox.unreadTalks);
}

/** The places of the logo, each with Parley's own icon. */
const ICONS = [...document.querySelectorAll('.brand img, link[rel$=icon]')].map(element => {
  const attribute = element.matches('img') ? 'src' : 'href';
  return { element, attribute, standard: element.getAttribute(attribute) };
});

function drawLogo() {
  for (const { element, attribute, standard } of ICONS) {
    const address = community.logoPath || standard;
    if (element.getAttribute(attribute) !== address) {
      element.setAttribute(attribute, address);
    }
  }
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
  part('.brand bdi').textContent = communityName();
  drawLogo();
  for (const line of document.querySelectorAll('[data-audience]')) {
    Reflect.get(line, 'draw')();
  }
  const everyone = part('#navigation [href="/public"]');
  if (everyone.textContent !== publicTitle()) {
    everyone.replaceChildren(icon(isClosed() ? 'everyone' : 'public'), h('span', {}, publicTitle()));
  }
  reading?.drawGroups();
  drawNumber('data-to-decide', toDecide(), 'open');
  drawNavigation();
}

/** Shows a notice only when no host answers. A switch to another host needs nobody's attention. */
function drawConnection() {
  const notice = part('#connection');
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
  const picture = () => (name && reading ? reading.avatar(name) : icon('you'));
  part('#you').replaceChildren(picture(), h('span', { dir: 'ltr' }, h('bdi', {}, name)));
  part('#your-picture').replaceChildren(picture());
  for (const [id, query] of [
    ['#you', ''],
    ['#your-picture', ''],
    ['#bookmarks', '?show=bookmarks'],
  ]) {
    part(id).setAttribute('href', name ? `/@${name}${query}` : '/');
  }
}

part('.skip').addEventListener('click', event => {
  event.preventDefault();
  event.stopPropagation();
  part('main').querySelector('h1')?.focus();
});

hear({
  theme: applyTheme,
  connection: drawConnection,
  inbox: drawInbox,
  upcoming: (/** @type {CustomEvent<boolean>} */ { detail }) => drawUpcoming(detail),
  groups: drawCommunity,
  community: () => {
    remember('communityName', community.name || null);
    drawCommunity();
  },
  session: () => {
    waiting = 0;
    remember('hasUpcoming', null);
    drawUpcoming(false);
    queueMicrotask(drawSession); // after people.js has forgotten what the previous reader knew
    drawCommunity();
  },
});

applyTheme();
drawSession();
drawInbox();
drawUpcoming(recall('hasUpcoming'));
drawConnection();
