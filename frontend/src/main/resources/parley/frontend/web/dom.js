/** Creates elements from data, so that no text is ever read as markup. */
import { locale, rich, t } from './i18n/translate.js';
import { discardUnsaved, hasUnsaved, saving, savesEnded } from './shell/unsaved.js';

/** These show names, codes and times. A browser that translates the page would make others of them. */
const AS_IT_IS = ['bdi', 'code', 'kbd', 'pre', 'time'];

/**
 * Creates an element with attributes, listeners (`onclick`, ...) and children. Texts stay texts. Leaves out absent
 * values.
 */
export function h(tag, attributes = {}, ...children) {
  const element = document.createElement(tag);
  if (AS_IT_IS.includes(tag)) {
    element.translate = false;
  }
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      element.addEventListener(name.slice(2), value);
    } else if (value !== undefined && value !== null && value !== false) {
      element.setAttribute(name, value === true ? '' : value);
    }
  }
  element.append(...children.flat().filter(child => child !== undefined && child !== null && child !== false));
  return element;
}

/** Returns an icon from index.html. Screen readers skip it, so the element around it needs a label. */
export function icon(name) {
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const use = document.createElementNS('http://www.w3.org/2000/svg', 'use');
  use.setAttribute('href', `#icon-${name}`);
  svg.setAttribute('aria-hidden', 'true');
  svg.append(use);
  return svg;
}

/** Resolves after half a second. People hardly notice such a wait. A page that moves later disturbs them more. */
export const soon = () => new Promise(resolve => setTimeout(resolve, 500));

/** Returns whether the middle of an element is in the window, and nothing covers it. @param {Element | null} element */
export function isOnScreen(element) {
  const box = element?.getBoundingClientRect();
  return Boolean(box?.height) && element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
}

/** Changes a text only if it differs, because screen readers would repeat it. @param {Element} element @param {string} text */
export function setText(element, text) {
  if (element.textContent !== text) {
    element.textContent = text;
  }
}

let silence;

/**
 * Shows a short message for some seconds: a text, or an array of texts and elements. With `unseen`, only screen readers
 * get it, because others see the change itself.
 */
export function say(message, unseen = false) {
  const status = document.getElementById('said');
  status.classList.toggle('unseen', unseen);
  clearTimeout(silence);
  status.replaceChildren(...[message].flat());
  silence = setTimeout(() => status.replaceChildren(), 3000 + 60 * status.textContent.length);
}

/** Closes a dialog as Escape does, so unsaved input gets a question. @param {HTMLDialogElement} dialog */
export function dismiss(dialog) {
  if (dialog.dispatchEvent(new Event('cancel', { cancelable: true }))) {
    dialog.close();
  }
}

/** Creates the button that dismisses the dialog around it. */
export const cancelButton = (label = t('Cancel')) =>
  h('button', { type: 'button', onclick: ({ currentTarget }) => dismiss(currentTarget.closest('dialog')) }, label);

/** @returns {HTMLDialogElement[]} the open dialogs, ending with the one on top */
export const openDialogs = () => [...document.querySelectorAll('dialog[open]')];

export const confirmDiscarding = () => sure(t('Discard your changes?'), t('They aren’t saved.'), t('Discard'));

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
    const answer = confirmDiscarding();
    const question = openDialogs().at(-1);
    savesEnded().then(() => hasUnsaved(scope) || question.close('yes'));
    isAllowed = await answer;
  }
  asked.delete(scope);
  if (isAllowed) {
    discardUnsaved(scope);
  }
  return isAllowed;
}

/** Returns whether a pointer is beside a dialog. Its padding and its scroll bar have the same target as its backdrop. */
function isBeside(dialog, { target, clientX, clientY }) {
  const { left, right, top, bottom } = dialog.getBoundingClientRect();
  return target === dialog && (clientX < left || clientX > right || clientY < top || clientY > bottom);
}

/**
 * Opens a dialog. `closed` resolves with the button that closed it. The dialog then leaves the page.
 * If it has unsaved input, only its `close` method and a button with a value close it without a question.
 */
export function openDialog(label, ...content) {
  const dialog = h('dialog', { 'aria-label': label }, ...content);
  let isForced = false; // the browser closes the dialog although it has unsaved input
  let isPressedBeside = false;
  const closeIfWanted = async () => (await mayDiscard(dialog)) && dialog.close();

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
  const closed = new Promise(resolve =>
    dialog.addEventListener('close', () => {
      if (isForced) {
        isForced = false;
        dialog.showModal();
        closeIfWanted();
      } else {
        dialog.remove();
        resolve(dialog.returnValue);
      }
    }),
  );
  dialog.addEventListener('cancel', event => event.target === dialog && keepInput(event)); // that of a file picker bubbles
  dialog.addEventListener('submit', event => event.target.method === 'dialog' && !event.submitter?.value && keepInput(event));
  // A selection that ends beside the dialog is a click, too.
  dialog.addEventListener('pointerdown', event => (isPressedBeside = isBeside(dialog, event)));
  dialog.addEventListener('click', event => isPressedBeside && isBeside(dialog, event) && dismiss(dialog));
  return { dialog, closed };
}

// At a second Escape, Chrome closes a dialog and its question together, whatever their listeners for `cancel` do.
addEventListener('keydown', event => {
  if (event.key === 'Escape' && !event.defaultPrevented && openDialogs().some(hasUnsaved)) {
    event.preventDefault();
    dismiss(openDialogs().at(-1));
  }
});

/** Asks whether the reader wants something that cannot be undone. */
export async function sure(question, explanation, action) {
  const { closed } = openDialog(
    question,
    h(
      'form',
      { method: 'dialog' },
      h('h2', {}, question),
      h('p', {}, explanation),
      h(
        'div',
        { class: 'buttons' },
        h('button', { value: '' }, t('Cancel')),
        h('button', { value: 'yes', class: 'danger', 'data-action': 'confirm' }, action),
      ),
    ),
  );
  return (await closed) === 'yes';
}

/**
 * Asks before an action, and runs it. The dialog has a {@link form} with these fields, so it stays open after an error.
 * The action gets their values, and a function that tells whether the dialog is still open. Returns whether it has succeeded.
 */
export async function ask(question, fields, button, action, look = 'danger', refusal = t('Cancel')) {
  const heading = h('h2', {}, question);
  let outcome = false;
  const element = form([heading, ...fields], button, async values => {
    const running = action(values, () => dialog.open);
    outcome = running.then(
      () => true,
      () => false,
    );
    await running;
    dialog.close();
  });
  const submit = element.lastChild.firstChild;
  submit.className = look;
  submit.dataset.action = 'confirm';
  submit.before(cancelButton(refusal));
  const { dialog, closed } = openDialog(heading.textContent, element);
  await closed;
  return outcome; // the reader may have closed the dialog while the action ran
}

/** Creates a button whose action may fail. */
export const actionButton = (action, label, act, attributes) =>
  h('button', { 'data-action': action, onclick: () => act().catch(error => say(error.message)), ...attributes }, label);

/** @param {number} [number] */
export const badge = number => (number ? Math.min(number, 99).toLocaleString(locale) + (number > 99 ? '+' : '') : '');

/**
 * Shows a number inside a link, which a screen reader reads as "Notifications, 3 new".
 *
 * @param {Element} element
 * @param {number | undefined} number
 * @param {'new' | 'open'} [kind] whether it counts unread items, or requests that wait for a decision
 */
export function drawCount(element, number, kind = 'new') {
  const values = { count: number, number: document.createTextNode(badge(number)) };
  const words =
    kind === 'open'
      ? rich('{count, plural, one {{number} open} other {{number} open}}', values)
      : rich('{count, plural, one {{number} new} other {{number} new}}', values);
  const hideWords = part => (part === values.number ? part : h('span', { class: 'unseen' }, part));
  element.replaceChildren(...(number ? [', ', ...words].map(hideWords) : []));
}

/** Creates a checkbox or a radio button with its label. */
export const choice = (attributes, ...label) =>
  h('label', { class: 'choice' }, h('input', attributes), h('span', {}, label));

/** Creates an error about a field of a {@link form}. */
export const wrong = (field, message) => Object.assign(new Error(message), { field });

/** Creates a labelled field. `hint` explains it. A password gets a checkbox that shows it. */
export function field(label, input, hint) {
  const name = input.name;
  if (hint) {
    input.setAttribute('aria-describedby', `hint-${name}`);
  }
  const help = hint && h('small', { id: `hint-${name}` }, hint);
  const element = h('label', { class: 'field' }, h('span', {}, label), input, help);
  return input.type === 'password' ? h('div', { class: 'password' }, element, passwordToggle(input)) : element;
}

/** @param {HTMLInputElement} input */
function passwordToggle(input) {
  // Browsers would correct a visible password, and may send it to a spelling service.
  Object.assign(input, { spellcheck: false, autocapitalize: 'none', autocorrect: false });
  const onchange = ({ target }) => (input.type = target.checked ? 'text' : 'password');
  return choice({ type: 'checkbox', 'data-action': 'show-password', onchange }, t('Show password'));
}

/**
 * Returns the values that the reader has changed. Sending the others, too, would undo changes from another device.
 *
 * @template {object} T
 * @param {T} values
 * @param {Record<string, any>} shown what the form has shown. False and '' may be absent
 * @returns {Partial<T>}
 */
export const changesOf = (values, shown) =>
  Object.fromEntries(Object.entries(values).filter(([name, value]) => String(value || '') !== String(shown[name] || '')));

/**
 * Creates a form. While its action runs, it ignores clicks. After an error, it moves to the wrong field, and shows the
 * message below it. The action gets the values of the fields by name. It returns false if it has saved nothing.
 */
export function form(fields, button, action) {
  const problem = h('p', { class: 'problem', role: 'alert' });
  const submit = h('button', { class: 'primary' }, button);
  const element = h(
    'form',
    {
      novalidate: true,
      'data-saves': true,
      onsubmit: async event => {
        event.preventDefault();
        const hadFocus = document.activeElement === submit;
        submit.disabled = true;
        problem.replaceChildren();
        for (const input of element.elements) {
          input.removeAttribute('aria-invalid');
        }
        try {
          await saving(element, () => action(Object.fromEntries(new FormData(element))));
        } catch (error) {
          const wrong = [...element.elements].find(input => input.name && input.name === error.field);
          const above = wrong?.closest('.field') ? wrong : wrong?.closest('fieldset, .choice');
          if (above) {
            above.after(problem);
          } else {
            submit.parentElement.before(problem);
          }
          problem.textContent = error.message;
          wrong?.setAttribute('aria-invalid', 'true');
          wrong?.focus();
        } finally {
          submit.disabled = false;
          if (hadFocus && document.activeElement === document.body) {
            submit.focus({ preventScroll: true }); // a disabled button loses the focus
          }
        }
      },
    },
    ...fields.filter(Boolean),
    problem,
    h('div', { class: 'buttons' }, submit),
  );
  return element;
}
