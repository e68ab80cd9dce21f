/** Lets the reader edit the profile: its pictures, texts and fields. */
import { field, form, h, say, wrong } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { avatar, meet } from '../people.js';
import { readPicture, uploadPicture } from '../upload.js';
import { headerPicture } from './details.js';

/** @typedef {import('./details.js').Field} Field */
/** @typedef {import('./details.js').Picture} Picture */
/** @typedef {{name: string, displayName?: string, about?: string, picture?: Picture, header?: Picture, fields?: Field[]}} User */

const FIELD_NUMBERS = [1, 2, 3, 4];
const FIELD_CHARS_MAX = 255;

/** @param {User} user */
const address = ({ name }) => path`/v1/users/${name}`;

/** @param {User} mine @param {'picture' | 'header'} part */
function pictureChoice(mine, part) {
  const isAvatar = part === 'picture';
  const problem = h('p', { class: 'problem', role: 'alert' });
  const preview = isAvatar ? avatar(mine.name, true) : h('div', {}, headerPicture(mine));
  const files = h('input', { type: 'file', accept: 'image/*', hidden: true, onchange: () => change(files.files[0]) });
  const choose = h(
    'button',
    { 'data-action': `choose-${part}`, onclick: () => files.click() },
    isAvatar ? t('Choose picture') : t('Choose header picture'),
  );
  const remove = h(
    'button',
    { 'data-action': `remove-${part}`, hidden: !mine[part], onclick: () => change() },
    isAvatar ? t('Remove') : t('Remove header picture'),
  );

  /** @param {File} [file] */
  async function change(file) {
    files.value = '';
    problem.replaceChildren();
    choose.disabled = remove.disabled = true;
    try {
      const id = file ? (await uploadPicture(await readPicture(file, { avatar: isAvatar }))).id : '0';
      const { displayName, about } = await call('GET', address(mine));
      const changed = await call('PATCH', address(mine), { body: { displayName, about, [part]: id } });
      meet([changed]);
      if (!isAvatar) {
        preview.replaceChildren(headerPicture(changed) ?? '');
      }
      remove.hidden = !changed[part];
      say(file ? t('Picture changed') : t('Picture removed'));
    } catch (error) {
      problem.textContent = /** @type {Error} */ (error).message;
    }
    choose.disabled = remove.disabled = false;
  }

  return [h('div', { class: `own-${part}` }, preview, choose, remove, files), problem];
}

/** @param {Field[]} fields */
function fieldInputs(fields) {
  /** @param {number} number @param {keyof Field} part */
  const input = (number, part) =>
    h('input', {
      name: `field-${part}-${number}`,
      value: fields[number - 1]?.[part],
      maxlength: FIELD_CHARS_MAX,
      autocomplete: 'off',
      dir: 'auto',
    });
  return h(
    'details',
    { class: 'own-fields', open: fields.length > 0 },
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

/** @param {User} mine */
export function profileSettings(mine) {
  let saved = mine.fields ?? [];

  /** @param {Record<string, string>} values */
  async function save(values) {
    const items = fieldsIn(values);
    // Hosts of release 0.4 do not know `fields`.
    const fields = items.length || saved.length ? { items } : undefined;
    meet([
      await call('PATCH', address(mine), { body: { displayName: values.displayName, about: values.about, fields } }),
    ]);
    saved = items;
    say(t('Profile saved'));
  }

  meet([mine]);
  return h(
    'section',
    {},
    h('h2', {}, t('Profile')),
    pictureChoice(mine, 'picture'),
    pictureChoice(mine, 'header'),
    form(
      [
        field(
          t('Display name'),
          h('input', { name: 'displayName', value: mine.displayName ?? '', autocomplete: 'name', dir: 'auto' }),
        ),
        field(t('Bio'), h('textarea', { name: 'about', rows: '3', dir: 'auto' }, mine.about ?? '')),
        fieldInputs(saved),
      ],
      t('Save'),
      save,
    ),
  );
}
