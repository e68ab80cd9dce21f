/** Stores which kinds of push notifications the reader wants on this device. */
import { recall, remember } from '../../base/storage.js';
import { t } from '../../i18n/translate.js';
import { administers } from '../../store/community.js';
import { isManager, myGroups } from '../../store/groups.js';
import { me } from '../../transport/session.js';
import { choice } from '../../widgets/form.js';

/** Each kind has the alerts of SetPushRequest for both of its states. */
const KINDS = [
  { name: 'personal', label: t('Messages, replies and mentions'), on: ['mention', 'report_closed'] },
  { name: 'posts', label: t('New posts that you asked to be told about'), on: ['status'] },
  { name: 'polls', label: t('Polls that have ended'), on: ['poll'] },
  { name: 'reactions', label: t('Likes and boosts'), on: ['favourite', 'reblog'] },
  { name: 'follows', label: t('New followers'), on: ['follow', 'follow_request'] },
  {
    name: 'joins',
    label: t('People who join your groups with a link'),
    on: ['group_joined'],
    off: ['no_group_joined'],
    isOffered: () => myGroups().some(isManager),
  },
  { name: 'decisions', label: t('To decide'), on: ['admin.sign_up', 'admin.report'], isOffered: administers },
];

const key = () => `pushKinds.${me()}`;

/** A whole class joins within days, so that kind starts off. @returns {string[]} */
const turnedOff = () => recall(key()) ?? ['joins'];

/** Returns the alerts for this device's subscription. */
export const wantedAlerts = () => KINDS.flatMap(({ name, on, off = [] }) => (turnedOff().includes(name) ? off : on));

/** Creates a checkbox for each kind that the reader can get. @param {() => void} changed */
export const kindChoices = changed =>
  KINDS.filter(kind => kind.isOffered?.() ?? true).map(({ name, label }) => {
    const onchange = (/** @type {{target: HTMLInputElement}} */ { target }) => {
      remember(key(), [...turnedOff().filter(other => other !== name), ...(target.checked ? [] : [name])]);
      changed();
    };
    return choice({ type: 'checkbox', name: `push-${name}`, checked: !turnedOff().includes(name), onchange }, label);
  });
