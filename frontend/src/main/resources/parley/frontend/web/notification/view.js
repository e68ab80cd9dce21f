/** Shows notifications. Many likes of one post are one line: "bob, carol and 98 others like your post". */
import { headline } from '../announcement/unread.js';
import { community, communityKnown, isOperator } from '../community.js';
import { h, icon } from '../dom.js';
import { followEdits } from '../edits.js';
import { Feed } from '../feed.js';
import { addedElement, addsReader } from '../group/added.js';
import { groupAddress } from '../group/labels.js';
import { groupNamed, groupsKnown, titleOf } from '../group/memberships.js';
import { list, rich, t } from '../i18n/translate.js';
import { inbox, KNOWN_KINDS, markSeen } from '../inbox.js';
import { call, path, query } from '../net.js';
import { avatar, introduce, nameLabel, userLink } from '../people.js';
import { mediaName } from '../pictures.js';
import { meetPosts, postElement } from '../post/post.js';
import { reportClosedText } from '../report/notice.js';
import { bus, me } from '../session.js';
import { describe } from '../sheet/changes.js';
import { dayOf, textOf, timeOf } from '../text.js';
import { requestsElement } from './follow-requests.js';

/**
 * The fields of parley.proto that this view reads. Each kind has only some of them.
 *
 * @typedef {object} Post
 * @property {string} index
 * @property {string} author
 * @property {string} [text]
 * @property {string} [warning]
 * @property {boolean} [announcement]
 * @property {{post?: {author: string}}} [quote]
 * @property {import('../poll/ballot.js').Poll & {sheet?: object}} [poll]
 * @property {string[]} [viewerReactions]
 * @property {number} [likeCount]
 * @property {number} [boostCount]
 * @property {{description?: string}[]} [pictures]
 * @property {{name: string}[]} [documents]
 */
/** @typedef {{kind: string, index: string, user: string, about: string, group: string, post: Post, rule?: number, time?: string, sheetChanges?: import('../sheet/changes.js').Change[], freedOptions?: number[], problems?: string[]}} Notice */
/** @typedef {Notice & {users: Set<string>, draw?: () => void}} Line The newest notification of a line, and all its people. */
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
  POLL_CLOSED: (_, { post }) => ['poll', post.poll?.sheet ? t('A sign-up has ended') : t('A poll has ended')],
  SHEET_REMINDER: (name, { post: { poll } }) => [
    'bell',
    poll?.ended || poll?.ownChoices?.length
      ? rich('{name} reminded you of a sign-up', { name })
      : rich('{name} is waiting for your answer', { name }),
  ],
  SHEET_CHANGED: name => ['poll', rich('{name} changed a sign-up', { name })],
  SHEET_CANCELLED: name => ['remove', rich('{name} cancelled a sign-up', { name })],
  SHEET_ANSWER_REMOVED: name => ['remove', rich('{name} removed your answer from a sign-up', { name })],
  SHEET_PLACE_GIVEN: () => ['check', t('You got a place from the waiting list')],
  SHEET_PLACE_FREED: (_, notification) => ['people', vacancyWords(notification)],
};

/** An option without a limit has no place that could become free. @param {Notice} notification */
function vacancyWords({ post, freedOptions }) {
  const options = post.poll?.options ?? [];
  const freesPlace = freedOptions?.length ? freedOptions.every(i => options[i].places) : options.some(it => it.places);
  return freesPlace ? t('A place became free on your sign-up') : t('Somebody withdrew an answer from your sign-up');
}

/** Returns the changes or options that a notification names, unless a content warning hides them. @param {Notice} notification */
function sheetSubjects({ post: { poll, warning }, sheetChanges = [], freedOptions = [] }) {
  const option = (position = 0) => poll?.options[position].text ?? '';
  const subjects = [
    ...sheetChanges.map(it => describe(it, option(it.option))[0]),
    ...freedOptions.map(it => option(it)),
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
function groupOf({ kind, index, post, time, group, about }, isNew) {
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
  group.draw = () => {
    const users = [...group.users];
    const own = post?.viewerReactions?.includes(words.reaction ?? '') ? 1 : 0;
    const total = Math.max(users.length, ((words.number && post?.[words.number]) ?? 0) - own);
    faces.replaceChildren(...users.slice(0, FACES_MAX).map(name => avatar(name)));
    const all = post ? `${address}?show=${words.show}` : `/@${me()}?show=followers`;
    people.replaceChildren(
      isNew ? unseenNew() : '',
      ...words.sentence({ count: total, names: names(users, total, all) }),
    );
  };
  group.draw();
  return h(
    'article',
    { class: 'notice-row', 'data-kind': kind, 'data-opens': address ?? `/@${[...group.users][0]}`, tabindex: '-1' },
    h('span', { class: `kind ${words.icon}` }, icon(words.icon)),
    h('div', {}, h('header', {}, faces, time && timeOf(time)), people),
    post && excerptOf(post),
  );
}

/** @param {Post} post */
function excerptOf(post) {
  const element = h('p', { class: 'excerpt', dir: 'auto' });
  return followEdits(element, post, () => element.replaceChildren(post.warning || textOf(post) || fileWords(post)));
}

/** @param {Post} post */
const fileWords = ({ pictures = [], documents = [] }) =>
  documents[0]?.name ??
  pictures.find(picture => picture.description)?.description ??
  (pictures.length ? mediaName(pictures) : '');

/** Returns the icon and the words above a post. @param {Notice} notification */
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
  if (kind === 'MENTION' && post.quote?.post?.author === me()) {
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
function lineElement(line, isNew) {
  if (line.kind === 'FOLLOW_REQUEST') {
    return requestsElement(line, isNew && unseenNew());
  }
  const create = line.kind in GROUPED ? groupElement : line.kind in OFFICIAL ? officialElement : answerElement;
  return (addsReader(line) ? addedElement : create)(line, isNew);
}

/** Tells screen readers what others see by the colour. */
const unseenNew = () => h('span', { class: 'unseen' }, t('New:'), ' ');

/** The view of all notifications, or of `replies` and mentions only. @param {{show?: string}} parameters */
export function notificationsView({ show }) {
  const address = path`/v1/users/${me()}/notifications`;
  const fresh = h('button', { 'data-new-posts': '0', hidden: true, onclick: reveal });
  const place = h('div');
  let ready = Promise.resolve();
  let newest = 0; // the list has all notifications of its kinds up to here

  function start() {
    const groups = new Map();
    let read = 0;
    newest = Number(inbox.newestIndex);
    const feed = new Feed({
      label: t('Notifications'),
      nothing: t('Nothing yet. You’ll see here who answers, mentions, likes or follows you.'),
      render: (/** @type {Line} */ group) => {
        const isNew = Number(group.index) > read;
        const element = lineElement(group, isNew);
        element.classList.toggle('new', isNew);
        return element;
      },
      load: async (/** @type {{token?: string}} */ { token }) => {
        const kinds =
          show === 'replies' ? { kinds: ['REPLY', 'MENTION'] } : { knownKinds: KNOWN_KINDS, withAnnouncements: true };
        const page = await call('GET', address + query({ pageSize: 100, pageToken: token, ...kinds }), {
          patience: Infinity,
        });
        /** @type {{notifications?: Notice[], nextPageToken?: string}} */
        const { notifications = [], nextPageToken } = page;
        const people = notifications
          .flatMap(({ user, about }) => [user, about])
          .filter(name => name && !isOperator(name));
        await Promise.all([introduce(people), meetPosts(notifications.flatMap(({ post }) => post ?? []))]);
        await communityKnown(); // a notification may quote a rule
        await groupsKnown();
        if (!token) {
          read = Number(page.readIndex ?? 0);
          const first = Number(notifications[0]?.index ?? 0);
          newest = Math.max(newest, first);
          if (first > read) {
            markSeen(String(first));
          }
        }
        const items = [];
        for (const one of notifications.filter(({ user, post }) => !(post?.announcement && user === me()))) {
          const key = groupOf(one, Number(one.index) > read);
          const group = groups.get(key);
          if (group) {
            group.users.add(one.user);
            group.draw?.();
          } else {
            items.push({ ...one, users: new Set([one.user]) });
            groups.set(key, items.at(-1));
          }
        }
        return { items, next: nextPageToken };
      },
    });
    feed.start();
    ready = Promise.resolve(feed.ready);
    place.replaceChildren(feed.element);
    drawFresh();
  }

  function drawFresh() {
    const isNew = Number(inbox.newestIndex) > newest && inbox.unread > 0;
    const words = t('{count, plural, one {# new notification} other {# new notifications}}', { count: inbox.unread });
    fresh.textContent = `↑ ${words}`;
    fresh.dataset.newPosts = isNew ? inbox.unread : 0;
    fresh.hidden = !isNew;
  }

  async function reveal() {
    start();
    await ready;
    scrollTo({ top: 0, behavior: 'instant' });
    place.querySelector('article')?.focus({ preventScroll: true });
  }

  /** @param {string} label @param {string} [value] */
  const tab = (label, value) =>
    h('a', { href: `/notifications${query({ show: value })}`, 'aria-current': show === value ? 'page' : null }, label);
  start();
  bus.addEventListener('inbox', drawFresh);
  return {
    title: t('Notifications'),
    feed: { reveal, ready },
    element: h(
      'div',
      { class: 'feed' },
      h('div', { class: 'fresh' }, fresh),
      h('h1', { tabindex: '-1' }, t('Notifications')),
      h(
        'nav',
        { class: 'views', 'aria-label': t('Notifications') },
        tab(t('notifications|All')),
        tab(t('Replies and mentions'), 'replies'),
      ),
      place,
    ),
    end: () => bus.removeEventListener('inbox', drawFresh),
  };
}
