/**
 * Starts the first view's requests while the modules load. The host writes this script into the page, so it cannot
 * import. It only saves time: if a proxy's policy blocks it, the page still works.
 */

const ANSWER_MS = 8_000;
const RELOADS_MAX = 5;
const RELOAD_WINDOW_MS = 60_000;
const RELOAD_PAUSE_MS = 1_000;

/** @param {string} key @param {'localStorage' | 'sessionStorage'} [storage] */
function stored(key, storage = 'localStorage') {
  try {
    return JSON.parse(window[storage].getItem(`parley.${key}`) ?? 'null');
  } catch {
    return null; // the browser forbids storage
  }
}

/** Returns the paths exactly as the modules will request them. @param {{name?: string, token?: string}} session */
function firstPaths({ name, token }) {
  const paths = ['/v1/community'];
  if (token) {
    paths.push('/v1/groups?mine=true&pageSize=1000');
  }
  if (name && location.pathname === '/' && !history.state?.place) {
    const replies = stored('allReplies') ? '' : '&fewerReplies=true';
    paths.push(
      `/v1/announcements?${new URLSearchParams({ viewer: name })}`,
      `/v1/users/${encodeURIComponent(name)}/home?withOwn=true&withBoosts=true${replies}&pageSize=30&withUsers=true&withParents=true`,
    );
  }
  return paths;
}

/** Resolves without a body after any failure: `transport/call.js` then repeats the call. @param {string} path @param {string} [token] */
const prefetch = (path, token) =>
  fetch(location.origin + path, {
    method: 'GET',
    headers: token ? { Authorization: `Bearer ${token}`, 'Parley-Features': 'groups' } : {},
    cache: 'no-store',
    signal: AbortSignal.timeout(ANSWER_MS),
  })
    .then(response => (response.ok ? response.text() : undefined))
    .catch(() => undefined);

/** During an upgrade, the page can come from one host, and its files from another one that lacks this version. */
async function reloadForFiles() {
  /** @type {number[]} */
  const earlier = stored('reloads', 'sessionStorage') ?? [];
  const recent = earlier.filter(time => time > Date.now() - RELOAD_WINDOW_MS);
  const signal = AbortSignal.timeout(ANSWER_MS);
  if (recent.length >= RELOADS_MAX || !(await fetch(`${location.origin}/livez`, { signal })).ok) {
    throw new Error('No host has this version of the page.');
  }
  sessionStorage.setItem('parley.reloads', JSON.stringify([...recent, Date.now()]));
  setTimeout(() => location.reload(), recent.length * RELOAD_PAUSE_MS);
}

/** @param {string} id */
const template = id => /** @type {HTMLTemplateElement} */ (document.getElementById(id)).content;

/** After the first view, the router handles missing modules. @param {Event} event */
function onError({ target }) {
  const isNeeded = /** @type {Element} */ (target).matches?.('script, [rel=modulepreload], [rel=stylesheet]');
  if (isNeeded && !document.querySelector('body:not(.starting)')) {
    removeEventListener('error', onError, true);
    reloadForFiles().catch(() => document.querySelector('.starting main')?.append(template('load-failure')));
  }
}

addEventListener('error', onError, true);
const session = stored('session') ?? {};
if (document.documentElement.dataset.takesPasswords === 'false') {
  delete session.token; // as in session.js
}
const bodies = new Map(firstPaths(session).map(path => [path, prefetch(path, session.token)]));
Reflect.set(globalThis, 'parleyPrefetch', { token: session.token, bodies });
if (session.name) {
  document.head.append(template('reading-modules'));
}
