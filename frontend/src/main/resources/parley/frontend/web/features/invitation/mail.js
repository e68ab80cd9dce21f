/** The dialog in which an administrator enters a list of people to invite by email. */
import { readText } from '../../base/csv.js';
import { language, t } from '../../i18n/translate.js';
import { allGroups } from '../../store/groups.js';
import { problemText } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { guard, review } from '../../widgets/unsaved.js';
import { readClassList } from './class-list.js';
import { preview } from './preview.js';
import { daysField } from './sheet.js';

/** @typedef {import('../../store/groups.js').Group} Group */

const LANGUAGES = (document.documentElement.dataset.languages ?? 'en').split(',');

/** Resolves when the dialogs are closed. @param {Group} [group] for the rows that name none */
export async function inviteByMail(group) {
  const groups = [...(group ? [group] : []), ...(await allGroups()).filter(other => other.name !== group?.name)];
  const people = h('textarea', { name: 'invitees', rows: '6', dir: 'ltr', wrap: 'off', spellcheck: 'false' });
  guard(people, () => people.value.trim()); // a file fills it without an input event
  const problem = h('p', { class: 'problem', role: 'alert' });
  const file = h('input', { type: 'file', name: 'classList', onchange: openFile });
  async function openFile() {
    people.removeAttribute('aria-invalid');
    for (const outdated of people.form.querySelectorAll('.problem')) {
      outdated.replaceChildren();
    }
    if (!file.files.length) {
      return;
    }
    try {
      people.value = await readText(file.files[0]);
    } catch (error) {
      people.value = '';
      problem.append(problemText(error));
    }
    review();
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
    if (!(await preview(read, { groups, days: Number(days) }))) {
      throw new Error(''); // keeps this dialog open for corrections
    }
  }
  const hint = t('One person per line: the address, and optionally name, group and language.');
  const fields = [
    field(t('Email addresses'), people, hint),
    field(t('Or open a CSV file'), file, t('If names look wrong, save the file as “CSV UTF-8”.')),
    problem,
    daysField(),
  ];
  await ask(t('Invite by email'), fields, t('Check the list'), check, 'primary');
}
