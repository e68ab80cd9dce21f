/** The parts of an invitation's view that are about its groups. */
import { form, h, say } from '../dom.js';
import { me } from '../session.js';
import { sentence } from '../text.js';
import { signInNotice } from './directory.js';
import { groupAddress } from './labels.js';
import { groupNamed, isMember, join, refreshGroups } from './memberships.js';

/** @param {string[]} names */
export function invitedGroups(names) {
  const text =
    names.length > 1
      ? 'This link makes you a member of these groups: {names}.'
      : 'This link makes you a member of the group {names}.';
  return sentence(text, { names: names.join(', ') });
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
      await refreshGroups();
      if (!isMember(groupNamed(name))) {
        await join(name, code).catch(async error => {
          if (name === names[0] || error.status !== 403) {
            throw error;
          }
          // Each closed group counts as a use, so an earlier one may have used the link up.
          await join(name);
          say(
            sentence('The link is used up, so you have asked the managers of {group} to let you in.', { group: name }),
          );
        });
      }
    }
    go(groupAddress(names[0]));
  }
  return signInNotice() ?? form([h('p', {}, sentence('You’re signed in as {user}.', { user: me() }))], 'Join', accept);
}
