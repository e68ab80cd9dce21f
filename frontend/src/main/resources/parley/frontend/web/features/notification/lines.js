/** Creates the lines of notifications. Many likes of one post are one line: "bob, carol and 98 others like your post". */
import { follow } from '../../base/follow.js';
import { dayOf, textOf, until } from '../../base/text.js';
import { list, rich, t } from '../../i18n/translate.js';
import { community, isOperator } from '../../store/community.js';
import { groupNamed, titleOf } from '../../store/groups.js';
import { knownOf } from '../../store/people.js';
import { isSilenced, postAt, postOf, showsPost } from '../../store/posts.js';
import { me } from '../../transport/session.js';
import { h, icon, showing, timeOf } from '../../widgets/dom.js';
import { groupAddress } from '../../widgets/group.js';
import { avatar, nameLabel, userLink } from '../../widgets/person.js';
import { mediaName } from '../../widgets/pictures.js';
import { headline } from '../announcement/unread.js';
import { addedElement, addsReader } from '../group/added.js';
import { reportClosedText } from '../moderation/notice.js';
import { isInUse, mustLeave, postElement } from '../post/post.js';
import { describe } from '../sheet/changes.js';
import { requestsElement } from './follow-requests.js';

/** @typedef {{kind: string, index: string, user: string, about: string, group: string, post: import('../../store/posts.js').Entry, rule?: number, time?: string, sheetChanges?: import('../sheet/changes.js').Change[], freedOptions?: number[], placedPeople?: import('../../store/sheet.js').Person[], dates?: {added?: number, moved?: number, removed?: number, firstTime?: string}, problems?: string[]}} Notice */
/** @typedef {Notice & {users: Set<string>, at: number, draw?: () => void}} Line The newest notification of a line, and all its people. */
/** @typedef {(Node | string)[]} Words */

const NAMED_MAX = 3;
const FACES_MAX = 7;

/**
 * The kinds that are grouped into one line. Each has its sentence, and the name of its list of people.
 *
 * @type {Record<string, {icon: string, sentence: (values: {count: number, names: Words}) => Words,
 *   number?: 'likeCount' | 'boostCount', reaction?: string, show?: string}>}
 */
const GROUPED = {
  LIKED: {
    icon: 'like',
    sentence: values => rich('{count, plural, one {{names} likes your post} other {{names} like your post}}', values),
    number: 'likeCount',
    reaction: 'LIKE',
    show: 'likes',
  },
  BOOSTED: {
    icon: 'boost',
    sentence: values =>
      rich('{count, plural, one {{names} boosted your post} other {{names} boosted your post}}', values),
    number: 'boostCount',
    reaction: 'BOOST',
    show: 'boosts',
  },
  FOLLOWED: {
    icon: 'people',
    sentence: values => rich('{count, plural, one {{names} follows you} other {{names} follow you}}', values),
  },
};

/**
 * The kinds that come in dozens when a class joins, with the sentence for several people.
 *
 * @type {Record<string, (count: number, group: string) => Words>}
 */
const ARRIVALS = {
  WAITS: count => rich('{count, plural, one {# person asked to join} other {# people asked to join}}', { count }),
  GROUP_REQUEST: (count, group) =>
    rich('{count, plural, one {# person asked to join {group}} other {# people asked to join {group}}}', {
      count,
      group,
    }),
  GROUP_JOINED: (count, group) =>
    rich('{count, plural, one {# person joined {group}} other {# people joined {group}}}', { count, group }),
};

/**
 * The kinds that are one link. Each returns its icon, the address that it opens, and its words.
 *
 * @type {Record<string, (notification: Notice) => [string, string, Words | string]>}
 */
const OFFICIAL = {
  WAITS: ({ user }) => ['you', '/community?show=decide', rich('{user} asked to join', { user: nameLabel(user) })],
  REPORTED: ({ user, about }) => [
    'report',
    '/community?show=decide',
    rich('{user} reported {about}', { user: nameLabel(user), about: nameLabel(about) }),
  ],
  GROUP_REQUEST: ({ user, group }) => [
    'group',
    `${groupAddress(group)}?show=requests`,
    rich('{user} asked to join {group}.', { user: nameLabel(user), group: titleOf(groupNamed(group)) }),
  ],
  GROUP_JOINED: ({ user, group, about }) => {
    const names = { user: nameLabel(user), group: titleOf(groupNamed(group)) };
    const words = !about
      ? rich('{user} joined {group} with a link.', names)
      : isOperator(about)
        ? rich('An operator added {user} to {group}.', names)
        : rich('The administrator {about} added {user} to {group}.', { ...names, about: nameLabel(about) });
    return ['group', `${groupAddress(group)}?show=members`, words];
  },
  REPORT_CLOSED: notification => ['report', '/community', reportClosedText(notification)],
  SCHEDULE_FAILED: () => ['clock', '/scheduled', t('A scheduled post was not published')],
  SERIES_STOPPED: ({ user, group }) => [
    'calendar',
    `${groupAddress(group)}?show=events`,
    rich('A series in {group} has stopped, because {user} can’t post there.', {
      user: nameLabel(user),
      group: titleOf(groupNamed(group)),
    }),
  ],
  SERIES_CHANGED: notification => [
    'calendar',
    `${groupAddress(notification.group)}?show=events`,
    seriesWords(notification),
  ],
  SERVER_HEALTH: ({ problems }) =>
    problems?.length
      ? ['warning', '/cluster', t('The server needs attention')]
      : ['check', '/cluster', t('The server works normally again')],
  SHEET_DELETED: ({ user }) => [
    'remove',
    `/@${user}`,
    rich('A sign-up by {name} that you answered was deleted', { name: nameLabel(user) }),
  ],
  SECOND_FACTORS_RESET: () => [
    'lock',
    '/settings?show=security',
    t('An administrator removed your second factor. Add a new one in Settings.'),
  ],
  MODERATED: notification => ['remove', '/community', deletionWords(notification)],
};

/**
 * The kinds that show a poll or a sheet. Each takes a link to who has acted, and returns its icon and its words.
 *
 * @type {Record<string, (name: Node, notification: Notice) => [string, Words | string]>}
 */
const ABOUT_POLLS = {
  POLL_CLOSED: (_, { post }) => ['poll', postOf(post).poll?.sheet ? t('A sign-up has ended') : t('A poll has ended')],
  SHEET_REMINDER: (name, { post }) => [
    'bell',
    postOf(post).poll?.ended || postOf(post).poll?.ownChoices?.length
      ? rich('{name} reminded you of a sign-up', { name })
      : rich('{name} is waiting for your answer', { name }),
  ],
  SHEET_CHANGED: name => ['poll', rich('{name} changed a sign-up', { name })],
  SHEET_CANCELLED: name => ['remove', rich('{name} cancelled a sign-up', { name })],
  SHEET_ANSWER_REMOVED: name => ['remove', rich('{name} removed your answer from a sign-up', { name })],
  SHEET_ANSWER_GIVEN: name => ['check', rich('{name} answered a sign-up for you', { name })],
  SHEET_PLACE_GIVEN: () => ['check', t('You got a place from the waiting list')],
  SHEET_PLACE_FREED: (_, notification) => ['people', vacancyWords(notification)],
};

/** @param {Notice} notification */
function seriesWords({ group, dates: { added, moved, removed, firstTime } = {} }) {
  return [
    t('Dates in {group} have changed', { group: titleOf(groupNamed(group)) }),
    added && t('dates|Added: {count}', { count: added }),
    moved && t('dates|Moved: {count}', { count: moved }),
    removed && t('dates|Removed: {count}', { count: removed }),
    firstTime && t('First date affected: {time}', { time: until(firstTime) }),
  ]
    .filter(Boolean)
    .join(' · ');
}

/** An option without a limit has no place that could become free. @param {Notice} notification */
function vacancyWords({ post, freedOptions, time = '' }) {
  const { poll } = postOf(post);
  /** @type {{places?: number}[]} */
  const options = poll?.options ?? [];
  const freesPlace = freedOptions?.length ? freedOptions.every(i => options[i]?.places) : options.some(it => it.places);
  // After the deadline, the author also hears of a place that has passed to the waiting list.
  const mayBeTaken = poll?.sheet?.waitingList && Date.parse(time) >= Date.parse(poll.endTime);
  return freesPlace && !mayBeTaken
    ? t('A place became free on your sign-up')
    : t('Somebody withdrew an answer from your sign-up');
}

/** Returns the changes or options that a notification names, unless a content warning hides them. @param {Notice} notification */
function sheetSubjects({ post, sheetChanges = [], freedOptions = [], placedPeople = [] }) {
  const { poll, warning } = postOf(post);
  const option = (position = 0) => poll?.options[position].text ?? '';
  const subjects = [
    ...sheetChanges.map(it => describe(it, option(it.option))[0]),
    ...freedOptions.map(it => option(it)),
    ...placedPeople.flatMap(({ name, choices = [] }) =>
      choices.map(it => (name ? t('{subject}: {detail}', { subject: name, detail: option(it) }) : option(it))),
    ),
  ];
  return warning ? [] : subjects.flatMap(subject => [' · ', h('bdi', {}, subject)]);
}

/** @param {Notice} notification */
function deletionWords({ rule, group }) {
  if (group) {
    const values = { group: titleOf(groupNamed(group)), rule };
    return rule
      ? rich('One of your posts in {group} was deleted because of rule {rule}.', values)
      : rich('A manager or an administrator deleted one of your posts in {group}.', values);
  }
  if (!rule) {
    return t('An administrator deleted one of your posts');
  }
  const text = /** @type {{rules?: string[]}} */ (community).rules?.[rule - 1];
  return text
    ? rich('An administrator deleted one of your posts because of rule {rule}: “{text}”', { rule, text })
    : t('An administrator deleted one of your posts because of rule {rule}', { rule });
}

/**
 * Returns the key of a notification's line. Follows are grouped by day, and new arrivals apart from earlier ones. Someone
 * whom an administrator has added keeps a line, because managers must notice that.
 *
 * @param {Notice} notification
 * @param {boolean} isNew
 */
export function groupOf({ kind, index, post, time, group, about }, isNew) {
  if ((kind in ARRIVALS || kind === 'FOLLOW_REQUEST') && !about) {
    return `${kind} ${group} ${isNew}`;
  }
  return kind in GROUPED ? `${kind} ${post?.index ?? (time && dayOf(time))}` : index;
}

/** Returns "bob", "bob and carol", or "bob, carol and 98 others". @param {string[]} users @param {number} total @param {string} others */
function names(users, total, others) {
  const parts = users.slice(0, total > NAMED_MAX ? NAMED_MAX - 1 : NAMED_MAX).map(userLink);
  if (total > parts.length) {
    const count = total - parts.length;
    parts.push(h('a', { href: others }, t('{count, plural, one {# other} other {# others}}', { count })));
  }
  return list(parts);
}

/** Creates the line for a group. Its `draw` shows further users. @param {Line} group @param {boolean} isNew */
function groupElement(group, isNew) {
  const { kind, post, time } = group;
  const words = GROUPED[kind];
  const address = post && `/@${post.author}/${post.index}`;
  const people = h('p', {});
  const faces = h('div', { class: 'faces', 'aria-hidden': 'true' });
  function others() {
    const present = post && postOf(post);
    return (present?.[words.number ?? ''] ?? 0) - Number(present?.viewerReactions?.includes(words.reaction) ?? false);
  }
  group.draw = () => {
    const users = shownUsers(group);
    const total = Math.max(users.length, others());
    faces.replaceChildren(...users.slice(0, FACES_MAX).map(name => avatar(name)));
    const all = post ? `${address}?show=${words.show}` : `/@${me()}?show=followers`;
    people.replaceChildren(
      isNew ? unseenNew() : '',
      ...words.sentence({ count: total, names: names(users, total, all) }),
    );
  };
  follow(people, () => [others(), shownUsers(group)], group.draw);
  return h(
    'article',
    { class: 'notice-row', 'data-kind': kind, 'data-opens': address ?? `/@${[...group.users][0]}`, tabindex: '-1' },
    h('span', { class: `kind ${words.icon}` }, icon(words.icon)),
    h('div', {}, h('header', {}, faces, time && timeOf(time)), people),
    post && excerptOf(post),
  );
}

/** Returns the people of a line, without those whom the reader has blocked or muted since. @param {Line} line */
const shownUsers = ({ users, at }) =>
  [...users].filter(name => {
    const { goneAt = 0, mutedAt = 0, muteKeepsNotifications } = knownOf(name);
    return Math.max(goneAt, muteKeepsNotifications ? 0 : mutedAt) <= at;
  });

/** Hosts would no longer list such a line. Official ones stay. @param {Line} line */
export function isLineGone(line) {
  const { kind, post } = line;
  const outlastsPeople = kind in OFFICIAL || kind in ABOUT_POLLS || (post && (post.announcement || isInUse(post)));
  return (
    (post && mustLeave(post, Boolean(post.announcement) && isSilenced(post))) ||
    !(outlastsPeople || shownUsers(line).length)
  );
}

/** @param {import('../../store/posts.js').Entry} entry */
const excerptOf = entry =>
  showing(
    showsPost(h('p', { class: 'excerpt', dir: 'auto' }), entry),
    () => postOf(entry).warning || textOf(postOf(entry)) || fileWords(postOf(entry)),
    String,
  );

/** @param {{pictures?: {description?: string}[], documents?: {name: string}[], index: string}} post */
const fileWords = ({ pictures = [], documents = [] }) =>
  documents[0]?.name ??
  pictures.find(picture => picture.description)?.description ??
  (pictures.length ? mediaName(pictures) : '');

/** Returns the icon and the words above a post. @param {Notice} notification @returns {[string, unknown]} */
export function reasonFor(notification) {
  const { kind, index, user: name, about, post } = notification;
  const user = userLink(name);
  if (kind in ABOUT_POLLS) {
    const [picture, words] = ABOUT_POLLS[kind](about ? userLink(about) : user, notification);
    return [picture, [words, sheetSubjects(notification)].flat()];
  }
  if (post.announcement) {
    return ['announce', headline({ ...post, corrected: index !== post.index }, user)];
  }
  if (kind === 'POSTED') {
    return ['write', rich('{user} wrote a new post.', { user })];
  }
  if (kind === 'MENTION' && Number(postOf(post).quoteOf) > 0 && postAt(postOf(post).quoteOf)?.author === me()) {
    return ['quote', rich('{user} quoted your post', { user })];
  }
  return ['reply', kind === 'REPLY' ? rich('{user} replied to you', { user }) : rich('{user} mentioned you', { user })];
}

/** @param {Notice} notification @param {boolean} isNew */
function answerElement(notification, isNew) {
  const { kind, post } = notification;
  const [picture, words] = reasonFor(notification);
  const why = [icon(picture), h('span', {}, isNew && unseenNew(), words)];
  const context = post.announcement ? 'ANNOUNCEMENTS' : 'NOTIFICATIONS';
  return postElement(post, { why, inThread: kind === 'REPLY', context });
}

/** @param {Line} notification @param {boolean} isNew */
function officialElement(notification, isNew) {
  const { kind, time, users, group, problems = [] } = notification;
  const [picture, href, words] = OFFICIAL[kind](notification);
  const link = h('a', { href });
  notification.draw = () => {
    const sentence = users.size > 1 ? ARRIVALS[kind](users.size, titleOf(groupNamed(group))) : words;
    link.replaceChildren(isNew ? unseenNew() : '', ...[sentence].flat());
  };
  notification.draw();
  return h(
    'article',
    { class: 'notice-row official', 'data-kind': kind, 'data-opens': href, tabindex: '-1' },
    h('span', { class: 'kind' }, icon(picture)),
    h('header', {}, link, time && timeOf(time)),
    problems.map(line => h('p', { class: 'muted', lang: 'en', dir: 'ltr' }, line)),
    problems.length > 0 && h('p', {}, t('Tell the person who runs the server. The page Cluster has the details.')),
  );
}

/** @param {Line} line @param {boolean} isNew */
export function lineElement(line, isNew) {
  if (line.kind === 'FOLLOW_REQUEST') {
    return requestsElement(line, isNew && unseenNew());
  }
  const create = line.kind in GROUPED ? groupElement : line.kind in OFFICIAL ? officialElement : answerElement;
  return (addsReader(line) ? addedElement : create)(line, isNew);
}

/** Tells screen readers what others see by the colour. */
const unseenNew = () => h('span', { class: 'unseen' }, t('New:'), ' ');
