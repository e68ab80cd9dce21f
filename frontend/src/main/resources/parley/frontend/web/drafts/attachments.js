/** The pictures or clip, and the documents of a post that is being written. They are uploaded and described meanwhile. */
import { explain } from '../i18n/errors.js';
import { t } from '../i18n/translate.js';
import { community } from '../store/community.js';
import { h, say, setChildren } from '../widgets/dom.js';
import { AttachedFile, EXTENSIONS, isConverting, isDocument } from './attached-file.js';
import { isClip, isExpired } from './picture-upload.js';

/** @typedef {Record<string, any>} Uploaded a picture, clip or document as a draft stores it */

const PICTURES_MAX = 4;
const DOCUMENTS_MAX = 4;
const MEDIA_TYPES = 'image/*,video/*,audio/*,.m4a,.mp3,.wav,.aac,.amr,.flac';

/** Creates a hidden field for choosing files. @param {(files: File[]) => void} take @param {string} [accept] */
function fileInput(take, accept) {
  const onchange = () => {
    take([...input.files]);
    input.value = ''; // so that the same file can be chosen again
  };
  const input = h('input', { type: 'file', accept, multiple: true, hidden: true, onchange });
  return input;
}

export class Attachments {
  /** @type {AttachedFile[]} */
  files = [];
  #reminder = h('p', { class: 'reminder' });
  #sensitive = h('input', { type: 'checkbox', name: 'sensitive' });
  #sensitiveLabel = h('span');
  #mediaList = h('ul', { 'aria-label': t('Media') });
  #mediaInput = fileInput(files => this.add(files));
  #mediaPart = h(
    'div',
    { class: 'attachments' },
    this.#mediaList,
    this.#reminder,
    h('label', { class: 'choice' }, this.#sensitive, this.#sensitiveLabel),
    this.#mediaInput,
  );
  #documentList = h('ul', { class: 'documents', 'aria-label': t('Documents') });
  documentInput = fileInput(files => this.addDocuments(this.#takeClips(files)), EXTENSIONS.join());
  #advice = h('small', {}, t('Documents are shared as they are, including any author names and comments in them.'));
  #documentPart = h('div', { class: 'document-uploads' }, this.#documentList, this.#advice, this.documentInput);
  /** Says why a file was not added. A dialog would cover a passing message. */
  refusal = h('p', { class: 'problem', role: 'alert' });
  element = h('div', { class: 'attached' }, this.#mediaPart, this.#documentPart, this.refusal);

  /** False in an edit, which cannot change a post's documents. */
  takesDocuments = true;

  /** True while an edit waits for the files. The page does not store it. */
  isAwaited = false;

  #warn = (/** @type {Event} */ event) => (this.isUploading || this.isAwaited) && event.preventDefault();

  /** Called after each change. */
  onchange = () => {};

  get #media() {
    return this.files.filter(file => file.kind !== 'document');
  }

  get #documents() {
    return this.files.filter(file => file.kind === 'document');
  }

  get count() {
    return this.files.length;
  }

  get isBusy() {
    return this.isUploading || this.files.some(file => isConverting(file.uploaded));
  }

  get isUploading() {
    return this.files.some(file => !file.uploaded && !file.problem);
  }

  get hasFailed() {
    return this.files.some(file => file.problem);
  }

  get hasClip() {
    return this.files.some(file => file.kind === 'clip');
  }

  /** Returns the uploaded files, as a post needs them. A draft also keeps a clip that is not ready. */
  get content() {
    const pictures = this.#media
      .filter(file => file.uploaded)
      .map(({ uploaded, description, name }) => ({ ...uploaded, description: description.value, fileName: name }));
    const documents = this.#documents.flatMap(file => file.uploaded ?? []);
    const sensitive = this.#media.length > 0 && this.#sensitive.checked;
    return { pictures, sensitive, documents: documents.length ? documents : undefined };
  }

  /**
   * Replaces the files by those of a draft or post.
   *
   * @param {{pictures?: Uploaded[], sensitive?: boolean, documents?: Uploaded[]}} content
   * @param {unknown} [reason] with {@link NEEDED_ELSEWHERE}, the conversion of the present clip continues
   */
  show({ pictures = [], sensitive, documents = [] }, reason) {
    for (const file of this.files) {
      file.controller.abort(reason);
    }
    this.files = [
      ...pictures
        .filter(picture => !isExpired(picture))
        .map(({ description, fileName: name, ...picture }) =>
          new AttachedFile(this, picture.clip ? 'clip' : 'picture', { name, description }).restore(picture),
        ),
      ...documents.map(uploaded => new AttachedFile(this, 'document', uploaded).restore(uploaded)),
    ];
    this.#sensitive.checked = Boolean(sensitive);
    this.refusal.replaceChildren();
    this.#draw();
    return this;
  }

  /** Replaces all files by those of `other`, which becomes empty. Their uploads continue. @param {Attachments} other */
  takeFrom(other) {
    this.show({ sensitive: other.content.sensitive });
    this.files = other.files.splice(0).map(file => Object.assign(file, { owner: this }));
    other.#draw();
    this.#draw();
    return this;
  }

  /** Lets the reader choose pictures or a clip. */
  choose() {
    this.#mediaInput.accept = community.clipLimits ? MEDIA_TYPES : 'image/*';
    this.#mediaInput.click();
  }

  /** Adds files that the reader has chosen, dropped or pasted. @param {Iterable<File>} chosen */
  add(chosen) {
    const all = this.#takeClips([...chosen]);
    if (this.takesDocuments) {
      this.addDocuments(all.filter(isDocument));
    } else if (all.some(isDocument)) {
      say(t('An edit can’t add documents. Add them to a reply instead.'));
    }
    const pictures = all.filter(file => !isDocument(file));
    const room = this.hasClip ? 0 : PICTURES_MAX - this.#media.length;
    if (pictures.length && this.hasClip) {
      this.refusal.textContent = explain('CLIP_MISPLACED', {});
    } else if (pictures.length > room) {
      const count = PICTURES_MAX;
      say(
        t('{count, plural, one {A post can have up to # picture.} other {A post can have up to # pictures.}}', {
          count,
        }),
      );
    }
    this.#upload('picture', pictures.slice(0, room));
  }

  /** @param {File[]} files */
  addDocuments(files) {
    const room = DOCUMENTS_MAX - this.#documents.length;
    if (files.length > room) {
      say(t('You can add up to {limit} documents.', { limit: DOCUMENTS_MAX }));
    }
    this.#upload('document', files.slice(0, room));
  }

  /** Adds the video or sound file among some files, or says why not. It replaces a failed one. Returns the others. @param {File[]} files */
  #takeClips(files) {
    const clips = files.filter(isClip);
    const { clipLimits } = community;
    if (clips.length && this.hasClip && this.#media[0].problem) {
      this.remove(this.#media[0]);
    }
    const room = clipLimits && !this.#media.length ? 1 : 0;
    this.#upload('clip', clips.slice(0, room));
    this.refusal.textContent = clips.length > room ? explain(clipLimits ? 'CLIP_MISPLACED' : 'CLIPS_DISABLED', {}) : '';
    return files.filter(file => !isClip(file));
  }

  /** @param {AttachedFile['kind']} kind @param {File[]} files */
  #upload(kind, files) {
    for (const file of files) {
      const attached = new AttachedFile(this, kind, { name: file.name, sizeBytes: file.size });
      this.files.push(attached);
      attached.upload(file);
    }
  }

  /** @param {AttachedFile} file */
  remove(file) {
    file.controller.abort();
    const next = file.element.nextElementSibling ?? file.element.previousElementSibling;
    this.files = this.files.filter(other => other !== file);
    this.changed();
    (next?.querySelector('textarea:not([hidden]), .quiet') ?? this.element.closest('form')?.elements.text)?.focus();
  }

  changed() {
    this.#draw();
    this.onchange();
  }

  #draw() {
    const elementOf = (/** @type {AttachedFile} */ file) => file.element;
    setChildren(this.#mediaList, this.#media.map(elementOf));
    setChildren(this.#documentList, this.#documents.map(elementOf));
    const count = this.files.filter(
      file => file.kind === 'picture' && !file.problem && !file.description.value.trim(),
    ).length;
    this.#reminder.textContent = count
      ? t('{count, plural, one {# picture without a description} other {# pictures without a description}}', { count })
      : '';
    this.#sensitiveLabel.textContent = this.hasClip
      ? t('Hide it until people ask for it')
      : t('Hide the pictures until people ask for them');
    this.#mediaPart.hidden = !this.#media.length;
    // A permanent listener would keep the page out of Firefox's cache for the Back button.
    (this.isBusy ? addEventListener : removeEventListener)('beforeunload', this.#warn);
  }
}
