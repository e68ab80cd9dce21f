/** Lets administrators require second factors of administrators and staff, and remove a member's lost one. */
import { list, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { meet } from '../../store/people.js';
import { call, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { choice, form } from '../../widgets/form.js';
import { nameLabel } from '../../widgets/person.js';

/** @typedef {import('../member/roster.js').Member} Member */
/** @typedef {{staffNeedSecondFactor?: boolean}} Requirement */

/** Returns the names of the administrators and staff whom the requirement would stop. */
async function officialsWithoutFactor() {
  const names = new Set();
  for (const filter of [{ standing: 'ADMINISTRATOR' }, { staff: true }]) {
    let pageToken;
    do {
      /** @type {{users?: Member[], nextPageToken?: string}} */
      const { users = [], nextPageToken } = await call(
        'GET',
        `/v1/users${query({ ...filter, pageSize: 200, pageToken })}`,
      );
      meet(users);
      for (const user of users.filter(each => !each.hasSecondFactor && !each.singleSignOn)) {
        names.add(user.name);
      }
      pageToken = nextPageToken;
    } while (pageToken);
  }
  return [...names];
}

/** Returns whether the reader has confirmed. @param {() => Promise<void>} turnOn */
async function askToRequire(turnOn) {
  const names = await officialsWithoutFactor();
  if (names.includes(me())) {
    throw new Error(t('First add a second factor to your own account in Settings.'));
  }
  const effect = names.length
    ? [
        h(
          'p',
          {},
          t(
            'These people have no second factor yet. They can’t use the community, and their apps stop, until they add one:',
          ),
        ),
        h('p', { class: 'caution', 'data-without-factor': true }, list(names.map(name => nameLabel(name)))),
      ]
    : [h('p', {}, t('All administrators and staff have one. New ones must add one before they can go on.'))];
  return ask(t('Require a second factor?'), effect, t('Require'), turnOn, 'primary');
}

/**
 * Creates the section with the switch.
 *
 * @param {(changes: Requirement) => Promise<void>} save
 */
export function requirementSection(save) {
  const { staffNeedSecondFactor: checked } = /** @type {Requirement} */ (community);
  const box = choice(
    { type: 'checkbox', name: 'staffNeedSecondFactor', checked },
    t('Administrators and staff need a second factor.'),
  );
  /** @type {HTMLInputElement} */
  const input = box.firstChild;
  async function submit() {
    const isWanted = input.checked;
    const send = () => save({ staffNeedSecondFactor: isWanted });
    // An unchanged switch must not undo what another administrator did meanwhile.
    if (isWanted !== input.defaultChecked) {
      if (!isWanted) {
        await send();
      } else if (!(await askToRequire(send))) {
        input.checked = false;
        return;
      }
      input.defaultChecked = isWanted;
    }
    say(t('Saved'));
  }
  const hint = t(
    'With a second factor, a stolen password doesn’t open an account. Accounts with single sign-on follow their provider.',
  );
  return h(
    'section',
    { 'data-settings': 'second-factor' },
    h('h2', {}, t('Two-factor authentication')),
    form([h('p', { class: 'muted' }, hint), box], t('Save'), submit),
  );
}
