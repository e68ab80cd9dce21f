/** The settings that this browser stores. */
import { tell } from '../../base/events.js';
import { changed } from '../../base/follow.js';
import { recall, remember } from '../../base/storage.js';
import { t } from '../../i18n/translate.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { savingAtOnce } from '../../widgets/saving.js';

/** @param {string} value @param {string} label */
function themeChoice(value, label) {
  const onchange = () => {
    remember('theme', value || null);
    changed();
  };
  return choice({ type: 'radio', name: 'theme', value, checked: (recall('theme') ?? '') === value, onchange }, label);
}

/**
 * @param {string} name the key in the storage
 * @param {boolean} initial
 * @param {string} label
 * @param {'stale'} [event] to tell after a change
 */
function storedChoice(name, initial, label, event) {
  return savingAtOnce(choice({ type: 'checkbox', name }, label), { [name]: recall(name) ?? initial }, change => {
    if (!remember(name, change[name])) {
      throw new Error(t('Your browser stores nothing for this page. Allow that in its settings.'));
    }
    if (event) {
      tell(event);
    }
    return change;
  });
}

export const appearanceSettings = () =>
  h(
    'section',
    {},
    h('h2', {}, t('Appearance')),
    h(
      'fieldset',
      {},
      h('legend', { class: 'unseen' }, t('Theme')),
      themeChoice('', t('Same as system')),
      themeChoice('light', t('Light')),
      themeChoice('dark', t('Dark')),
    ),
    storedChoice('shortcuts', true, t('Keyboard shortcuts (press ? to see them)')),
  );

export const homeSettings = () =>
  h(
    'section',
    {},
    h('h2', {}, t('Home')),
    storedChoice('allReplies', false, t('Show replies to people you don’t follow'), 'stale'),
  );
