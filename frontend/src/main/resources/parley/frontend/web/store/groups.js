/** Knows the reader's groups. */
import { inTurn } from '../base/async.js';
import { hear, tell } from '../base/events.js';
import { changed } from '../base/follow.js';
import { toneOf } from '../base/letters.js';
import { recall, remember } from '../base/storage.js';
import { call, pages, path, query } from '../transport/call.js';
import { me, token } from '../transport/session.js';
import { everyMinute } from './scheduler.js';

/** @typedef {Record<string, any> & {name: string}} Group a Group of parley.proto */

/** All members get a post at the same moment, so each waits for a random part of this before asking for the count. */
const SPREAD_MS = 3_000;

/** @type {Map<string, Group>} by name, including those that the reader has asked to join */
let groups = new Map();
/** @type {Map<string, string>} the colour of each of these groups */
const tones = new Map();
let isLoaded = false;
/** Grows when an answer that is on its way becomes outdated. */
let version = 0;
let isScheduled = false;
/** Whether the groups reload within a minute. */
let isStale = true;
/** @type {Promise<void> | undefined} */
let first;

/** @param {Group} [group] */
export const isManager = group => group?.role === 'MANAGER';

/** @param {Group} [group] */
export const isMember = group => isManager(group) || group?.role === 'GROUP_MEMBER';

/** @param {Group} [group] */
export const hasRole = group => isMember(group) || group?.role === 'REQUESTED';

/** @param {Group} [group] */
export const mayPost = group => (group?.managersOnly ? isManager(group) : isMember(group));

/** @param {Group} group @returns {string} */
export const titleOf = group => group.displayName || group.name;

/** @param {Group} a @param {Group} b */
export const byTitle = (a, b) => titleOf(a).localeCompare(titleOf(b), undefined, { numeric: true });

/** Returns the reader's groups and requests, in alphabetical order. */
export const myGroups = () => [...groups.values()].sort(byTitle);

/** Returns whether the reader has groups. Until a host answers, it goes by the last visit. */
export const hasGroups = () => groups.size > 0 || (!isLoaded && Boolean(recall('hasGroups')));

/**
 * @param {string} name
 * @returns {Group} only the name, if the reader has no role there
 */
export const groupNamed = name => groups.get(name) ?? { name };

/** Returns the CSS class of a group's colour. Up to twelve of the reader's groups differ. @param {string} name */
export const groupTone = name => tones.get(name) ?? toneOf(name);

/** @param {Group} [group] */
const isInHome = group => isMember(group) && !group?.hideFromHome;

/** @param {Group[]} list */
function replace(list) {
  const before = groups;
  groups = new Map(list.filter(hasRole).map(group => [group.name, group]));
  remember('hasGroups', groups.size > 0 || null);
  tones.clear();
  for (const name of [...groups.keys()].sort()) {
    tones.set(name, toneOf(name, [...tones.values()]));
  }
  changed();
  const names = isLoaded ? [...new Set([...before.keys(), ...groups.keys()])] : [];
  for (const name of names) {
    const [old, now] = [before.get(name), groups.get(name)];
    if (old?.role !== now?.role || mayPost(old) !== mayPost(now)) {
      tell('membership', name);
    }
  }
  if (names.some(name => isInHome(before.get(name)) !== isInHome(groups.get(name)))) {
    tell('stale');
  }
}

/** Loads all groups of the community. @param {{mine?: boolean}} [filter] */
export async function allGroups(filter) {
  /** @type {Group[]} */
  const list = [];
  for await (const page of pages('/v1/groups', filter)) {
    list.push(...(page.groups ?? []));
  }
  return list;
}

/** @type {() => Promise<void>} Asks the cluster again. After a failure, the last answer stays until the next attempt. */
export const refreshGroups = inTurn(async () => {
  const asked = version;
  isStale = false;
  const list = token() ? await allGroups({ mine: true }).catch(() => undefined) : [];
  isStale ||= !list;
  if (list && asked === version) {
    replace(list);
    isLoaded = true;
  }
});

/** Returns the groups that would have no manager without the reader. */
export async function managedAlone() {
  await refreshGroups();
  return myGroups().filter(group => group.onlyManager);
}

/** Resolves when the first request since the last sign-in has ended. */
export function groupsKnown() {
  first ??= refreshGroups();
  return first;
}

/** Takes a group that a change has returned. Such an answer has no unread count. @param {Group} group */
export function learnGroup(group) {
  version++;
  const others = [...groups.values()].filter(other => other.name !== group.name);
  replace([...others, { ...group, unreadCount: groupNamed(group.name).unreadCount }]);
  refreshGroups();
  return group;
}

/**
 * Joins a group, or asks its managers.
 *
 * @param {string} name
 * @param {string} [invitation] the code of a link
 */
export async function join(name, invitation) {
  const body = { user: me(), invitation };
  return learnGroup(await call('POST', path`/v1/groups/${name}/members`, { body, limited: true }));
}

/**
 * Gives a person a role. Without `roles`, it adds the person, and never demotes.
 *
 * @param {string} name
 * @param {string} member
 * @param {{role?: string, ifRole?: string}} [roles] `ifRole` is the one that the page has shown
 */
export const setMember = (name, member, roles) =>
  call('PUT', path`/v1/groups/${name}/members/${member}`, { body: { user: me(), ...roles }, limited: true });

/** Ends a membership or a request. @param {string} name @param {string} member @param {string} [ifRole] the shown one */
export const removeMember = (name, member, ifRole) =>
  call('DELETE', path`/v1/groups/${name}/members/${member}` + query({ user: me(), ifRole }));

/** Ends the reader's own. After a refusal, too, the page shows her present role. An error does not wait for that. @param {Group} shown */
export const leaveGroup = ({ name, role }) => removeMember(name, me(), role).finally(() => void refreshGroups());

/** @param {string} name @param {Record<string, unknown>} choices `notify`, `hideFromHome` or `readIndex` */
export async function saveChoices(name, choices) {
  await call('PATCH', path`/v1/groups/${name}/choices`, {
    body: { user: me(), ...choices },
    inBackground: 'readIndex' in choices,
  });
  await refreshGroups();
}

const refreshIfSeen = () => document.hidden || refreshGroups();

function refreshSoon() {
  if (!isScheduled) {
    isScheduled = true;
    setTimeout(() => {
      isScheduled = false;
      refreshIfSeen();
    }, SPREAD_MS * Math.random());
  }
}

hear({
  session: () => {
    version++;
    isLoaded = false;
    replace([]);
    first = refreshGroups();
  },
  listening: refreshSoon, // a change may have come just before the stream began
  live: ({ detail: { groupsChanged, post, removed, inbox, isInboxChanged } }) => {
    isStale ||= Boolean(inbox) && groups.size > 0; // the reader may have read a group on another device
    if (groupsChanged) {
      refreshGroups();
    } else if (post?.group || (removed && myGroups().some(group => group.unreadCount))) {
      refreshSoon();
    } else if (isInboxChanged && myGroups().some(isManager)) {
      refreshSoon(); // the notification may be about a request
    }
  },
});
// The stream does not report the number of members, which a group's view shows.
everyMinute(refreshGroups, () => isStale || Boolean(document.querySelector('[data-group-facts]')));
