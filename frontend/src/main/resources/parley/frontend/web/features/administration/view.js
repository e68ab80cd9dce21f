/** The view of the community. Members read what it says about itself. Administrators also decide and manage here. */
import { tell } from '../../base/events.js';
import { onChange } from '../../base/follow.js';
import { rich, t } from '../../i18n/translate.js';
import { administers, audience, community, isClosed, learnCommunity, refreshCommunity, toDecide } from '../../store/community.js';
import { meet } from '../../store/people.js';
import { call, path, query, unlessGone } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { introduction, noticeLinks } from '../../widgets/community.js';
import { markCopies } from '../../widgets/documents.js';
import { h, timeOf } from '../../widgets/dom.js';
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
import { setStanding } from '../standing/changes.js';
import { auditRow, JOINERS } from './audit.js';
import { settingsPart, warnings } from './settings.js';

function aboutPart() {
  const { administrators = [], joiners } = community;
  return {
    content: h(
      'div',
      { class: 'settings' },
      h('p', { class: 'notice' }, audience(), ' ', JOINERS[joiners]),
      loadRuleNotice(),
      introduction(),
      h(
        'section',
        {},
        h('h2', {}, t('Administrators')),
        administrators.length
          ? h(
              'ul',
              { class: 'administrators' },
              administrators.map(name => h('li', {}, avatar(name), nameLink(name))),
            )
          : h(
              'p',
              {},
              rich('There are none yet. An operator names the first one: {command}', {
                command: h('code', {}, 'parley member NAME --administrator'),
              }),
            ),
      ),
      noticeLinks(),
    ),
  };
}

// ------------------------------------------------------------ to decide

function requestRow(user) {
  meet([user]);
  const words = [user.joinReason, user.about].filter(Boolean);
  // Another administrator may have decided. Approving would then end a suspension, or let in a new person of this name.
  const stillWaits = async () => {
    const now = await unlessGone(call('GET', path`/v1/users/${user.name}`));
    return now?.standing === 'WAITING' && now.id === user.id;
  };
  const approve = async () => {
    const waits = await stillWaits();
    if (waits) {
      await setStanding(user, 'MEMBER');
    }
    settle(user, buttons, waits ? t('Approved') : t('Decided already'));
  };
  let declining;
  const decline = () =>
    (declining ??= removeAccount(user)
      .then(isDone => isDone && settle(user, buttons, t('Declined')))
      .finally(() => (declining = undefined)));
  const buttons = h(
    'div',
    { class: 'buttons' },
    actionButton('decline', t('Decline'), decline, { 'aria-label': t('Decline {name}', { name: user.name }) }),
    actionButton('approve', t('Approve'), approve, {
      'aria-label': t('Approve {name}', { name: user.name }),
      class: 'primary',
    }),
  );
  return h(
    'article',
    { class: 'case', 'data-user': user.name, tabindex: '-1' },
    h('header', {}, nameLink(user.name), user.createTime && timeOf(user.createTime)),
    user.wasMember
      ? h('p', { class: 'muted' }, t('This person was a member already.'))
      : words.length
        ? words.flatMap(text => contentOf({ text }))
        : h('p', { class: 'muted' }, t('They gave no reason.')),
    user.outcome ?? buttons,
  );
}

/** Shows the copy of a reported post. */
function copyOf(post) {
  const remove = async () => (await removePost(post)) && settle(post, button, t('Deleted'));
  const button = actionButton('remove-post', t('Delete post'), remove, { class: 'link danger' });
  const { link, note } = sourceOf(post);
  return h('blockquote', {}, contentOf(post), note, h('footer', {}, link, post.outcome ?? button));
}

/** Shows the copy of a reported message. Administrators cannot open its conversation. */
function copyOfMessage(message) {
  const remove = async () => (await removeMessage(message)) && settle(message, button, t('Deleted'));
  const button = actionButton('remove-message', t('Delete message'), remove, { class: 'link danger' });
  return h(
    'blockquote',
    {},
    contentOf(message),
    h('footer', {}, h('span', { class: 'tag' }, t('private message')), message.outcome ?? button),
  );
}

function reportRow(report) {
  const { index, user, about, rules = [], posts = [], messages = [], createTime } = report;
  const text = rules.length ? report.comment : report.text;
  markCopies(report);
  const close = async () => {
    const outcome = await closeReport(index, report.isActedOn || posts.some(post => post.outcome));
    if (outcome) {
      settle(report, buttons, outcome);
      refreshCommunity();
    }
  };
  const showDeleted = () => manage.replaceWith(h('span', { class: 'tag' }, t('account deleted')));
  const changed = ({ isRemoved }) => {
    report.isActedOn = true;
    if (isRemoved) {
      showDeleted();
    }
  };
  const manage = manageButton(about, changed, {
    label: rich('Manage {name}', { name: called(about) }),
    isReported: true,
  });
  const title = rich('{user} reported {about}', { user: userLink(user), about: userLink(about) });
  const buttons = h(
    'div',
    { class: 'buttons' },
    manage,
    actionButton('close-report', t('Close report'), close, { class: 'primary' }),
  );
  // Without an answer the button stays, and tells why it fails.
  call('GET', path`/v1/users/${about}`).catch(error => error.status === 404 && showDeleted());
  return h(
    'article',
    { class: 'case', 'data-report': index, tabindex: '-1' },
    h('header', {}, h('span', {}, title), createTime && timeOf(createTime)),
    ruleList(rules),
    text && contentOf({ text }),
    posts.map(post => (messages.includes(post.index) ? copyOfMessage(post) : copyOf(post))),
    report.outcome ?? buttons,
  );
}

function decisionsPart() {
  const reports = pagedFeed('/v1/reports', 'reports', {
    label: t('Reports'),
    nothing: t('No open reports.'),
    render: reportRow,
  });
  const requests = pagedFeed('/v1/users', 'users', {
    label: t('Requests to join'),
    nothing: t('Nobody is waiting.'),
    render: requestRow,
    key: user => user.name,
    parameters: { standing: 'WAITING' },
  });
  const fresh = h(
    'button',
    { 'data-new-posts': '1', hidden: true, onclick: () => tell('redraw') },
    '↑ ',
    t('More to decide'),
  );
  let listed = toDecide();
  return {
    ready: Promise.all([reports.ready, requests.ready]),
    update: () => {
      fresh.hidden &&= toDecide() <= listed;
      listed = toDecide();
    },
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

/** The parts of the view, by the `show` in its address. Each returns `content`, and perhaps `ready` and `update`. */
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
  const { content, ready, update } = create(parameters);
  const tabs = [...PARTS].map(([value, [label]]) =>
    h(
      'a',
      { href: `/community${query({ show: value })}`, 'aria-current': show === value && 'page' },
      label,
      value === 'decide' && h('b', { class: 'number', 'data-to-decide': true }),
    ),
  );
  const heading = h('bdi', {}, community.name || t('Community'));
  const element = h(
    'div',
    {},
    h('h1', { tabindex: '-1', class: 'community-name' }, heading),
    manages && h('nav', { class: 'views', 'aria-label': t('Community') }, tabs),
    isClosed() && (!show || show === 'settings') && warnings(),
    manages && loadNotices(),
    content,
  );
  const onCommunity = () => {
    heading.textContent = community.name || t('Community');
    update?.();
    if (administers() !== manages) {
      tell('redraw');
    }
  };
  onChange(element, () => community, onCommunity);
  return {
    title: show ? title : t('Community'),
    element,
    ready,
    feed: show === 'decide' ? { reveal: () => tell('redraw') } : undefined,
  };
}
