/** The dialog that shows what mailing a list would do, asks what the list leaves open, and sends it. */
import { language, list, t } from '../../i18n/translate.js';
import { call } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { choice, wrong } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { handle } from '../../widgets/person.js';
import { readmit } from '../standing/dialogs.js';
import { inBatches } from './class-list.js';

/**
 * @typedef {import('../../store/groups.js').Group} Group
 * @typedef {import('./class-list.js').Answers} Answers
 * @typedef {import('./class-list.js').ClassList} ClassList
 * @typedef {import('./class-list.js').Question} Question
 * @typedef {import('./class-list.js').Row} Row
 * @typedef {Row & {status: string, group?: string, formerMembers?: string[]}} CheckedRow see InviteeResult in parley.proto
 */

/** Repeating this is safe, because hosts skip people who are invited. @param {Row[]} rows @param {{days: number, validateOnly?: boolean}} options */
async function submit(rows, options) {
  /** @type {CheckedRow[]} */
  const checked = [];
  for (const batch of inBatches(rows)) {
    const body = { invitees: batch.map(row => row.invitee), ...options };
    const { results } = await call('POST', '/v1/mail/invitations', {
      body,
      limited: true,
      inBackground: options.validateOnly,
    });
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
    FORMER_MEMBER: t(
      'The membership of the account with this address has ended. Restoring it also restores its groups.',
    ),
  })[status];

/** @param {CheckedRow} row @param {Group[]} groups @param {Element | false} actions */
function previewRow(row, groups, actions) {
  const { line, status, invitee, unknownLanguage } = row;
  const reason = skipReason(row);
  const details = () => [
    ...groups.filter(group => invitee.groups.includes(group.name)).map(fullName),
    ...(invitee.groups.length || !groups.length ? [] : [t('In no group')]),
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
    !reason &&
      unknownLanguage &&
      h('small', {}, t('The language “{language}” isn’t available.', { language: unknownLanguage })),
    status === 'MERGED' && h('small', {}, t('Shares one invitation with an earlier row.')),
    actions,
  );
}

/** @param {Question} question @param {(indexes: number[] | undefined) => void} answer */
function columnQuestion({ topic, columns, suggested }, answer) {
  const legend = {
    address: t('Which columns have the addresses to invite?'),
    group: t('Which columns have the groups to join?'),
    name: t('Which columns have the name?'),
    language: t('Which columns have the language of the email?'),
  }[topic];
  const options = columns.map(({ index, heading, sample }) =>
    choice(
      { type: 'checkbox', name: topic, value: index, checked: suggested.includes(index) },
      h('bdi', {}, heading || t('Column {number}', { number: index + 1 })),
      h('small', {}, h('bdi', {}, sample)),
    ),
  );
  if (topic === 'group') {
    options.push(choice({ type: 'checkbox', name: topic, value: '' }, t('None of these')));
  }
  /** @type {HTMLInputElement[]} */
  const boxes = options.map(option => option.firstChild);
  const onchange = (/** @type {{target: HTMLInputElement}} */ { target }) => {
    for (const box of boxes) {
      box.checked &&= box === target || Boolean(box.value && target.value);
    }
    const ticked = boxes.filter(box => box.checked);
    const isOpen = topic === 'group' && !ticked.length;
    answer(isOpen ? undefined : ticked.filter(box => box.value).map(box => Number(box.value)));
  };
  return h('fieldset', { class: 'stacked', 'data-question': topic, onchange }, h('legend', {}, legend), options);
}

/**
 * Resolves with whether the reader has finished with the list.
 *
 * @param {(answers: Answers) => ClassList} read
 * @param {{groups: Group[], days: number}} options
 */
export async function preview(read, { groups, days }) {
  /** @type {Answers} */
  const answers = {};
  /** The addresses of former members to invite, in lower case. */
  const invitedAnyway = new Set();
  const { ignored, questions } = read(answers);
  const lacksAnswer = () => !answers.group && questions.some(({ topic }) => topic === 'group');
  const title = t('Check the list');
  const totals = h('p', { 'data-totals': true, role: 'status' });
  const problem = h('p', { class: 'problem', role: 'alert' });
  const withoutGroup = h('p', { class: 'caution', 'data-without-group': true });
  const fillGaps = choice(
    {
      type: 'checkbox',
      name: 'fillsGaps',
      onchange: (/** @type {{target: HTMLInputElement}} */ { target }) => change({ fillsGaps: target.checked }),
    },
    t('Give rows without a group the group of the row above'),
    h('small', {}, t('For merged cells in a spreadsheet.')),
  );
  const people = h('ul', { class: 'import-rows invitees', tabindex: '0', 'aria-label': title });
  /** @type {Row[] | undefined} what the dialog shows; absent while that is outdated */
  let shown;
  let count = 0;
  let checks = 0;

  async function check() {
    const own = ++checks;
    shown = undefined;
    const { rows, hasGaps } = read(answers);
    for (const { invitee } of rows) {
      invitee.evenIfFormerMember = invitedAnyway.has(invitee.address.toLowerCase()) || undefined;
    }
    const checked = await submit(rows, { days, validateOnly: true });
    if (own === checks) {
      shown = rows;
      draw(checked, hasGaps);
    }
  }

  /** @param {CheckedRow[]} checked @param {boolean} hasGaps */
  function draw(checked, hasGaps) {
    count = checked.filter(row => row.status === 'INVITED').length;
    const skipped = checked.filter(skipReason);
    const ungrouped = checked.filter(row => !skipReason(row) && !row.invitee.groups.length);
    const lines = new Set(ungrouped.map(row => row.line));
    totals.textContent = t('Emails to send: {count}. Skipped: {skipped}.', { count, skipped: skipped.length });
    withoutGroup.textContent = t('Rows without a group: {count}.', { count: lines.size });
    withoutGroup.hidden = !lines.size || !groups.length || lacksAnswer();
    fillGaps.hidden = !hasGaps;
    people.replaceChildren(
      ...[...new Set([...skipped, ...ungrouped, ...checked])].map(row =>
        previewRow(row, groups, row.status === 'FORMER_MEMBER' && waysBack(row)),
      ),
    );
  }

  /** @param {Answers} changed */
  function change(changed) {
    Object.assign(answers, changed);
    problem.replaceChildren();
    return check().catch(error => problem.replaceChildren(error.message));
  }

  /** @param {CheckedRow} row */
  function waysBack({ invitee, formerMembers = [] }) {
    const redraw = () => change({}).then(() => people.focus());
    const invite = () => {
      invitedAnyway.add(invitee.address.toLowerCase());
      return redraw();
    };
    const restore = (/** @type {string} */ name) => readmit({ name }).finally(redraw);
    return h(
      'div',
      { class: 'ways-back' },
      actionButton('invite-anyway', t('Invite to a new account'), invite, { type: 'button' }),
      formerMembers.map(name =>
        actionButton('readmit', [t('Restore membership'), ' ', handle(name)], () => restore(name), { type: 'button' }),
      ),
    );
  }

  async function send() {
    if (lacksAnswer()) {
      // The form would keep its own message after the answer.
      problem.textContent = t('Choose the columns with the groups first.');
      throw wrong('group', '');
    }
    if (!shown) {
      await change({});
      throw new Error(t('The list has changed. Check it before you send it.'));
    }
    if (count) {
      await submit(shown, { days });
      say(t('The invitations are queued. Each link shows whether its email was sent.'));
    } else {
      say(totals.textContent);
    }
  }

  await check();
  const content = [
    ...questions.map(question => columnQuestion(question, indexes => change({ [question.topic]: indexes }))),
    problem,
    totals,
    ignored.length > 0 &&
      h('p', { class: 'caution' }, t('Ignored columns: {columns}', { columns: list(ignored).join('') })),
    withoutGroup,
    fillGaps,
    people,
  ];
  const maySend = count || questions.length || !fillGaps.hidden || people.querySelector('button');
  return ask(title, content, maySend ? t('Send invitations') : t('Close'), send, 'primary');
}
