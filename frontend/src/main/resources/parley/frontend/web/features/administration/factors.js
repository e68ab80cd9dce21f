/** Lets administrators require second factors of administrators and staff. */
import { list, t } from '../../i18n/translate.js';
import { meet } from '../../store/people.js';
import { pages } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { nameLabel } from '../../widgets/person.js';
import { saveSettings, settingsForm } from './form.js';

/** Returns the names of the administrators and staff whom the requirement would stop. */
async function officialsWithoutFactor() {
  const officials = [];
  for (const filter of [{ standing: 'ADMINISTRATOR' }, { staff: true }]) {
    for await (const { users = [] } of pages('/v1/users', filter)) {
      officials.push(...users);
    }
  }
  meet(officials);
  return [...new Set(officials.filter(user => !user.hasSecondFactor && !user.singleSignOn).map(user => user.name))];
}

/** Returns whether the reader has confirmed. @param {() => Promise<void>} turnOn */
async function askToRequire(turnOn) {
  const names = await officialsWithoutFactor();
  if (names.includes(me())) {
    throw new Error(t('First add a second factor to your own account in Settings.'));
  }
  const effect = names.length
    ? [
        t(
          'These people have no second factor yet. They can’t use the community, and their apps stop, until they add one:',
        ),
        h('p', { class: 'caution', 'data-without-factor': true }, list(names.map(name => nameLabel(name)))),
      ]
    : [t('All administrators and staff have one. New ones must add one before they can go on.')];
  return ask(t('Require a second factor?'), effect, t('Require'), turnOn, 'primary');
}

/** Creates the form with the switch. */
export function requirementForm() {
  const box = choice(
    { type: 'checkbox', name: 'staffNeedSecondFactor' },
    t('Administrators and staff need a second factor.'),
  );
  const hint = t(
    'With a second factor, a stolen password doesn’t open an account. Accounts with single sign-on follow their provider.',
  );
  return settingsForm([h('p', { class: 'muted' }, hint), box], async changes => {
    if (!changes.staffNeedSecondFactor) {
      return saveSettings(changes);
    }
    box.firstChild.checked = await askToRequire(() => saveSettings(changes));
    return box.firstChild.checked;
  });
}
