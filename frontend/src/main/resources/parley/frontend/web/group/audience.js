/** The part of the composer that chooses and shows who will read a post. */
import { administers, audience, community } from '../community.js';
import { choice, h, say } from '../dom.js';
import { t } from '../i18n/translate.js';
import { hasGroups } from '../net.js';
import { privateKey, rememberOwn } from '../private.js';
import { mayPostToEveryone } from '../staff/rights.js';
import { recall } from '../storage.js';
import { fullName, groupAudience } from './labels.js';
import { groupNamed, isManager, mayPost, myGroups } from './memberships.js';

/** The picker's value until the writer has chosen. No group has this name. */
const UNDECIDED = '?';

/** Stores that the writer last chose everybody. A chosen group is stored in the draft. */
const everybodyKey = () => privateKey('posts-to-everybody');

/** Returns the words for the whole community. An open community has no count, and older hosts send none. */
function everybody() {
  const count = community.memberCount;
  return count > 1
    ? {
        option: t('{count, plural, one {# member} other {All # members}}', { count }),
        sentence: [t('{count, plural, one {# member can read this.} other {All # members can read this.}}', { count })],
      }
    : { option: t('Everybody'), sentence: audience() };
}

/**
 * A member of groups chooses an audience before the first post, and the browser remembers the choice.
 *
 * Only the writer changes the audience. A chosen group stays chosen even if the writer is removed from it, so that the
 * cluster refuses the post instead of publishing it.
 */
export class Audience {
  #isFixed;
  #isReply;
  #choseEverybody = false;
  #select = h('select', { name: 'group', oninput: () => this.#choose(this.#select.value) });
  #announceText = h('span');
  #announceEffect = h('small');

  picker = h('label', { class: 'post-to' }, h('span', {}, t('Post to')), this.#select);
  announceBox = choice({ type: 'checkbox', name: 'announce' }, this.#announceText, this.#announceEffect);
  line = h('small', { 'data-audience': true });

  /**
   * @param {string | undefined} group if absent, the writer chooses, except for a reply
   * @param {boolean} isReply
   */
  constructor(group, isReply) {
    this.group = group || undefined;
    this.#isFixed = Boolean(group) || isReply;
    this.#isReply = isReply;
    this.announceBox.classList.add('announce');
    this.line.draw = () => this.#draw();
  }

  /** @returns {{group?: string, announce?: boolean}} */
  get chosen() {
    return { group: this.group, announce: (this.#mayAnnounce() && this.announceBox.firstChild.checked) || undefined };
  }

  /** @param {{group?: string, announce?: boolean}} draft */
  show({ group, announce }) {
    if (!this.#isFixed) {
      this.group = group || undefined;
      this.#choseEverybody = Boolean(recall(everybodyKey()));
    }
    this.announceBox.firstChild.checked = Boolean(announce);
    this.#draw();
  }

  /** Returns whether the post has an audience. If not, it leads the writer to the picker. */
  validate() {
    if (!this.#isDecided()) {
      this.line.classList.add('problem');
      this.#select.setAttribute('aria-invalid', 'true');
      this.#select.focus();
      say(this.line.textContent, true);
    }
    return this.#isDecided();
  }

  /** @param {string} group empty for everybody */
  #choose(group) {
    this.group = group || undefined;
    this.#choseEverybody = !group;
    rememberOwn(everybodyKey(), !group || null);
    this.announceBox.firstChild.checked = false;
    this.#draw();
  }

  #isDecided() {
    return this.#isFixed || Boolean(this.group) || (mayPostToEveryone() && (this.#choseEverybody || !hasGroups));
  }

  #sentence() {
    if (this.#isDecided()) {
      return this.group ? groupAudience(this.group) : everybody().sentence;
    }
    return [
      mayPostToEveryone()
        ? t('Choose who can read this.')
        : t('Only staff can post to everybody. You can reply, and post in your groups.'),
    ];
  }

  #mayAnnounce() {
    return !this.#isReply && this.#isDecided() && (this.group ? isManager(groupNamed(this.group)) : administers());
  }

  #draw() {
    const { group = '' } = this;
    this.line.dataset.audience = group;
    this.line.replaceChildren(...this.#sentence());
    if (this.#isDecided()) {
      this.line.classList.remove('problem');
      this.#select.removeAttribute('aria-invalid');
    }
    this.announceBox.hidden = !this.#mayAnnounce();
    this.#announceText.textContent = group ? t('Announce to the group') : t('Announce to everybody');
    this.#announceEffect.textContent = group
      ? t('Phones ring, and all members see it above Home until they have read it.')
      : t('Phones ring, and everybody sees it above Home until they have read it.');

    const writable = myGroups().filter(mayPost);
    const names = this.#isFixed ? [] : [...new Set([...writable.map(each => each.name), group])].filter(Boolean);
    const options = [
      h('option', { value: UNDECIDED, disabled: true }, t('Choose…')),
      ...names.map(name => h('option', { value: name, translate: 'no' }, fullName(groupNamed(name)))),
      ...(mayPostToEveryone() ? [h('option', { value: '' }, everybody().option)] : []),
    ];
    // Replacing the options would close an open list.
    if (this.#select.textContent !== options.map(option => option.textContent).join('')) {
      this.#select.replaceChildren(...options);
    }
    this.#select.value = this.#isDecided() ? group : UNDECIDED;
    this.picker.hidden = this.#isFixed || !(names.length || (hasGroups && mayPostToEveryone()));
  }
}
