/** Lets the reader edit the profile. One button saves its pictures, texts and fields. */
import { t } from '../../i18n/translate.js';
import { learnOwnProfile, meet } from '../../store/people.js';
import { call, path } from '../../transport/call.js';
import { h, say } from '../../widgets/dom.js';
import { field, form, wrong } from '../../widgets/form.js';
import { guard } from '../../widgets/unsaved.js';
import { draftStore, isEmpty } from './draft.js';
import { pictureChoice } from './picture-choice.js';

/** @typedef {import('./details.js').Field} Field */
/** @typedef {import('../../store/people.js').Person} User */

const PICTURES = /** @type {const} */ (['header', 'picture']);
const FIELD_NUMBERS = [1, 2, 3, 4];
const FIELD_CHARS_MAX = 255;

/** Returns the texts of a profile by the names of their inputs. @param {User} user @returns {Record<string, string>} */
const textsOf = ({ displayName = '', about = '', fields = [] }) => ({
  displayName,
  about: about.replace(/\r\n?/g, '\n'), // as a textarea does
  ...Object.fromEntries(
    FIELD_NUMBERS.flatMap(number => [
      [`field-name-${number}`, fields[number - 1]?.name ?? ''],
      [`field-value-${number}`, fields[number - 1]?.value ?? ''],
    ]),
  ),
});

/** @param {Record<string, unknown>} before @param {object} after @returns {Record<string, any>} the entries that differ */
const changesFrom = (before, after) =>
  Object.fromEntries(Object.entries(after).filter(([name, value]) => value !== before[name]));

/** @param {Record<string, string>} texts */
function fieldInputs(texts) {
  /** @param {number} number @param {keyof Field} part */
  const input = (number, part) =>
    h('input', { name: `field-${part}-${number}`, maxlength: FIELD_CHARS_MAX, autocomplete: 'off', dir: 'auto' });
  const open = Object.entries(texts).some(([name, text]) => name.startsWith('field-') && text);
  return h(
    'details',
    { class: 'own-fields', open },
    h('summary', {}, t('Extra fields')),
    FIELD_NUMBERS.map(number =>
      h(
        'div',
        {},
        field(t('Label {number}', { number }), input(number, 'name')),
        field(t('Content {number}', { number }), input(number, 'value')),
      ),
    ),
  );
}

/** Reads the fields of the form, without blank ones. @param {Record<string, string>} values */
const fieldsIn = values =>
  FIELD_NUMBERS.flatMap(number => {
    const [name, value] = ['name', 'value'].map(part => values[`field-${part}-${number}`].trim());
    if (value && !name) {
      throw wrong(`field-name-${number}`, t('Enter a label for this field.'));
    }
    return name ? [{ name, value }] : [];
  });

/** @param {User} mine @param {Record<string, string>} values @param {import('./draft.js').Draft['pictures']} pictures */
function update(mine, values, pictures) {
  const { displayName, about, ...fieldTexts } = changesFrom(textsOf(mine), values);
  const others = {
    fields: Object.keys(fieldTexts).some(name => name.startsWith('field-')) ? { items: fieldsIn(values) } : undefined,
    ...Object.fromEntries(Object.entries(pictures).map(([part, upload]) => [part, upload?.id ?? '0'])),
  };
  // The cluster clears a text that is absent, unless it is told to keep it.
  const texts = { displayName, about, keepDisplayName: displayName === undefined, keepAbout: about === undefined };
  return call('PATCH', path`/v1/users/${mine.name}`, { body: { ...texts, ...others } });
}

/** Creates the editor, with the changes that the reader has left unsaved. @param {User} mine */
export function profileSettings(mine) {
  const store = draftStore();
  let draft = store.read();
  const status = h('span', { class: 'unsaved' }, t('Not saved yet'));
  const discard = h(
    'button',
    { type: 'button', class: 'link', 'data-action': 'discard', onclick: reset },
    t('Discard'),
  );
  const choices = PICTURES.map(part =>
    pictureChoice(part, upload => {
      draft.pictures[part] = upload;
      if (!upload && !mine[part]) {
        delete draft.pictures[part];
      }
      keep();
    }),
  );
  const element = form(
    [
      ...choices.map(choice => choice.element),
      field(t('Display name'), h('input', { name: 'displayName', autocomplete: 'name', dir: 'auto' })),
      field(t('Bio'), h('textarea', { name: 'about', rows: '3', dir: 'auto' })),
      fieldInputs({ ...textsOf(mine), ...draft.texts }),
    ],
    t('Save'),
    save,
  );

  function keep() {
    draft.texts = changesFrom(textsOf(mine), Object.fromEntries(new FormData(element)));
    store.write(draft);
    status.hidden = discard.hidden = isEmpty(draft);
    for (const [i, part] of PICTURES.entries()) {
      choices[i].show(mine, part in draft.pictures ? draft.pictures[part] : mine[part]);
    }
  }

  function fill() {
    for (const [name, text] of Object.entries({ ...textsOf(mine), ...draft.texts })) {
      element.elements[name].value = text;
    }
    keep();
  }

  function reset() {
    draft = { texts: {}, pictures: {} };
    element.querySelector('button.primary').focus();
    fill();
  }

  /** @param {Record<string, string>} values */
  async function save(values) {
    await Promise.all(choices.map(choice => choice.uploaded()));
    const sent = { ...draft.pictures };
    if (!isEmpty({ texts: changesFrom(textsOf(mine), values), pictures: sent })) {
      mine = await update(mine, values, sent);
      learnOwnProfile(mine);
    }
    draft = { texts: changesFrom(values, draft.texts), pictures: changesFrom(sent, draft.pictures) };
    fill();
    say(t('Profile saved'));
  }

  meet([mine]);
  element.lastChild.prepend(status, discard);
  element.addEventListener('input', keep);
  guard(element, () => !isEmpty(draft) && !store.has(draft));
  fill();
  return h('section', { class: 'profile-editor' }, element);
}
