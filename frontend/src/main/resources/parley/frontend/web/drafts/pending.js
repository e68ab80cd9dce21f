/**
 * Sends posts and messages once their files are ready. The outbox stores them meanwhile, so they depend on no form or view.
 *
 * Only the tab that began an upload can finish it, but any tab can wait for a conversion. An entry is never sent with
 * fewer files than its author attached. Uploads outlast an expired session.
 */
import { catchUp, changed, observe } from '../base/follow.js';
import { t } from '../i18n/translate.js';
import { keeper, me } from '../transport/session.js';
import { isConverting } from './attached-file.js';
import { Attachments } from './attachments.js';
import { amend, discard, pending, release, reserve } from './outbox.js';
import { isExpired } from './picture-upload.js';

/**
 * A post or message in the outbox, with the fields of its draft. It has `fileNames` for all attached files, and `pictures`
 * and `documents` for those that are uploaded. One that `isHeld` must not be sent any more.
 *
 * @typedef {Record<string, any>} Entry
 */

const TICK_MS = 500;

/** The files for which this tab waits, by the key of their entry. @type {Map<string, Attachments>} */
const awaited = new Map();
let timer = 0;

/** Returns the present version of an entry, which another tab may have replaced. @param {string} key */
export const pendingEntry = key => pending().find(entry => entry.key === key);

/** Returns whether the hosts have all files of an entry. @param {Entry} entry */
export const isUploaded = ({ pictures = [], documents = [], fileNames }) =>
  [...pictures, ...documents].filter(file => !isExpired(file)).length === fileNames.length;

/** Returns an entry's files; none unless this tab waits for them. @param {Entry} entry */
export const filesOf = entry => awaited.get(entry.key)?.files ?? [];

/** Says why an entry cannot be sent; empty if it still can. @param {Entry} entry */
export function problemOf(entry) {
  const isLost = !awaited.has(entry.key) && !isUploaded(entry) && entry.lease < Date.now();
  return entry.problem || (isLost ? t('An upload was interrupted or has expired. Add the file again.') : '');
}

/**
 * Hands a post or message to the outbox. If its files are not ready, they leave their form with it.
 *
 * @param {Attachments} attachments
 * @param {(wait?: {fileNames: string[], keepsPlace: boolean}) => string} send creates the entry, and returns its key
 * @returns {HTMLElement | null} the element that shows the entry, if it is pending
 */
export function handOver(attachments, send) {
  if (!attachments.isBusy && !attachments.hasFailed) {
    send();
    return null;
  }
  const files = new Attachments().takeFrom(attachments);
  const key = send({ fileNames: files.files.map(file => file.name), keepsPlace: !files.hasClip });
  waitFor(key, files);
  catchUp();
  return document.querySelector(`[data-pending="${key}"]`);
}

/**
 * Removes an entry from the outbox, and gives its files to a draft.
 *
 * @param {Entry} entry
 * @param {Attachments} attachments
 */
export function takeBack(entry, attachments) {
  const files = awaited.get(entry.key);
  if (files) {
    attachments.takeFrom(files);
  } else {
    // The tab that waits for a conversion cancels it when the entry is gone.
    attachments.show({ ...entry, pictures: entry.pictures?.filter((/** @type {any} */ one) => !isConverting(one)) });
  }
  discard(entry);
}

/** @param {string} key @param {Attachments} files */
function waitFor(key, files) {
  awaited.set(key, files);
  files.onchange = () => {
    const entry = pendingEntry(key);
    if (!entry || awaited.get(key) !== files) {
      return;
    }
    const uploaded = { pictures: files.content.pictures, documents: files.content.documents };
    if (files.isBusy || files.hasFailed || entry.isHeld) {
      amend(entry, { ...uploaded, problem: files.files.find(file => file.problem)?.problem });
    } else {
      release(entry, uploaded);
    }
  };
  files.onchange();
}

/** Renews this tab's reservations, and takes over the conversions of tabs that are gone. */
function tick() {
  timer = 0;
  for (const entry of pending(keeper())) {
    if (awaited.has(entry.key)) {
      reserve(entry);
    } else if (me() && isUploaded(entry) && reserve(entry)) {
      waitFor(entry.key, new Attachments().show(entry));
    }
  }
  update();
}

/** Ends the uploads that no entry needs any more, and keeps the timer running while an entry is pending. */
function update() {
  const kept = pending(keeper());
  for (const [key, files] of awaited) {
    if (!kept.some(entry => entry.key === key) || !(me() || files.isUploading)) {
      awaited.delete(key);
      files.show({});
    }
  }
  if (!timer && kept.length) {
    timer = setTimeout(tick, TICK_MS);
  }
  changed(); // the progress of files has no other report
}

observe(() => [me(), pending(keeper())], update);
timer = setTimeout(tick);
