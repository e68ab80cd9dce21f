/**
 * The part of the service worker that opens the saved page when no host answers. That page loads all its files from
 * `/saved/VERSION/`, so it never mixes two versions. All other requests go to the network untouched.
 *
 * @typedef {{version: string, headers: Headers, files: Record<string, {type: string, text: string}>}} Bundle
 * @typedef {Event & {request: Request, respondWith: (response: Promise<Response>) => void}} FetchEvent
 */

const NAVIGATION_MS = 4_000;
const SAVED_FILE = /^\/saved\/(\w+)\/(.+)$/;
const NO_VIEW = /^\/(api|oauth|oidc|v1|media|avatars|documents|\.well-known|metrics|livez|readyz)(\/|$)/;

/**
 * A page loads some hundred files, so they share one parsed bundle.
 *
 * @type {Promise<Bundle | undefined> | undefined}
 */
let bundle;

async function readBundle() {
  const saved = await caches.match('/offline/bundle.json');
  return saved && { ...(await saved.json()), headers: saved.headers };
}

/**
 * @param {Bundle} saved
 * @param {string} path
 */
function fileOf({ files, headers }, path) {
  if (!Object.hasOwn(files, path)) {
    return Response.error();
  }
  const response = new Response(files[path].text, { headers: { 'content-type': files[path].type } });
  for (const name of ['content-security-policy', 'referrer-policy', 'x-content-type-options']) {
    response.headers.set(name, headers.get(name) ?? '');
  }
  return response;
}

/** @param {Request} request */
async function openView(request) {
  const network = fetch(request);
  const answers = await Promise.race([
    network.then(({ status }) => status < 500).catch(() => false),
    new Promise(resolve => setTimeout(resolve, NAVIGATION_MS, false)),
  ]);
  if (answers) {
    return network;
  }
  bundle = readBundle();
  // If the browser's storage fails, a slow host's answer must still arrive.
  const saved = await bundle.catch(error => console.info('The saved page cannot be read.', error));
  return saved ? fileOf(saved, 'index.html') : network;
}

/**
 * @param {string} version
 * @param {string} path
 */
async function savedFile(version, path) {
  bundle ??= readBundle();
  const saved = await bundle;
  return saved?.version === version ? fileOf(saved, path) : Response.error();
}

addEventListener('fetch', untyped => {
  const event = /** @type {FetchEvent} */ (untyped);
  const { url, method, destination } = event.request;
  const { pathname } = new URL(url);
  const [, version, path] = pathname.match(SAVED_FILE) ?? [];
  if (version) {
    event.respondWith(savedFile(version, path));
  } else if (method === 'GET' && destination === 'document' && !NO_VIEW.test(pathname)) {
    event.respondWith(openView(event.request));
  }
});
