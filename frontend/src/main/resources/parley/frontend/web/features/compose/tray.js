/** Shows the pending posts and messages at the bottom of every view. */
import { observe } from '../../base/follow.js';
import { formatPercent } from '../../base/text.js';
import { discard, pending } from '../../drafts/outbox.js';
import { isUploaded, pendingEntry, problemOf, statesOf } from '../../drafts/pending.js';
import { t } from '../../i18n/translate.js';
import { isCut } from '../../transport/hosts.js';
import { actionButton } from '../../widgets/action.js';
import { h, setText } from '../../widgets/dom.js';
import { rewrite } from './composer.js';

/** @typedef {import('../../drafts/pending.js').Entry} Entry */

const tray = h('section', { class: 'pending', 'aria-label': t('Not sent yet') });

/** Rows change in place, so that they keep the focus. @type {Map<string, ReturnType<typeof createRow>>} */
const rows = new Map();

/** @param {Entry} entry */
function retry(entry) {
  for (const file of statesOf(entry)) {
    file.retry?.();
  }
}

/** @param {Entry} entry */
function stageOf(entry) {
  if (isCut()) {
    return t('waiting for connection');
  }
  return isUploaded(entry) ? (statesOf(entry)[0]?.stage ?? t('Preparing…')) : t('Uploading…');
}

/** @param {Entry} entry */
function createRow({ key, text, fileNames, people }) {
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
  const words = [text, ...fileNames].filter(Boolean).map(word => h('bdi', {}, word));
  const element = h(
    'div',
    { role: 'group', 'aria-labelledby': `pending-${key}`, 'data-pending': key, tabindex: '-1' },
    h('p', { class: 'file-name', id: `pending-${key}` }, words),
    h('div', {}, h('span', {}, status, ' ', percent), again, back, drop),
    progress,
    hint,
    problem,
  );

  /** @param {Entry} entry */
  function draw(entry) {
    const files = statesOf(entry);
    const isStopped = Boolean(entry.isHeld || problemOf(entry));
    const isMeasured = files.length > 0 && !isStopped && !isUploaded(entry);
    const part = isMeasured ? files.reduce((sum, file) => sum + file.part, 0) / files.length : undefined;
    setText(status, !isStopped ? stageOf(entry) : people ? t('not sent') : t('not posted'));
    setText(percent, formatPercent(part));
    setText(problem, problemOf(entry));
    setText(back, isStopped ? t('Edit') : t('Cancel'));
    isMeasured ? progress.setAttribute('value', part) : progress.removeAttribute('value');
    progress.hidden = hint.hidden = isStopped;
    drop.hidden = !isStopped;
    again.hidden = entry.isHeld || !files.some(file => file.retry);
  }
  return { element, draw };
}

function drawTray() {
  const entries = pending();
  for (const [key, { element }] of rows) {
    if (!pendingEntry(key)) {
      if (element.contains(document.activeElement)) {
        /** @type {HTMLElement | null} */ (document.querySelector('main h1'))?.focus({ preventScroll: true });
      }
      element.remove();
      rows.delete(key);
    }
  }
  for (const entry of entries) {
    const row = rows.get(entry.key) ?? createRow(entry);
    if (!rows.has(entry.key)) {
      rows.set(entry.key, row);
      tray.append(row.element);
    }
    row.draw(entry);
  }
  document.documentElement.style.setProperty('--pending', `${tray.offsetHeight}px`); // views leave this much room
}

document.body.append(tray);
observe(() => pending().map(entry => [entry, problemOf(entry), stageOf(entry), statesOf(entry)]), drawTray);
if (pending().length) {
  drawTray();
}
