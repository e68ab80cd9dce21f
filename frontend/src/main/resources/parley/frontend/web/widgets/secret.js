/** Shows secrets that the cluster cannot show again. */
import { t } from '../i18n/translate.js';
import { me } from '../transport/session.js';
import { closingButtons, openDialog } from './dialog.js';
import { h } from './dom.js';
import { guard } from './unsaved.js';

/** Creates a button that copies the text of an element. @param {Element} source @param {object} [attributes] */
export function copyButton(source, attributes) {
  function onclick() {
    getSelection()?.selectAllChildren(source);
    // Pages without encryption have no navigator.clipboard.
    if (document.execCommand('copy')) {
      getSelection()?.removeAllRanges();
      button.textContent = t('Copied.');
    }
  }
  const button = h(
    'button',
    { type: 'button', 'data-action': 'copy', 'aria-live': 'polite', onclick, ...attributes },
    t('Copy'),
  );
  return button;
}

/** @param {Event} event */
function stayOpen(event) {
  event.preventDefault();
  event.stopImmediatePropagation();
}

/**
 * Shows a dialog until the reader chooses its button with the value "saved", or is signed out. The browser asks before
 * a reload. Browsers may close any dialog, and so does the router when the reader's access changes. It then opens again.
 *
 * @param {string} title
 * @param {unknown[]} content
 * @param {Element[]} buttons
 */
export async function showSecret(title, content, ...buttons) {
  const owner = me();
  for (let isSaved = false; !isSaved && me() === owner;) {
    const secret = guard(h('div', {}, content), () => true);
    const { dialog, closed } = openDialog(title, h('h2', {}, title), secret, closingButtons(...buttons));
    dialog.addEventListener('cancel', stayOpen, { capture: true });
    isSaved = (await closed) === 'saved';
  }
}
