/** Saves the page's own files, so that `fallback.js` can open the page while no host answers. It saves no posts. */
import { t } from '../i18n/translate.js';

const BUNDLE = '/offline/bundle.json';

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

async function save() {
  await registerWorker();
  const bundle = await fetch(BUNDLE);
  if (!bundle.ok) {
    throw new Error(`${BUNDLE} has status ${bundle.status}`);
  }
  const cache = await caches.open('page');
  const saved = await cache.match(BUNDLE);
  if (!saved || saved.headers.get('etag') !== bundle.headers.get('etag')) {
    await cache.put(BUNDLE, bundle);
  } else {
    await bundle.body?.cancel();
  }
}

/** Saves the host's current version, once for each page load. After a failure, the next call tries again. */
export function savePage() {
  if (navigator.serviceWorker && !saving) {
    saving = save().catch(error => {
      saving = undefined;
      console.info('The page is not saved for outages yet.', error);
    });
  }
}
