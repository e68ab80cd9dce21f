/** The dialog in which an administrator enters a list of people to invite by email. */
import { ask, field, h, wrong } from '../dom.js';
import { language, t } from '../i18n/translate.js';
import { readDecodings } from '../my-data/csv.js';
import { garbledWords, sampleOf } from '../my-data/encoding.js';
import { readClassList } from './class-list.js';
import { allGroups } from './groups.js';
import { preview } from './preview.js';
import { daysField } from './sheet.js';

/** @typedef {import('../group/memberships.js').Group} Group */

const LANGUAGES = (document.documentElement.dataset.languages ?? 'en').split(',');

/** Resolves when the dialogs are closed. @param {Group} [group] for the rows that name none */
export async function inviteByMail(group) {
  const groups = [...(group ? [group] : []), ...(await allGroups()).filter(other => other.name !== group?.name)];
  const people = h('textarea', { name: 'invitees', rows: '6', dir: 'ltr', wrap: 'off', spellcheck: 'false' });
  const problem = h('p', { class: 'problem', role: 'alert' });
  const file = h('input', { type: 'file', name: 'classList', onchange: openFile });
  const encoding = h('select', { name: 'encoding', onchange: chooseEncoding });
  const encodingField = field(t('Encoding'), encoding, t('Choose the entry that is spelled correctly.'));
  encodingField.hidden = true;
  /** @type {import('../my-data/encoding.js').Decoding[]} */
  let decodings = [];
  /** Words of a file in an unusual encoding that the reader has not chosen. */
  let guessedWords = '';
  async function openFile() {
    people.removeAttribute('aria-invalid');
    for (const outdated of people.form.querySelectorAll('.problem')) {
      outdated.replaceChildren();
    }
    if (!file.files.length) {
      return;
    }
    try {
      decodings = await readDecodings(file.files[0]);
    } catch (error) {
      decodings = [];
      problem.append(/** @type {Error} */ (error).message);
    }
    encoding.replaceChildren(
      ...decodings.map(({ encoding, text }, value) => h('option', { value }, `${sampleOf(text)} (${encoding})`)),
    );
    encodingField.hidden = decodings.length < 2;
    people.value = decodings[0]?.text ?? '';
    guessedWords = decodings[0]?.isUsual ? '' : sampleOf(people.value);
  }
  function chooseEncoding() {
    people.value = decodings[encoding.value].text;
    guessedWords = '';
  }
  /** @param {import('./class-list.js').Answers} answers */
  function read(answers) {
    try {
      const list = readClassList(people.value, groups, LANGUAGES, answers);
      for (const { invitee } of list.rows) {
        invitee.language ||= language;
        invitee.groups = group && !invitee.groups.length ? [group.name] : invitee.groups;
      }
      return list;
    } catch (error) {
      throw wrong('invitees', /** @type {Error} */ (error).message);
    }
  }
  /** @param {Record<string, string>} values */
  async function check({ days }) {
    const isStillThere = guessedWords === sampleOf(people.value);
    const doubtfulWords = sampleOf(garbledWords(people.value).join(' ')) || (isStillThere ? guessedWords : '');
    if (!(await preview(read, { groups, days: Number(days), doubtfulWords }))) {
      throw new Error(''); // keeps this dialog open for corrections
    }
  }
  const hint = t('One person per line: the address, and optionally name, group and language.');
  const fields = [
    field(t('Email addresses'), people, hint),
    field(t('Or open a CSV file'), file),
    problem,
    encodingField,
    daysField(),
  ];
  await ask(t('Invite by email'), fields, t('Check the list'), check, 'primary');
}
