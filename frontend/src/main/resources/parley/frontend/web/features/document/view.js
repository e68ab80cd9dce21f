/** The view at /documents/INDEX/N/file, to which apps link. */

import { t } from '../../i18n/translate.js';
import { me } from '../../transport/session.js';
import { downloadButton } from '../../widgets/documents.js';
import { h } from '../../widgets/dom.js';
import { fetchDocument, UNAVAILABLE } from '../../widgets/download.js';

/**
 * Loads the document first, because only that tells its name and whether the reader needs to sign in. Saving it takes a
 * click, so that a link alone puts no file on the device.
 *
 * @param {{index: string, position: number, signIn: () => {element: Element}}} options
 */
export function documentView({ index, position, signIn }) {
  const title = t('Document');
  const heading = h('h1', { tabindex: '-1' }, title);
  const body = h('div', { 'aria-live': 'polite' });
  const element = h('div', { class: 'document-view' }, heading, body);

  /** @param {File} file */
  function offer(file) {
    body.replaceChildren(
      h('p', {}, t('Select the document to save it on this device.')),
      downloadButton({ name: file.name, sizeBytes: file.size }, async () => file),
      h('small', {}, t('Parley doesn’t scan documents for viruses. Open it only if you trust the sender.')),
    );
  }

  /** @param {Error & {status?: number}} error */
  function explain({ status, message }) {
    if (!me() && (status === 401 || status === 404)) {
      element.replaceChildren(signIn().element);
      element.querySelector('h1').after(h('p', { class: 'notice' }, t('Sign in to download this document.')));
      element.querySelector('h1').focus();
    } else if (status === 404) {
      body.replaceChildren(h('p', {}, UNAVAILABLE), h('a', { class: 'button', href: '/' }, t('Go to Home')));
    } else {
      body.replaceChildren(h('p', { class: 'problem' }, message), h('button', { onclick: load }, t('Try again')));
    }
  }

  function load() {
    const progress = h('progress', { 'aria-label': t('noun|Download') });
    heading.focus();
    body.replaceChildren(h('p', {}, t('The document is loading.')), progress);
    return fetchDocument(index, position, progress).then(offer, explain);
  }

  // The view is not kept for the Back button, because it holds the file.
  return { title, element, ready: load(), passing: true };
}
