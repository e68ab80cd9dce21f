/** What a community can reserve for staff and administrators. */
import { t } from '../i18n/translate.js';
import { administers, community, isAdministrator } from '../store/community.js';
import { knownOf } from '../store/people.js';
import { h } from './dom.js';
import { choice } from './form.js';

/** @typedef {{onlyStaffCreateGroups?: boolean, onlyStaffStartPosts?: boolean}} Reservations */

const current = () => /** @type {Reservations & {staff?: boolean}} */ (community);

/** @type {{name: keyof Reservations, on: string, off: string}[]} */
const SETTINGS = [
  { name: 'onlyStaffCreateGroups', on: t('Only staff can create groups.'), off: t('All members can create groups.') },
  {
    name: 'onlyStaffStartPosts',
    on: t('Only staff can start posts to everyone.'),
    off: t('All members can start posts to everyone.'),
  },
];

export const readerIsOfficial = () => administers() || Boolean(current().staff);

export const mayCreateGroups = () => readerIsOfficial() || !current().onlyStaffCreateGroups;

export const mayPostToEveryone = () => readerIsOfficial() || !current().onlyStaffStartPosts;

/** Returns a sentence for each setting that is present. @param {Reservations} settings */
export const reservationWords = settings =>
  SETTINGS.filter(({ name }) => name in settings).map(({ name, on, off }) => (settings[name] ? on : off));

/** Creates the fields for both settings. */
export function reservationFields() {
  const hint = t(
    'Staff, such as teachers, have a badge and can invite people to their groups. Appoint them under Members. Administrators have the same rights.',
  );
  return [h('p', { class: 'muted' }, hint), ...SETTINGS.map(({ name, on }) => choice({ type: 'checkbox', name }, on))];
}

/** Returns whether a person is staff or an administrator. @param {string} name */
export const isOfficial = name => isAdministrator(name) || Boolean(knownOf(name).staff);
