/** The pictures and documents of a post that is being written. They are uploaded and described meanwhile. */
import { DocumentUploads, isDocument } from './document/uploads.js';
import { h, icon, say } from './dom.js';
import { t } from './i18n/translate.js';
import { image } from './pictures.js';
import { isExpired, isVideo, readPicture, uploadPicture } from './upload.js';

const PICTURES_MAX = 4;
const DESCRIPTION_CHARS_MAX = 1_500;

export class Attachments {
  #items = [];
  #reminder = h('p', { class: 'reminder' });
  #sensitive = h('input', { type: 'checkbox', name: 'sensitive' });
  #list = h('ul', { 'aria-label': t('Pictures') });
  #files = h('input', {
    type: 'file',
    accept: 'image/*',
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
    h('label', { class: 'choice' }, this.#sensitive, t('Hide the pictures until people ask for them')),
    this.#files,
  );
  documentUploads = new DocumentUploads(
    () => this.onchange(),
    files => this.#withoutVideos(files),
  );
  /** Says why a file was not added. A dialog would cover a passing message. */
  refusal = h('p', { class: 'problem', role: 'alert' });
  element = h('div', { class: 'attached' }, this.#picturePart, this.documentUploads.element, this.refusal);

  /** False in an edit, which cannot change a post's documents. */
  takesDocuments = true;

  /** Called after each change. */
  onchange = () => {};

  get count() {
    return this.#items.length + this.documentUploads.count;
  }

  get isBusy() {
    return this.#items.some(item => !item.picture && !item.problem) || this.documentUploads.isBusy;
  }

  get hasFailed() {
    return this.#items.some(item => item.problem) || this.documentUploads.hasFailed;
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

  /** The uploaded pictures, in the form that a post needs. */
  get pictures() {
    return this.#items.filter(item => item.picture).map(({ picture, description }) => ({ ...picture, description }));
  }

  /** Replaces the pictures by those of a draft or post. */
  set pictures(pictures = []) {
    this.#items.forEach(item => item.upload?.abort());
    this.#items = [];
    this.#list.replaceChildren();
    this.refusal.replaceChildren();
    for (const { description = '', ...picture } of pictures) {
      if (!isExpired(picture)) {
        this.#show({ picture, description }, image(picture, { small: true, alt: '' }));
      }
    }
    this.#draw();
  }

  /** Lets the reader choose files. */
  choose() {
    this.#files.click();
  }

  /** Adds files that the reader has chosen, dropped or pasted. */
  add([...chosen]) {
    const all = this.#withoutVideos(chosen);
    if (this.takesDocuments) {
      this.documentUploads.add(all.filter(isDocument));
    } else if (all.some(isDocument)) {
      say(t('An edit can’t add documents. Add them to a reply instead.'));
    }
    const files = all.filter(file => !isDocument(file));
    const room = PICTURES_MAX - this.#items.length;
    if (files.length > room) {
      say(
        t('{count, plural, one {A post can have up to # picture.} other {A post can have up to # pictures.}}', {
          count: PICTURES_MAX,
        }),
      );
    }
    for (const file of files.slice(0, room)) {
      const item = { description: '' };
      this.#show(item, h('span', { class: 'preview' }));
      this.#upload(item, file);
    }
    this.#changed();
  }

  #withoutVideos(files) {
    this.refusal.textContent = files.some(isVideo) ? t('Videos aren’t supported. You can share a link instead.') : '';
    return files.filter(file => !isVideo(file));
  }

  async #upload(item, file) {
    item.problem = '';
    item.status.replaceChildren();
    item.progress.removeAttribute('value');
    item.progress.hidden = false;
    this.#changed();
    try {
      if (!item.read) {
        item.read = await readPicture(file);
        item.element.querySelector('.preview').replaceWith(item.read.preview);
      }
      item.upload = new AbortController();
      const progress = part => (item.progress.value = part);
      item.picture = await uploadPicture(item.read, { progress, signal: item.upload.signal });
      item.picture.time = Date.now();
      if (item.picture.animated || item.read.isStill) {
        // The browser's preview is the first picture of the animation. People see another one.
        item.element.querySelector('canvas')?.replaceWith(image(item.picture, { small: true, alt: '' }));
      }
      item.note.textContent = item.read.isStill ? t('It won’t move: people see this picture of it.') : '';
      say(t('Picture uploaded'), true);
    } catch (error) {
      item.problem = error.message;
      item.status.append(item.problem, ' ');
      if (item.read && ![400, 403].includes(error.status)) {
        const again = error.isGone ? t('Try another host') : t('Try again');
        item.status.append(
          h('button', { type: 'button', class: 'link', onclick: () => this.#upload(item, file) }, again),
        );
      }
    }
    item.progress.hidden = true;
    this.#changed();
  }

  #remove(item) {
    item.upload?.abort();
    const next = item.element.nextElementSibling ?? item.element.previousElementSibling;
    this.#items.splice(this.#items.indexOf(item), 1);
    item.element.remove();
    this.#changed();
    next?.querySelector('textarea').focus();
  }

  #show(item, preview) {
    this.#items.push(item);
    item.progress = h('progress', { 'aria-label': t('Upload'), max: '1', hidden: true });
    item.status = h('p', { class: 'problem', role: 'alert' });
    item.note = h('p', { class: 'reminder', role: 'status' });
    const description = h('textarea', {
      rows: '2',
      dir: 'auto',
      maxlength: DESCRIPTION_CHARS_MAX,
      'aria-label': t('Picture description'),
      placeholder: t('Describe it for people who can’t see it'),
      oninput: () => {
        item.description = description.value;
        this.#changed();
      },
    });
    description.value = item.description;
    item.element = h(
      'li',
      {},
      preview,
      h('div', {}, description, item.progress, item.note, item.status),
      h(
        'button',
        {
          type: 'button',
          class: 'quiet',
          'data-action': 'remove-picture',
          'aria-label': t('Remove picture'),
          title: t('Remove'),
          onclick: () => this.#remove(item),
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
    const silent = this.#items.filter(item => !item.description.trim()).length;
    this.#reminder.textContent = silent
      ? t('{count, plural, one {# picture without a description} other {# pictures without a description}}', {
          count: silent,
        })
      : '';
    this.#picturePart.hidden = !this.#items.length;
  }
}
