/** The parts of an invitation's view that are about its groups. */
import { list, rich, t } from '../../i18n/translate.js';
import { isMember, join } from '../../store/groups.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h, say } from '../../widgets/dom.js';
import { choice, form } from '../../widgets/form.js';
import { fullName, groupAddress, signInNotice } from '../../widgets/group.js';

/**
 * Names the inviter or a group of a link.
 *
 * @param {string} name
 * @param {string} [displayName]
 */
export const invitationName = (name, displayName) =>
  displayName && displayName !== name ? fullName({ name, displayName }) : name;

/** @param {{ groups: string[], groupDisplayNames?: string[] }} invitation */
export function invitedGroups(invitation) {
  const names = invitation.groups.map((name, i) => invitationName(name, invitation.groupDisplayNames?.[i]));
  const groups = list(names.map(name => h('bdi', {}, name)));
  return names.length > 1
    ? rich('This link makes you a member of these groups: {groups}.', { groups })
    : rich('This link makes you a member of the group {group}.', { group: names[0] });
}

/**
 * Creates the form in which a signed-in user accepts a link.
 *
 * @param {string[]} names
 * @param {string} code
 * @param {(address: string) => void} go
 */
export function joinForm(names, code, go) {
  async function accept() {
    for (const name of names) {
      if (!isMember(await call('GET', path`/v1/groups/${name}`))) {
        await join(name, code).catch(async error => {
          if (name === names[0] || error.status !== 403) {
            throw error;
          }
          // Each closed group counts as a use, so an earlier one may have used the link up.
          await join(name);
          say(rich('The link is used up, so you have asked the managers of {group} to let you in.', { group: name }));
        });
      }
    }
    go(groupAddress(names[0]));
  }
  return signInNotice() ?? form([h('p', {}, rich('You’re signed in as {user}.', { user: me() }))], t('Join'), accept);
}

/** Asks whether the address of a mailed link is the reader's, because invitations get forwarded. @param {string} address */
export const addressQuestion = address =>
  h(
    'fieldset',
    { class: 'stacked' },
    h('legend', {}, rich('Is {address} your email address?', { address })),
    choice({ type: 'radio', name: 'ownAddress', value: 'yes' }, t('Yes, use it for password resets and notifications')),
    choice({ type: 'radio', name: 'ownAddress', value: 'no' }, t('No, or I don’t want emails')),
  );
