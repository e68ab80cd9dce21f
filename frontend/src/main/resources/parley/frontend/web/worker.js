/**
 * Shows what the push service brings, also while the page is closed. It has no token. `transport/saved-page.js` registers it, and
 * `features/push/push.js` hears its messages.
 */

importScripts('/transport/fallback.js');

/** Without a logo, the host redirects to Parley's icon. */
const ICON = '/logo.png';

/** The only text of this script. The page saves its translation. */
const REMINDER = 'Open Parley, or this device will stay silent.';

/** These addresses have other pages than `app.js`, or files. */
const OTHERS = /^\/(api|oauth|v1|media|avatars)(\/|$)/;

/** Returns the windows of the page, the one that was used last first. */
async function windows() {
  const all = await clients.matchAll({ type: 'window', includeUncontrolled: true });
  return all.filter(client => !OTHERS.test(new URL(client.url).pathname));
}

async function tell(type) {
  (await windows()).forEach(client => client.postMessage({ type }));
}

/** Returns the fields of a message. Browsers end a subscription that shows nothing, so a broken one has none. */
function read(data) {
  try {
    return data.json() ?? {};
  } catch {
    return {};
  }
}

function show({ title, body, icon, url, notification_id: id, preferred_locale: lang }) {
  return registration.showNotification(title || 'Parley', {
    body,
    lang,
    icon: icon || ICON,
    badge: '/icon-badge.png',
    tag: id ? String(id) : undefined, // a message that comes twice rings once
    data: url || '/notifications',
  });
}

async function openPage(url) {
  const wanted = new URL(url, location.origin);
  const address = wanted.origin === location.origin ? wanted.href : '/';
  const [client] = await windows();
  if (client) {
    client.postMessage({ type: 'open', address }); // a reload would lose what the reader is doing there
    await client.focus();
  } else {
    await clients.openWindow(address);
  }
}

/** Lets the page subscribe anew. Only the page has the token, so somebody must open it. */
async function askForPage() {
  await tell('unsubscribed');
  const isSeen = (await windows()).some(client => client.visibilityState === 'visible');
  if (!isSeen && Notification.permission === 'granted') {
    const saved = await caches.match('/offline/reminder');
    await show({ body: saved ? await saved.text() : REMINDER, url: '/' });
  }
}

addEventListener('install', () => skipWaiting());
addEventListener('push', event => event.waitUntil(show(read(event.data)).finally(() => tell('pushed'))));
addEventListener('pushsubscriptionchange', event => event.waitUntil(askForPage()));
addEventListener('notificationclick', event => {
  event.notification.close();
  event.waitUntil(openPage(event.notification.data));
});
