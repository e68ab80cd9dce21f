/** The documents of a post or direct message that is being written. They upload in the meantime. */
import { locale, rich, t } from '../i18n/translate.js';
import { path, query } from '../transport/call.js';
import { me, token } from '../transport/session.js';
import { documentLabel, formatSize } from '../widgets/documents.js';
import { h, icon, say } from '../widgets/dom.js';
import { FILE_BYTES_MAX, isExpired, uploadWhenPossible } from './picture-upload.js';

/** @typedef {import('../widgets/documents.js').FileInfo} FileInfo */
/** @typedef {FileInfo & {id: string, time: number}} Uploaded */
/**
 * @typedef {object} FileState
 * @property {string} name empty if it is unknown
 * @property {number} part how much is uploaded, from 0 to 1
 * @property {string} [stage] describes a clip's conversion
 * @property {string} [problem]
 * @property {() => void} [retry] present if another attempt may succeed
 */
/**
 * @typedef {object} Item
 * @property {DocumentUploads} owner changes with `takeFrom`
 * @property {string} name
 * @property {() => void} [retry]
 * @property {HTMLProgressElement} progress
 * @property {HTMLElement} problem
 * @property {HTMLElement} remove
 * @property {AbortController} controller
 * @property {Uploaded} [uploaded]
 */

const DOCUMENTS_MAX = 4;
const EXTENSIONS = ['.pdf', '.docx', '.xlsx', '.pptx', '.odt', '.ods', '.odp', '.ics'];
const UNSUPPORTED = ['.doc', '.xls', '.ppt', '.pps', '.ppsx', '.pages', '.numbers', '.key', '.rtf', '.txt', '.csv'];

/** Hosts trim the name in the same way. @param {File} file @param {string[]} extensions */
function hasExtension(file, extensions) {
  const name = file.name.replace(/[\s\p{Cf}]+$/u, '').toLowerCase();
  return extensions.some(extension => name.endsWith(extension));
}

/** Includes unsupported documents, so that they get the advice for documents and not for pictures. @param {File} file */
export const isDocument = file => hasExtension(file, [...EXTENSIONS, ...UNSUPPORTED]);

/** Returns why a host would refuse a file, as far as that is known without an upload. @param {File} file */
function problemOf(file) {
  if (!token()) {
    return t('Only accounts with a password can add documents.');
  }
  if (!hasExtension(file, EXTENSIONS)) {
    const extensions = new Intl.ListFormat(locale, { type: 'disjunction' }).format(EXTENSIONS);
    return t('Export this file as a PDF, or choose a file whose name ends in {extensions}.', { extensions });
  }
  return file.size > FILE_BYTES_MAX
    ? t('This file is too large. The limit is {size}.', { size: formatSize(FILE_BYTES_MAX) })
    : '';
}

export class DocumentUploads {
  /** @type {Item[]} */
  #items = [];
  #onchange;
  #screen;
  #list = h('ul', { class: 'documents', 'aria-label': t('Documents') });
  #files = h('input', {
    type: 'file',
    accept: EXTENSIONS.join(),
    multiple: true,
    hidden: true,
    onchange: () => {
      this.add(this.#screen([...this.#files.files]));
      this.#files.value = ''; // so that the same file can be chosen again
    },
  });

  element = h(
    'div',
    { class: 'document-uploads' },
    this.#list,
    h('small', {}, t('Documents are shared as they are, including any author names and comments in them.')),
    this.#files,
  );

  /**
   * @param {() => void} onchange
   * @param {(files: File[]) => File[]} screen returns those of the chosen files that may be added
   */
  constructor(onchange, screen) {
    this.#onchange = onchange;
    this.#screen = screen;
  }

  get count() {
    return this.#items.length;
  }

  get isBusy() {
    return this.#items.some(item => !item.progress.hidden);
  }

  get hasFailed() {
    return this.#items.some(item => item.problem.hasChildNodes());
  }

  /** @returns {Uploaded[] | undefined} undefined if there are none */
  get documents() {
    const documents = this.#items.flatMap(item => item.uploaded ?? []);
    return documents.length ? documents : undefined;
  }

  set documents(documents) {
    for (const item of this.#items.splice(0)) {
      item.controller.abort();
    }
    this.#list.replaceChildren();
    for (const uploaded of documents ?? []) {
      const item = Object.assign(this.#append(uploaded), { uploaded });
      if (isExpired(uploaded)) {
        item.problem.append(t('This upload has expired. Remove the document, and add it again.'));
      }
    }
  }

  /** @returns {FileState[]} */
  get states() {
    return this.#items.map(({ name, uploaded, progress, problem, retry }) => ({
      name,
      part: uploaded ? 1 : Number(progress.getAttribute('value')),
      problem: problem.firstChild?.textContent ?? undefined,
      retry,
    }));
  }

  /** Replaces the documents by those of `other`, whose uploads continue. @param {DocumentUploads} other */
  takeFrom(other) {
    this.documents = [];
    this.#items = other.#items.splice(0).map(item => Object.assign(item, { owner: this }));
    this.#list.append(...other.#list.children);
  }

  choose() {
    this.#files.click();
  }

  /** @param {File[]} files */
  add(files) {
    const room = DOCUMENTS_MAX - this.count;
    if (files.length > room) {
      say(t('You can add up to {limit} documents.', { limit: DOCUMENTS_MAX }));
    }
    for (const file of files.slice(0, room)) {
      this.#upload(this.#append({ name: file.name, sizeBytes: file.size }), file);
    }
  }

  /**
   * @param {Item} item
   * @param {File} file
   */
  async #upload(item, file) {
    item.retry = undefined;
    item.problem.textContent = problemOf(file);
    if (!item.problem.textContent) {
      item.progress.removeAttribute('value');
      item.progress.hidden = false;
      item.owner.#onchange();
      const address = path`/v1/users/${me()}/documents` + query({ name: file.name });
      const progress = (/** @type {number} */ part) => item.progress.setAttribute('value', `${part}`);
      const body = file.slice(0, file.size, 'application/octet-stream'); // the device may not know the type
      await uploadWhenPossible(address, body, { progress, signal: item.controller.signal }).then(
        uploaded => {
          item.uploaded = { ...uploaded, time: Date.now() };
          say(rich('{name} was uploaded.', { name: file.name }), true);
        },
        error => this.#showFailure(item, file, error),
      );
      item.progress.hidden = true;
    }
    item.owner.#onchange();
  }

  /**
   * @param {Item} item
   * @param {File} file
   * @param {Error & {status?: number, reason?: string}} error
   */
  #showFailure(item, file, { status, reason, message }) {
    if (reason === 'DOCUMENT_TYPE') {
      item.problem.append(t('The content of this file doesn’t match its name. Save it as a PDF, and add that.'));
      return;
    }
    item.problem.append(message);
    if (status !== 400 && status !== 403 && status !== 413) {
      item.retry = () => this.#upload(item, file);
      const onclick = () => {
        item.remove.focus();
        item.retry?.();
      };
      item.problem.append(' ', h('button', { type: 'button', class: 'link', onclick }, t('Try again')));
    }
  }

  /**
   * @param {FileInfo} info
   * @returns {Item}
   */
  #append(info) {
    const onclick = () => {
      item.controller.abort();
      item.owner.#items.splice(item.owner.#items.indexOf(item), 1);
      const neighbour = row.nextElementSibling ?? row.previousElementSibling;
      (neighbour?.lastChild ?? row.closest('form').elements.text).focus();
      row.remove();
      item.owner.#onchange();
    };
    const label = t('Remove {name}', { name: info.name });
    const item = {
      owner: this,
      name: info.name,
      progress: h('progress', { 'aria-label': t('Upload of {name}', { name: info.name }), hidden: true }),
      problem: h('span', { class: 'problem', role: 'alert' }),
      remove: h(
        'button',
        { type: 'button', class: 'quiet', 'aria-label': label, title: label, onclick },
        icon('close'),
      ),
      controller: new AbortController(),
    };
    const row = h('li', { class: 'document' }, documentLabel(info, item.problem), item.progress, item.remove);
    this.#items.push(item);
    this.#list.append(row);
    return item;
  }
}
