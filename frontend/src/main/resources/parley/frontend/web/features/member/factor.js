/** Helps a member who has lost her second factor. */
import { rich, t } from '../../i18n/translate.js';
import { call, path } from '../../transport/call.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { nameLabel } from '../../widgets/person.js';

/** @typedef {import('./roster.js').Member} Member */

/** Asks, and removes all second factors of a member. Returns whether they are gone. @param {Member} user */
export function removeSecondFactor(user) {
  const effect = t(
    'This removes their passkeys, authenticator app and recovery codes. Their password alone then signs them in. They’re notified.',
  );
  const advice = t(
    'First check who is asking, in person or by calling them. A thief with their password would ask for this, too.',
  );
  async function remove() {
    await call('DELETE', path`/v1/users/${user.name}/second-factors`).catch(error => {
      const command = `parley member ${user.name} --remove-second-factor`;
      throw error.reason === 'OPERATORS_ONLY'
        ? new Error(
            t('Only an operator can remove the second factor of a present or former administrator: {command}', {
              command,
            }),
          )
        : error;
    });
    user.hasSecondFactor = false;
  }
  return ask(
    rich('Remove the second factor of {name}?', { name: nameLabel(user.name) }),
    [h('p', {}, effect), h('p', { class: 'caution' }, advice)],
    t('Remove'),
    remove,
  );
}
