/**
 * Keeps posts, messages and wishes until the cluster has them: through reloads, lost connections and lost hosts.
 *
 * Each post has one key for all attempts. The cluster recognizes it, so a second attempt has no effect. A wish says
 * whether the reader likes, boosts or bookmarks a post. Only the last wish counts, and replaces earlier ones.
 *
 * A message is kept like a post, but under a private key (`private.js`). So is a post for a group or for followers.
 *
 * An entry whose files are not ready is `pending`, and `pending.js` releases it. It keeps its place in the queue while
 * pictures or documents upload. A clip may take many minutes, so it delays no other entry.
 *
 * All tabs share one queue, in the order of posting. Only its first entry is sent, by the tab that has reserved it:
 *
 * 1. Tab A writes post 1, and reserves it for 40 s. Tab B writes post 2, which waits.
 * 2. Tab A sends post 1, and is closed before the answer.
 * 3. Tab B finds the reservation ended. It sends post 1 again, with the same key.
 * 4. The cluster has post 1 already, and returns it. Then tab B sends post 2.
 */
import { isFault, reportFault } from '../base/async.js';
import { hear, tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { keys, onElsewhere, recall, remember } from '../base/storage.js';
import { t } from '../i18n/translate.js';
import { learnNew, learnReaction } from '../store/posts.js';
import { beginRound } from '../store/scheduler.js';
import { call, path, query } from '../transport/call.js';
import { isCut } from '../transport/hosts.js';
import { keeper, me } from '../transport/session.js';
import { isOnScreen, say } from '../widgets/dom.js';
import { isForeign, PRIVATE, privateKey } from './private.js';
import { isPrivate } from './records.js';

const LEASE_MS = 40_000;
const SETTLED_MS = 2_000;
const FORGOTTEN_MS = 60_000; // after this time, the cluster may have forgotten our key, because it has seen too many others
const TAB = newKey();

const namesEntry = key => /^(outbox\.|wish\.|private\.\S+ (outbox|group-post|followers-post) )/.test(key);

/**
 * All entries, by the name under which they are stored. Posts are `outbox.KEY`, wishes are `wish.USER REACTION INDEX`,
 * messages are `private.USER outbox KEY`, and limited posts are `private.USER group-post KEY` or `… followers-post KEY`.
 */
const entries = new Map(
  keys('')
    .filter(namesEntry)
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

/** Returns what the cluster has not confirmed, oldest first. */
const waiting = (author = me()) =>
  [...entries.values()]
    .filter(entry => entry.author === author && entry.state !== 'safe')
    .sort((a, b) => a.time - b.time);

/** Returns the unconfirmed posts and messages, oldest first. Their `state` is pending, sending or refused. @param {string} [author] */
export const allUnsent = author => waiting(author).filter(entry => !entry.reaction);

/** Returns the posts among them. @param {string} [author] */
export const unsent = author => allUnsent(author).filter(entry => !isMessage(entry));

/** Returns whether an entry may go to a host now. Another tab or a sign-out may change that between two attempts. */
const isDue = entry => entry.author === me() && entries.get(nameOf(entry))?.state === 'sending';

/** Stores a change of an entry. @param {object} entry @param {object} [change] */
export function amend(entry, change) {
  Object.assign(entry, change);
  if (!isForeign(nameOf(entry))) {
    entries.set(nameOf(entry), entry);
    remember(nameOf(entry), entry);
  }
  changed();
}

/** Removes an entry that is confirmed, or that the reader takes back. */
export function discard(entry) {
  entries.delete(nameOf(entry));
  remember(nameOf(entry), null);
  changed();
}

/** Keeps an author's unsent posts and messages from being sent at the next sign-in, and returns those for everyone. */
export function holdBack(author, problem) {
  const posts = allUnsent(author);
  posts.forEach(entry => amend(entry, isPending(entry) ? { isHeld: true } : { state: 'refused', problem }));
  return posts.filter(entry => !isPrivate(entry));
}

/**
 * Sends a post now, or as soon as a host can be reached.
 *
 * @param post the fields of a CreatePostRequest. Only the page needs `replyToAuthor`, and the rest of each file.
 *     With `group`, only that group gets it, and with `followersOf` only that user's followers
 * @param {{fileNames: string[], keepsPlace: boolean}} [wait] present if a file is not ready. The post is then pending
 * @returns {string} the key of the entry
 */
export function send(post, wait) {
  const key = newKey();
  const name = isPrivate(post) ? privateKey(`${post.group ? 'group' : 'followers'}-post ${key}`) : undefined;
  enqueue({ ...post, ...wait, request: requestOf(post), key, name });
  return key;
}

/** The time orders the queue, so it grows even if the clock stands still or is set back. */
function enqueue(entry, time = Math.max(Date.now(), ...allUnsent().map(other => other.time + 1))) {
  amend({
    ...entry,
    author: me(),
    time,
    state: entry.fileNames ? 'pending' : 'sending',
    tab: TAB,
    lease: Date.now() + LEASE_MS,
    attempts: 0,
  });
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
  amend(entry, { state: 'safe', post: { ...post, state: 'safe' } });
  announce(entry.post);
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
  const isWanted = () => isDue(entry);
  const address = entry.group ? path`/v1/groups/${entry.group}/posts` : path`/v1/users/${entry.author}/posts`;
  if (entry.attempts && Date.now() - entry.time > FORGOTTEN_MS) {
    const { posts = [] } = await call('GET', address + query({ pageSize: 200 }), { isWanted });
    recognize(posts);
    if (!isWanted()) {
      return;
    }
  }
  amend(entry, { attempts: entry.attempts + 1 });
  const request = { ...(entry.request ?? olderRequestOf(entry)), authorTime: new Date(entry.time).toISOString() };
  const target = entry.followersOf ? path`/v1/users/${entry.author}/followers-posts` : address;
  const post = await call('POST', target, {
    body: entry.group ? { post: { ...request, author: entry.author } } : request,
    key: entry.key,
    inBackground: true,
    isWanted,
  });
  if ((entries.get(nameOf(entry)) ?? entry).state !== 'safe') {
    confirm(entry, post);
  }
}

// ------------------------------------------------------------ messages

/** Returns the messages that the cluster has not confirmed, as {@link unsent} does. */
export const unsentMessages = () => waiting().filter(isMessage);

/**
 * Sends a message now, or as soon as a host can be reached.
 *
 * @param to the `people`. In a talk also its id as `talk`, and the index of its newest known message as `after`
 * @param message the other fields of a SendMessageRequest
 * @param {object} [wait] as for {@link send}
 * @returns {string} the key of the entry
 */
export function sendMessage(to, message, wait) {
  const key = newKey();
  const request = { ...requestOf(message), ...(to.talk ? { talk: to.talk } : { people: to.people }) };
  enqueue({ ...message, ...to, ...wait, request, key, name: privateKey(`outbox ${key}`) });
  return key;
}

function confirmMessage(entry, message) {
  discard(entry);
  // The next message may have the same text. This one must not pass for it.
  unsentMessages()
    .filter(other => other.talk === message.talk)
    .forEach(other => amend(other, { after: Math.max(other.after, Number(message.index)) }));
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
  const isWanted = () => isDue(entry);
  if (talk && entry.attempts && Date.now() - entry.time > FORGOTTEN_MS) {
    const range = { pageSize: 200, 'range.after': entry.after, 'range.oldest': true };
    const { messages } = await call('GET', path`/v1/users/${author}/talks/${talk}` + query(range), { isWanted });
    messages.toReversed().forEach(recognizeMessage);
    if (!isWanted()) {
      return;
    }
  }
  amend(entry, { attempts: entry.attempts + 1 });
  const message = await call('POST', path`/v1/users/${author}/messages`, {
    body: entry.request,
    key: entry.key,
    limited: !talk,
    inBackground: true,
    isWanted,
  });
  confirmMessage(entry, message);
  if (author === me()) {
    if (!talk) {
      say(t('Message sent'));
    }
    tell('message', message);
  }
}

// ------------------------------------------------------------ entries that wait for their files

/** @param {{state: string}} entry */
export const isPending = entry => entry.state === 'pending';

/** Returns the pending posts and messages, oldest first. @param {string} [author] @returns {import('./pending.js').Entry[]} */
export const pending = author => waiting(author).filter(isPending);

/** Reserves an entry for this tab, unless another has it, and returns whether it did. @param {object} entry */
export function reserve(entry) {
  const now = Date.now();
  if (isLeft || (entry.tab !== TAB && entry.lease >= now)) {
    return false;
  }
  if (entry.lease < now + LEASE_MS / 2) {
    amend(entry, { tab: TAB, lease: now + LEASE_MS });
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
  const request = { ...entry.request, ...requestOf(files) };
  enqueue({ ...entry, ...files, request, fileNames: undefined }, entry.keepsPlace ? entry.time : undefined);
}

// ------------------------------------------------------------ wishes

/** Returns the reader's last wish: true or false. Returns undefined if the cluster knows it for sure. */
export const wished = (reaction, index) => entries.get(wishName(reaction, index))?.on;

/** Stores that the reader likes, boosts or bookmarks a post, or no longer does. */
export function wish(reaction, index, on) {
  const before = entries.get(wishName(reaction, index));
  const { tab, lease } = before?.state === 'sending' ? before : { tab: TAB, lease: Date.now() + LEASE_MS };
  // Another tab may be sending the previous wish. That tab must send this one, too, so that they stay in order.
  amend({ reaction, index, on, author: me(), time: Date.now(), state: 'sending', tab, lease });
  pump();
}

async function sendWish(entry) {
  const { author, reaction, index, on } = entry;
  await call(on ? 'PUT' : 'DELETE', path`/v1/users/${author}/reactions/${reaction}/${index}`, {
    subject: `${reaction} ${index}`,
    inBackground: true,
    isWanted: () => author === me(),
  });
  learnReaction(index, reaction, on);
  if (isLast(entry)) {
    amend(entry, { state: 'safe' });
    // Pages that were requested earlier may still arrive, and show the old state.
    setTimeout(() => isLast(entry) && discard(entry), SETTLED_MS);
  }
}

const isLast = entry => entries.get(nameOf(entry)) === entry;

// ------------------------------------------------------------ sending

/** Handles a refusal. The cluster has understood the entry, so repeating it is useless. */
function refuse(entry, { message, reason }) {
  if (!entries.has(nameOf(entry))) {
    return; // the reader has discarded it meanwhile
  } else if (!entry.reaction) {
    amend(entry, { state: 'refused', problem: message, reason });
    beginRound(); // the rule of a thread or conversation may have changed
    const isShown = isOnScreen(document.querySelector(`[data-unsent="${entry.key}"] .problem`));
    say(isMessage(entry) ? t('Not sent: {message}', { message }) : t('Not posted: {message}', { message }), isShown);
  } else if (isLast(entry)) {
    say(message);
    discard(entry);
  }
}

/** Returns whether later posts and messages wait for an entry's files. */
const holdsQueue = entry =>
  isPending(entry) &&
  entry.keepsPlace &&
  !(entry.problem || entry.isHeld) &&
  (entry.tab === TAB || entry.lease >= Date.now());

/** Renews this tab's reservations, and returns the first entry of the queue if this tab can reserve it. */
function nextEntry() {
  const all = waiting();
  const end = all.find(holdsQueue)?.time ?? Infinity;
  const queue = all.filter(entry => entry.state === 'sending');
  queue.filter(entry => entry.tab === TAB).forEach(reserve);
  const first = queue.find(entry => entry.reaction || entry.time < end);
  return first && reserve(first) ? first : undefined;
}

/** Sends the waiting entries, one after the other. */
async function pump() {
  let entry = nextEntry();
  if (sending) {
    return;
  }
  sending = true;
  for (; entry; entry = nextEntry()) {
    try {
      await (entry.reaction ? sendWish : isMessage(entry) ? sendKeptMessage : sendPost)(entry);
    } catch (error) {
      if (error.status === 401 || error.reason === 'SECOND_FACTOR_SETUP_REQUIRED' || isFault(error)) {
        reportFault(error);
        break; // continues when the author has signed in, or has added the factor
      } else if (error.status) {
        refuse(entry, error);
      }
    }
  }
  sending = false;
}

/** Takes an entry that another tab has stored or removed. */
function learnEntry(entry, key) {
  const before = entries.get(key);
  entry ? entries.set(key, entry) : entries.delete(key);
  if (entry?.state === 'safe' && before?.state !== 'safe' && entry.author === me()) {
    entry.reaction ? learnReaction(entry.index, entry.reaction, entry.on) : announce(entry.post);
  }
  changed();
  pump(); // it may be this tab's turn
}

for (const prefix of ['outbox.', 'wish.', PRIVATE]) {
  onElsewhere(prefix, (entry, key) => namesEntry(key) && learnEntry(entry, key));
}
for (const [, entry] of entries) {
  if (entry.state === 'safe') {
    discard(entry);
  }
}
addEventListener('pagehide', () => {
  isLeft = true;
  waiting(keeper())
    .filter(entry => entry.tab === TAB)
    .forEach(entry => amend(entry, { lease: 0 }));
});
// A page in the cache for the Back button gets no events, and other tabs may have sent its entries.
addEventListener('pageshow', ({ persisted }) => {
  for (const key of persisted ? new Set([...entries.keys(), ...keys('').filter(namesEntry)]) : []) {
    learnEntry(recall(key), key);
  }
  isLeft = false;
});
hear({
  message: ({ detail }) => recognizeMessage(detail),
  session: () => {
    [...entries.keys()].filter(isForeign).forEach(key => entries.delete(key));
    pump();
  },
});
setInterval(pump, 5_000);
setTimeout(pump);
