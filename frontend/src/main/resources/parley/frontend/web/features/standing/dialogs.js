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
 * Works as {@link ask}, and takes texts as paragraphs. If the state that the dialog shows has changed, another attempt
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
  const content = fields.map(part => (typeof part === 'string' ? h('p', {}, part) : part));
  /** @type {typeof action} */
  const attempt = (values, isOpen) =>
    action(values, isOpen).catch(error => {
      refusal = isStateChanged(error) && error;
      return refusal || Promise.reject(error);
    });
  const isDone = await ask(question, content, button, attempt, look);
  return refusal ? Promise.reject(refusal) : isDone;
}

/** @param {{name: string}} user */
export const readmit = user =>
  askToChange(
    nameLabel(user.name),
    [t('They can sign in and post again.')],
    t('Restore membership'),
    () => restoreMembership(user),
    'primary',
  );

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
  /** @param {boolean} approves @param {string} success */
  const send = (approves, success) =>
    act(buttons, async () => {
      const answer = await decide(approves).catch(error =>
        isStateChanged(error) ? { changed: false } : Promise.reject(error),
      );
      if (answer) {
        settle(item, buttons, answer.changed ? success : t('Decided already'));
        tell('outdated');
      }
    });
  const buttons = h(
    'div',
    { class: 'buttons' },
    actionButton('decline', t('Decline'), () => send(false, t('Declined')), {
      'aria-label': t('Decline {name}', { name }),
    }),
    actionButton('approve', t('Approve'), () => send(true, t('Approved')), {
      'aria-label': t('Approve {name}', { name }),
      class: 'primary',
    }),
  );
  return item.outcome ?? buttons;
}
