/** Shows an entry of the audit log in the reader's language. */
import { list, rich, t } from '../../i18n/translate.js';
import { hostLabel, isMailReset, isOperator } from '../../store/community.js';
import { h, timeOf } from '../../widgets/dom.js';
import { userLink } from '../../widgets/person.js';
import { reservationWords } from '../../widgets/rights.js';
import { restoredText } from '../cluster/restore.js';
import { MESSAGE_RULES } from '../message/rules.js';
import { ruleList } from '../moderation/rules.js';
import { ageText } from '../retention/notice.js';
import { lossWords } from '../standing/labels.js';

/** @typedef {Record<string, any>} AuditEntry a Deed of parley.proto */
/** @typedef {{by: Node, user: Node | string, count: number}} Values */

/** @type {Record<string, string>} */
export const JOINERS = {
  EVERYBODY: t('Everyone can join.'),
  APPROVED: t('An administrator approves new members.'),
  INVITED: t('New members need a link from an administrator.'),
};

/** @param {string} [index] */
const threadLink = index => (/** @type {unknown} */ parts) => h('a', { href: `/posts/${index}` }, parts);

/** @param {Values} values @param {string} [previousState] absent in older entries */
function madeMember({ by, user }, previousState) {
  switch (previousState) {
    case 'SUSPENDED':
      return rich('{by} ended the suspension of {user}', { by, user });
    case 'FORMER_MEMBER':
      return rich('{by} restored the membership of {user}', { by, user });
    case 'APPLICANT':
    case 'WAITING_MEMBER':
      return rich('{by} approved {user}', { by, user });
    case 'ADMINISTRATOR':
      return rich('{by} removed {user} as administrator', { by, user });
    default:
      return rich('{by} made {user} a member', { by, user });
  }
}

/** @type {Record<string, (values: Values, entry: AuditEntry) => (Node | string)[]>} */
const SENTENCES = {
  UPDATE_COMMUNITY: ({ by }) => rich('{by} changed the settings', { by }),
  SUSPEND: ({ by, user }, { membershipEnded }) =>
    membershipEnded
      ? rich('{by} ended the membership of {user}', { by, user })
      : rich('{by} suspended {user}', { by, user }),
  MAKE_ADMINISTRATOR: ({ by, user }) => rich('{by} made {user} an administrator', { by, user }),
  MAKE_MEMBER: (values, { previousState }) => madeMember(values, previousState),
  REQUIRE_APPROVAL: ({ by, user }) => rich('{by} made {user} wait for approval', { by, user }),
  GRANT_STAFF: ({ by, user }) => rich('{by} added {user} to the staff', { by, user }),
  REVOKE_STAFF: ({ by, user }) => rich('{by} removed {user} from the staff', { by, user }),
  CREATE_PASSWORD_LINK: ({ by, user }) => rich('{by} made a link that gives {user} a new password', { by, user }),
  RESET_SECOND_FACTORS: ({ by, user }) => rich('{by} removed the second factor of {user}', { by, user }),
  SIGN_OUT: ({ by, user }) => rich('{by} signed {user} out on all devices', { by, user }),
  RESTORE: (_, { restoredTime }) => [restoredText(restoredTime)],
  SIGN_OUT_EVERYBODY: ({ by }) => rich('{by} signed everyone out', { by }),
  WITHDRAW_INVITATION: ({ by }) => rich('{by} withdrew an invitation', { by }),
  WITHDRAW_LINK: ({ by }) => rich('{by} withdrew one link of an invitation', { by }),
  DELETE_POST: ({ by, user }) => rich('{by} deleted a post by {user}', { by, user }),
  DELETE_MESSAGE: ({ by, user }) => rich('{by} deleted a message by {user}', { by, user }),
  DELETE_PICTURE: ({ by, user }) => rich('{by} deleted a picture by {user}', { by, user }),
  DELETE_USER: ({ by, user }) => rich('{by} deleted the account of {user}', { by, user }),
  UPDATE_PROFILE: ({ by, user }) => rich('{by} changed the profile of {user}', { by, user }),
  UPDATE_GROUP: ({ by }) => rich('{by} changed the settings of a group', { by }),
  DELETE_GROUP: ({ by }) => rich('{by} deleted a group', { by }),
  SCHEDULE_DELETION: ({ by, user }, { group }) =>
    rich('{by} scheduled the deletion of {name}', { by, name: group || user }),
  UNDO_DELETION: ({ by, user }, { group }) => rich('{by} undid the deletion of {name}', { by, name: group || user }),
  ERASE_NOW: ({ by, user }, { group }) => rich('{by} erased {name} without waiting', { by, name: group || user }),
  REMOVE_GROUP_MEMBER: ({ by, user }) => rich('{by} removed {user} from a group', { by, user }),
  MAKE_GROUP_MEMBER: ({ by, user }) => rich('{by} made {user} a member of a group', { by, user }),
  MAKE_MANAGER: ({ by, user }) => rich('{by} made {user} a manager of a group', { by, user }),
  SET_RETENTION: ({ by }, { retentionDays }) =>
    retentionDays
      ? rich('{by} set the maximum age of posts to {age}', { by, age: ageText(retentionDays) })
      : rich('{by} turned automatic deletion off', { by }),
  SUSPEND_RETENTION: ({ by }) => rich('{by} paused automatic deletion', { by }),
  RESUME_RETENTION: ({ by }) => rich('{by} resumed automatic deletion', { by }),
  CLOSE_THREAD: ({ by, user }, { thread }) =>
    rich('{by} closed <link>a thread</link> by {user}', { by, user, link: threadLink(thread) }),
  REOPEN_THREAD: ({ by, user }, { thread }) =>
    rich('{by} reopened <link>a thread</link> by {user}', { by, user, link: threadLink(thread) }),
  UPDATE_LOGO: ({ by }) => rich('{by} changed the logo', { by }),
  UPDATE_PRIVACY_NOTICE: ({ by }) => rich('{by} changed the privacy notice', { by }),
  UPDATE_LEGAL_NOTICE: ({ by }) => rich('{by} changed the legal notice', { by }),
  ANNOUNCE: ({ by }) => rich('{by} posted an announcement', { by }),
  INVITE: ({ by, count }) => rich('{count, plural, one {{by} made # link} other {{by} made # links}}', { by, count }),
  CLOSE_REPORT: ({ by, user }, { reportResult }) => {
    if (reportResult === 'ACTION_TAKEN') {
      return rich('{by} closed a report about {user} and took action', { by, user });
    }
    if (reportResult === 'NO_ACTION') {
      return rich('{by} closed a report about {user} and took no action', { by, user });
    }
    return user ? rich('{by} closed a report about {user}', { by, user }) : rich('{by} closed a report', { by });
  },
};

/** @param {number} [count] */
const usesText = count =>
  count
    ? t('{count, plural, one {Each link is for # person.} other {Each link is for # people.}}', { count })
    : t('Each link is for any number of people.');

/** @param {AuditEntry} entry */
function changedTexts({ changes = {}, changedRules = [] }) {
  const texts = [
    [t('Name'), changes.name],
    [t('About'), changes.about],
    [t('Contact'), changes.contact],
    ...changedRules.map((/** @type {number} */ number, /** @type {number} */ i) => [
      t('Rule {number}', { number }),
      changes.rules?.texts[i],
    ]),
  ];
  return texts
    .filter(([, text]) => text !== undefined)
    .map(([setting, text]) =>
      text ? rich('{setting}: “{text}”', { setting, text }) : t('{setting}: removed', { setting }),
    );
}

/** @param {AuditEntry} entry */
function details(entry) {
  const { changes, invitation, group, losses } = entry;
  const { readers, joiners } = changes ?? entry;
  const names = (group ? [group] : (invitation?.groups ?? [])).map((/** @type {string} */ name) => h('bdi', {}, name));
  return [
    readers === 'MEMBERS' && t('Only members can read.'),
    readers === 'EVERYBODY' && t('Everyone can read.'),
    joiners && JOINERS[joiners],
    ...reservationWords(changes ?? {}),
    changes?.staffNeedSecondFactor === true && t('Administrators and staff need a second factor.'),
    changes?.staffNeedSecondFactor === false && t('Administrators and staff need no second factor.'),
    changes?.calendarsOff === true && t('Calendar addresses are turned off.'),
    changes?.calendarsOff === false && t('Members can use calendar addresses.'),
    changes?.messages && MESSAGE_RULES[changes.messages],
    ...changedTexts(entry),
    losses && t('Also lost: {losses}.', { losses: list(lossWords(losses)).join('') }),
    invitation && usesText(invitation.people),
    names.length &&
      rich('{count, plural, one {Group: {groups}} other {Groups: {groups}}}', {
        count: names.length,
        groups: list(names),
      }),
  ]
    .filter(Boolean)
    .map(text => h('small', {}, text, ' '));
}

/** @param {string} by */
function operatorLabel(by) {
  if (by === '(host, pending deletion)') {
    return t('Automatic deletion');
  }
  return isMailReset(by) ? t('Password reset by email') : rich('An operator {host}', { host: hostLabel(by) });
}

/** @param {AuditEntry} entry */
export function auditRow(entry) {
  const { action = '', user, invitation, text, rule, time } = entry;
  const by = isOperator(entry.by) ? h('span', {}, operatorLabel(entry.by)) : userLink(entry.by);
  const values = { by, user: user ? userLink(user) : '', count: invitation?.links ?? 0 };
  const sentence = SENTENCES[action]?.(values, entry) ?? [by, ' ', h('bdi', { lang: 'en' }, text)];
  return h(
    'article',
    { class: 'case', 'data-deed': action, tabindex: '-1' },
    h('header', {}, h('span', {}, sentence), time && timeOf(time)),
    details(entry),
    ruleList(rule ? [rule] : []),
  );
}
