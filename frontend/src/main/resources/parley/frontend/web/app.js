/** Starts the page. */
import { show } from './shell/router.js';
import { cluster, forgetReads } from './transport/call.js';
import { loadAll } from './transport/modules.js';
import './shell/keys.js';
import './shell/session.js';

const LEARNING_MS = 5 * 60_000;

// A visitor who only looks at one view needs no other.
for (const type of ['pointerdown', 'keydown', 'input']) {
  addEventListener(type, loadAll, { once: true, capture: true });
}

// `transport/fallback.js` has opened an outdated page.
navigator.serviceWorker?.addEventListener('message', ({ data }) => data.type === 'reload' && location.reload());

show(new URL(location.href), { place: history.state?.place }).finally(() => setTimeout(forgetReads));
const learn = () => cluster().catch(() => {}); // the page keeps the addresses that it knows
learn();
setInterval(learn, LEARNING_MS);
// The outcome of a call shows or removes the connection notice.
addEventListener('offline', learn);
addEventListener('online', learn);
