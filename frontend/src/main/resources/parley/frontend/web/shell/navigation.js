/** Draws everything around the view: the title, the navigation with its counts, the connection notice and the theme. */
import { hear } from '../base/events.js';
import { changed, follow, observe } from '../base/follow.js';
import { recall, remember } from '../base/storage.js';
import { t } from '../i18n/translate.js';
import { access, administers, community, isClosed, maySignUp, publicTitle, toDecide } from '../store/community.js';
import { connection } from '../transport/hosts.js';
import { me } from '../transport/session.js';
import { badge, drawCount, h, icon, showing, shownIf } from '../widgets/dom.js';
import '../widgets/menu.js';

/** The title of the view, once there is one, and the number of posts that wait to be shown on Home. */
const around = { title: /** @type {string | undefined} */ (undefined), waiting: 0 };

/** Returns an element of index.html. @param {string} selector */
export const part = selector => /** @type {HTMLElement} */ (document.querySelector(selector));

/** @param {Partial<typeof around>} change */
export function showAround(change) {
  Object.assign(around, change);
  changed();
}

/** Fills the badges with this attribute. @param {string} attribute @param {() => number} select @param {'open'} [kind] */
export function showNumber(attribute, select, kind) {
  for (const element of document.querySelectorAll(`[${attribute}]`)) {
    follow(element, select, number => {
      element.setAttribute(attribute, String(number));
      drawCount(element, number, kind);
    });
  }
}

/** Returns the name from the last visit until a host answers. @returns {string} */
const communityName = () => (community.readers ? community.name : recall('communityName')) || 'Parley';

const pageTitle = () =>
  `${around.waiting ? `(${around.waiting}) ` : ''}${around.title ?? 'Parley'} · ${communityName()}`;
const whereabouts = () => [location.href, me()];

export function markCurrentLink() {
  const here = location.pathname.replace(/^(\/messages)\/.*/, '$1');
  const links = [...document.querySelectorAll('#navigation a, .bar a.small-only')];
  // Bookmarks have the path of the reader's profile, and differ only in the query.
  const address = links.some(link => link.getAttribute('href') === here + location.search)
    ? here + location.search
    : here;
  for (const link of links) {
    link.getAttribute('href') === address
      ? link.setAttribute('aria-current', 'page')
      : link.removeAttribute('aria-current');
  }
}

/** @param {string | undefined} name */
function drawSession(name) {
  part('#you bdi').textContent = name ?? '';
  for (const [id, query] of [
    ['#you', ''],
    ['#your-picture', ''],
    ['#bookmarks', '?show=bookmarks'],
  ]) {
    part(id).setAttribute('href', name ? `/@${name}${query}` : '/');
  }
}

/** The classes of the body show and hide buttons, also in kept views. */
const bodyClasses = () => ({
  'signed-in': Boolean(me()),
  outside: access() !== 'reader',
  closed: isClosed(),
  'no-sign-up': !maySignUp(),
  starting: around.title === undefined,
  administers: administers(),
  administered: community.administrators?.length > 0,
});

const navigation = part('#navigation');
follow(navigation, bodyClasses, classes => {
  for (const [name, isSet] of Object.entries(classes)) {
    document.body.classList.toggle(name, isSet);
  }
});
follow(navigation, me, drawSession);
follow(navigation, pageTitle, title => Object.assign(document, { title }));
follow(navigation, whereabouts, () => queueMicrotask(markCurrentLink)); // after the groups' links
follow(
  navigation,
  () => recall('theme'),
  theme =>
    theme
      ? document.documentElement.setAttribute('data-theme', theme)
      : document.documentElement.removeAttribute('data-theme'),
);
// `features/upcoming/link.js` finds that out.
for (const link of document.querySelectorAll('[href="/upcoming"]')) {
  shownIf(link, () => recall('hasUpcoming'));
}

for (const element of document.querySelectorAll('.brand img, link[rel$=icon]')) {
  const attribute = element.matches('img') ? 'src' : 'href';
  const standard = element.getAttribute(attribute);
  observe(
    () => community.logoPath || standard,
    address => element.setAttribute(attribute, address),
  );
}
showing(part('.brand bdi'), communityName, String);
showing(part('#waiting'), () => badge(around.waiting), String);
showing(part('#navigation [href="/public"]'), isClosed, closed => [
  icon(closed ? 'everyone' : 'public'),
  h('span', {}, publicTitle()),
]);
showNumber('data-to-decide', toDecide, 'open');

// A switch to another host needs nobody's attention.
showing(
  part('#connection'),
  () => connection.state,
  state => {
    part('#connection').dataset.state = state;
    return state === 'cut' && t('No connection, retrying…');
  },
);

part('.skip').addEventListener('click', event => {
  event.preventDefault();
  event.stopPropagation();
  part('main').querySelector('h1')?.focus();
});

observe(
  () => community.readers && [community.name],
  () => remember('communityName', community.name || null),
);
hear({
  session: () => {
    remember('hasUpcoming', null);
    showAround({ waiting: 0 });
  },
});
