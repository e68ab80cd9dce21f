/** Words a person's standing, and what a change of it takes away for good. */
import { list, t } from '../../i18n/translate.js';
import { personNamed } from '../../store/people.js';
import { h, showing } from '../../widgets/dom.js';
import { stateOf } from './changes.js';

/** @typedef {import('./changes.js').Member} Member */

/** The `data-standing` and the label of a state. @type {Record<string, [string, string]>} */
const TAGS = {
  APPLICANT: ['WAITING', t('waiting')],
  WAITING_MEMBER: ['WAITING', t('waiting')],
  SUSPENDED: ['SUSPENDED', t('suspended')],
  FORMER_MEMBER: ['FORMER', t('Membership ended')],
  DELETION_PENDING: ['PENDING', t('Deletion pending')],
};

/** Creates a tag for a person who cannot take part. @param {Member} user */
export function standingTag(user) {
  const [standing, label] = TAGS[stateOf(user)] ?? [];
  return Boolean(label) && h('span', { class: 'tag', 'data-standing': standing }, label);
}

/** Creates a {@link standingTag} that follows the store. @param {string} name */
export const standingMark = name =>
  showing(
    h('span', { class: 'parts' }),
    () => stateOf(personNamed(name)),
    () => standingTag(personNamed(name)),
  );

/** @param {{staff?: boolean, administrator?: boolean, links?: number}} losses @returns {string[]} */
export const lossWords = ({ staff, administrator, links: count }) => [
  ...(administrator ? [t('administrator role')] : []),
  ...(staff ? [t('staff role')] : []),
  ...(count ? [t('{count, plural, one {# invitation link} other {# invitation links}}', { count })] : []),
];

/** Says what stays lost if a suspension, the end of a membership, or a deletion is undone. @param {Member[]} users */
export function lossNotice(users, isDeletion = false) {
  const losses = lossWords({
    staff: !isDeletion && users.some(user => user.staff),
    administrator: !isDeletion && users.some(user => user.standing === 'ADMINISTRATOR'),
    links: users.reduce((sum, user) => sum + (user.workingLinks ?? 0), 0),
  });
  const all = [
    ...losses,
    t('sign-ins'),
    t('tokens of apps'),
    isDeletion ? t('password links') : t('pending follow requests'),
  ];
  const words = t('An undo won’t restore these: {losses}.', { losses: list(all).join('') });
  return h('p', { class: losses.length ? 'caution' : 'muted', 'data-losses': true }, words);
}
