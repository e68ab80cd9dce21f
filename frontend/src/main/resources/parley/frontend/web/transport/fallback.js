/**
 * The part of the service worker that serves what `save.js` has saved: Home at once, other views if no host answers,
 * and versioned files always. All other requests go to the network untouched.
 *
 * @typedef {object} FetchEvent
 * @property {Request} request
 * @property {string} resultingClientId
 * @property {(response: Promise<Response>) => void} respondWith
 * @property {(work: Promise<unknown>) => void} waitUntil
 */

const NAVIGATION_MS = 4_000;
const NO_VIEW = /^\/(api|oauth|oidc|mail|v1|media|avatars|documents|\.well-known|metrics|livez|readyz)(\/|$)/;

/** If the browser's storage fails, the host's answer must still arrive. @param {string} address */
const saved = address =>
  caches
    .match(address, { cacheName: 'page', ignoreVary: true })
    .catch(error => console.info('The saved page cannot be read.', error));

/** @param {Promise<Response>} network */
const answersInTime = network =>
  Promise.race([
    network.then(({ status }) => status < 500).catch(() => false),
    new Promise(resolve => setTimeout(resolve, NAVIGATION_MS, false)),
  ]);

/**
 * Reloads a window that got the saved page, if the host has another version, language or setting. After a late
 * response the reader may be busy, so only the next visit gets the host's page.
 *
 * @param {string} clientId
 * @param {Response} page
 * @param {Promise<Response>} network
 */
async function revalidate(clientId, page, network) {
  const isEarly = await answersInTime(network);
  const response = await network.catch(() => undefined); // the page itself reports an outage
  if (response && response.status < 500 && (await response.text()) !== (await page.text())) {
    await (await caches.open('page')).delete('/offline/home', { ignoreVary: true });
    if (isEarly) {
      (await Reflect.get(globalThis, 'clients').get(clientId))?.postMessage({ type: 'reload' });
    }
  }
}

/** Home does not wait for the host, so its modules load during the handshakes. @param {FetchEvent} event */
async function openView(event) {
  const { request } = event;
  const network = fetch(request);
  const isReload = request.cache === 'no-cache' || request.cache === 'reload';
  const home = new URL(request.url).pathname === '/' && !isReload && (await saved('/offline/home'));
  if (home) {
    event.waitUntil(revalidate(event.resultingClientId, home.clone(), network));
    return home;
  }
  return (await answersInTime(network)) ? network : ((await saved('/offline/page')) ?? network);
}

// Browsers with static routing read the saved files without a fetch event for each.
addEventListener('install', event => {
  Reflect.get(event, 'addRoutes')
    ?.call(event, { condition: { urlPattern: '/static/*' }, source: { cacheName: 'page' } })
    .catch((/** @type {Error} */ error) => console.info('Static routing is not available.', error));
});

addEventListener('fetch', untyped => {
  const event = /** @type {Event & FetchEvent} */ (untyped);
  const { url, method, destination } = event.request;
  const { pathname } = new URL(url);
  if (method === 'GET' && pathname.startsWith('/static/')) {
    event.respondWith(saved(url).then(file => file ?? fetch(event.request)));
  } else if (method === 'GET' && destination === 'document' && !NO_VIEW.test(pathname)) {
    event.respondWith(openView(event));
  }
});
