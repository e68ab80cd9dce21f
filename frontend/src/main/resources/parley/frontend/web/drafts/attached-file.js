/** One picture, clip or document of a post or message that is being written: its upload, and its row in the form. */
import { formatPercent } from '../base/text.js';
import { locale, rich, t } from '../i18n/translate.js';
import { path, query } from '../transport/call.js';
import { onDemand } from '../transport/modules.js';
import { me, token } from '../transport/session.js';
import { documentLabel, formatSize } from '../widgets/documents.js';
import { h, icon, say, setText } from '../widgets/dom.js';
import { image } from '../widgets/pictures.js';
import { FILE_BYTES_MAX, isExpired, readPicture, uploadPicture, uploadWhenPossible } from './picture-upload.js';

const importClipUpload = onDemand(() => import('./clip-upload.js'));

const DESCRIPTION_CHARS_MAX = 1_500;
export const EXTENSIONS = ['.pdf', '.docx', '.xlsx', '.pptx', '.odt', '.ods', '.odp', '.ics'];
const UNSUPPORTED = ['.doc', '.xls', '.ppt', '.pps', '.ppsx', '.pages', '.numbers', '.key', '.rtf', '.txt', '.csv'];

/** Hosts trim the name in the same way. @param {File} file @param {string[]} extensions */
function hasExtension(file, extensions) {
  const name = file.name.replace(/[\s\p{Cf}]+$/u, '').toLowerCase();
  return extensions.some(extension => name.endsWith(extension));
}

/** Includes unsupported documents, so that they get the advice for documents and not for pictures. @param {File} file */
export const isDocument = file => hasExtension(file, [...EXTENSIONS, ...UNSUPPORTED]);

/** Returns why a host would refuse a document, as far as that is known without an upload. @param {File} file */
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

/** @param {Record<string, any>} [picture] */
export const isConverting = picture => Boolean(picture?.clip && picture.clip.state !== 'READY');

export class AttachedFile {
  /** @type {any} what the host has returned, with the `time` of the upload */
  uploaded;
  /** @type {number | undefined} how much is uploaded, from 0 to 1 */
  part;
  /** Describes a clip's upload or conversion. */
  stage = '';
  problem = '';
  /** @type {(() => void) | undefined} present if another attempt may succeed */
  retry;
  controller = new AbortController();
  /** @type {any} a picture as {@link readPicture} returns it */
  #read;
  #percent = h('span');
  #progress = h('progress', { max: '1', hidden: true });
  #alert = h('p', { class: 'problem', role: 'alert' });
  #note = h('p', { class: 'reminder', role: 'status' });

  /**
   * @param {import('./attachments.js').Attachments} owner changes when the file leaves its form with a pending post
   * @param {'picture' | 'clip' | 'document'} kind
   * @param {{name?: string, sizeBytes?: any, description?: string}} info
   */
  constructor(owner, kind, { name = '', sizeBytes, description = '' }) {
    this.owner = owner;
    this.kind = kind;
    this.name = name;
    const isClip = kind === 'clip';
    this.description = h('textarea', {
      rows: '2',
      dir: 'auto',
      maxlength: DESCRIPTION_CHARS_MAX,
      'aria-label': isClip ? t('Description') : t('Picture description'),
      placeholder: isClip
        ? t('Describe it for people who can’t see or hear it')
        : t('Describe it for people who can’t see it'),
      oninput: () => this.owner.changed(),
    });
    this.description.value = description;
    this.#progress.setAttribute('aria-label', name ? t('Upload of {name}', { name }) : t('Upload'));
    const label = { picture: t('Remove picture'), clip: t('Remove'), document: t('Remove {name}', { name }) }[kind];
    const action = kind !== 'document' && 'remove-picture';
    const attributes = { type: 'button', class: 'quiet', 'data-action': action, 'aria-label': label, title: label };
    this.button = h('button', { ...attributes, onclick: () => this.owner.remove(this) }, icon('close'));
    if (kind === 'document') {
      this.#alert = h('span', { class: 'problem', role: 'alert' });
      this.element = h(
        'li',
        { class: kind },
        documentLabel({ name, sizeBytes }, this.#alert),
        this.#progress,
        this.button,
      );
    } else {
      const heading = h('p', { class: 'file-name' }, h('bdi', {}, name), this.#percent);
      const details = h('div', {}, heading, this.description, this.#progress, this.#note, this.#alert);
      this.element = h('li', {}, h('span', { class: 'preview' }, isClip && icon('play')), details, this.button);
    }
  }

  /** Takes the upload of a draft or post. A clip's conversion continues. @param {Record<string, any>} uploaded */
  restore(uploaded) {
    this.uploaded = uploaded;
    if (isExpired(uploaded)) {
      this.#setProblem(t('This upload has expired. Remove the document, and add it again.'));
    } else if (isConverting(uploaded)) {
      this.#run();
    } else if (this.kind !== 'document') {
      this.#showPreview();
    }
    return this;
  }

  /** @param {File} file */
  upload(file) {
    this.#setProblem(this.kind === 'document' ? problemOf(file) : '');
    if (!this.problem) {
      this.#run(file);
    }
    this.owner.changed();
  }

  /** @param {File} [file] absent for a clip that is uploaded already */
  async #run(file) {
    const transfer = { picture: this.#sendPicture, clip: this.#sendClip, document: this.#sendDocument }[this.kind];
    this.#drawProgress();
    this.#progress.hidden = false;
    try {
      await transfer.call(this, /** @type {File} */ (file), this.controller.signal);
    } catch (/** @type {any} */ error) {
      const isReadable = this.kind !== 'picture' || this.#read;
      const mayRetry = file && isReadable && ![400, 403, 413].includes(error.status);
      const mismatch = t('The content of this file doesn’t match its name. Save it as a PDF, and add that.');
      this.uploaded = undefined;
      this.description.hidden = !isReadable;
      this.#note.replaceChildren();
      this.#setProblem(
        error.reason === 'DOCUMENT_TYPE' ? mismatch : error.message,
        mayRetry ? () => this.upload(file) : undefined,
        error.isGone ? t('Try another host') : undefined,
      );
    }
    this.#drawProgress();
    this.#progress.hidden = true;
    if (!this.controller.signal.aborted) {
      this.owner.changed();
    }
  }

  /** @param {File} file @param {AbortSignal} signal */
  async #sendPicture(file, signal) {
    if (!this.#read) {
      this.#read = await readPicture(file);
      this.#showPreview(this.#read.preview);
    }
    const picture = await uploadPicture(this.#read, {
      progress: this.#drawProgress,
      signal,
      transfer: uploadWhenPossible,
    });
    this.uploaded = { ...picture, time: Date.now() };
    if (picture.animated || this.#read.isStill) {
      this.#showPreview(); // the browser's preview is the first picture of the animation. People see another one
    }
    this.#note.textContent = this.#read.isStill ? t('It won’t move: people see this picture of it.') : '';
    say(t('Picture uploaded'), true);
  }

  /** @param {File | undefined} file @param {AbortSignal} signal */
  async #sendClip(file, signal) {
    /** @param {string} stage @param {number} [part] */
    const report = (stage, part) => {
      this.stage = stage;
      this.#drawProgress(part);
      setText(this.#note, stage);
    };
    const { uploadClip, converted } = await importClipUpload();
    if (file) {
      this.uploaded = { ...(await uploadClip(file, { signal, report })), time: Date.now() };
      report(t('Preparing…'));
      this.owner.changed();
    }
    this.uploaded = { ...(await converted(this.uploaded, { signal, report })), time: this.uploaded.time };
    this.#showPreview();
    this.#note.replaceChildren();
    say(t('Ready to send'), true);
  }

  /** @param {File} file @param {AbortSignal} signal */
  async #sendDocument(file, signal) {
    const address = path`/v1/users/${me()}/documents` + query({ name: file.name });
    const body = file.slice(0, file.size, 'application/octet-stream'); // the device may not know the type
    this.uploaded = {
      ...(await uploadWhenPossible(address, body, { progress: this.#drawProgress, signal })),
      time: Date.now(),
    };
    say(rich('{name} was uploaded.', { name: file.name }), true);
  }

  #showPreview(preview = image(this.uploaded, { small: true, alt: '' })) {
    this.element.firstChild.replaceWith(preview);
  }

  /** @param {number} [part] */
  #drawProgress = part => {
    this.part = part;
    this.#percent.textContent = formatPercent(part);
    part === undefined ? this.#progress.removeAttribute('value') : this.#progress.setAttribute('value', part);
  };

  /** @param {string} problem @param {() => void} [retry] */
  #setProblem(problem, retry, label = t('Try again')) {
    Object.assign(this, { problem, retry });
    const onclick = () => {
      this.button.focus();
      retry?.();
    };
    const again = retry ? [' ', h('button', { type: 'button', class: 'link', onclick }, label)] : [];
    this.#alert.replaceChildren(...(problem ? [problem, ...again] : []));
  }
}
