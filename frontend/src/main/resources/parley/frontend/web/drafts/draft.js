/**
 * The draft that this tab shows for one place, such as a group, a reply or a conversation. A place can have several
 * drafts, and its form offers the newest. Tabs never destroy each other's texts:
 *
 * - A tab that changes a draft which it has only loaded makes a copy with a new id. The copy replaces the original.
 * - A tab stores a draft that it has written again if it disappears without being sent or discarded. For a reload, it has
 *   a copy in its session storage.
 */
import { hear } from '../base/events.js';
import { changed } from '../base/follow.js';
import { onElsewhere, recall } from '../base/storage.js';
import { keeper, me } from '../transport/session.js';
import { Attachments } from './attachments.js';
import { NEEDED_ELSEWHERE } from './picture-upload.js';
import { PRIVATE, privateKey, rememberOwn } from './private.js';
import { audienceKey, HOME, isEmpty, placeFor, removeDraft, storeDraft, storedDrafts, trimDrafts } from './records.js';

/** @typedef {import('./records.js').Content} Content */

const AUDIENCE = ['group', 'followersOf'];
const FIELDS = [
  ...'text warning pictures sensitive documents poll quoteOf announce replyPolicy quotePolicy'.split(' '),
  ...['replyTo', 'replyToAuthor', 'talk', 'people', ...AUDIENCE],
];
const SENT_MAX = 100;
const ORIGINALS_MAX = 5;
/** A text is a later version of an original if it has this share of the original's words. */
const KEPT_WORDS_MIN = 0.75;

/** @param {Content} written @returns {Content} its fields that a draft keeps, without empty ones */
function contentOf(written) {
  const isSet = (/** @type {string} */ name) => written[name] && (written[name].length !== 0 || name === 'people');
  return { text: '', ...pick(written, FIELDS.filter(isSet)) };
}

/** @param {Content} object @param {string[]} names */
const pick = (object, names) => Object.fromEntries(names.map(name => [name, object[name]]));

/** Returns what belongs to the pictures and documents of a draft or post. @param {Content} content */
const filesIn = ({ pictures, sensitive, documents }) => ({ pictures, sensitive, documents });

/** @param {Content} a @param {Content} b */
const hasSameContent = (a, b) => JSON.stringify(contentOf(a)) === JSON.stringify(contentOf(b));

/** Returns whether `a` is `b` or an earlier revision of it. @param {Content} a @param {Content} b */
const isUpTo = (a, b) => a.id === b.id && a.revision <= b.revision;

/** @param {Content} later @param {Content} original */
function isLaterVersion(later, original) {
  const wordsOf = (/** @type {Content} */ { text = '' }) => text.match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
  const kept = new Set(wordsOf(later));
  const words = /** @type {string[]} */ (wordsOf(original));
  return words.length > 0 && words.filter(word => kept.has(word)).length >= KEPT_WORDS_MIN * words.length;
}

const newId = () => `${Date.now()}-${crypto.getRandomValues(new Uint32Array(1))[0]}`;

/** Returns the ids and revisions of the last drafts that were sent or discarded. @returns {Content[]} */
const endedDrafts = () => recall(privateKey('sent')) ?? [];

/** Ends drafts in all tabs. @param {Content[]} ended */
export function endDrafts(ended) {
  const marks = ended.filter(each => each.id).map(each => pick(each, ['id', 'revision']));
  rememberOwn(privateKey('sent'), [...endedDrafts(), ...marks].slice(-SENT_MAX));
  for (const stored of storedDrafts().filter(stored => marks.some(mark => isUpTo(stored, mark)))) {
    removeDraft(me(), stored);
    draftIn(stored.place).leave(marks);
  }
  changed();
}

/** @type {Map<string, Draft>} by place */
const drafts = new Map();

export class Draft {
  /** Their upload continues in any form that shows them, and also in none. */
  attachments = new Attachments().show({});

  #author = me();
  /** @type {Content} */
  #content = {};
  /** Whether this tab has written the content, also before a reload. */
  #isOwn = false;
  /** Whether this page has made the content's id. After a reload it cannot tell, because a tab can be duplicated. */
  #hasOwnId = false;
  /** @type {Content[]} the drafts from which the content was copied */
  #originals = [];

  /** @param {string} place */
  constructor(place) {
    this.place = place;
    const copy = recall(this.#copyKey, 'sessionStorage');
    if (copy) {
      this.#show(copy.content);
      this.#isOwn = true;
      this.#originals = copy.originals;
    }
  }

  get #copyKey() {
    return privateKey(`written ${this.place}`, this.#author);
  }

  /** Returns the content for a form. If this tab has none, it takes the newest that is stored. */
  open() {
    this.#reconcile();
    if (this.isEmpty) {
      this.#show(this.#stored()[0] ?? ((this.place === HOME && recall(audienceKey(this.#author))) || {}));
    }
    return this.#content;
  }

  get isEmpty() {
    return isEmpty(this.#content) && !this.attachments.count;
  }

  /** Lets the cluster recognize this revision when it is sent again, also after a reload or from another tab. */
  get requestId() {
    return `${this.#content.id}-${this.#content.revision}`;
  }

  /** Whether the browser has refused to store the content. */
  get isUnsaved() {
    return this.#isOwn && !this.#stored().some(stored => isUpTo(this.#content, stored));
  }

  /** Stores what the form has now. @param {Content} written */
  write(written) {
    const before = this.#content;
    const content = contentOf(written);
    if (content.people && placeFor(content) !== this.place) {
      this.#moveTo(placeFor(content));
    } else if (!isEmpty(content) && hasSameContent(content, before)) {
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
    this.#content = Object.assign(content, { place: this.place, time: Date.now() });
    // Other tabs never miss a draft in between.
    const isStored = !this.#isOwn || storeDraft(this.#author, content);
    if (content.id !== before.id) {
      if (isStored && storedDrafts(this.#author).some(stored => isUpTo(stored, before))) {
        removeDraft(this.#author, before);
      }
      trimDrafts();
      changed();
    }
    if (this.place === HOME) {
      rememberOwn(audienceKey(this.#author), pick(content, AUDIENCE));
    }
    this.#keepCopy();
  }

  /** Shows other content in the form. The present draft stays stored. @param {Content} content */
  select(content) {
    this.#show(content, true);
    this.#keepCopy();
    this.drawForm();
  }

  /** Returns whether the form shows this draft. @param {Content} record */
  shows(record) {
    return this.#content.id === record.id;
  }

  /** Empties the form, and ends its draft in all tabs, because it was sent. */
  markSent() {
    const sent = this.#content;
    const twins = this.#stored().filter(stored => hasSameContent(stored, sent));
    const originals = this.#originals.filter(original => isLaterVersion(sent, original));
    this.#clear();
    endDrafts([sent, ...twins, ...originals]);
  }

  /** Empties the form if it shows one of these drafts. @param {Content[]} ended */
  leave(ended) {
    if (ended.some(each => isUpTo(this.#content, each))) {
      this.#clear();
    }
  }

  /** Updates the draft and its form after another tab has changed the storage. */
  follow() {
    if (this.#reconcile()) {
      this.drawForm();
    }
  }

  /** The audience stays, so that the next post is not public by surprise. */
  #clear() {
    this.attachments.show({});
    this.select(pick(this.#content, AUDIENCE));
  }

  /** Shows the content in the form that has the draft's files. */
  drawForm() {
    /** @type {any} */ (this.attachments.element.closest('form'))?.refresh(this.#content);
  }

  /** Follows the writer's change of a new conversation's recipients. @param {string} place */
  #moveTo(place) {
    rememberOwn(this.#copyKey, null, 'sessionStorage');
    drafts.delete(this.place);
    drafts.set(place, this);
    this.place = place;
    this.#hasOwnId = false; // a tab that shows the old id also shows the old recipients
  }

  #stored() {
    return storedDrafts(this.#author).filter(stored => stored.place === this.place);
  }

  #keepCopy() {
    const copy = this.#isOwn ? { content: this.#content, originals: this.#originals } : null;
    rememberOwn(this.#copyKey, copy, 'sessionStorage');
  }

  /** Compares the content with the storage, and returns whether it has changed. */
  #reconcile() {
    const held = this.#content;
    if (isEmpty(held) || this.attachments.isUploading || this.#author !== me()) {
      return false;
    }
    const stored = this.#stored().find(each => isUpTo(held, each));
    const hasEnded = endedDrafts().some(mark => isUpTo(held, mark));
    if (stored && stored.revision === held.revision && !hasEnded) {
      return false;
    } else if (!stored && this.#isOwn && !hasEnded) {
      storeDraft(this.#author, held);
      return false;
    }
    this.#show(stored && stored.revision !== held.revision ? stored : pick(held, AUDIENCE));
    this.#keepCopy();
    return true;
  }

  /** Takes content that this page has not written. @param {Content} content */
  #show(content, hasOtherFiles = !hasSameContent(filesIn(content), filesIn(this.#content))) {
    if (hasOtherFiles) {
      this.attachments.show(content, NEEDED_ELSEWHERE);
    }
    this.#content = content;
    this.#isOwn = this.#hasOwnId = false;
    this.#originals = [];
  }
}

/** Returns this tab's draft for a place. @param {string} place */
export function draftIn(place) {
  const draft = drafts.get(place) ?? new Draft(place);
  drafts.set(place, draft);
  return draft;
}

function followAll() {
  for (const draft of drafts.values()) {
    draft.follow();
  }
  changed();
}

let holder = keeper();

hear({
  session() {
    if (holder !== keeper()) {
      holder = keeper();
      drafts.clear(); // pictures must not outlast the audience of their draft
    }
  },
});
onElsewhere('drafts.', followAll);
onElsewhere(PRIVATE, followAll);
addEventListener('pageshow', followAll); // a page in the cache for the Back button gets no events
