/** The settings in which the reader downloads an archive, and imports CSV files. */
import { guessKind, readCsv, rowsOf } from '../../base/csv.js';
import { t } from '../../i18n/translate.js';
import { token } from '../../transport/session.js';
import { act } from '../../widgets/action.js';
import { h } from '../../widgets/dom.js';
import { field, form, select, wrong } from '../../widgets/form.js';
import { downloadArchive } from '../entrance/archive.js';
import { reviewAndImport } from './dialogs.js';

const KINDS = {
  '': t('Choose…'),
  follows: t('People you follow'),
  lists: t('Lists'),
  mutes: t('Muted people'),
  blocks: t('Blocked people'),
};

function archiveForm() {
  if (!token()) {
    return h('p', { class: 'muted' }, t('Your account needs a password before you can download your data.'));
  }
  const contents = t(
    'Download one ZIP file with your profile, posts, messages, pictures, documents, follows and lists. It includes private conversations, so keep it safe.',
  );
  return form([h('p', { class: 'muted' }, contents)], t('Download my data'), downloadArchive, {
    'data-action': 'export',
  });
}

function importForm() {
  const kind = select('importKind', Object.entries(KINDS));
  const input = h('input', { type: 'file', name: 'importFile', onchange: () => act(input, guess) });
  async function guess() {
    const [file] = input.files;
    kind.value = '';
    if (file) {
      kind.value = guessKind(file.name, await readCsv(file)) ?? '';
    }
  }
  async function review() {
    if (!input.files.length) {
      throw wrong('importFile', t('Choose a CSV file.'));
    }
    const records = await readCsv(input.files[0]).catch(error => Promise.reject(wrong('importFile', error.message)));
    if (!kind.value) {
      throw wrong('importKind', t('Choose what the file contains.'));
    }
    await reviewAndImport(rowsOf(records, kind.value), kind.value);
  }
  const hint = t(
    'Use a file from Mastodon or from a Parley archive. You’ll see whom it matches before anything changes.',
  );
  const fields = [
    field(t('Import follows, lists, mutes or blocks from a CSV file'), input, hint),
    field(t('What does the file contain?'), kind),
  ];
  return form(fields, t('Check file'), review, { 'data-action': 'import' });
}

/** Creates the section of the settings. */
export const dataSettings = () =>
  h('section', { class: 'my-data' }, h('h2', {}, t('My data')), archiveForm(), importForm());
