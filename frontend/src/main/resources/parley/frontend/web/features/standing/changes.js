/** Changes a person's standing and staff role, for the views of members and of invitations. */
import { t } from '../../i18n/translate.js';
import { refreshCommunity } from '../../store/community.js';
import { meet } from '../../store/people.js';
import { call, path } from '../../transport/call.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { nameLabel } from '../../widgets/person.js';

/** @typedef {import('../member/roster.js').Member} Member */

/**
 * Changes a person in the cluster and in `user`.
 *
 * @param {Member} user
 * @param {'standing' | 'staff'} part
 * @param {object} body
 */
async function change(user, part, body) {
  const changed = await call('PUT', path`/v1/users/${user.name}/${part}`, { body });
  const { standing, membershipEnded, staff } = changed;
  Object.assign(user, { standing, membershipEnded, staff });
  meet([changed]);
}

/** @param {Member} user @param {string} standing @param {number} [rule] */
export async function setStanding(user, standing, rule) {
  await change(user, 'standing', { standing, rule });
  refreshCommunity();
}

/** @param {Member} user */
export const endMembership = user => change(user, 'standing', { standing: 'SUSPENDED', membershipEnded: true });

/** @param {Member} user @param {boolean} staff */
export const setStaff = (user, staff) => change(user, 'staff', { staff });

/** @param {Member} user */
export function readmit(user) {
  const effect = h('p', {}, t('They can sign in and post again.'));
  return ask(nameLabel(user.name), [effect], t('Restore membership'), () => setStanding(user, 'MEMBER'), 'primary');
}
