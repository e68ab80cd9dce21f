/** Deletions of accounts and groups that wait seven days: the choice in their dialogs, and their list. */

import { tell } from '../../base/events.js';
import { until } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { administers, isOperator } from '../../store/community.js';
import { call, path, query, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { choice, field, wrong } from '../../widgets/form.js';
import { disposable } from '../../widgets/unsaved.js';
import { isSuspended } from './notice.js';

/** @typedef {Record<string, any> & {name: string}} Deletion a PendingDeletion of parley.proto */
/** @typedef {Record<string, string>} Values */

const LISTED_MAX = 1_000;
const UNFOLDED_MAX = 5;

/** @param {string} name */
function confirmation(name) {
  const input = h('input', {
    name: 'name',
    autocomplete: 'off',
    autocapitalize: 'none',
    spellcheck: 'false',
    dir: 'ltr',
  });
  const warning = h('p', { class: 'caution' }, t('This can’t be undone, and no one can use the name again.'));
  return h('div', {}, warning, field(rich('Type {name} to confirm.', { name }), disposable(input)));
}

/** Throws unless the reader has typed the name. @param {Values} values @param {string} name */
export function requireTyped(values, name) {
  if (values.name.trim().replace(/^@/, '').toLowerCase() !== name.toLowerCase()) {
    throw wrong('name', t('That doesn’t match.'));
  }
}

/** Creates the box `now`, which skips the wait, and then asks for a name. @param {string} name */
export function eraseNowFields(name) {
  const typed = Object.assign(confirmation(name), { hidden: true });
  const onchange = () => {
    typed.hidden = !box.firstChild.checked;
    for (const note of box.closest('form').querySelectorAll('[data-undoable]')) {
      note.hidden = !typed.hidden;
    }
  };
  const box = choice({ type: 'checkbox', name: 'now', onchange }, t('Erase now'));
  return [box, typed];
}

/** Lists what a deletion erases. @param {unknown[]} items */
export const erasedList = items =>
  h(
    'ul',
    { 'data-erased': true },
    items.map(item => h('li', {}, item)),
  );

/**
 * Deletes an account or a group.
 *
 * @param {Deletion} target
 * @param {{now?: unknown, rule?: string, ifPending?: boolean, ifState?: string}} options
 * @param {() => boolean} isWanted false ends the retries, unless erasing has begun
 */
export async function sendDeletion({ name, group }, { now, rule, ifPending, ifState }, isWanted) {
  const wait = now ? undefined : true;
  const address = group
    ? path`/v1/groups/${name}` + query({ user: me(), wait, ifPending })
    : path`/v1/users/${name}` + query({ rule, wait, ifPending, ifState });
  for (let isDone = false, hasBegun = false; !isDone; hasBegun = true) {
    const answer = await unlessGone(call('DELETE', address, hasBegun ? {} : { isWanted }));
    isDone = !group || !answer || answer.done;
  }
}

/** @param {{name: string}} target */
export const undoDeletion = ({ name }) => call('DELETE', path`/v1/pending-deletions/${name}`);

/** Asks for the name, and ends the wait. Returns whether it has erased. @param {Deletion} target */
export const eraseNow = target =>
  ask(
    rich('Erase {name} now?', { name: target.displayName || target.name }),
    [confirmation(target.name)],
    t('Erase now'),
    async (values, isOpen) => {
      requireTyped(values, target.name);
      await sendDeletion(target, { now: true, ifPending: true }, isOpen);
    },
  );

/** @param {string} words */
function changed(words) {
  say(words);
  tell('redraw');
}

/** @param {Deletion} deletion @param {boolean} isPaused */
function stateText({ erasing, pendingMinutes = 0 }, isPaused) {
  if (erasing) {
    return t('Erasing has begun.');
  }
  return isPaused && !pendingMinutes
    ? t('Will be erased as soon as deleting resumes.')
    : t('Can be undone until about: {time}.', { time: until(Date.now() + pendingMinutes * 60_000) });
}

/** @param {Deletion} deletion @param {boolean} isPaused */
function row(deletion, isPaused) {
  const { name, displayName, group, by, byAdministrator, erasing } = deletion;
  const mayDecide = administers() || !byAdministrator;
  const undo = () => undoDeletion(deletion).then(() => changed(t('The deletion was undone.')));
  const erase = async () => (await eraseNow(deletion)) && changed(t('Deleted'));
  return h(
    'article',
    { class: 'case', 'data-deletion': name, 'aria-label': name },
    h(
      'p',
      {},
      displayName && [h('bdi', { class: 'name' }, displayName), ' '],
      h('bdi', { class: 'handle' }, `@${name}`),
      group && [' ', h('span', { class: 'tag' }, t('Group'))],
    ),
    h(
      'small',
      {},
      by && !isOperator(by) && [...rich('Deleted by {name}.', { name: by }), ' '],
      stateText(deletion, isPaused),
    ),
    mayDecide
      ? h(
          'div',
          { class: 'buttons start' },
          !erasing && actionButton('undo-deletion', t('Undo deletion'), undo),
          actionButton('erase-now', t('Erase now'), erase, { class: 'danger' }),
        )
      : h('p', { class: 'muted' }, t('Only administrators can undo this deletion.')),
  );
}

/** Creates the list of the deletions that the reader may see. It is empty without any. */
export async function pendingDeletions(onlyGroups = false) {
  /** @type {{deletions?: Deletion[], suspension?: string, nextPageToken?: string, problem?: string}} */
  const page = await call('GET', `/v1/pending-deletions?pageSize=${LISTED_MAX}`).catch(error => ({
    problem: error.message,
  }));
  const shown = (page.deletions ?? []).filter(one => one.group || !onlyGroups);
  if (!shown.length) {
    return page.problem ? h('p', { class: 'problem' }, page.problem) : '';
  }
  const isPaused = isSuspended(page.suspension);
  const settings = administers() && [' ', h('a', { href: '/community?show=settings' }, t('Settings'))];
  return h(
    'section',
    { class: 'pending-deletions' },
    isPaused && h('p', { class: 'caution' }, t('Deleting is paused until an administrator resumes it.'), settings),
    h(
      'details',
      { open: shown.length <= UNFOLDED_MAX },
      h('summary', {}, t('Pending deletions: {count}', { count: shown.length })),
      h(
        'div',
        { class: 'list' },
        shown.map(one => row(one, isPaused)),
      ),
      page.nextPageToken && h('p', {}, t('These are only the first {count}.', { count: shown.length })),
    ),
  );
}
