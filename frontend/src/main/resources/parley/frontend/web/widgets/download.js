/** Fetches documents with the reader's token, and saves them. The page never opens or embeds one. */

import { t } from '../i18n/translate.js';
import { call, path } from '../transport/call.js';
import { h } from './dom.js';

/** A blob has the page's origin, so its type must be one that no browser renders. */
const INERT_TYPE = 'application/octet-stream';
/** Browsers may ask the reader before they read the blob. */
const BLOB_LIFETIME_MS = 60_000;
/** Longer than for other calls, because one attempt over a slow connection can take a minute. */
const RETRY_MS = 120_000;

export const UNAVAILABLE = t('This document was deleted, or you don’t have access to it.');

/** @param {Headers} headers */
function fileName(headers) {
  const disposition = headers.get('Content-Disposition') ?? '';
  const [, encoded] = disposition.match(/; *filename\*=UTF-8''([^;"]+)$/i) ?? [];
  return encoded ? decodeURIComponent(encoded) : (disposition.match(/filename="([^"]+)"/)?.[1] ?? 'document');
}

/**
 * @param {string} index of a post, a direct message or a report
 * @param {number} position from 0
 * @param {HTMLProgressElement} progress
 * @returns {Promise<File>}
 */
export function fetchDocument(index, position, progress) {
  /**
   * @param {Response & {body: ReadableStream}} response
   * @param {() => void} keepAlive
   */
  async function read({ body, headers }, keepAlive) {
    const reader = body.getReader();
    const chunks = [];
    progress.max = Number(headers.get('Content-Length'));
    progress.value = 0;
    for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
      keepAlive();
      chunks.push(chunk.value);
      progress.value += chunk.value.length;
    }
    return new File(chunks, fileName(headers), { type: INERT_TYPE });
  }
  return call('GET', path`/v1/posts/${index}/documents/${position}`, { read, patience: RETRY_MS });
}

/** @param {File} file from {@link fetchDocument} */
export function save(file) {
  const href = URL.createObjectURL(file);
  h('a', { href, download: file.name }).click(); // outside the page, whose router would follow the link
  setTimeout(() => URL.revokeObjectURL(href), BLOB_LIFETIME_MS);
}
