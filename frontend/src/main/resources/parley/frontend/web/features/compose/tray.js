/** Shows the pending posts and messages at the bottom of every view. */
import { follow } from '../../base/follow.js';
import { formatPercent } from '../../base/text.js';
import { discard, pending } from '../../drafts/outbox.js';
import { filesOf, isUploaded, pendingEntry, problemOf } from '../../drafts/pending.js';
import { t } from '../../i18n/translate.js';
import { isCut } from '../../transport/hosts.js';
import { actionButton } from '../../widgets/action.js';
import { h, setRows, setText } from '../../widgets/dom.js';
import { rewrite } from './composer.js';
import { stateWords } from './unsent.js';

/** @typedef {import('../../drafts/pending.js').Entry} Entry */

const tray = h('section', { class: 'pending', 'aria-label': t('Not sent yet') });

/** @param {Entry} entry */
function retry(entry) {
  for (const file of filesOf(entry)) {
    file.retry?.();
  }
}

/** @param {Entry} entry */
function stageOf(entry) {
  if (isCut()) {
    return t('waiting for connection');
  }
  return isUploaded(entry) ? (filesOf(entry).find(file => file.stage)?.stage ?? t('Preparing…')) : t('Uploading…');
}

/** Returns all that changes in an entry's row. @param {Entry} entry */
function statusOf(entry) {
  const files = filesOf(entry);
  const problem = problemOf(entry);
  const isStopped = Boolean(entry.isHeld || problem);
  const isMeasured = files.length > 0 && !isStopped && !isUploaded(entry);
  const sum = files.reduce((sum, file) => sum + (file.uploaded ? 1 : (file.part ?? 0)), 0);
  return {
    problem,
    isStopped,
    words: isStopped ? stateWords({ ...entry, state: 'refused' }) : stageOf(entry),
    part: isMeasured ? sum / files.length : undefined,
    mayRetry: !entry.isHeld && files.some(file => file.retry),
  };
}

/** A row changes in place, so that its buttons keep the focus. @param {{id: string}} row */
function createRow({ id: key }) {
  const first = /** @type {Entry} */ (pendingEntry(key));
  /** @param {string} action @param {string} label @param {(entry: Entry) => unknown} work */
  function button(action, label, work) {
    const run = () => {
      const entry = pendingEntry(key);
      element.focus(); // the action hides its button
      return entry && work(entry);
    };
    return actionButton(`${action}-pending`, label, run, { class: 'link' });
  }
  const back = button('cancel', t('Cancel'), rewrite);
  const again = button('retry', t('Try again'), retry);
  const drop = button('discard', t('Discard'), discard);
  const status = h('span', { role: 'status' });
  const percent = h('span');
  const progress = h('progress', { 'aria-label': t('Upload') });
  const problem = h('p', { class: 'problem', role: 'alert' });
  const hint = h('small', {}, t('Keep Parley open until this is sent.'));
  const words = [first.text, ...first.fileNames].filter(Boolean).map(word => h('bdi', {}, word));
  const element = h(
    'div',
    { role: 'group', 'aria-labelledby': `pending-${key}`, 'data-pending': key, tabindex: '-1' },
    h('p', { class: 'file-name', id: `pending-${key}` }, words),
    h('div', {}, h('span', {}, status, ' ', percent), again, back, drop),
    progress,
    hint,
    problem,
  );
  return follow(
    element,
    () => statusOf(pendingEntry(key) ?? first),
    now => {
      setText(status, now.words);
      setText(percent, formatPercent(now.part));
      setText(problem, now.problem);
      setText(back, now.isStopped ? t('Edit') : t('Cancel'));
      now.part === undefined ? progress.removeAttribute('value') : progress.setAttribute('value', now.part);
      progress.hidden = hint.hidden = now.isStopped;
      drop.hidden = !now.isStopped;
      again.hidden = !now.mayRetry;
      makeRoom();
    },
  );
}

/** Views leave this much room for the tray. */
const makeRoom = () => document.documentElement.style.setProperty('--pending', `${tray.offsetHeight}px`);

follow(
  document.body.appendChild(tray),
  () => pending().map(entry => ({ id: entry.key })),
  rows => {
    if (rows.length || tray.firstChild) {
      setRows(tray, rows, createRow);
      makeRoom();
    }
  },
);
