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

/** Lets the reader add a name, or remove some. */
export async function editNames() {
  await (answerNames.get(me()) ?? answerNames.load([me()]));
  const input = h('input', { name: 'person', dir: 'auto', autocomplete: 'off', autofocus: true, oninput: cleanInput });
  async function add() {
    const name = oneLine(input.value);
    if (isBlank(name) || [...name].length > CHARACTERS_MAX) {
      throw wrong('person', t('Enter a name of up to {limit} characters.', { limit: CHARACTERS_MAX }));
    }
    addName(name);
  }
  const rows = knownNames().map(nameRow);
  const fields = [
    field(t('Name'), input, t('Whoever sees your answer sees this name. It is offered again next time.')),
    rows.length > 0 && h('ul', { class: 'answer-names' }, rows),
  ];
  return ask(t('Add a person'), fields, t('Add'), add, 'primary');
}
