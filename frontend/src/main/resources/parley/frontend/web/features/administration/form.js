/** Forms for the community's settings. Two administrators can use them at once. */
import { tell } from '../../base/events.js';
import { onChange } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { community, learnCommunity } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { say } from '../../widgets/dom.js';
import { changesOf, form } from '../../widgets/form.js';
import { guard } from '../../widgets/unsaved.js';

/** @typedef {Record<string, string | boolean>} Settings by the names of the fields */

/** Saves some settings. The others stay, also if another administrator has just changed them. @param {object} body */
export async function saveSettings(body) {
  if (Object.keys(body).length) {
    await call('PATCH', '/v1/community', { body });
    await learnCommunity();
    tell('outdated');
  }
}

/** @returns {Record<string, any>} */
const present = () => ({ ...community, calendars: !community.calendarsOff });

/**
 * Creates a form whose fields are named after settings. A field follows its setting until the reader changes it, and
 * only changed fields are sent.
 *
 * @param {unknown[]} fields
 * @param {(changes: Settings) => Promise<unknown>} send resolves with false if the reader has cancelled
 */
export function settingsForm(fields, send = saveSettings, button = t('Save'), done = () => say(t('Saved'))) {
  let shown = present();
  /** @returns {HTMLInputElement[]} */
  const inputs = () => [...element.querySelectorAll('[name]')];
  function changes() {
    const values = inputs()
      .filter(input => input.type !== 'radio' || input.checked)
      .map(input => [input.name, input.type === 'checkbox' ? input.checked : input.value]);
    return changesOf(Object.fromEntries(values), shown);
  }
  /** @param {Settings} kept what the reader has entered */
  function show(kept) {
    shown = present();
    for (const input of inputs().filter(({ name }) => !(name in kept))) {
      if (input.type === 'radio' || input.type === 'checkbox') {
        input.checked = input.type === 'radio' ? input.value === shown[input.name] : Boolean(shown[input.name]);
      } else {
        input.value = shown[input.name] ?? '';
      }
    }
  }
  const element = form(fields, button, async () => {
    const sent = changes();
    if ((await send(sent)) === false) {
      return false;
    }
    Object.assign(shown, sent);
    show(changes());
    done();
  });
  show({});
  onChange(element, present, () => show(changes()));
  return guard(element, () => Object.keys(changes()).length);
}
