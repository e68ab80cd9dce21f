/** The dialogs in which an administrator invites a list of people by email. */
import { ask, field, h, say, wrong } from '../dom.js';
import { fullName } from '../group/labels.js';
import { language, list, t } from '../i18n/translate.js';
import { readText } from '../my-data/csv.js';
import { call } from '../net.js';
import { inBatches, readClassList } from './class-list.js';
import { allGroups } from './groups.js';
import { daysField } from './sheet.js';

/**
 * @typedef {import('../group/memberships.js').Group} Group
 * @typedef {import('./class-list.js').Row} Row
 * @typedef {Row & {status: string, group?: string}} CheckedRow see InviteeResult in parley.proto
 */

const LANGUAGES = (document.documentElement.dataset.languages ?? 'en').split(',');

/** Repeating this is safe, because hosts skip people who are invited. @param {Row[]} rows @param {object} options */
async function submit(rows, options) {
  /** @type {CheckedRow[]} */
  const checked = [];
  for (const batch of inBatches(rows)) {
    const body = { invitees: batch.map(row => row.invitee), ...options };
    const { results } = await call('POST', '/v1/mail/invitations', { body, limited: true });
    checked.push(...batch.map((row, i) => ({ ...row, ...results[i] })));
  }
  return checked.sort((a, b) => a.line - b.line);
}

/** Returns why a row is skipped, if it is. @param {CheckedRow} row */
const skipReason = ({ status, group = '', invitee }) =>
  ({
    INVALID_ADDRESS: t('The email address is missing or invalid.'),
    UNKNOWN_GROUP: t('No single group is called “{group}”. Use the name that follows its @.', { group }),
    TOO_MANY_GROUPS: t('This address has too many groups.'),
    UNKNOWN_LANGUAGE: t('The language “{language}” isn’t available. Leave it out.', { language: invitee.language }),
    ALREADY_INVITED: t('Already invited.'),
    MEMBER: t('A member has this address. Add them to their groups yourself.'),
  })[status];

/** @param {CheckedRow} row @param {Group[]} groups */
function previewRow(row, groups) {
  const { line, status, invitee } = row;
  const reason = skipReason(row);
  const details = () => [
    ...groups.filter(group => invitee.groups.includes(group.name)).map(fullName),
    new Intl.DisplayNames(language, { type: 'language' }).of(invitee.language.slice(0, 2)),
  ];
  return h(
    'li',
    { 'data-row': line, 'data-status': status },
    h('div', {}, h('strong', {}, t('Row {number}', { number: line })), ' ', h('bdi', {}, invitee.name)),
    h('bdi', { dir: 'ltr' }, invitee.address),
    reason
      ? h('small', { class: status !== 'ALREADY_INVITED' && 'problem' }, reason)
      : h(
          'small',
          {},
          details().flatMap((words, i) => [i > 0 && ' · ', h('bdi', {}, words)]),
        ),
    status === 'MERGED' && h('small', {}, t('Shares one invitation with an earlier row.')),
  );
}

/** Resolves with whether the mails are queued. @param {Row[]} rows @param {string[]} ignored @param {Group[]} groups @param {number} days */
async function preview(rows, ignored, groups, days) {
  const checked = await submit(rows, { days, validateOnly: true });
  const count = checked.filter(row => row.status === 'INVITED').length;
  const skipped = checked.filter(skipReason);
  const title = t('Check the list');
  const content = [
    h(
      'p',
      { 'data-totals': true },
      t('Emails to send: {count}. Skipped: {skipped}.', { count, skipped: skipped.length }),
    ),
    ignored.length > 0 &&
      h('p', { class: 'caution' }, t('Ignored columns: {columns}', { columns: list(ignored).join('') })),
    h(
      'ul',
      { class: 'import-rows invitees', tabindex: '0', 'aria-label': title },
      [...new Set([...skipped, ...checked])].map(row => previewRow(row, groups)),
    ),
  ];
  const send = async () => {
    if (count) {
      await submit(rows, { days });
      say(t('The invitations are queued. Each link shows whether its email was sent.'));
    }
  };
  return ask(title, content, count ? t('Send invitations') : t('Close'), send, 'primary');
}

/** Resolves when the dialogs are closed. @param {Group} [group] for the rows that name none */
export async function inviteByMail(group) {
  const groups = [...(group ? [group] : []), ...(await allGroups()).filter(other => other.name !== group?.name)];
  const people = h('textarea', { name: 'invitees', rows: '6', dir: 'ltr', wrap: 'off', spellcheck: 'false' });
  const problem = h('p', { class: 'problem', role: 'alert' });
  const file = h('input', { type: 'file', name: 'classList', onchange: openFile });
  async function openFile() {
    people.removeAttribute('aria-invalid');
    for (const outdated of people.form.querySelectorAll('.problem')) {
      outdated.replaceChildren();
    }
    try {
      people.value = file.files.length ? await readText(file.files[0]) : people.value;
    } catch (error) {
      people.value = '';
      problem.append(/** @type {Error} */ (error).message);
    }
  }
  function read() {
    try {
      return readClassList(people.value, groups, LANGUAGES);
    } catch (error) {
      throw wrong('invitees', /** @type {Error} */ (error).message);
    }
  }
  /** @param {Record<string, string>} values */
  async function check({ days }) {
    const { rows, ignored } = read();
    for (const { invitee } of rows) {
      invitee.language ||= language;
      invitee.groups = group && !invitee.groups.length ? [group.name] : invitee.groups;
    }
    if (!(await preview(rows, ignored, groups, Number(days)))) {
      throw new Error(''); // keeps this dialog open for corrections
    }
  }
  const hint = t('One person per line: the address, and optionally name, group and language.');
  const fields = [
    field(t('Email addresses'), people, hint),
    field(t('Or open a CSV file'), file),
    problem,
    daysField(),
  ];
  await ask(t('Invite by email'), fields, t('Check the list'), check, 'primary');
}
