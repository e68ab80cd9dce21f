/** Dialogs, which never discard input without a question. */
import { soon } from '../base/async.js';
import { t } from '../i18n/translate.js';
import { holdTap, placeNotice } from './action.js';
import { h, setText } from './dom.js';
import { form } from './form.js';
import { discardUnsaved, hasUnsaved, review, savesEnded } from './unsaved.js';

/** Closes a dialog as Escape does, so unsaved input gets a question. @param {HTMLDialogElement} dialog */
export function dismiss(dialog) {
  if (dialog.dispatchEvent(new Event('cancel', { cancelable: true }))) {
    dialog.close();
  }
}

/** Creates the button that dismisses the dialog around it. */
export function cancelButton(label = t('Cancel')) {
  const button = h('button', { type: 'button', onclick: () => dismiss(button.closest('dialog')) }, label);
  return button;
}

/** Creates the row of buttons that close a dialog with their value. @param {Element[]} buttons */
export const closingButtons = (...buttons) => h('form', { method: 'dialog', class: 'buttons' }, buttons);

/** Returns the open dialogs, ending with the one on top. */
export const openDialogs = () => [...document.querySelectorAll('dialog')].filter(dialog => dialog.hasAttribute('open'));

/** @param {DOMStringMap} [words] the `data-question` and `data-loss` of a guarded element that has no input */
export const confirmDiscarding = ({ question = t('Discard your changes?'), loss = t('They aren’t saved.') } = {}) =>
  sure(question, loss, t('Discard'));

const asked = new WeakSet();

/**
 * Asks before the unsaved input in a part of the page is lost, and returns whether the caller may remove that part.
 * It first waits a moment for running saves, which may make the question needless.
 *
 * @param {Element} scope
 */
export async function mayDiscard(scope) {
  if (asked.has(scope)) {
    return false;
  }
  asked.add(scope);
  await Promise.race([savesEnded(), soon()]);
  let isAllowed = !hasUnsaved(scope);
  if (!isAllowed) {
    const answer = confirmDiscarding(/** @type {HTMLElement | null} */ (scope.querySelector('[data-loss]'))?.dataset);
    const question = openDialogs().at(-1);
    savesEnded().then(() => hasUnsaved(scope) || question?.close('yes'));
    isAllowed = await answer;
  }
  asked.delete(scope);
  if (isAllowed) {
    discardUnsaved(scope);
  }
  return isAllowed;
}

/**
 * Returns whether a pointer is beside a dialog. Its padding and its scroll bar have the same target as its backdrop.
 *
 * @param {Element} dialog
 * @param {MouseEvent} event
 */
function isBeside(dialog, { target, clientX, clientY }) {
  const { left, right, top, bottom } = dialog.getBoundingClientRect();
  return target === dialog && (clientX < left || clientX > right || clientY < top || clientY > bottom);
}

/** Runs after a dialog has opened or closed. */
function onToggle() {
  holdTap();
  placeNotice();
  review(); // its content may be guarded
}

/**
 * Opens a dialog. `closed` resolves with the button that closed it. The dialog then leaves the page.
 * If it has unsaved input, only its `close` method and a button with a value close it without a question.
 *
 * @param {string} label
 * @param {unknown[]} content
 * @returns {{dialog: any, closed: Promise<any>}}
 */
export function openDialog(label, ...content) {
  /** @type {HTMLDialogElement} */
  const dialog = h('dialog', { 'aria-label': label }, ...content);
  let isForced = false; // the browser closes the dialog although it has unsaved input
  let isPressedBeside = false;
  const closeIfWanted = async () => (await mayDiscard(dialog)) && dialog.close();

  /** @param {Event} event */
  function keepInput(event) {
    if (hasUnsaved(dialog)) {
      event.preventDefault();
      isForced = !event.cancelable;
      if (!isForced) {
        closeIfWanted();
      }
    }
  }

  document.body.append(dialog);
  dialog.showModal();
  onToggle();
  const closed = new Promise(resolve =>
    dialog.addEventListener('close', () => {
      if (isForced) {
        isForced = false;
        dialog.showModal();
        closeIfWanted();
      } else {
        dialog.remove();
        onToggle();
        resolve(dialog.returnValue);
      }
    }),
  );
  dialog.addEventListener('cancel', event => event.target === dialog && keepInput(event)); // that of a file picker bubbles
  dialog.addEventListener(
    'submit',
    (/** @type {any} */ event) => event.target.method === 'dialog' && !event.submitter?.value && keepInput(event),
  );
  // A selection that ends beside the dialog is a click, too.
  dialog.addEventListener('pointerdown', event => {
    isPressedBeside = isBeside(dialog, event);
  });
  dialog.addEventListener('click', event => isPressedBeside && isBeside(dialog, event) && dismiss(dialog));
  return { dialog, closed };
}

// At a second Escape, Chrome closes a dialog and its question together, whatever their listeners for `cancel` do.
addEventListener('keydown', event => {
  const dialogs = event.key === 'Escape' && !event.defaultPrevented ? openDialogs() : [];
  if (dialogs.some(hasUnsaved)) {
    event.preventDefault();
    dismiss(dialogs[dialogs.length - 1]);
  }
});

/**
 * Asks whether the reader wants something that cannot be undone.
 *
 * @param {string} question
 * @param {unknown} explanation
 * @param {string} action
 */
export async function sure(question, explanation, action) {
  const buttons = closingButtons(
    h('button', { value: '' }, t('Cancel')),
    h('button', { value: 'yes', class: 'danger', 'data-action': 'confirm' }, action),
  );
  const { closed } = openDialog(question, h('h2', {}, question), h('p', {}, explanation), buttons);
  return (await closed) === 'yes';
}

/**
 * Asks before an action, and runs it. The dialog has a {@link form} with these fields, so it stays open after an error.
 * Returns whether the action has succeeded.
 *
 * @param {unknown} question
 * @param {unknown[]} fields a text becomes a paragraph
 * @param {unknown} button
 * @param {(values: any, isOpen: () => boolean) => unknown} action
 */
export async function ask(question, fields, button, action, look = 'danger', refusal = t('Cancel')) {
  const heading = h('h2', {}, question);
  let outcome = Promise.resolve(false);
  const content = fields.map(part => (part && typeof part === 'string' ? h('p', {}, part) : part));
  const leave = cancelButton(refusal);
  /** @param {unknown} values */
  async function submit(values) {
    const running = Promise.resolve(action(values, () => dialog.open));
    outcome = running.then(
      () => true,
      () => false,
    );
    // A slow action goes on without its dialog, so "Cancel" would promise too much.
    Promise.race([outcome, soon()]).then(result => result === undefined && setText(leave, t('Close')));
    await running.finally(() => setText(leave, refusal));
    dialog.close();
  }
  const attributes = { class: look, 'data-action': 'confirm' };
  const element = form([heading, ...content], button, submit, attributes, leave);
  const { dialog, closed } = openDialog(heading.textContent, element);
  await closed;
  return outcome; // the reader may have closed the dialog while the action ran
}
