/**
 * Learns whether the navigation links to Upcoming. It loads once somebody uses the page, and has no timer, so neither
 * opening the page nor an idle tab costs a request.
 */
import { hear } from '../../base/events.js';
import { changed, observe } from '../../base/follow.js';
import { remember } from '../../base/storage.js';
import { access, community } from '../../store/community.js';
import { postOf } from '../../store/posts.js';
import { call, knownAt, path, tick } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';

const FRESH_MS = 5 * 60_000;

let askedMs = 0;
/** A slow response cannot replace what was known later. */
let notedAt = 0;

/** @type {{index?: string, group?: string}} the last new sheet that belongs in Upcoming */
export let newestSheet = {};

/** @param {boolean} hasEntries */
export function noteUpcoming(hasEntries, at = tick()) {
  if (at > notedAt) {
    notedAt = at;
    askedMs = Date.now();
    remember('hasUpcoming', hasEntries || null);
    changed();
  }
}

function refresh() {
  if (token() && community.standing && access() === 'reader' && Date.now() - askedMs >= FRESH_MS) {
    askedMs = Date.now();
    call('GET', path`/v1/users/${me()}/upcoming?any=true`).then(
      page => noteUpcoming(Boolean(page.entries?.length), knownAt(page)),
      expire, // the page's header shows connection problems
    );
  }
}

function expire() {
  askedMs = 0;
}

/** @param {Record<string, any>} [post] */
function onPost(post) {
  if (post?.poll?.sheet && !post.boost && (post.group || post.author === me())) {
    newestSheet = { index: post.index, group: post.group };
    noteUpcoming(true);
  }
}

observe(() => location.href, refresh);
hear({
  membership: expire,
  live: ({ detail }) => (detail.groupsChanged ? expire() : onPost(detail.post)),
  posted: ({ detail }) => onPost(postOf(detail)),
  session: () => {
    notedAt = tick();
    expire();
  },
});
document.querySelector('[data-menu]')?.addEventListener('click', refresh);
// An answer can put a sheet from outside the reader's groups on the list.
addEventListener('click', ({ target }) => /** @type {Element} */ (target).closest('.sign-up-sheet') && expire(), true);
refresh();
