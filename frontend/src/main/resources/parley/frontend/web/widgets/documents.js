/** Shows the documents of a post or a direct message. */

import { formatNumber } from '../base/text.js';
import { t } from '../i18n/translate.js';
import { h, icon, say } from './dom.js';
import { fetchDocument, save, UNAVAILABLE } from './download.js';

/** @typedef {{name: string, sizeBytes: number}} FileInfo */
/** @typedef {{index?: string, documents?: FileInfo[], inReport?: {index: string, firstDocument: number}}} Post */

/** Counts in powers of 1,024, as the upload limit does. @param {number} bytes */
export function formatSize(bytes) {
  const kilobytes = Math.ceil(bytes / 1_024);
  return kilobytes < 1_000
    ? formatNumber(kilobytes, { style: 'unit', unit: 'kilobyte' })
    : formatNumber(kilobytes / 1_024, { style: 'unit', unit: 'megabyte', maximumFractionDigits: 1 });
}

/**
 * Creates the icon, name and size of a document.
 *
 * @param {FileInfo} info
 * @param {Element[]} below
 */
export const documentLabel = ({ name, sizeBytes }, ...below) => [
  icon('document'),
  h('span', {}, h('bdi', {}, name), ' ', h('small', {}, formatSize(sizeBytes)), below),
];

/**
 * @param {FileInfo} info
 * @param {(progress: HTMLProgressElement) => Promise<File>} load
 */
export function downloadButton(info, load) {
  const progress = h('progress', { 'aria-hidden': 'true', hidden: true });
  async function onclick() {
    if (progress.hidden) {
      progress.removeAttribute('value');
      progress.hidden = false;
      say(t('The download has started.'), true);
      await load(progress).then(save, error => say(error.status === 404 ? UNAVAILABLE : error.message));
      progress.hidden = true;
    }
  }
  const attributes = {
    class: 'document',
    'data-action': 'download',
    title: t('Download {name}', { name: info.name }),
    onclick,
  };
  return h('button', attributes, documentLabel(info), icon('download'), progress);
}

/** Creates the list, if there are documents. Those of an unsent post cannot be downloaded. @param {Post} post */
export function documentList(post) {
  const { index, firstDocument } = post.inReport ?? { index: post.index, firstDocument: 0 };
  const rows = post.documents?.map((info, i) =>
    index
      ? h(
          'li',
          {},
          downloadButton(info, progress => fetchDocument(index, firstDocument + i, progress)),
        )
      : h('li', { class: 'document' }, documentLabel(info)),
  );
  return rows?.length ? h('ul', { class: 'documents', 'aria-label': t('Documents') }, rows) : null;
}

/**
 * Marks the copies in a report. Administrators may lack access to the originals, so they download through the report,
 * which numbers its documents across all copies.
 *
 * @param {{index: string, posts?: Post[]}} report
 */
export function markCopies({ index, posts = [] }) {
  let firstDocument = 0;
  for (const post of posts) {
    post.inReport = { index, firstDocument };
    firstDocument += post.documents?.length ?? 0;
  }
}
