/** The view of the community. Members read what it says about itself. Administrators also decide and manage here. */
import { tell } from '../../base/events.js';
import { changed, follow, onChange } from '../../base/follow.js';
import { rich, t } from '../../i18n/translate.js';
import { administers, audience, community, isClosed, learnCommunity, refreshCommunity, toDecide } from '../../store/community.js';
import { knownOf, learnMembers } from '../../store/people.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, query } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { introduction, noticeLinks } from '../../widgets/community.js';
import { markCopies } from '../../widgets/documents.js';
import { drawCount, h, showing, timeOf } from '../../widgets/dom.js';
import { pagedFeed, settle } from '../../widgets/feed.js';
import { avatar, called, nameLink, userLink } from '../../widgets/person.js';
import { loadNotices } from '../cluster/backups.js';
import { linksPart } from '../invitation/view.js';
import { manageButton, removeAccount } from '../member/manage.js';
import { membersPart } from '../member/view.js';
import { closeReport } from '../moderation/close.js';
import { removeMessage, removePost } from '../moderation/dialogs.js';
import { ruleList } from '../moderation/rules.js';
import { sourceOf } from '../moderation/source.js';
import { contentOf } from '../post/content.js';
import { loadRuleNotice } from '../retention/notice.js';
import { keepMembersFresh, reloadMembers, setStanding } from '../standing/changes.js';
import { requestButtons } from '../standing/dialogs.js';
import { standingMark } from '../standing/labels.js';
import { auditRow, JOINERS } from './audit.js';
import { settingsPart, warnings } from './settings.js';

function aboutPart() {
  const { administrators = [], joiners } = community;
  const people = administrators.map(name => h('li', {}, avatar(name), nameLink(name)));
  const command = h('code', {}, 'parley member NAME --administrator');
  const list = people.length
    ? h('ul', { class: 'administrators' }, people)
    : h('p', {}, rich('There are none yet. An operator names the first one: {command}', { command }));
  return {
    content: h(
      'div',
      { class: 'settings' },
      h('p', { class: 'notice' }, audience(), ' ', JOINERS[joiners]),
      loadRuleNotice(),
      introduction(),
      h('section', {}, h('h2', {}, t('Administrators')), list),
      noticeLinks(),
    ),
  };
}

// ------------------------------------------------------------ to decide

function requestRow(user) {
  const { name, id } = user;
  const words = [user.joinReason, user.about].filter(Boolean);
  // A declined name is free again, so another person may be waiting under it.
  const isDecided = () => knownOf(name).standing !== 'WAITING' || knownOf(name).id !== id;
  const buttons = requestButtons(user, name, async approves => {
    await reloadMembers([name]);
    if (isDecided()) {
      return {};
    }
    return (await (approves ? setStanding(user, 'MEMBER') : removeAccount(user))) && { changed: true };
  });
  onChange(buttons, isDecided, is => {
    if (is && !user.outcome && !buttons.hasAttribute('aria-busy')) {
      buttons.replaceWith(h('p', { class: 'outcome' }, t('Decided already')));
    }
  });
  return h(
    'article',
    { class: 'case', 'data-user': name, 'data-member': name, tabindex: '-1' },
    h('header', {}, nameLink(user.name), user.createTime && timeOf(user.createTime)),
    user.wasMember
      ? h('p', { class: 'muted' }, t('This person was a member already.'))
      : words.length
        ? words.flatMap(text => contentOf({ text }))
        : h('p', { class: 'muted' }, t('They gave no reason.')),
    buttons,
  );
}

/** Shows the copy of a reported post or message. Administrators cannot open a message's conversation. */
function copyOf(post, isMessage, deleted) {
  const [action, label, askToRemove] = isMessage
    ? ['remove-message', t('Delete message'), removeMessage]
    : ['remove-post', t('Delete post'), removePost];
  const remove = async () => (await askToRemove(post)) && settle(post, button, t('Deleted'));
  const button = actionButton(action, label, remove, { class: 'link danger' });
  const { link, note } = isMessage ? { link: h('span', { class: 'tag' }, t('private message')) } : sourceOf(post);
  const footer = showing(
    h('footer'),
    () => deleted.has(post.index) && !post.outcome,
    isDeleted => (isDeleted ? [isMessage && link, h('p', { class: 'outcome' }, t('Deleted'))] : [link, post.outcome ?? button]),
  );
  return h('blockquote', {}, contentOf(post), note, footer);
}

/** @param {Set<string>} deleted the indexes of reported posts that no longer exist */
function reportRow(report, deleted) {
  const { index, user, about, rules = [], posts = [], messages = [], createTime } = report;
  const text = rules.length ? report.comment : report.text;
  markCopies(report);
  const close = async () =>
    (await closeReport(index, report.isActedOn || posts.some(post => post.outcome))) &&
    settle(report, buttons, t('report|Closed'));
  const title = rich('{user} reported {about}', { user: userLink(user), about: userLink(about) });
  const label = rich('Manage {name}', { name: called(about) });
  const buttons = h(
    'div',
    { class: 'buttons' },
    manageButton(about, () => Object.assign(report, { isActedOn: true }), { label, isReported: true }),
    actionButton('close-report', t('Close report'), close, { class: 'primary' }),
  );
  return h(
    'article',
    { class: 'case', 'data-report': index, 'data-member': about, tabindex: '-1' },
    h('header', {}, h('span', {}, title, ' ', standingMark(about)), createTime && timeOf(createTime)),
    ruleList(rules),
    text && contentOf({ text }),
    posts.map(post => copyOf(post, messages.includes(post.index), deleted)),
    report.outcome ?? buttons,
  );
}

function decisionsPart() {
  const deleted = new Set();
  function noteDeleted(page = []) {
    for (const index of page.flatMap(report => report.deletedPosts ?? [])) {
      deleted.add(index);
    }
    changed();
    return page;
  }
  const reports = pagedFeed('/v1/reports', 'reports', {
    label: t('Reports'),
    nothing: t('No open reports.'),
    render: report => reportRow(report, deleted),
    prepare: page => reloadMembers(page.map(report => report.about)).then(() => noteDeleted(page)),
  });
  const requests = pagedFeed('/v1/users', 'users', {
    label: t('Requests to join'),
    nothing: t('Nobody is waiting.'),
    render: requestRow,
    key: user => user.name,
    parameters: { standing: 'WAITING' },
    prepare: users => {
      learnMembers(users, users);
      return users;
    },
  });
  keepMembersFresh(reports.element);
  keepMembersFresh(requests.element);
  keepFresh(reports.element, async () => {
    if (reports.element.querySelector('blockquote button')) {
      noteDeleted((await call('GET', '/v1/reports?pageSize=50')).reports);
    }
  });
  const more = { 'data-new-posts': '1', hidden: true, onclick: () => tell('redraw') };
  const fresh = h('button', more, '↑ ', t('More to decide'));
  let listed = toDecide();
  onChange(fresh, toDecide, count => {
    fresh.hidden &&= count <= listed;
    listed = count;
  });
  return {
    ready: Promise.all([reports.ready, requests.ready]),
    content: h(
      'div',
      { class: 'decisions' },
      h('div', { class: 'fresh' }, fresh),
      h('h2', {}, t('Reports')),
      reports.element,
      h('h2', {}, t('Requests to join')),
      requests.element,
    ),
  };
}

// ------------------------------------------------------------ the log

function logPart() {
  const feed = pagedFeed('/v1/community/deeds', 'deeds', { label: t('audit|Log'), render: auditRow });
  const explanation = h('p', { class: 'muted' }, t('What administrators and operators did. Only they can read this.'));
  return { ready: feed.ready, content: [explanation, feed.element] };
}

// ------------------------------------------------------------ the view

/** The parts of the view, by the `show` in its address. Each returns `content`, and perhaps `ready`. */
const PARTS = new Map([
  [undefined, [t('About'), aboutPart]],
  ['decide', [t('To decide'), decisionsPart]],
  ['members', [t('Members'), membersPart]],
  ['links', [t('Invitations'), () => linksPart()]],
  ['settings', [t('Settings'), settingsPart]],
  ['log', [t('audit|Log'), logPart]],
]);

export async function communityView(parameters) {
  await learnCommunity();
  const manages = administers();
  const show = manages && PARTS.has(parameters.show) ? parameters.show : undefined;
  const [title, create] = PARTS.get(show);
  const { content, ready } = create(parameters);
  const count = h('b', { class: 'number' });
  const tabs = [...PARTS].map(([value, [label]]) =>
    h(
      'a',
      { href: `/community${query({ show: value })}`, 'aria-current': show === value && 'page' },
      label,
      value === 'decide' && follow(count, toDecide, number => drawCount(count, number, 'open')),
    ),
  );
  const heading = showing(h('bdi'), () => community.name || t('Community'), String);
  const element = h(
    'div',
    {},
    h('h1', { tabindex: '-1', class: 'community-name' }, heading),
    manages && h('nav', { class: 'views', 'aria-label': t('Community') }, tabs),
    isClosed() && (!show || show === 'settings') && warnings(),
    manages && loadNotices(),
    content,
  );
  onChange(element, administers, () => tell('redraw'));
  if (manages) {
    keepFresh(element, refreshCommunity, { after: 'write' });
  }
  return {
    title: show ? title : t('Community'),
    element,
    ready,
    feed: show === 'decide' ? { reveal: () => tell('redraw') } : undefined,
  };
}
