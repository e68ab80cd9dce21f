/** The dialogs and buttons that decide about a person: in the community, in a group, or as a follower. */
import { tell } from '../../base/events.js';
import { t } from '../../i18n/translate.js';
import { act, actionButton } from '../../widgets/action.js';
import { ask, openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { settle } from '../../widgets/feed.js';
import { nameLabel } from '../../widgets/person.js';
import { restoreMembership } from './changes.js';

/** @param {any} error */
export const isStateChanged = error => error.reason === 'STATE_CHANGED';

/**
 * Works as {@link ask}. But if the state that the dialog shows has changed, another attempt
 * would fail again. So the dialog closes, and the control that opened it gets the error.
 *
 * @param {unknown} question
 * @param {unknown[]} fields
 * @param {unknown} button
 * @param {(values: Record<string, string>, isOpen: () => boolean) => Promise<unknown>} action
 * @param {string} [look]
 */
export async function askToChange(question, fields, button, action, look) {
  let refusal;
  /** @type {typeof action} */
  const attempt = (values, isOpen) =>
    action(values, isOpen).catch(error => {
      refusal = isStateChanged(error) && error;
      return refusal || Promise.reject(error);
    });
  const isDone = await ask(question, fields, button, attempt, look);
  return refusal ? Promise.reject(refusal) : isDone;
}

/** @param {{name: string}} user */
export function readmit(user) {
  const effect = t('They can sign in and post again.');
  return askToChange(nameLabel(user.name), [effect], t('Restore membership'), () => restoreMembership(user), 'primary');
}

/** Creates a button for {@link choose}. @param {string} value @param {unknown} label @param {string | false} [look] */
export const menuButton = (value, label, look) => h('button', { value, class: look, 'data-action': value }, label);

/** Offers actions, and returns the value of the chosen one. @param {string} label @param {unknown[]} buttons @param {unknown[]} above */
export function choose(label, buttons, ...above) {
  const cancel = h('button', { value: '', class: 'link' }, t('Cancel'));
  return openDialog(label, ...above, h('form', { method: 'dialog', class: 'menu' }, ...buttons, cancel)).closed;
}

/**
 * Creates the buttons that decide a request. The outcome then replaces them.
 *
 * @param {Record<string, any>} item keeps the outcome, see {@link settle}
 * @param {string} name
 * @param {(approves: boolean) => Promise<{changed?: boolean} | false>} decide resolves with false if the reader cancels
 * @returns {HTMLElement}
 */
export function requestButtons(item, name, decide) {
  /** @param {boolean} approves */
  async function send(approves) {
    const answer = await decide(approves).catch(error => (isStateChanged(error) ? {} : Promise.reject(error)));
    if (answer) {
      const outcome = approves ? t('Approved') : t('Declined');
      settle(item, buttons, 'changed' in answer && answer.changed ? outcome : t('Decided already'));
      tell('outdated');
    }
  }
  const decline = { 'aria-label': t('Decline {name}', { name }) };
  const approve = { 'aria-label': t('Approve {name}', { name }), class: 'primary' };
  const buttons = h(
    'div',
    { class: 'buttons' },
    actionButton('decline', t('Decline'), () => act(buttons, () => send(false)), decline),
    actionButton('approve', t('Approve'), () => act(buttons, () => send(true)), approve),
  );
  return item.outcome ?? buttons;
}
