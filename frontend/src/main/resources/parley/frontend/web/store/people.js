/** Owns what the page knows about people, and the reader's relations to them. */
import { reportFault, soon } from '../base/async.js';
import { hear, tell } from '../base/events.js';
import { onElsewhere, tellTabs } from '../base/storage.js';
import { call, knownAt, path, query, tick } from '../transport/call.js';
import { me } from '../transport/session.js';
import { Table } from './table.js';

/**
 * A User of parley.proto. It has only the name, display name, picture and staff role until it `isComplete`.
 *
 * @typedef {Record<string, any> & {name: string, isComplete?: boolean, mutedAt?: number, goneAt?: number}} Person
 *   `mutedAt` and `goneAt` are the ticks at which the page has learnt of a mute, and of a block or a deletion
 */

/** The fields of a Person that depend on the viewer. */
const RELATIONS = /Viewer$|^mute|^(goneAt|relationship|isComplete)$/;

/** @type {Table<Person>} */
const people = new Table(async names => {
  const response = await call('GET', `/v1/users:batchGet${query({ names, viewer: me() })}`);
  learnPeople(response, response.users);
});

/** Returns a person, and requests one who is unknown. @param {string} name @returns {Person} */
export function personNamed(name) {
  const person = people.get(name);
  if (!person) {
    people.want(name);
  }
  return person ?? { name };
}

/** Does the same, and also requests the counts and the reader's relations if they are unknown. @param {string} name */
export function completePerson(name) {
  if (!people.get(name)?.isComplete) {
    people.want(name);
  }
  return personNamed(name);
}

/** Returns what is known already. @param {string} name @returns {Partial<Person>} */
export const knownOf = name => people.get(name) ?? {};

/** Returns the username if there is no display name, or before {@link introduce} has loaded it. @param {string} name @returns {string} */
export const displayName = name => people.get(name)?.displayName || name;

/** Returns the usernames that the page has shown, the latest first. */
export const metNames = () => people.keys().reverse();

/** Stores the names and pictures of users that were loaded without a viewer. @param {Record<string, any>[]} [users] */
export function meet(users = [], at = tick()) {
  for (const { name, displayName, picture, staff } of users.filter(user => at >= people.knownAt(user.name))) {
    people.amend(name, { name, displayName, picture, staff }, at);
  }
}

/** Stores the reader's Relationship to a person. @param {string} name @param {object} relationship @param {number} [at] */
export const learnRelationship = (name, relationship, at) => people.amend(name, { name, relationship }, at);

/** Stores users that were loaded with the reader as their viewer. @param {object} response @param {Person[]} [users] */
export function learnPeople(response, users = []) {
  for (const user of users) {
    const { mutedAt, goneAt, relationship } = knownOf(user.name);
    store({ ...user, mutedAt, goneAt, relationship, isComplete: true }, knownAt(response));
  }
}

/** Stores users that were loaded without a viewer, but whole. The reader's relations stay. @param {object} response @param {Person[]} users */
export function learnMembers(response, users) {
  for (const user of users) {
    const kept = Object.entries(knownOf(user.name)).filter(([field]) => RELATIONS.test(field));
    people.put(user.name, { ...user, ...Object.fromEntries(kept) }, knownAt(response));
  }
}

/** Grows whenever the reader unblocks somebody, in any tab. */
export let unblockCount = 0;

/** @param {Person} person @param {number} at */
function store(person, at) {
  const wasBlocked = knownOf(person.name).blockedByViewer;
  const mutedAt = person.mutedByViewer ? (person.mutedAt ?? at) : undefined;
  const isNewlyBlocked = person.blockedByViewer && !wasBlocked;
  people.put(person.name, { ...person, mutedAt, goneAt: isNewlyBlocked ? at : person.goneAt }, at);
  if (wasBlocked && !knownOf(person.name).blockedByViewer) {
    unblockCount++;
  }
}

/** Stores a change that the reader has made. @param {string} name @param {Partial<Person>} change */
export const changePerson = (name, change) => store({ ...people.get(name), name, ...change }, tick());

/** Loads people with their counts and the reader's relations. @param {string[]} names */
export const loadPeople = names => people.load(names);

/** Loads display names before posts are shown. Resolves without them if they take long. @param {string[]} names */
export async function introduce(names) {
  const unknown = names.filter(name => !people.get(name));
  if (unknown.length) {
    await Promise.race([people.load(unknown).catch(reportFault), soon()]); // usernames stand in
  }
}

// ------------------------------------------------------------ the reader's relations

/** Shows a changed relation at once. The counts of both people follow, in all tabs. @param {string} name @param {Partial<Person>} change */
function relate(name, change) {
  changePerson(name, change);
  tellTabs('relation', name);
  reloadRelation(name);
}

/** @param {string} name */
function reloadRelation(name) {
  people.want(name, true);
  people.want(me(), true);
}

/** Shows the reader's saved profile at once, in all tabs. @param {Person} user */
export const learnOwnProfile = ({ name, displayName, about, picture, header, fields }) =>
  relate(name, { displayName, about, picture, header, fields });

/** Returns the subject of all writes that change the reader's relationship to a person. @param {string} name */
export const relationshipSubject = name => `relationship ${name}`;

/** Follows a person, or asks to if the account is locked, or ends either. @param {string} name @param {boolean} follows */
export async function setFollowing(name, follows) {
  const address = path`/v1/users/${me()}/followees/${name}`;
  const { requested = false } = await call(follows ? 'PUT' : 'DELETE', address + query({ allowRequest: follows }), {
    subject: relationshipSubject(name),
  });
  const { followedByViewer: before = false, followerCount = 0 } = knownOf(name);
  const followedByViewer = follows && !requested;
  const count = followerCount + Number(followedByViewer) - Number(before);
  relate(name, { followedByViewer, requestedByViewer: requested, followerCount: count });
  tell('stale');
}

/** @param {string} name @param {boolean} mutedByViewer */
export async function setMuted(name, mutedByViewer, keepNotifications = false) {
  const option = query({ keepNotifications: mutedByViewer && keepNotifications });
  await call(mutedByViewer ? 'PUT' : 'DELETE', path`/v1/users/${me()}/muted/${name}` + option, {
    subject: relationshipSubject(name),
  });
  relate(name, { mutedByViewer, muteEndTime: undefined, muteKeepsNotifications: keepNotifications });
  tell('outdated');
}

/** A block also ends the follows. @param {string} name @param {boolean} blockedByViewer */
export async function setBlocked(name, blockedByViewer) {
  await call(blockedByViewer ? 'PUT' : 'DELETE', path`/v1/users/${me()}/blocked/${name}`, {
    subject: relationshipSubject(name),
  });
  relate(name, { blockedByViewer, followedByViewer: false, requestedByViewer: false, followsViewer: false });
  tell('outdated');
}

onElsewhere('relation', (/** @type {string | null} */ name) => name && me() && reloadRelation(name));
hear({
  live: ({ detail: { removed } }) =>
    removed && !Number(removed.index) && changePerson(removed.author, { goneAt: tick() }),
});
