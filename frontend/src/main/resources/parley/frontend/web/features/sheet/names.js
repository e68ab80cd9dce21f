/** The names of the people for whom the reader answers, such as her children. All sheets offer the same ones. */
import { hear } from '../../base/events.js';
import { isBlank } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { hasId } from '../../store/sheet.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { cleanInput, oneLine } from '../poll/input.js';

/** @typedef {{id?: string, name?: string}} Name A new one has no id until an answer stores it. */

const CHARACTERS_MAX = 50;
const FRESH_MS = 60_000;

/** @type {Name[]} */
export let knownNames = [];
let loadedMs = 0;
let loading = Promise.resolve();

hear({
  session: () => {
    knownNames = [];
    loadedMs = 0;
  },
});

/** @param {Name} a @param {Name} b */
export const isSamePerson = (a, b) =>
  hasId(a) && hasId(b) ? a.id === b.id : a.name || b.name ? a.name === b.name : hasId(a) === hasId(b);

/** Loads the stored names. Sheets that appear together share one request. */
export function loadNames(isStale = Date.now() - loadedMs > FRESH_MS) {
  if (isStale) {
    const reader = me();
    loadedMs = Date.now();
    loading = call('GET', path`/v1/users/${reader}/answer-names`).then(
      (/** @type {{names?: Name[]}} */ { names = [] }) => {
        if (me() === reader) {
          knownNames = [...names, ...knownNames.filter(it => !(it.id || names.some(name => isSamePerson(name, it))))];
        }
      },
    );
  }
  return loading;
}

/** @param {Name} person @param {() => unknown} onremoved */
function nameRow(person, onremoved) {
  const title = t('Remove {name}', { name: person.name });
  async function remove() {
    if (person.id) {
      await call('DELETE', path`/v1/users/${me()}/answer-names/${person.id}`);
    }
    knownNames = knownNames.filter(other => !isSamePerson(other, person));
    row.remove();
    onremoved();
  }
  const effect = t('The name disappears from all your answers. They keep their places.');
  const onclick = () => ask(title, [h('p', {}, effect)], t('Remove'), remove);
  const look = { type: 'button', class: 'quiet', 'data-action': 'remove-name', title, 'aria-label': title };
  const row = h('li', {}, h('bdi', {}, person.name), h('button', { ...look, onclick }, icon('remove')));
  return row;
}

/** Lets the reader add a name, or remove some. @param {() => unknown} onremoved */
export function editNames(onremoved) {
  const input = h('input', { name: 'person', dir: 'auto', autocomplete: 'off', autofocus: true, oninput: cleanInput });
  async function add() {
    const name = oneLine(input.value);
    if (isBlank(name) || [...name].length > CHARACTERS_MAX) {
      throw wrong('person', t('Enter a name of up to {limit} characters.', { limit: CHARACTERS_MAX }));
    }
    if (!knownNames.some(other => other.name === name)) {
      knownNames = [...knownNames, { name }];
    }
  }
  const rows = knownNames.map(person => nameRow(person, onremoved));
  const fields = [
    field(t('Name'), input, t('Whoever sees your answer sees this name. It is offered again next time.')),
    rows.length > 0 && h('ul', { class: 'answer-names' }, rows),
  ];
  return ask(t('Add a person'), fields, t('Add'), add, 'primary');
}
