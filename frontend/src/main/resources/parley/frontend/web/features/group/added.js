/** The notification that somebody has added the reader to a group. */
import { rich, t } from '../../i18n/translate.js';
import { isOperator } from '../../store/community.js';
import { groupNamed, leaveGroup } from '../../store/groups.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, icon, timeOf } from '../../widgets/dom.js';
import { settle } from '../../widgets/feed.js';
import { fullName, groupAddress } from '../../widgets/group.js';
import { badges, nameLabel } from '../../widgets/person.js';

/** @param {{kind: string, user?: string}} notification */
export const addsReader = ({ kind, user }) => kind === 'GROUP_JOINED' && user === me();

/**
 * @param {{about?: string, group?: string, time?: string, outcome?: HTMLElement}} notification
 * @param {boolean} isNew
 */
export function addedElement(notification, isNew) {
  const { about = '', group: name = '', time } = notification;
  const group = fullName(groupNamed(name));
  const words = isOperator(about)
    ? rich('An operator added you to {group}', { group })
    : rich('{name} added you to {group}', { name: h('span', {}, nameLabel(about), ' ', badges(about)), group });
  const leave = actionButton('leave', t('Leave group'), async () => {
    await leaveGroup(groupNamed(name));
    settle(notification, leave, t('You left the group.'));
  });
  const link = h('a', { href: groupAddress(name) }, isNew && h('span', { class: 'unseen' }, t('New:'), ' '), words);
  return h(
    'article',
    { class: 'notice-row official', 'data-added-to': name, tabindex: '-1' },
    h('span', { class: 'kind' }, icon('group')),
    h('div', { class: 'added' }, h('header', {}, link, time && timeOf(time)), notification.outcome ?? leave),
  );
}
