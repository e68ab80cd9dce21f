/** Keeps the unsaved changes of the reader's profile in the browser, until they are saved or the reader signs out. */

import { recall } from '../../base/storage.js';
import { isExpired } from '../../drafts/picture-upload.js';
import { privateKey, rememberOwn } from '../../drafts/private.js';

/** @typedef {import('./details.js').Picture & {id: string, time: number}} Upload */

/**
 * Only changes are kept, so that whatever another device has changed meanwhile stays.
 *
 * @typedef {object} Draft
 * @property {Record<string, string>} texts by the name of the input
 * @property {{picture?: Upload | null, header?: Upload | null}} pictures null removes the saved picture
 */

/** Returns the store for the reader who is signed in now. */
export function draftStore() {
  const key = privateKey('profile');
  return {
    /** Returns the draft, without uploads that hosts no longer keep. @returns {Draft} */
    read() {
      const { texts = {}, pictures = {} } = recall(key) ?? {};
      const usable = Object.entries(pictures).filter(([, upload]) => !(upload && isExpired(upload)));
      return { texts, pictures: Object.fromEntries(usable) };
    },
    /** @param {Draft} draft */
    write: draft => rememberOwn(key, isEmpty(draft) ? null : draft),
    /** Returns whether the browser has this draft. Another tab may have replaced it. @param {Draft} draft */
    has: draft => JSON.stringify(recall(key)) === JSON.stringify(draft),
  };
}

/** @param {Draft} draft */
export const isEmpty = ({ texts, pictures }) => Object.keys({ ...texts, ...pictures }).length === 0;
