/**
 * Keeps posts and wishes until the cluster has them: through reloads, lost connections and lost hosts.
 *
 * Each post has one key for all attempts. The cluster recognizes it, so a second attempt has no effect. A wish says
 * whether the reader likes, boosts or bookmarks a post. Only the last wish counts, and replaces earlier ones.
 *
 * A tab sends its own posts, in order. If a tab is gone, another one sends the rest:
 *
 * 1. Tab A writes posts 1 and 2, and reserves them for 40 s. It sends post 1, and is closed before the answer.
 * 2. Tab B finds the reservation ended, and takes over both posts. It sends post 1 again, with the same key.
 * 3. The cluster has post 1 already, and returns it. Then tab B sends post 2.
 */
import { say } from './dom.js';
import { call, isCut, path, query } from './net.js';
import { bus, me, tell } from './session.js';
import { keys, onElsewhere, recall, remember } from './storage.js';

const LEASE_MS = 40_000;
const SETTLED_MS = 2_000;
const FORGOTTEN_MS = 60_000; // after this time, the cluster may have forgotten our key, because it has seen too many others
const TAB = newKey();

/**
 * All entries, by the name under which they are stored. Posts are `outbox.KEY`, wishes are `wish.USER REACTION INDEX`.
 */
const entries = new Map(
  [...keys('outbox.'), ...keys('wish.')].map(key => [key, recall(key)]).filter(([, entry]) => entry),
);
let sending = false;

/** Returns a random key. `crypto.randomUUID` is missing in pages without encryption. */
function newKey() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
}

const nameOf = entry => (entry.reaction ? wishName(entry.reaction, entry.index, entry.author) : `outbox.${entry.key}`);
const wishName = (reaction, index, author = me()) => `wish.${author} ${reaction} ${index}`;

const waiting = (author = me()) =>
  [...entries.values()]
    .filter(entry => entry.author === author && entry.state !== 'safe')
    .sort((a, b) => a.time - b.time);

/** Returns the posts that the cluster has not confirmed, oldest first. Their `state` is sending or refused. */
export const unsent = author => waiting(author).filter(entry => !entry.reaction);

function keep(entry, change) {
  Object.assign(entry, change);
  entries.set(nameOf(entry), entry);
  remember(nameOf(entry), entry);
}

function forget(entry) {
  entries.delete(nameOf(entry));
  remember(nameOf(entry), null);
}

/** Drops a post that was refused, or that the reader takes back. */
export function discard(entry) {
  forget(entry);
  tell('outbox');
}

/** Keeps an author's unsent posts from being sent at the next sign-in, and returns them. The author can edit them. */
export function holdBack(author, problem) {
  const posts = unsent(author);
  posts.forEach(entry => keep(entry, { state: 'refused', problem }));
  return posts;
}

/**
 * Sends a post now, or as soon as a host can be reached.
 *
 * @param post the fields of a CreatePostRequest. Only the page needs `replyToAuthor`, and the rest of each picture
 */
export function send(post) {
  keep({
    ...post,
    request: requestOf(post),
    key: newKey(),
    author: me(),
    time: Date.now(),
    state: 'sending',
    tab: TAB,
    lease: Date.now() + LEASE_MS,
    attempts: 0,
  });
  tell('outbox');
  if (isCut()) {
    say('No connection. Your post will be sent later.');
  }
  pump();
}

/** Returns a post without the parts that only the page needs. The host refuses fields that it does not know. */
const requestOf = ({ replyToAuthor, pictures, ...fields }) => ({
  ...fields,
  pictures: pictures?.map(({ id, description }) => ({ id, description })),
});

/** Returns the request for an entry that an older release has stored without one. */
const olderRequestOf = ({ text, warning, replyTo, pictures }) => requestOf({ text, warning, replyTo, pictures });

function confirm(entry, post) {
  keep(entry, { state: 'safe', post: { ...post, state: 'safe' } });
  tell('posted', entry.post);
  tell('outbox');
  say('Posted');
  setTimeout(() => discard(entry), SETTLED_MS); // other tabs learn of it meanwhile
}

/** Confirms posts that the cluster already has. Only the answer to an earlier attempt was lost. */
export function recognize(posts) {
  for (const entry of unsent()) {
    const post = posts.find(
      post =>
        post.author === entry.author && Date.parse(post.authorTime) === entry.time && (post.text ?? '') === entry.text,
    );
    if (post) {
      confirm(entry, post);
    }
  }
}

async function sendPost(entry) {
  if (entry.attempts && Date.now() - entry.time > FORGOTTEN_MS) {
    const { posts = [] } = await call('GET', path`/v1/users/${entry.author}/posts` + query({ pageSize: 200 }));
    recognize(posts);
    if (entry.state === 'safe') {
      return;
    }
  }
  keep(entry, { attempts: entry.attempts + 1 });
  const post = await call('POST', path`/v1/users/${entry.author}/posts`, {
    body: { ...(entry.request ?? olderRequestOf(entry)), authorTime: new Date(entry.time).toISOString() },
    key: entry.key,
  });
  if (entry.state !== 'safe') {
    confirm(entry, post);
  }
}

// ------------------------------------------------------------ wishes

/** Returns the reader's last wish: true or false. Returns undefined if the cluster knows it for sure. */
export const wished = (reaction, index) => entries.get(wishName(reaction, index))?.on;

/** Stores that the reader likes, boosts or bookmarks a post, or no longer does. */
export function wish(reaction, index, on) {
  const before = entries.get(wishName(reaction, index));
  const { tab, lease } = before?.state === 'sending' ? before : { tab: TAB, lease: Date.now() + LEASE_MS };
  // Another tab may be sending the previous wish. That tab must send this one, too, so that they stay in order.
  keep({ reaction, index, on, author: me(), time: Date.now(), state: 'sending', tab, lease });
  tell('wish', { index });
  pump();
}

async function sendWish(entry) {
  const { author, reaction, index, on } = entry;
  await call(on ? 'PUT' : 'DELETE', path`/v1/users/${author}/reactions/${reaction}/${index}`);
  if (isLast(entry)) {
    keep(entry, { state: 'safe' });
    // Pages that were requested earlier may still arrive, and show the old state.
    setTimeout(() => isLast(entry) && end(entry), SETTLED_MS);
  }
}

const isLast = entry => entries.get(nameOf(entry)) === entry;

function end(entry) {
  forget(entry);
  tell('wish', entry);
}

// ------------------------------------------------------------ sending

/** Handles a refusal. The cluster has understood the entry, so repeating it is useless. */
function refuse(entry, { message }) {
  if (!entry.reaction) {
    keep(entry, { state: 'refused', problem: message });
    say(`Not posted: ${message}`);
  } else if (isLast(entry)) {
    say(message);
    end(entry);
  }
}

/** Sends all waiting entries, one after the other. */
async function pump() {
  if (sending) {
    return;
  }
  sending = true;
  try {
    for (;;) {
      const now = Date.now();
      const mine = waiting().filter(entry => entry.state === 'sending' && (entry.tab === TAB || entry.lease < now));
      if (!mine.length) {
        return;
      }
      mine.forEach(entry => keep(entry, { tab: TAB, lease: now + LEASE_MS }));
      try {
        await (mine[0].reaction ? sendWish(mine[0]) : sendPost(mine[0]));
      } catch (error) {
        if (error.status === 401) {
          return; // continues when the author has signed in
        }
        if (error.status) {
          refuse(mine[0], error);
        }
        tell('outbox');
      }
    }
  } finally {
    sending = false;
  }
}

onElsewhere('outbox.', (entry, key) => {
  const before = entries.get(key);
  if (entry) {
    entries.set(key, entry);
    if (entry.state === 'safe' && before?.state !== 'safe') {
      tell('posted', entry.post);
    }
  } else {
    entries.delete(key);
  }
  tell('outbox');
});
onElsewhere('wish.', (entry, key) => {
  const before = entries.get(key);
  if (entry) {
    entries.set(key, entry);
  } else {
    entries.delete(key);
  }
  tell('wish', entry ?? before);
  pump(); // this tab may have to send it
});

for (const [, entry] of entries) {
  if (entry.state === 'safe') {
    forget(entry);
  }
}
addEventListener('pagehide', () =>
  waiting()
    .filter(entry => entry.tab === TAB)
    .forEach(entry => keep(entry, { lease: 0 })),
);
bus.addEventListener('session', pump);
setInterval(pump, 5_000);
setTimeout(pump);
