/**
 * The part of the service worker that serves what `save.js` has saved: the page if no host answers, and its versioned
 * files always. All other requests go to the network untouched.
 *
 * @typedef {Event & {request: Request, respondWith: (response: Promise<Response>) => void}} FetchEvent
 */

const NAVIGATION_MS = 4_000;
const NO_VIEW = /^\/(api|oauth|oidc|v1|media|avatars|documents|\.well-known|metrics|livez|readyz)(\/|$)/;

/** If the browser's storage fails, the host's answer must still arrive. @param {string} address */
const saved = address =>
  caches
    .match(address, { cacheName: 'page', ignoreVary: true })
    .catch(error => console.info('The saved page cannot be read.', error));

/** @param {Request} request */
async function openView(request) {
  const network = fetch(request);
  const answers = await Promise.race([
    network.then(({ status }) => status < 500).catch(() => false),
    new Promise(resolve => setTimeout(resolve, NAVIGATION_MS, false)),
  ]);
  return answers ? network : ((await saved('/offline/page')) ?? network);
}

addEventListener('fetch', untyped => {
  const event = /** @type {FetchEvent} */ (untyped);
  const { url, method, destination } = event.request;
  const { pathname } = new URL(url);
  if (method === 'GET' && pathname.startsWith('/static/')) {
    event.respondWith(saved(url).then(file => file ?? fetch(event.request)));
  } else if (method === 'GET' && destination === 'document' && !NO_VIEW.test(pathname)) {
    event.respondWith(openView(event.request));
  }
});
