/**
 * Keeps posts, messages and wishes until the cluster has them: through reloads, lost connections and lost hosts.
 *
 * Each post has one key for all attempts. The cluster recognizes it, so a second attempt has no effect. A wish says
 * whether the reader likes, boosts or bookmarks a post. Only the last wish counts, and replaces earlier ones.
 *
 * A message is kept like a post, but it is private: it leaves the browser when its author signs out. So does a post for a
 * group or for followers.
 *
 * An entry whose files are not ready is `pending`. It delays no other entry, and `drafts/pending.js` releases it.
 *
 * A tab sends its own posts, in order. If a tab is gone, another one sends the rest:
 *
 * 1. Tab A writes posts 1 and 2, and reserves them for 40 s. It sends post 1, and is closed before the answer.
 * 2. Tab B finds the reservation ended, and takes over both posts. It sends post 1 again, with the same key.
 * 3. The cluster has post 1 already, and returns it. Then tab B sends post 2.
 */
import { hear, tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { keys, onElsewhere, recall, remember } from '../base/storage.js';
import { t } from '../i18n/translate.js';
import { learnNew, learnReaction } from '../store/posts.js';
import { beginRound } from '../store/scheduler.js';
import { call, path, query } from '../transport/call.js';
import { isCut } from '../transport/hosts.js';
import { me } from '../transport/session.js';
import { isOnScreen, say } from '../widgets/dom.js';
import { isForeign, PRIVATE, privateKey } from './private.js';

const LEASE_MS = 40_000;
const SETTLED_MS = 2_000;
const FORGOTTEN_MS = 60_000; // after this time, the cluster may have forgotten our key, because it has seen too many others
const TAB = newKey();

const namesPrivateEntry = key => / (outbox|group-post|followers-post) /.test(key);

/** Returns whether a post is for a group or for followers. */
export const isLimited = post => Boolean(post.group || post.followersOf);

/**
 * All entries, by the name under which they are stored. Posts are `outbox.KEY`, wishes are `wish.USER REACTION INDEX`,
 * messages are `private.USER outbox KEY`, and limited posts are `private.USER group-post KEY` or `… followers-post KEY`.
 * A tab of the previous release publishes what it takes for a post, so each new kind of entry needs a name that it ignores.
 */
const entries = new Map(
  [...keys('outbox.'), ...keys('wish.'), ...keys(PRIVATE).filter(namesPrivateEntry)]
    .map(key => [key, recall(key)])
    .filter(([, entry]) => entry),
);
let sending = false;
let isLeft = false; // timers still fire for a moment after `pagehide`

/** Returns a random key. `crypto.randomUUID` is missing in pages without encryption. */
function newKey() {
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');
}

const nameOf = entry =>
  entry.name ?? (entry.reaction ? wishName(entry.reaction, entry.index, entry.author) : `outbox.${entry.key}`);
const isMessage = entry => Boolean(entry.people);
const wishName = (reaction, index, author = me()) => `wish.${author} ${reaction} ${index}`;

const waiting = (author = me()) =>
  [...entries.values()]
    .filter(entry => entry.author === author && entry.state !== 'safe')
    .sort((a, b) => a.time - b.time);

/** Returns the posts that the cluster has not confirmed, oldest first. Their `state` is pending, sending or refused. */
export const unsent = author => waiting(author).filter(entry => !entry.reaction && !isMessage(entry));

function keep(entry, change) {
  Object.assign(entry, change);
  if (!isForeign(nameOf(entry))) {
    entries.set(nameOf(entry), entry);
    remember(nameOf(entry), entry);
  }
}

function forget(entry) {
  entries.delete(nameOf(entry));
  remember(nameOf(entry), null);
}

/** Drops a post or message that was refused, or that the reader takes back. */
export function discard(entry) {
  forget(entry);
  changed();
}

/** Keeps an author's unsent posts from being sent at the next sign-in, and returns them. The author can edit them. */
export function holdBack(author, problem) {
  const posts = unsent(author);
  posts.forEach(entry => keep(entry, isPending(entry) ? { isHeld: true } : { state: 'refused', problem }));
  return posts;
}

/**
 * Sends a post now, or as soon as a host can be reached.
 *
 * @param post the fields of a CreatePostRequest. Only the page needs `replyToAuthor`, and the rest of each file.
 *     With `group`, only that group gets it, and with `followersOf` only that user's followers
 * @param {string[]} [fileNames] one for each file, if some are not ready. The post is then pending
 * @returns {string} the key of the entry
 */
export function send(post, fileNames) {
  const key = newKey();
  const name = isLimited(post) ? privateKey(`${post.group ? 'group' : 'followers'}-post ${key}`) : undefined;
  enqueue({ ...post, request: requestOf(post), key, name, fileNames });
  return key;
}

function enqueue(entry) {
  keep({
    ...entry,
    author: me(),
    time: Date.now(),
    state: entry.fileNames ? 'pending' : 'sending',
    tab: TAB,
    lease: Date.now() + LEASE_MS,
    attempts: 0,
  });
  changed();
  if (isCut() && !entry.fileNames) {
    say(
      isMessage(entry)
        ? t('No connection. Your message will be sent later.')
        : t('No connection. Your post will be sent later.'),
    );
  }
  pump();
}

/** Returns a post without the parts that only the page needs. The host refuses fields that it does not know. */
export const requestOf = ({ replyToAuthor, group, followersOf, pictures, documents, ...fields }) => ({
  ...fields,
  pictures: pictures?.map(({ id, description }) => ({ id, description })),
  documents: documents?.map(({ id, name }) => ({ id, name })),
});

/** Returns the request for an entry that an older release has stored without one. */
const olderRequestOf = ({ text, warning, replyTo, pictures }) => requestOf({ text, warning, replyTo, pictures });

/** Hands a new post to the lists. Its parent, its quoted post and its author have other counts now. */
function announce(post) {
  tell('posted', learnNew(post));
  beginRound();
}

function confirm(entry, post) {
  keep(entry, { state: 'safe', post: { ...post, state: 'safe' } });
  announce(entry.post);
  changed();
  say(t('Posted'));
  setTimeout(() => discard(entry), SETTLED_MS); // other tabs learn of it meanwhile
}

/** Confirms posts that the cluster already has. Only the answer to an earlier attempt was lost. */
export function recognize(posts) {
  for (const entry of unsent()) {
    const post = posts.find(
      post =>
        post.author === entry.author &&
        (post.group ?? '') === (entry.group ?? '') &&
        Date.parse(post.authorTime) === entry.time &&
        // The host appends a notice to the text of a sign-up sheet.
        (post.poll?.sheet ? post.text.startsWith(entry.text) : (post.text ?? '') === entry.text),
    );
    if (post) {
      confirm(entry, post);
    }
  }
}

async function sendPost(entry) {
  // Each of these may change between two attempts.
  const isWanted = () => entry.author === me() && entry.state === 'sending' && entries.has(nameOf(entry));
  const address = entry.group ? path`/v1/groups/${entry.group}/posts` : path`/v1/users/${entry.author}/posts`;
  if (entry.attempts && Date.now() - entry.time > FORGOTTEN_MS) {
    const { posts = [] } = await call('GET', address + query({ pageSize: 200 }));
    recognize(posts);
    if (entry.state === 'safe') {
      return;
    }
  }
  keep(entry, { attempts: entry.attempts + 1 });
  const request = { ...(entry.request ?? olderRequestOf(entry)), authorTime: new Date(entry.time).toISOString() };
  const target = entry.followersOf ? path`/v1/users/${entry.author}/followers-posts` : address;
  const post = await call('POST', target, {
    body: entry.group ? { post: { ...request, author: entry.author } } : request,
    key: entry.key,
    inBackground: true,
    isWanted,
  });
  if (entry.state !== 'safe') {
    confirm(entry, post);
  }
}

// ------------------------------------------------------------ messages

/** Returns the messages that the cluster has not confirmed, as {@link unsent} does. */
export const unsentMessages = () => waiting().filter(isMessage);

/**
 * Sends a message now, or as soon as a host can be reached. Without a talk, the event `begun` then names its talk.
 *
 * @param to the `people`. In a talk also its id as `talk`, and the index of its newest known message as `after`
 * @param message the other fields of a SendMessageRequest
 * @param {string[]} [fileNames] as for {@link send}
 * @returns {string} the key of the entry
 */
export function sendMessage(to, message, fileNames) {
  const key = newKey();
  const request = { ...requestOf(message), ...(to.talk ? { talk: to.talk } : { people: to.people }) };
  enqueue({ ...message, ...to, request, key, name: privateKey(`outbox ${key}`), fileNames });
  return key;
}

function confirmMessage(entry, message) {
  forget(entry);
  // The next message may have the same text. This one must not pass for it.
  unsentMessages()
    .filter(other => other.talk === message.talk)
    .forEach(other => keep(other, { after: Math.max(other.after, Number(message.index)) }));
  changed();
}

const gistOf = ({ text, warning = '', pictures = [], documents = [] }) =>
  JSON.stringify([text, warning, pictures.map(one => one.name), documents.map(one => one.id)]);

/** Confirms the oldest entry that this message stands for. Its answer is lost, or still on the way. */
function recognizeMessage(message) {
  const entry = unsentMessages().find(entry => entry.state === 'sending' && entry.talk === message.talk);
  if (
    entry?.attempts &&
    message.kind === 'TEXT' &&
    message.author === entry.author &&
    Number(message.index) > entry.after &&
    gistOf(message) === gistOf(entry)
  ) {
    confirmMessage(entry, message);
  }
}

async function sendKeptMessage(entry) {
  const { author, talk } = entry;
  const isWanted = () => entries.has(entry.name); // its author may sign out between two attempts
  if (talk && entry.attempts && Date.now() - entry.time > FORGOTTEN_MS) {
    const range = { pageSize: 200, 'range.after': entry.after, 'range.oldest': true };
    const { messages } = await call('GET', path`/v1/users/${author}/talks/${talk}` + query(range), { isWanted });
    messages.toReversed().forEach(recognizeMessage);
    if (!isWanted()) {
      return;
    }
  }
  keep(entry, { attempts: entry.attempts + 1 });
  const message = await call('POST', path`/v1/users/${author}/messages`, {
    body: entry.request,
    key: entry.key,
    limited: !talk,
    inBackground: true,
    isWanted,
  });
  if (author === me()) {
    confirmMessage(entry, message);
    tell('message', message);
    if (!talk) {
      tell('begun', message.talk);
    }
  }
}

function dropForeign() {
  [...entries.keys()].filter(isForeign).forEach(key => entries.delete(key));
}

// ------------------------------------------------------------ entries that wait for their files

/** @param {{state: string}} entry */
export const isPending = entry => entry.state === 'pending';

/** Returns the pending posts and messages, oldest first. @returns {import('./pending.js').Entry[]} */
export const pending = () => waiting().filter(isPending);

/** Stores a change of a pending entry. @param {object} entry @param {object} change */
export function amend(entry, change) {
  keep(entry, change);
  changed();
}

/** Reserves an entry for this tab, unless another has it, and returns whether it did. @param {object} entry */
export function reserve(entry) {
  const now = Date.now();
  if (isLeft || (entry.tab !== TAB && entry.lease >= now)) {
    return false;
  }
  if (entry.lease < now + LEASE_MS / 2) {
    keep(entry, { tab: TAB, lease: now + LEASE_MS });
  }
  return true;
}

/**
 * Sends a pending entry. It keeps its key, so two tabs that release it at once create one post.
 *
 * @param {object} entry
 * @param {{pictures: object[], documents?: object[]}} files
 */
export function release(entry, files) {
  enqueue({ ...entry, ...files, request: { ...entry.request, ...requestOf(files) }, fileNames: undefined });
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
  changed();
  pump();
}

async function sendWish(entry) {
  const { author, reaction, index, on } = entry;
  await call(on ? 'PUT' : 'DELETE', path`/v1/users/${author}/reactions/${reaction}/${index}`, { inBackground: true });
  learnReaction(index, reaction, on);
  if (isLast(entry)) {
    keep(entry, { state: 'safe' });
    // Pages that were requested earlier may still arrive, and show the old state.
    setTimeout(() => isLast(entry) && end(entry), SETTLED_MS);
  }
}

const isLast = entry => entries.get(nameOf(entry)) === entry;

function end(entry) {
  forget(entry);
  changed();
}

// ------------------------------------------------------------ sending

/** Handles a refusal. The cluster has understood the entry, so repeating it is useless. */
function refuse(entry, { message, reason }) {
  if (!entry.reaction) {
    keep(entry, { state: 'refused', problem: message, reason });
    changed();
    beginRound(); // the rule of a thread or conversation may have changed
    const isShown = isOnScreen(document.querySelector(`[data-unsent="${entry.key}"] .problem`));
    say(isMessage(entry) ? t('Not sent: {message}', { message }) : t('Not posted: {message}', { message }), isShown);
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
        await (mine[0].reaction ? sendWish : isMessage(mine[0]) ? sendKeptMessage : sendPost)(mine[0]);
      } catch (error) {
        if (error.status === 401 || error.reason === 'SECOND_FACTOR_SETUP_REQUIRED') {
          return; // continues when the author has signed in, or has added the factor
        }
        if (error.status) {
          refuse(mine[0], error);
        }
        changed();
      }
    }
  } finally {
    sending = false;
  }
}

function onEntryElsewhere(entry, key) {
  const before = entries.get(key);
  if (entry) {
    entries.set(key, entry);
    if (entry.state === 'safe' && before?.state !== 'safe') {
      announce(entry.post);
    }
  } else {
    entries.delete(key);
  }
  changed();
}

onElsewhere('outbox.', onEntryElsewhere);
onElsewhere(PRIVATE, (entry, key) => namesPrivateEntry(key) && onEntryElsewhere(entry, key));
onElsewhere('wish.', (entry, key) => {
  if (entry) {
    entries.set(key, entry);
  } else {
    entries.delete(key);
  }
  if (entry?.state === 'safe' && entry.author === me()) {
    learnReaction(entry.index, entry.reaction, entry.on);
  }
  changed();
  pump(); // this tab may have to send it
});

for (const [, entry] of entries) {
  if (entry.state === 'safe') {
    forget(entry);
  }
}
addEventListener('pagehide', () => {
  isLeft = true;
  waiting()
    .filter(entry => entry.tab === TAB)
    .forEach(entry => keep(entry, { lease: 0 }));
});
addEventListener('pageshow', () => (isLeft = false));
hear({
  message: ({ detail }) => recognizeMessage(detail),
  session: () => {
    dropForeign();
    pump();
  },
});
setInterval(pump, 5_000);
setTimeout(pump);
