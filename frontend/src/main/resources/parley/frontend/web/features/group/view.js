/** The view of one group. */
import { hear } from '../../base/events.js';
import { follow } from '../../base/follow.js';
import { dayOf, textOf } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { administers, communityKnown } from '../../store/community.js';
import { groupNamed, isManager, isMember, mayPost, refreshGroups, saveChoices, titleOf } from '../../store/groups.js';
import { whileSeen } from '../../store/scheduler.js';
import { call, path, query } from '../../transport/call.js';
import { onDemand } from '../../transport/modules.js';
import { me, token } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { drawCount, h, icon, showing } from '../../widgets/dom.js';
import { pagedFeed, settle } from '../../widgets/feed.js';
import { searchForm } from '../../widgets/form.js';
import { groupAddress, signInNotice } from '../../widgets/group.js';
import { linked } from '../../widgets/links.js';
import { composer } from '../compose/composer.js';
import { unsentList } from '../compose/unsent.js';
import { linksPart } from '../invitation/view.js';
import { addPins } from '../pin/list.js';
import { contentOf } from '../post/content.js';
import { mediaFeed, pollingFeed } from '../post/lists.js';
import { deleteOwn } from '../post/menu.js';
import { searchFeed } from '../post-search/feed.js';
import { readRetention, ruleSentences } from '../retention/notice.js';
import { groupFacts, groupIcon, joinButton } from './directory.js';
import { membersPart, requestsPart } from './members.js';
import { settingsPart } from './settings.js';

const importUpcoming = onDemand(() => import('../upcoming/view.js'));

/**
 * @typedef {import('../../store/groups.js').Group} Group
 * @typedef {{manages: boolean, q: string, place?: object}} Options
 * @typedef {{content: unknown, feed?: object, ready?: Promise<unknown>, shown?: Function, end?: Function}} Content
 * @typedef {(group: Group, options: Options) => Content | Promise<Content>} Part
 */

const MARKING_MS = 1_000;

/** @type {Part} */
function postsPart(group, { place }) {
  const { name } = group;
  const nothing = t('Nobody has posted in this group yet.');
  const { feed, poll, end, seenIndex } = pollingFeed(path`/v1/groups/${name}/posts`, {
    label: t('Posts of the group'),
    nothing,
    takes: own => own.group === name,
  });
  const outbox = unsentList((/** @type {{group?: string}} */ entry) => entry.group === name, feed);
  const endListening = hear({
    live: ({ detail }) => detail.post?.group === name && feed.element.isConnected && poll(),
  });
  let readIndex = Number(group.readIndex ?? 0);
  whileSeen(feed.element, MARKING_MS, async () => {
    if (seenIndex() > readIndex) {
      readIndex = seenIndex();
      // After a failure, the posts stay unread until the next post or visit.
      await saveChoices(name, { readIndex: String(readIndex) }).catch(() => {});
    }
  });
  feed.start(place);
  if (groupNamed(name).unreadCount) {
    feed.drawLineAt(readIndex);
  }
  const form = mayPost(group) && composer({ group: name });
  return {
    feed,
    ready: addPins(feed, name),
    content: [form || h('p', { class: 'notice' }, t('Only managers can post in this group.')), outbox, feed.element],
    shown: form.resume,
    end: () => {
      end();
      endListening();
    },
  };
}

/** @type {Part} */
const eventsPart = ({ name }) => importUpcoming().then(module => module.eventsPart(name));

/** @type {Part} */
function mediaPart({ name }) {
  const feed = mediaFeed(path`/v1/groups/${name}/posts`, 'HOME');
  return { feed, content: feed.element };
}

/** @type {Part} */
function searchPart({ name }, { q }) {
  const stay = h('input', { type: 'hidden', name: 'show', value: 'search' });
  const form = searchForm(q, t('Search this group'), stay, groupAddress(name));
  const feed = q.trim() ? searchFeed(path`/v1/groups/${name}/posts`, q) : undefined;
  return { feed, content: [form, feed?.element], shown: () => feed || form.elements.q.focus() };
}

/** @type {Part} */
function outsidePart(group) {
  const text =
    group.role === 'REQUESTED'
      ? t('You have asked to join. You can read this group once a manager approves.')
      : t('Only members can read the posts of this group.');
  return { content: [h('p', { class: 'notice' }, text), signInNotice()] };
}

/** @typedef {{index: string, author: string, createTime?: string, outcome?: HTMLElement}} OwnPost */

/** Shows a post to an author who has left its group, and so can only delete it. @param {OwnPost} post */
function ownPost(post) {
  const remove = async () => (await deleteOwn(post)) && settle(post, buttons, t('Post deleted'));
  const buttons = h('div', { class: 'buttons' }, actionButton('delete', t('Delete post'), remove));
  const content = contentOf({ ...post, text: textOf(post), poll: undefined }, 'THREAD');
  return h(
    'article',
    { class: 'case', tabindex: '-1' },
    h('small', {}, dayOf(post.createTime)),
    content,
    post.outcome ?? buttons,
  );
}

/** @type {Part} */
function ownPart({ name }) {
  const feed = pagedFeed(path`/v1/groups/${name}/posts`, 'posts', {
    label: t('Your posts'),
    nothing: t('You have no posts in this group.'),
    render: ownPost,
    key: (/** @type {OwnPost} */ post) => post.index,
    parameters: { own: true, viewer: me() },
  });
  return { feed, content: feed.element };
}

/** The store has only the reader's own groups. @param {Group} group */
const present = group => (isMember(groupNamed(group.name)) ? groupNamed(group.name) : group);

/**
 * Returns the tabs that the reader may see.
 *
 * @param {Group} group
 * @param {boolean} manages
 * @returns {{show?: string, label: unknown, part: Part}[]}
 */
function tabsOf(group, manages) {
  const reads = isMember(group);
  const badge = h('b', { class: 'number', 'data-requests': true });
  const count = () => present(group).requestCount;
  const requests = [t('Requests'), follow(badge, count, now => drawCount(badge, now, 'open'))];
  const search = [icon('search'), h('span', { class: 'unseen' }, t('Search this group'))];
  return [
    { label: t('Posts'), part: reads ? postsPart : outsidePart, isShown: true },
    { show: 'events', label: t('Events'), part: eventsPart, isShown: reads && Boolean(token()) },
    { show: 'media', label: t('Media'), part: mediaPart, isShown: reads },
    { show: 'own', label: t('Your posts'), part: ownPart, isShown: !reads && Boolean(token()) },
    { show: 'members', label: t('Members'), part: membersPart, isShown: reads || manages },
    { show: 'requests', label: requests, part: requestsPart, isShown: manages && group.closed },
    { show: 'links', label: t('Invitations'), part: linksPart, isShown: manages },
    { show: 'settings', label: t('Settings'), part: settingsPart, isShown: reads || manages },
    { show: 'search', label: search, part: searchPart, isShown: reads },
  ].filter(tab => tab.isShown);
}

/** @param {{name: string, show?: string, q?: string, place?: object}} parameters */
export async function groupView({ name: written, show, q = '', place }) {
  const [group, retention] = await Promise.all([
    call('GET', path`/v1/groups/${written}`),
    readRetention(written),
    refreshGroups(),
    communityKnown(),
  ]);
  const { name } = group;
  const manages = isManager(group) || administers();
  const tabs = tabsOf(group, manages);
  const current = tabs.find(tab => tab.show === show) ?? tabs[0];
  const { content, ...view } = await current.part(group, { manages, q, place });
  const links = tabs.map(tab =>
    h(
      'a',
      { href: groupAddress(name) + query({ show: tab.show }), 'aria-current': tab === current && 'page' },
      tab.label,
    ),
  );
  const facts = showing(h('span', { 'data-group-facts': true }), () => groupFacts(present(group)), String);
  const element = h(
    'div',
    { class: 'group', 'data-writes-to': isMember(group) && name },
    h(
      'section',
      { class: 'profile' },
      groupIcon(group),
      h(
        'div',
        { class: 'who' },
        h('h1', { tabindex: '-1' }, h('bdi', {}, titleOf(group))),
        h('small', {}, h('bdi', { class: 'handle' }, `@${name}`), ' ', facts),
      ),
      joinButton(group),
      group.about && h('div', { class: 'about' }, h('p', { class: 'text', dir: 'auto' }, linked(group.about, []))),
      current.part !== settingsPart &&
        ruleSentences(retention).map(text => h('p', { class: 'muted', 'data-retention': true }, text)),
    ),
    tabs.length > 1 && h('nav', { class: 'views', 'aria-label': t('Group') }, links),
    content,
  );
  return { ...view, title: titleOf(group), group: name, element };
}
