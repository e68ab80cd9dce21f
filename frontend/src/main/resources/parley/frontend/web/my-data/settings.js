/** The settings in which the reader downloads an archive, and imports CSV files. */
import { field, form, h, say, wrong } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, fileAddress, path, Refused } from '../net.js';
import { me, token } from '../session.js';
import { guessKind, readCsv, rowsOf } from './csv.js';
import { reviewAndImport } from './dialogs.js';

const FRAME = 'archive-download';
const KINDS = {
  '': t('Choose…'),
  follows: t('People you follow'),
  lists: t('Lists'),
  mutes: t('Muted people'),
  blocks: t('Blocked people'),
};

/** The error of a proxy or of another host cannot be read. @param {HTMLIFrameElement} frame */
function errorIn(frame) {
  try {
    return new Refused(0, JSON.parse(frame.contentDocument?.querySelector('pre')?.textContent ?? '')).message;
  } catch {
    return t('The download couldn’t start. Please try again in a few minutes.');
  }
}

/**
 * Submits a form, so that the browser streams the archive to disk, and the token stays out of the URL. The form's
 * target is a hidden frame, which loads a document only if the host answers with an error.
 */
async function downloadArchive() {
  await call('GET', path`/v1/users/${me()}/tokens`); // finds a host that answers, and notices an ended session
  document.getElementById(FRAME)?.remove();
  const frame = h('iframe', { id: FRAME, name: FRAME, hidden: true });
  const request = h(
    'form',
    { method: 'post', action: fileAddress(path`/v1/users/${me()}/archive`), target: FRAME },
    h('input', { type: 'hidden', name: 'access_token', value: token() }),
  );
  document.body.append(frame, request);
  frame.addEventListener('load', () => frame.contentDocument?.URL !== 'about:blank' && say(errorIn(frame)));
  request.submit();
  request.remove();
  say(t('Your archive will appear in your browser’s downloads.'));
}

/** @param {string} action @param {HTMLFormElement} element */
function withAction(action, element) {
  element.querySelector('button')?.setAttribute('data-action', action);
  return element;
}

function archiveForm() {
  if (!token()) {
    return h('p', { class: 'muted' }, t('Your account needs a password before you can download your data.'));
  }
  const contents = t(
    'Download one ZIP file with your profile, posts, messages, pictures, documents, follows and lists. It includes private conversations, so keep it safe.',
  );
  return withAction('export', form([h('p', { class: 'muted' }, contents)], t('Download my data'), downloadArchive));
}

function importForm() {
  const options = Object.entries(KINDS).map(([value, label]) => h('option', { value }, label));
  const kind = h('select', { name: 'importKind' }, options);
  const input = h('input', { type: 'file', name: 'importFile', onchange });
  async function onchange() {
    const [file] = input.files;
    kind.value = '';
    if (file) {
      await readCsv(file).then(
        records => {
          kind.value = guessKind(file.name, records) ?? '';
        },
        error => say(error.message),
      );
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
  return withAction('import', form(fields, t('Check file'), review));
}

/** Creates the section of the settings. */
export const dataSettings = () =>
  h('section', { class: 'my-data' }, h('h2', {}, t('My data')), archiveForm(), importForm());
