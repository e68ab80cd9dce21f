/**
 * Lets this device ring while the page is closed. `worker.js` shows what arrives.
 *
 * The browser stores each user's wish. The cluster keeps a subscription with its token, so each sign-in needs a new one.
 * The browser keeps its subscription only while the reader wishes it, and the cluster has it for the reader's token:
 *
 * 1. Bob turns the switch on. Later he signs out, while the push service still holds a message for him.
 * 2. The page ends the subscription, and closes Bob's notifications. The message can no longer arrive.
 * 3. Carol signs in, and nothing rings. When Bob signs in again, the page subscribes anew.
 */
import { hear, tell } from '../../base/events.js';
import { changed, follow, observe } from '../../base/follow.js';
import { onElsewhere, recall, remember } from '../../base/storage.js';
import { language, t } from '../../i18n/translate.js';
import { answerCount, community } from '../../store/community.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { registerWorker } from '../../transport/saved-page.js';
import { me, token } from '../../transport/session.js';
import { act, problemText } from '../../widgets/action.js';
import { h, showing, shownIf } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { kindChoices, wantedAlerts } from './kinds.js';

const SUBSCRIBING_MS = 30_000;
const BLOCKED = t('Your browser blocks notifications from this page. Allow them in its settings.');

const isPossible = Boolean(navigator.serviceWorker && navigator.locks && window.PushManager && window.Notification);

const pushKey = () => community.pushKey;
const address = () => path`/v1/users/${me()}/push`;
const wishName = () => `push.${me()}`;
const isWanted = () => Boolean(isPossible && token() && recall(wishName()) && Notification.permission === 'granted');

/** Returns why this device cannot ring, if it cannot. */
function obstacle() {
  if (!token()) {
    return t('Only accounts with a password can get notifications.');
  } else if (!isSecureContext) {
    return t(
      'This connection isn’t encrypted, so it allows no notifications. Open this page with https:// or ask an administrator.',
    );
  } else if (!pushKey()) {
    return t('This server sends no notifications at the moment. Ask an administrator.');
  } else if (!isPossible) {
    // Only Safari has `standalone`. On iPhones and iPads, it offers push only to pages on the home screen.
    return 'standalone' in navigator && navigator.standalone === false
      ? t('First tap Share, then Add to Home Screen. Open Parley from there, and come back to this switch.')
      : t('This browser can’t get notifications. In a private window, try a normal one.');
  }
}

// ------------------------------------------------------------ the subscription

/** @type {string | null | undefined} The token for which the subscription is right; null for none, undefined if that is not known. */
let alignedFor;

/** @type {string | undefined} The cluster's key at that time. A new key ends all subscriptions. */
let alignedKey;

/** @param {ServiceWorkerRegistration} registration */
async function unsubscribe(registration) {
  await (await registration.pushManager.getSubscription())?.unsubscribe();
  for (const notification of await registration.getNotifications()) {
    notification.close();
  }
}

/** @param {ServiceWorkerRegistration} registration @param {string | undefined} key */
async function subscribe({ pushManager }, key) {
  const late = new Promise((_, reject) => setTimeout(reject, SUBSCRIBING_MS));
  try {
    return await Promise.race([pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key }), late]);
  } catch (cause) {
    throw new Error(t('Your browser can’t reach its push service. Check its settings, or try again later.'), { cause });
  }
}

/** Tells the cluster this device's language. Without `always`, only a change counts, so devices do not take turns. @param {boolean} always */
async function reportLanguage(always) {
  const key = `pushLanguage.${me()}`;
  if (always || language !== (recall(key) ?? 'en')) {
    await call('PATCH', path`/v1/users/${me()}/preferences`, {
      body: { deviceLocale: language },
      inBackground: !always,
    });
    remember(key, language);
  }
}

/** Gives the cluster a new subscription, unless it has the browser's present one. @param {boolean} ring */
async function renew(ring) {
  await registerWorker();
  await reportLanguage(ring);
  const registration = await navigator.serviceWorker.ready;
  const used = token();
  const present = await registration.pushManager.getSubscription();
  const stored = present && !ring && (await unlessGone(call('GET', address())));
  const alerts = wantedAlerts();
  if (stored && stored.endpoint === present?.endpoint) {
    if (alerts.join() !== stored.alerts?.join()) {
      await call('PUT', address(), { body: { alerts }, inBackground: true });
    }
    return;
  }
  // The cluster's key may have changed since this page has read it.
  for (let tried, key = pushKey(); key && key !== tried;) {
    tried = key;
    await unsubscribe(registration); // it may be another user's, or the push service may have ended it
    const { endpoint, keys } = (await subscribe(registration, key)).toJSON();
    if (used === token()) {
      const { p256dh, auth } = keys;
      const body = { endpoint, p256dh, auth, standard: true, alerts, origin: location.origin, ring };
      key = (await call('PUT', address(), { body, inBackground: !ring })).serverKey;
    }
  }
}

/** Makes the subscription match the reader's wish. Tabs take turns. With `ring`, the device rings once. */
function align({ ring = false } = {}) {
  return navigator.locks.request('parley.push', async () => {
    const used = token() ?? null;
    const key = pushKey();
    if (!isWanted()) {
      const registration = await navigator.serviceWorker.getRegistration();
      await (registration && unsubscribe(registration));
    } else if (key) {
      await renew(ring);
    } else {
      return; // the cluster has not answered yet, or sends nothing
    }
    alignedFor = used;
    alignedKey = key;
  });
}

/** Aligns once for each token and key. After a failure, the next answer about the community leads here again. */
function keepAligned() {
  if (alignedFor !== (token() ?? null) || alignedKey !== pushKey()) {
    align().then(() => report(), report);
  }
}

async function turnOn() {
  const wish = wishName();
  if ((await Notification.requestPermission()) !== 'granted') {
    throw new Error(BLOCKED);
  } else if (!remember(wish, true)) {
    throw new Error(t('Your browser stores nothing for this page. Allow that in its settings.'));
  }
  try {
    await align({ ring: true });
  } catch (error) {
    remember(wish, null);
    await align();
    throw error;
  }
}

async function turnOff() {
  remember(wishName(), null);
  await align();
  await call('DELETE', address()).catch(() => {}); // the push service tells the cluster, too
}

// ------------------------------------------------------------ the switch

let problem = '';
/** @type {boolean | undefined} where the reader has set the switch, until that has worked or failed */
let turning;

/** Updates the switch, which shows an error until the next report. @param {unknown} [error] */
function report(error) {
  problem = error ? problemText(error) : '';
  changed();
}

/** @param {boolean} on */
async function turn(on) {
  turning = on;
  report();
  await (on ? turnOn() : turnOff()).then(() => report(), report);
  turning = undefined;
  changed();
}

/** Returns the words below the switch, and whether they are about a problem. */
function statusNow() {
  if (turning !== undefined) {
    return { words: turning ? t('Turning on…') : t('Turning off…') };
  } else if (problem || (!obstacle() && Notification.permission === 'denied')) {
    return { words: problem || BLOCKED, isProblem: true };
  }
  return { words: isWanted() && !obstacle() && alignedFor === token() ? t('On until you sign out here.') : '' };
}

/** Brings the subscription up to date. After a failure, {@link keepAligned} tries again. */
function realign() {
  alignedFor = undefined;
  keepAligned();
}

/** Creates the switch. `withKinds` makes it a page of the settings, and needs the reader's groups to be known. */
export function pushSettings({ withKinds = false } = {}) {
  const legend = h('legend', {}, t('Announcements, and also:'));
  const kinds = h('fieldset', { class: 'stacked' }, legend, withKinds && kindChoices(realign));
  const purpose = () => obstacle() ?? t('For announcements, messages and more, also while this page is closed.');
  const about = showing(h('small', { id: 'push-about' }), purpose, String);
  const status = h('p', { id: 'push-status', role: 'status' });
  const label = choice(
    {
      type: 'checkbox',
      role: 'switch',
      name: 'push',
      'aria-describedby': `${about.id} ${status.id}`,
      onclick: (/** @type {Event} */ event) => turning !== undefined && event.preventDefault(), // a disabled switch would lose the focus
      onchange: () => act(section, () => turn(input.checked)),
    },
    t('Notify me on this device'),
  );
  const input = label.firstChild;
  const section = h(
    'section',
    { class: 'push', 'data-push': true },
    !withKinds && h('h2', {}, t('Notifications')),
    label,
    about,
    status,
    withKinds && kinds,
  );

  follow(status, statusNow, ({ words, isProblem = false }) => {
    status.classList.toggle('problem', isProblem);
    status.textContent = words;
  });
  follow(
    input,
    () => ({ checked: turning ?? isWanted(), disabled: Boolean(obstacle()) && !isWanted() }),
    look => Object.assign(input, look),
  );
  shownIf(kinds, isWanted);
  if (isPossible) {
    keepAligned(); // after a failure, the reader sees why
  }
  return section;
}

// ------------------------------------------------------------ start

observe(answerCount, () => report()); // also when the reader returns from the browser's settings
if (isPossible) {
  hear({ session: () => keepAligned() });
  observe(answerCount, () => keepAligned());
  onElsewhere('push.', () => report());
  navigator.serviceWorker.addEventListener('message', ({ data }) => {
    if (data.type === 'unsubscribed') {
      realign();
    } else {
      tell(data.type === 'open' ? 'open' : 'listening', data.address); // a push may be ahead of the stream
    }
  });
  keepAligned();
}
