/** Stores one record for each draft. It names its author and its audience, and is private unless it is for everyone. */
import { hear } from '../base/events.js';
import { keys, recall, remember } from '../base/storage.js';
import { me } from '../transport/session.js';
import { privateKey, rememberOwn } from './private.js';

/**
 * The fields of a post or message that is being written, with its audience: `replyTo`, `group` and `followersOf`, or
 * `talk` and `people`. A stored one also has an `id`, a `revision`, the `time` of that revision, and the `place` whose
 * form offers it.
 *
 * @typedef {Record<string, any>} Content
 */

/** The place of the form in which the writer chooses the audience. */
export const HOME = 'home';
const RECORDS_MAX = 200;
const PUBLIC = 'drafts.';

/** Returns the place of the form for an audience. @param {Content} audience */
export function placeFor({ replyTo, talk, people, group }) {
  if (people || talk) {
    return talk ? `talk ${talk}` : `new ${people.join().toLowerCase().split(',').sort()}`;
  }
  return replyTo ? `reply ${replyTo}` : group ? `group ${group}` : HOME;
}

/** Returns whether a post or message is not for everyone. @param {Content} content */
export const isPrivate = ({ group, followersOf, people }) => Boolean(group || followersOf || people);

/** Returns whether a draft has at most an audience and options. @param {Content} content */
export const isEmpty = ({ text, warning, pictures, documents, poll, quoteOf }) =>
  !(text || warning || pictures?.length || documents?.length || poll || quoteOf);

/** Returns the key of the audience that stays chosen for the next post. @param {string} author */
export const audienceKey = author => privateKey('audience', author);

/** Returns the keys of a public and of a private record. @param {string} author */
const keysOf = (author, id = '') => [`${PUBLIC}${author} ${id}`, privateKey(`drafts ${id}`, author)];

/** @param {string | undefined} author */
const keysBy = author => (author ? keysOf(author).flatMap(prefix => keys(prefix)) : []);

export const draftCount = () => keysBy(me()).length;

/** Returns an author's drafts, newest first. @returns {Content[]} */
export const storedDrafts = (author = me()) =>
  keysBy(author)
    .flatMap(key => recall(key) ?? [])
    .sort((a, b) => b.time - a.time);

/** Returns whether the browser has accepted the record. @param {string} author @param {Content} record */
export function storeDraft(author, record) {
  const both = keysOf(author, record.id);
  const [key, other] = isPrivate(record) ? both.toReversed() : both;
  const isStored = rememberOwn(key, record);
  remember(other, null);
  return isStored;
}

/** @param {string} author @param {Content} record */
export function removeDraft(author, { id }) {
  for (const key of keysOf(author, id)) {
    remember(key, null);
  }
}

/** Deletes the oldest drafts above the limit. Those that other members have left here count, too, and go first. */
export function trimDrafts() {
  const own = keysBy(me());
  const all = [...new Set([...keys(PUBLIC), ...own])];
  if (all.length > RECORDS_MAX) {
    all.sort((a, b) => Number(own.includes(a)) - Number(own.includes(b)) || recall(a)?.time - recall(b)?.time);
    for (const key of all.slice(0, -RECORDS_MAX)) {
      remember(key, null);
    }
  }
}

// ------------------------------------------------------------ releases up to 1.5

/** They had one key for each place, and kept further drafts as spares that name such a key. */
const OLD_SLOT = /^(?:draft\.\S+|private\.\S+ (?:group|followers)-draft(?:\.(?<group>\S+))?)(?: (?<replyTo>\d+))?$/;
const OLD_TALK = /^private\.\S+ draft (?:new|(?<talk>\d+))$/;

/**
 * Makes a record of an old draft. The one draft that all new conversations shared gets no recipients.
 *
 * @param {string} slot
 * @param {Content | string} stored
 * @returns {Content}
 */
function recordOf(slot, stored) {
  const talk = OLD_TALK.exec(slot);
  const audience = talk ? { ...talk.groups, people: [] } : { ...OLD_SLOT.exec(slot)?.groups };
  const content = typeof stored === 'string' ? { text: stored } : stored;
  // Two tabs that convert a draft at once must give it the same id.
  const { id = `0-${slot.replaceAll(' ', '_')}`, revision = 1 } = content;
  const time = Number.parseInt(id, 10) || Date.now();
  return { ...audience, ...content, id, revision, time, place: placeFor(audience) };
}

/** Converts the reader's old drafts. @param {string} author */
function carryOver(author) {
  const own = privateKey('', author);
  for (const key of [...keys('draft.').filter(key => key.split(' ')[0] === `draft.${author}`), ...keys(own)]) {
    const isSpare = key.startsWith(`${own}spare-draft `);
    const old = (isSpare || OLD_SLOT.test(key) || OLD_TALK.test(key)) && recall(key);
    if (old) {
      const record = isSpare ? recordOf(old.place, old.content) : recordOf(key, old);
      if (record.place === HOME && !isSpare && isPrivate(record)) {
        remember(audienceKey(author), { group: record.group, followersOf: record.followersOf });
      }
      if (isEmpty(record) || storeDraft(author, record)) {
        remember(key, null);
      }
    }
  }
  for (const key of keys(`${own}own-draft `, 'sessionStorage')) {
    const copy = recall(key, 'sessionStorage');
    const content = recordOf(key.slice(`${own}own-draft `.length), copy.content);
    remember(privateKey(`written ${content.place}`), { ...copy, content }, 'sessionStorage');
    remember(key, null, 'sessionStorage');
  }
}

const onSession = () => me() && carryOver(me());

hear({ session: onSession });
onSession();
