/** The names of the people for whom the reader answers, such as her children. All sheets offer the same ones. */
import { isBlank } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { addName, answerNames, knownNames, removeName } from '../../store/sheet.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { cleanInput, oneLine } from '../poll/input.js';

const CHARACTERS_MAX = 50;

/** @param {import('../../store/sheet.js').Person} person */
function nameRow(person) {
  const title = t('Remove {name}', { name: person.name });
  const effect = t('The name disappears from all your answers. They keep their places.');
  const remove = async () =>
    (await ask(title, [h('p', {}, effect)], t('Remove'), () => removeName(person))) && row.remove();
  const look = { type: 'button', class: 'quiet', title, 'aria-label': title };
  const row = h('li', {}, h('bdi', {}, person.name), actionButton('remove-name', icon('remove'), remove, look));
  return row;
}

/** Creates a field for a person's name. Its `read` returns nothing for an empty one that is optional. @param {string} label @param {string} [hint] */
export function nameField(label, hint, isOptional = true) {
  const look = { name: 'person', dir: 'auto', autocomplete: 'off', autofocus: !isOptional };
  const input = h('input', { ...look, oninput: cleanInput });
  /** @param {boolean} [isNeeded] */
  function read(isNeeded = !isOptional) {
    const name = oneLine(input.value);
    if (isBlank(name) ? isNeeded : [...name].length > CHARACTERS_MAX) {
      throw wrong('person', t('Enter a name of up to {limit} characters.', { limit: CHARACTERS_MAX }));
    }
    return isBlank(name) ? '' : name;
  }
  return { element: field(label, input, hint), read };
}

/** Lets the reader add a name, or remove some. */
export async function editNames() {
  await (answerNames.get(me()) ?? answerNames.load([me()]));
  const hint = t('Whoever sees your answer sees this name. It is offered again next time.');
  const name = nameField(t('Name'), hint, false);
  const rows = knownNames().map(nameRow);
  const fields = [name.element, rows.length > 0 && h('ul', { class: 'answer-names' }, rows)];
  return ask(t('Add a person'), fields, t('Add'), () => addName(name.read()), 'primary');
}
