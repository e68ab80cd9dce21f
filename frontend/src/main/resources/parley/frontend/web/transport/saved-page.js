/** Saves the page's own files, so that `fallback.js` can open the page while no host answers. It saves no posts. */
import { t } from '../i18n/translate.js';

/** The folder of this version's files. */
const FOLDER = new URL('..', import.meta.url).href;

/** @type {Promise<void> | undefined} */
let saving;

/**
 * Registers the service worker, and leaves it its only text. Its address is the same in all languages, because a
 * navigation can stall for minutes while a worker is being replaced.
 */
export async function registerWorker() {
  const cache = await caches.open('page');
  await cache.put('/offline/reminder', new Response(t('Open Parley, or this device will stay silent.')));
  await navigator.serviceWorker.register('/worker.js');
}

/** @param {string} name */
async function download(name) {
  const response = await fetch(FOLDER + name);
  if (!response.ok) {
    throw new Error(`${response.url} has status ${response.status}`);
  }
  return response;
}

/** Saves the page after its files, and deletes other versions last. So a saved page always has all its files. */
async function save() {
  await registerWorker();
  const page = await download('index.html');
  /** @type {string[]} */
  const names = await (await download('files.json')).json();
  const scripts = [...document.scripts].map(script => script.src); // includes the language's catalogue
  const needed = new Set([...names.map(name => FOLDER + name), ...scripts.filter(url => url.startsWith(FOLDER))]);
  await navigator.locks.request('saved-page', async () => {
    const cache = await caches.open('page');
    const present = (await cache.keys()).map(({ url }) => url);
    await cache.addAll([...needed].filter(url => !present.includes(url))); // from the HTTP cache
    await cache.put('/offline/home', page.clone()); // the worker deletes this copy when it is outdated
    await cache.put('/offline/page', page);
    const outdated = present.filter(url => new URL(url).pathname.startsWith('/static/') && !url.startsWith(FOLDER));
    await Promise.all(outdated.map(url => cache.delete(url, { ignoreVary: true })));
  });
}

/** Saves this version, once for each page load. After a failure, the next call tries again. */
export function savePage() {
  if (navigator.serviceWorker && !saving) {
    saving = save().catch(error => {
      saving = undefined;
      console.info('The page is not saved for outages yet.', error);
    });
  }
}
