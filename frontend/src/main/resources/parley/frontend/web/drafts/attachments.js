/** The pictures or clip, and the documents of a post that is being written. They are uploaded and described meanwhile. */
import { formatPercent } from '../base/text.js';
import { explain } from '../i18n/errors.js';
import { t } from '../i18n/translate.js';
import { community } from '../store/community.js';
import { onDemand } from '../transport/modules.js';
import { h, icon, say, setText } from '../widgets/dom.js';
import { image } from '../widgets/pictures.js';
import { DocumentUploads, isDocument } from './document-uploads.js';
import { isClip, isExpired, NEEDED_ELSEWHERE, readPicture, uploadPicture, uploadWhenPossible } from './picture-upload.js';

const importClipUpload = onDemand(() => import('./clip-upload.js'));

const PICTURES_MAX = 4;
const DESCRIPTION_CHARS_MAX = 1_500;

/** @param {{picture?: Record<string, any>}} item */
export const isConverting = ({ picture }) => picture?.clip && picture.clip.state !== 'READY';

export class Attachments {
  /** An item's callbacks use its `owner`, because {@link takeFrom} can move it. */
  #items = [];
  #reminder = h('p', { class: 'reminder' });
  #sensitive = h('input', { type: 'checkbox', name: 'sensitive' });
  #sensitiveLabel = h('span');
  #list = h('ul', { 'aria-label': t('Media') });
  #files = h('input', {
    type: 'file',
    multiple: true,
    hidden: true,
    onchange: () => {
      this.add(this.#files.files);
      this.#files.value = ''; // so that the same file can be chosen again
    },
  });
  #picturePart = h(
    'div',
    { class: 'attachments' },
    this.#list,
    this.#reminder,
    h('label', { class: 'choice' }, this.#sensitive, this.#sensitiveLabel),
    this.#files,
  );
  documentUploads = new DocumentUploads(
    () => this.#changed(),
    files => this.#takeClips(files),
  );
  /** Says why a file was not added. A dialog would cover a passing message. */
  refusal = h('p', { class: 'problem', role: 'alert' });
  element = h('div', { class: 'attached' }, this.#picturePart, this.documentUploads.element, this.refusal);

  /** False in an edit, which cannot change a post's documents. */
  takesDocuments = true;

  /** True while an edit waits for the files. The page does not store it. */
  isAwaited = false;

  #warn = event => (this.isUploading || this.isAwaited) && event.preventDefault();

  /** Called after each change. */
  onchange = () => {};

  get count() {
    return this.#items.length + this.documentUploads.count;
  }

  get isBusy() {
    return this.isUploading || this.isConverting;
  }

  get isUploading() {
    return this.#items.some(item => !item.picture && !item.problem) || this.documentUploads.isBusy;
  }

  get isConverting() {
    return this.#items.some(isConverting);
  }

  get hasFailed() {
    return this.#items.some(item => item.problem) || this.documentUploads.hasFailed;
  }

  /** @returns {import('./document-uploads.js').FileState[]} */
  get states() {
    const own = this.#items.map(({ fileName = '', picture, part = 0, stage, problem, retry }) => ({
      name: fileName,
      part: picture ? 1 : part,
      stage: isConverting({ picture }) ? stage : undefined,
      problem,
      retry,
    }));
    return [...own, ...this.documentUploads.states];
  }

  /** Replaces all files by those of `other`, which becomes empty. Their uploads continue. @param {Attachments} other */
  takeFrom(other) {
    this.pictures = [];
    this.sensitive = other.sensitive;
    this.#items = other.#items.splice(0);
    for (const item of this.#items) {
      item.owner = this;
      this.#list.append(item.element);
    }
    this.documentUploads.takeFrom(other.documentUploads);
    other.#draw();
    this.#draw();
  }

  get documents() {
    return this.documentUploads.documents;
  }

  set documents(documents) {
    this.documentUploads.documents = documents;
  }

  /** Whether readers see the pictures only when they ask for them. */
  get sensitive() {
    return this.#items.length > 0 && this.#sensitive.checked;
  }

  set sensitive(sensitive) {
    this.#sensitive.checked = Boolean(sensitive);
  }

  /** The uploaded pictures, in the form that a post needs. A draft also keeps a clip that is not ready. */
  get pictures() {
    return this.#items
      .filter(item => item.picture)
      .map(({ picture, description, fileName }) => ({ ...picture, description, fileName }));
  }

  /** Replaces the pictures by those of a draft or post. */
  set pictures(pictures = []) {
    this.#items.forEach(item => item.upload?.abort());
    this.#items = [];
    this.#list.replaceChildren();
    this.refusal.replaceChildren();
    for (const { description = '', fileName, ...picture } of pictures) {
      const item = { picture, description, fileName, isClip: Boolean(picture.clip) };
      if (!isExpired(picture)) {
        this.#show(item, !isConverting(item) && image(picture, { small: true, alt: '' }));
        if (isConverting(item)) {
          this.#uploadClip(item);
        }
      }
    }
    this.#draw();
  }

  /** Stops waiting for conversions, but lets them continue, because another tab has their draft. */
  leaveToOtherTab() {
    this.#items.forEach(item => item.upload?.abort(NEEDED_ELSEWHERE));
  }

  /** Lets the reader choose files. */
  choose() {
    this.#files.accept = community.clipLimits ? 'image/*,video/*,audio/*,.m4a,.mp3,.wav,.aac,.amr,.flac' : 'image/*';
    this.#files.click();
  }

  /** Adds files that the reader has chosen, dropped or pasted. */
  add([...chosen]) {
    const all = this.#takeClips(chosen);
    if (this.takesDocuments) {
      this.documentUploads.add(all.filter(isDocument));
    } else if (all.some(isDocument)) {
      say(t('An edit can’t add documents. Add them to a reply instead.'));
    }
    const files = all.filter(file => !isDocument(file));
    const room = this.hasClip ? 0 : PICTURES_MAX - this.#items.length;
    if (files.length && this.hasClip) {
      this.refusal.textContent = explain('CLIP_MISPLACED', {});
    } else if (files.length > room) {
      say(
        t('{count, plural, one {A post can have up to # picture.} other {A post can have up to # pictures.}}', {
          count: PICTURES_MAX,
        }),
      );
    }
    for (const file of files.slice(0, room)) {
      const item = { description: '', fileName: file.name };
      this.#show(item);
      this.#upload(item, file);
    }
    this.#changed();
  }

  get hasClip() {
    return this.#items.some(item => item.isClip);
  }

  /** Adds the video or sound file among some files, or says why not. It replaces a failed one. Returns the others. */
  #takeClips(files) {
    const clips = files.filter(isClip);
    const { clipLimits } = community;
    if (clips.length && this.hasClip && this.#items[0].problem) {
      this.#remove(this.#items[0]);
    }
    const fits = clipLimits && clips.length > 0 && !this.#items.length;
    if (fits) {
      const item = { description: '', fileName: clips[0].name, isClip: true };
      this.#show(item);
      this.#uploadClip(item, clips[0]);
    }
    const isRefused = clips.length > (fits ? 1 : 0);
    this.refusal.textContent = isRefused ? explain(clipLimits ? 'CLIP_MISPLACED' : 'CLIPS_DISABLED', {}) : '';
    return files.filter(file => !isClip(file));
  }

  /** Uploads a clip, and waits for its conversion. Without a file, it continues with the clip of a draft. */
  async #uploadClip(item, file) {
    item.upload = new AbortController();
    const { signal } = item.upload;
    const report = (status, part) => {
      item.stage = status;
      this.#drawProgress(item, part);
      setText(item.note, status);
    };
    this.#begin(item);
    if (file) {
      item.owner.#changed();
    }
    try {
      const { uploadClip, converted } = await importClipUpload();
      if (file) {
        item.picture = { ...(await uploadClip(file, { signal, report })), time: Date.now() };
        report(t('Preparing…'));
        item.owner.#changed();
      }
      item.picture = { ...(await converted(item.picture, { signal, report })), time: item.picture.time };
      item.element.querySelector('.preview').replaceWith(image(item.picture, { small: true, alt: '' }));
      say(t('Ready to send'), true);
    } catch (error) {
      item.picture = undefined;
      this.#fail(item, error, file && (() => this.#uploadClip(item, file)));
    }
    if (!signal.aborted) {
      item.note.replaceChildren();
      this.#end(item);
    }
  }

  #begin(item) {
    item.problem = '';
    item.retry = undefined;
    item.status.replaceChildren();
    this.#drawProgress(item);
    item.progress.hidden = false;
  }

  /** @param {object} item @param {number} [part] how much is uploaded, from 0 to 1 */
  #drawProgress(item, part) {
    item.part = part;
    item.percent.textContent = formatPercent(part);
    part === undefined ? item.progress.removeAttribute('value') : (item.progress.value = part);
  }

  #end(item) {
    this.#drawProgress(item);
    item.progress.hidden = true;
    item.owner.#changed();
  }

  #fail(item, error, retry) {
    item.problem = error.message;
    item.status.append(item.problem, ' ');
    if (retry && ![400, 403, 413].includes(error.status)) {
      item.retry = retry;
      const again = error.isGone ? t('Try another host') : t('Try again');
      item.status.append(h('button', { type: 'button', class: 'link', onclick: retry }, again));
    }
  }

  async #upload(item, file) {
    item.upload = new AbortController();
    this.#begin(item);
    item.owner.#changed();
    try {
      if (!item.read) {
        item.read = await readPicture(file);
        item.element.querySelector('.preview').replaceWith(item.read.preview);
      }
      const progress = part => this.#drawProgress(item, part);
      item.picture = await uploadPicture(item.read, { progress, signal: item.upload.signal, transfer: uploadWhenPossible });
      item.picture.time = Date.now();
      if (item.picture.animated || item.read.isStill) {
        // The browser's preview is the first picture of the animation. People see another one.
        item.element.querySelector('canvas')?.replaceWith(image(item.picture, { small: true, alt: '' }));
      }
      item.note.textContent = item.read.isStill ? t('It won’t move: people see this picture of it.') : '';
      say(t('Picture uploaded'), true);
    } catch (error) {
      item.element.querySelector('textarea').hidden = !item.read;
      this.#fail(item, error, item.read && (() => this.#upload(item, file)));
    }
    this.#end(item);
  }

  #remove(item) {
    item.upload?.abort();
    const next = item.element.nextElementSibling ?? item.element.previousElementSibling;
    this.#items.splice(this.#items.indexOf(item), 1);
    item.element.remove();
    this.#changed();
    next?.querySelector('textarea:not([hidden]), button').focus();
  }

  #show(item, preview) {
    this.#items.push(item);
    item.owner = this;
    item.percent = h('span');
    item.progress = h('progress', { 'aria-label': t('Upload'), max: '1', hidden: true });
    item.status = h('p', { class: 'problem', role: 'alert' });
    item.note = h('p', { class: 'reminder', role: 'status' });
    const description = h('textarea', {
      rows: '2',
      dir: 'auto',
      maxlength: DESCRIPTION_CHARS_MAX,
      'aria-label': item.isClip ? t('Description') : t('Picture description'),
      placeholder: item.isClip
        ? t('Describe it for people who can’t see or hear it')
        : t('Describe it for people who can’t see it'),
      oninput: () => {
        item.description = description.value;
        item.owner.#changed();
      },
    });
    description.value = item.description;
    const label = h('p', { class: 'file-name' }, h('bdi', {}, item.fileName), item.percent);
    item.element = h(
      'li',
      {},
      preview || h('span', { class: 'preview' }, item.isClip && icon('play')),
      h('div', {}, label, description, item.progress, item.note, item.status),
      h(
        'button',
        {
          type: 'button',
          class: 'quiet',
          'data-action': 'remove-picture',
          'aria-label': item.isClip ? t('Remove') : t('Remove picture'),
          title: t('Remove'),
          onclick: () => item.owner.#remove(item),
        },
        icon('close'),
      ),
    );
    this.#list.append(item.element);
  }

  #changed() {
    this.#draw();
    this.onchange();
  }

  #draw() {
    const silent = this.#items.filter(item => !item.isClip && !item.problem && !item.description.trim()).length;
    this.#reminder.textContent = silent
      ? t('{count, plural, one {# picture without a description} other {# pictures without a description}}', {
          count: silent,
        })
      : '';
    this.#sensitiveLabel.textContent = this.hasClip
      ? t('Hide it until people ask for it')
      : t('Hide the pictures until people ask for them');
    this.#picturePart.hidden = !this.#items.length;
    // A permanent listener would keep the page out of Firefox's cache for the Back button.
    (this.isBusy ? addEventListener : removeEventListener)('beforeunload', this.#warn);
  }
}
