/**
 * The draft that this tab shows for one place, such as a group, a reply or a conversation. Tabs never destroy each
 * other's texts:
 *
 * - The place's slot has the draft that was changed last. Earlier releases know only the slot. A draft that is pushed out
 *   of it becomes a spare, which a form shows when the slot is empty.
 * - A tab that changes a draft which it has only loaded makes a copy with a new id. The copy replaces the original.
 * - A tab stores a draft that it has written again if it disappears without being sent. For a reload, it has a copy in
 *   its session storage.
 */
import { hear } from '../base/events.js';
import { keys, onElsewhere, recall } from '../base/storage.js';
import { Attachments } from './attachments.js';
import { PRIVATE, privateKey, rememberOwn } from './private.js';

/** @typedef {Record<string, any>} Content a draft's fields. Those of earlier releases have no `id` and `revision` */
/** @typedef {{name: string, read: () => Content, write: (content: Content) => void}} Slot */

const FIELDS =
  'text warning pictures sensitive documents poll quoteOf announce group followersOf replyPolicy quotePolicy';
const SPARES_MAX = 100;
const SENT_MAX = 100;
const ORIGINALS_MAX = 5;
/** A text is a later version of an original if it has this share of the original's words. */
const KEPT_WORDS_MIN = 0.75;

/** @param {Content} written @returns {Content} its fields that a draft keeps, without empty ones */
function contentOf(written) {
  const isSet = (/** @type {string} */ name) => written[name] && written[name].length !== 0;
  const names = FIELDS.split(' ').filter(name => isSet(name) || (name === 'text' && written.text === ''));
  return pick(written, names);
}

/** @param {Content} object @param {string[]} names */
const pick = (object, names) => Object.fromEntries(names.map(name => [name, object[name]]));

/** Returns whether a draft has at most an audience and options. @param {Content} content */
export const isEmpty = ({ text, warning, pictures, documents, poll, quoteOf }) =>
  !(text || warning || pictures?.length || documents?.length || poll || quoteOf);

/** Returns what belongs to the pictures and documents of a draft or post. @param {Content} content */
export const filesIn = ({ pictures, sensitive, documents }) => ({ pictures, sensitive, documents });

/** @param {Content} a @param {Content} b */
const hasSameContent = (a, b) => JSON.stringify(contentOf(a)) === JSON.stringify(contentOf(b));

/** @param {Content} a @param {Content} b */
const isSameDraft = (a, b) => a.id === b.id && Boolean(a.id || hasSameContent(a, b));

/** Returns whether `a` is `b` or an earlier revision of it. @param {Content} a @param {Content} b */
const isUpTo = (a, b) => isSameDraft(a, b) && (!a.id || a.revision <= b.revision);

/** @param {Content} later @param {Content} original */
function isLaterVersion(later, original) {
  const wordsOf = (/** @type {Content} */ { text = '' }) => text.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const kept = new Set(wordsOf(later));
  const words = /** @type {string[]} */ (wordsOf(original));
  return words.length > 0 && words.filter(word => kept.has(word)).length >= KEPT_WORDS_MIN * words.length;
}

/** Ids sort by age. */
const newId = () => `${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))[0]}`;

export class Draft {
  /** Their upload continues in any form that shows them, and also in none. */
  attachments = Object.assign(new Attachments(), filesIn({}));

  #slot;
  #sparePrefix = privateKey('spare-draft ');
  #sentKey = privateKey('sent');
  #copyKey;
  /** @type {Content} */
  #content = {};
  /** Whether this tab has written the content, also before a reload. */
  #isOwn = false;
  /** Whether this page has made the content's id. After a reload it cannot tell, because a tab can be duplicated. */
  #hasOwnId = false;
  /** @type {Content[]} the drafts from which the content was copied */
  #originals = [];

  /** @param {Slot} slot */
  constructor(slot) {
    this.#slot = slot;
    this.#copyKey = privateKey(`own-draft ${slot.name}`);
    const copy = recall(this.#copyKey, 'sessionStorage');
    if (copy) {
      this.#show(copy.content);
      this.#isOwn = true;
      this.#originals = copy.originals;
    }
  }

  /** Returns the content for a form. If this tab has none, it takes the newest that is stored. */
  open() {
    this.#reconcile();
    if (isEmpty(this.#content) && !this.attachments.count) {
      this.#show(this.#stored()[0] ?? this.#slot.read());
    }
    return this.#content;
  }

  /** Whether the browser has refused to store the content. */
  get isUnsaved() {
    return this.#isOwn && !this.#stored().some(stored => isUpTo(this.#content, stored));
  }

  /** Stores what the form has now. @param {Content} written */
  write(written) {
    const before = this.#content;
    const content = contentOf(written);
    if (!isEmpty(content) && hasSameContent(content, before)) {
      return;
    }
    this.#isOwn = !isEmpty(content);
    if (!this.#isOwn) {
      this.#originals = [];
    } else if (this.#hasOwnId) {
      Object.assign(content, { id: before.id, revision: before.revision + 1 });
    } else {
      Object.assign(content, { id: newId(), revision: 1 });
      const original = pick(before, ['id', 'revision', 'text']);
      this.#originals = [...this.#originals, ...(before.id ? [original] : [])].slice(-ORIGINALS_MAX);
    }
    this.#hasOwnId = this.#isOwn;
    this.#content = content;
    this.#store(stored => isUpTo(stored, before));
  }

  /** Ends the draft in all tabs, because it was sent. @param {Content} [next] the audience that stays chosen */
  markSent(next = {}) {
    const sent = this.#content;
    const twins = this.#stored().filter(stored => hasSameContent(stored, sent));
    this.#end([sent, ...twins, ...this.#originals.filter(original => isLaterVersion(sent, original))], next);
  }

  /** Ends all drafts for this place, in all tabs. */
  drop() {
    this.#end([this.#content, ...this.#stored()], {});
  }

  /** Updates the draft and its form after another tab has changed the storage. */
  follow() {
    if (this.#reconcile()) {
      /** @type {any} */ (this.attachments.element.closest('form'))?.refresh(this.#content);
    }
  }

  /** @param {Content[]} ended @param {Content} next */
  #end(ended, next) {
    const marks = ended.filter(each => each.id).map(each => pick(each, ['id', 'revision']));
    rememberOwn(this.#sentKey, [...this.#sent(), ...marks].slice(-SENT_MAX));
    this.#content = contentOf(next);
    this.#isOwn = this.#hasOwnId = false;
    this.#originals = [];
    this.#store(stored => ended.some(each => isUpTo(stored, each)));
  }

  /** @returns {Content[]} */
  #sent() {
    return recall(this.#sentKey) ?? [];
  }

  /** @returns {{key: string, content: Content}[]} newest first */
  #spares() {
    return keys(this.#sparePrefix)
      .sort()
      .reverse()
      .map(key => ({ key, ...recall(key) }))
      .filter(spare => spare.place === this.#slot.name);
  }

  /** Returns the place's drafts, beginning with that of the slot. */
  #stored() {
    return [this.#slot.read(), ...this.#spares().map(spare => spare.content)].filter(each => !isEmpty(each));
  }

  /** @param {Content} content */
  #keepAsSpare(content) {
    const id = content.id ?? newId();
    return rememberOwn(this.#sparePrefix + id, { place: this.#slot.name, content: { revision: 1, ...content, id } });
  }

  /** Writes the content. Other tabs never miss a draft in between. @param {(stored: Content) => boolean} isReplaced */
  #store(isReplaced) {
    const inSlot = this.#slot.read();
    const isFree = isEmpty(inSlot) || isReplaced(inSlot);
    if (isFree || (this.#isOwn && this.#keepAsSpare(inSlot))) {
      this.#slot.write(this.#content);
    }
    const replaced = this.#spares().filter(spare => isReplaced(spare.content));
    for (const key of [...replaced.map(spare => spare.key), ...keys(this.#sparePrefix).sort().slice(0, -SPARES_MAX)]) {
      rememberOwn(key, null);
    }
    this.#keepCopy();
  }

  #keepCopy() {
    const copy = this.#isOwn ? { content: this.#content, originals: this.#originals } : null;
    rememberOwn(this.#copyKey, copy, 'sessionStorage');
  }

  /** Compares the content with the storage, and returns whether it has changed. */
  #reconcile() {
    const held = this.#content;
    if (isEmpty(held) || this.attachments.isUploading) {
      return false;
    }
    const stored = this.#stored().find(each => isUpTo(held, each));
    const wasSent = this.#sent().some(mark => isUpTo(held, mark));
    if (stored && stored.revision === held.revision && !wasSent) {
      return false;
    } else if (!stored && this.#isOwn && !wasSent) {
      this.#keepAsSpare(held);
      return false;
    }
    // The audience stays, so that the next post is not public by surprise.
    this.#show(stored && stored.revision !== held.revision ? stored : pick(held, ['group', 'followersOf']));
    this.#keepCopy();
    return true;
  }

  /** Takes content that this page has not written. @param {Content} content */
  #show(content) {
    if (!hasSameContent(filesIn(content), filesIn(this.#content))) {
      this.attachments.leaveToOtherTab();
      Object.assign(this.attachments, filesIn(content));
    }
    this.#content = content;
    this.#isOwn = this.#hasOwnId = false;
    this.#originals = [];
  }
}

/** @type {Map<string, Draft>} by the name of the slot */
const drafts = new Map();

/** Returns this tab's draft for a place. @param {Slot} slot */
export function draftIn(slot) {
  const draft = drafts.get(slot.name) ?? new Draft(slot);
  drafts.set(slot.name, draft);
  return draft;
}

function followAll() {
  for (const draft of drafts.values()) {
    draft.follow();
  }
}

hear({ session: () => drafts.clear() }); // pictures must not outlast the audience of their draft
onElsewhere('draft.', followAll);
onElsewhere(PRIVATE, followAll);
addEventListener('pageshow', followAll); // a page in the cache for the Back button gets no events
