/** Describes, lists and withdraws invitations. */
import { dayOf, until } from '../../base/text.js';
import { list, rich, t } from '../../i18n/translate.js';
import { community, hostLabel, isMailReset, isOperator } from '../../store/community.js';
import { call, pages, path, query, unlessGone } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { pagedFeed, settle } from '../../widgets/feed.js';
import { singleLinks, usesText } from './links.js';

/** @typedef {Record<string, any> & {index: string}} Invitation an Invitation of parley.proto */

/** @param {string} index */
export const withdraw = (index, parameters = {}) =>
  unlessGone(call('DELETE', path`/v1/invitations/${index}` + query(parameters)));

/** Returns the invitations whose links let in more than one person each. */
export async function linksForMany() {
  /** @type {Invitation[]} */
  const all = [];
  for await (const { invitations = [] } of pages('/v1/invitations')) {
    all.push(...invitations);
  }
  return all.filter(({ forUser, people }) => !forUser && people !== 1);
}

/** @param {Invitation} invitation */
function purpose({ forUser, links: count, people: most }) {
  if (forUser) {
    return rich('New password for {user}', { user: forUser });
  }
  if (!most) {
    return t('{count, plural, one {# link for any number of people} other {# links for any number of people each}}', {
      count,
    });
  }
  return count === 1
    ? t('{most, plural, one {1 link for # person} other {1 link for # people}}', { most })
    : [
        t('{count, plural, one {# link} other {# links}}', { count }),
        t('{most, plural, one {# person per link} other {# people per link}}', { most }),
      ].join(' · ');
}

/** Describes what an invitation is for, how far it is used, and when it ends. @param {Invitation} invitation */
export function linkWords(invitation) {
  const { by, forUser, links, people, used = 0, groups = [], createTime, endTime, finished, firstLabel } = invitation;
  const uses = usesText(used, links * people);
  const end = finished ? t('invitation|ended') : endTime ? t('ends {time}', { time: until(endTime) }) : t('never ends');
  const made = { day: createTime ? dayOf(createTime) : '', user: isOperator(by) ? hostLabel(by) : by };
  return [
    firstLabel && h('div', {}, h('bdi', { class: 'name' }, firstLabel, links > 1 && ' …')),
    h('span', {}, purpose(invitation)),
    groups.length > 0 && h('small', {}, rich('People also join {groups}.', { groups: list(groups).join('') })),
    h(
      'small',
      {},
      !forUser && `${uses} · `,
      `${end} · `,
      isMailReset(by)
        ? t('requested {day} by email', { day: made.day })
        : isOperator(by)
          ? rich('made {day} by an operator {user}', made)
          : rich('made {day} by {user}', made),
    ),
  ];
}

/** @param {Invitation} invitation */
function invitationRow(invitation) {
  const { index, links: count, finished } = invitation;
  const [label, question] = finished
    ? [t('Delete'), t('Delete this invitation?')]
    : count > 1
      ? [t('Withdraw all'), t('{count, plural, one {Withdraw this link?} other {Withdraw these # links?}}', { count })]
      : [t('Withdraw'), t('Withdraw this link?')];
  const remove = async () => {
    const effects = [
      t('This can’t be undone. People who have joined already stay.'),
      invitation.firstLabel && t('The labels are erased.'),
    ];
    if (await ask(question, effects, label, () => withdraw(index, { evenIfFinished: true }))) {
      details?.remove();
      settle(invitation, button, finished ? t('Deleted') : t('Withdrawn'));
    }
  };
  const button = actionButton(finished ? 'delete-invitation' : 'withdraw', label, remove);
  const words = h('div', { class: 'who' }, linkWords(invitation));
  const recount = (/** @type {number} */ used) =>
    words.replaceChildren(...linkWords({ ...invitation, used }).filter(Boolean));
  const hasDetails = count > 1 || Boolean(invitation.used || (community.sendsEmail && !invitation.forUser));
  const details = hasDetails && !invitation.outcome ? singleLinks(invitation, recount) : null;
  return h(
    'article',
    { class: 'person', 'data-invitation': index, tabindex: '-1' },
    words,
    invitation.outcome ?? button,
    details,
  );
}

/** Lists all invitations, or those that name a group. @param {string} [group] */
export const invitationFeed = group =>
  pagedFeed('/v1/invitations', 'invitations', {
    label: t('Invitations'),
    nothing: t('No link works at the moment.'),
    render: invitationRow,
    parameters: { group, withFinished: true },
  });
