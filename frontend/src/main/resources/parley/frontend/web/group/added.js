/** The notification that somebody has added the reader to a group. */
import { isOperator } from '../community.js';
import { actionButton, h, icon } from '../dom.js';
import { settle } from '../feed.js';
import { rich, t } from '../i18n/translate.js';
import { badges, nameLabel } from '../people.js';
import { me } from '../session.js';
import { timeOf } from '../text.js';
import { fullName, groupAddress } from './labels.js';
import { groupNamed, removeMember } from './memberships.js';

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
    await removeMember(name, me());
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
