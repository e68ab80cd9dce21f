/** The settings that this browser stores. */
import { choice, h } from '../dom.js';
import { t } from '../i18n/translate.js';
import { tell } from '../session.js';
import { recall, remember } from '../storage.js';
import { savingAtOnce } from './saving.js';

/** @param {string} value @param {string} label */
function themeChoice(value, label) {
  const onchange = () => {
    remember('theme', value || null);
    tell('theme');
  };
  return choice({ type: 'radio', name: 'theme', value, checked: (recall('theme') ?? '') === value, onchange }, label);
}

/**
 * @param {string} name the key in the storage
 * @param {boolean} initial
 * @param {string} label
 * @param {string} [event] to tell after a change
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
    storedChoice('allReplies', false, t('Show replies to people you don’t follow'), 'home'),
  );
