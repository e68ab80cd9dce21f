/** Tells who stays when the community closes, because anybody may have signed up, and lets them wait for approval. */
import { rich, t } from '../../i18n/translate.js';
import { pages, unlessGone } from '../../transport/call.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { setStanding } from '../standing/changes.js';
import { isStateChanged } from '../standing/dialogs.js';

/** @typedef {import('../standing/changes.js').Member} Person */

const LISTED_MAX = 5_000;

/** Yields the users who can read in a closed community. @returns {AsyncGenerator<Person>} */
async function* readers() {
  for await (const { users = [] } of pages('/v1/users')) {
    yield* users.filter((/** @type {Person} */ user) => user.hasPassword && user.standing !== 'SUSPENDED');
  }
}

/** Returns whether nobody has appointed this user. @param {Person} user */
const mayWait = ({ standing, staff }) => standing !== 'ADMINISTRATOR' && !staff;

/** Creates the list of those who stay, and the checkbox `wait` if some of them can be made to wait. */
export async function stayingFields() {
  const found = [];
  for await (const user of readers()) {
    if (found.push(user) > LISTED_MAX) {
      break;
    }
  }
  const isPart = found.splice(LISTED_MAX).length > 0;
  const names = found.map(user => user.name).join(', ');
  return [
    h('p', { 'data-staying': true }, rich('These people stay, and can read everything: {names}', { names })),
    isPart && h('p', {}, t('There may be more.')),
    (isPart || found.some(mayWait)) &&
      choice({ type: 'checkbox', name: 'wait' }, t('Let them wait for approval, except administrators and staff')),
  ];
}

/** Makes all plain members wait. It reads them again, because more may have signed up before the community closed. */
export async function requireApproval() {
  for await (const user of readers()) {
    if (mayWait(user)) {
      // Somebody who was appointed or suspended meanwhile stays so.
      await unlessGone(setStanding(user, 'WAITING')).catch(error => isStateChanged(error) || Promise.reject(error));
    }
  }
}
