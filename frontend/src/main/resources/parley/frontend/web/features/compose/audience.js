/** The part of the composer that chooses and shows who will read a post. */
import { onChange } from '../../base/follow.js';
import { recall } from '../../base/storage.js';
import { privateKey, rememberOwn } from '../../drafts/private.js';
import { rich, t } from '../../i18n/translate.js';
import { administers, audience, community } from '../../store/community.js';
import { groupNamed, hasGroups, isManager, mayPost, myGroups } from '../../store/groups.js';
import { me } from '../../transport/session.js';
import { h, say } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { fullName, groupAudience } from '../../widgets/group.js';
import { nameLabel } from '../../widgets/person.js';
import { mayPostToEveryone } from '../../widgets/rights.js';

/** @typedef {{group?: string, followersOf?: string, announce?: boolean, unlisted?: false}} Chosen */

/** The picker's values that are no group. No group has these names. */
const UNDECIDED = '?';
const FOLLOWERS = '*';

/** Stores that the writer last chose everybody. Any other choice is stored in the draft. */
const everybodyKey = () => privateKey('posts-to-everybody');

/** The value under that key for a locked account. Locking asks again, because people expect it to hide their posts. */
const WHILE_LOCKED = 'locked';

/** The choice of everybody while the default is followers only. It is not stored, so it holds for one post. */
const THIS_POST = 'once';

/** Returns the sentence that says who reads a post, unless everybody does. @param {Chosen} post */
export function limitedAudience({ group, followersOf }) {
  if (!followersOf) {
    return group ? groupAudience(group) : undefined;
  }
  return followersOf === me()
    ? [t('Only your followers can read this.')]
    : rich('Only {user} and their followers can read this.', { user: nameLabel(followersOf) });
}

/** Returns the sentence for a post to everyone. An open community has no count. */
function wholeAudience() {
  const count = community.memberCount;
  return count > 1
    ? [t('Everyone here can read this ({count, plural, one {# member} other {# members}}).', { count })]
    : audience();
}

/**
 * A writer with groups or a locked account chooses an audience before the first post, and the browser remembers it.
 *
 * Only the writer changes the audience. It stays chosen even if the writer leaves the group or unlocks the account, so
 * that the cluster refuses the post instead of publishing it. The same holds for the default "followers only".
 */
export class Audience {
  #isFixed;
  #isReply;
  /** @type {boolean | string} */
  #choseEverybody = false;
  #select = h('select', { name: 'group', oninput: () => this.#choose(this.#select.value) });
  #announceText = h('span');
  #announceEffect = h('small');

  picker = h('label', { class: 'post-to' }, h('span', {}, t('Post to')), this.#select);
  announceBox = choice({ type: 'checkbox', name: 'announce' }, this.#announceText, this.#announceEffect);
  line = h('small', { 'data-audience': true });
  /** Called when the audience or the community's settings may have changed. */
  ondraw = () => {};

  /**
   * @param {string | undefined} group if absent, the writer chooses, except for a reply
   * @param {boolean} isReply
   * @param {string} [followersOf] the owner of the followers-only thread that gets the reply
   */
  constructor(group, isReply, followersOf) {
    this.followersOf = followersOf || undefined;
    this.group = group || undefined;
    this.#isFixed = Boolean(group) || isReply;
    this.#isReply = isReply;
    this.announceBox.classList.add('announce');
    onChange(
      this.line,
      () => [community, myGroups()],
      () => this.#draw(),
    );
  }

  /** @returns {Chosen} */
  get chosen() {
    const announce = (this.#mayAnnounce() && this.announceBox.firstChild.checked) || undefined;
    // The default "followers only" would make a post for everybody unlisted.
    const unlisted = this.#choseEverybody === THIS_POST ? false : undefined;
    return { group: this.group, followersOf: this.followersOf, announce, unlisted };
  }

  /** @param {Chosen} draft */
  show({ group, followersOf, announce }) {
    if (!this.#isFixed) {
      this.group = group || undefined;
      this.followersOf = followersOf;
      this.#choseEverybody = recall(everybodyKey()) ?? false;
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

  /** @param {string} value of the picker: empty for everybody */
  #choose(value) {
    this.group = (value !== FOLLOWERS && value) || undefined;
    this.followersOf = value === FOLLOWERS ? me() : undefined;
    const lasting = !value && !community.followersOnlyDefault && (community.locked ? WHILE_LOCKED : true);
    this.#choseEverybody = lasting || (!value && THIS_POST);
    rememberOwn(everybodyKey(), lasting || null);
    this.announceBox.firstChild.checked = false;
    this.#draw();
  }

  /** Selects the followers if they are the default, and the writer has chosen nothing else for this post. */
  #applyDefault() {
    if (community.followersOnlyDefault && !this.#isFixed && this.#choseEverybody !== THIS_POST) {
      this.#choseEverybody = false;
      rememberOwn(everybodyKey(), null);
      if (!this.group && mayPostToEveryone()) {
        this.followersOf = me();
      }
    }
  }

  #isDecided() {
    const remembered = community.locked ? this.#choseEverybody === WHILE_LOCKED : this.#choseEverybody || !hasGroups();
    const toEverybody = remembered || this.#choseEverybody === THIS_POST;
    return this.#isFixed || Boolean(this.group || this.followersOf || (mayPostToEveryone() && toEverybody));
  }

  #sentence() {
    if (this.#isDecided()) {
      return limitedAudience(this) ?? wholeAudience();
    }
    return [
      mayPostToEveryone()
        ? t('Choose who can read this.')
        : t('Only staff can post to everyone. You can reply, and post in your groups.'),
    ];
  }

  #mayAnnounce() {
    return (
      !this.#isReply &&
      this.#isDecided() &&
      (this.group ? isManager(groupNamed(this.group)) : administers() && !this.followersOf)
    );
  }

  #draw() {
    this.#applyDefault();
    this.ondraw();
    const { group = '' } = this;
    this.line.dataset.audience = group;
    this.line.replaceChildren(...this.#sentence());
    if (this.#isDecided()) {
      this.line.classList.remove('problem');
      this.#select.removeAttribute('aria-invalid');
    }
    this.announceBox.hidden = !this.#mayAnnounce();
    this.#announceText.textContent = group ? t('Announce to the group') : t('Announce to everyone');
    this.#announceEffect.textContent = group
      ? t('Phones ring, and all members see it above Home until they have read it.')
      : t('Phones ring, and everyone sees it above Home until they have read it.');

    const writable = myGroups().filter(mayPost);
    const names = this.#isFixed ? [] : [...new Set([...writable.map(each => each.name), group])].filter(Boolean);
    const offersFollowers =
      this.followersOf || ((community.locked || community.followersOnlyDefault) && mayPostToEveryone());
    const options = [
      h('option', { value: UNDECIDED, disabled: true }, t('Choose…')),
      ...names.map(name => h('option', { value: name, translate: 'no' }, fullName(groupNamed(name)))),
      ...(offersFollowers ? [h('option', { value: FOLLOWERS }, t('My followers'))] : []),
      ...(mayPostToEveryone() ? [h('option', { value: '' }, t('Everyone'))] : []),
    ];
    // Replacing the options would close an open list.
    if (this.#select.textContent !== options.map(option => option.textContent).join('')) {
      this.#select.replaceChildren(...options);
    }
    this.#select.value = this.followersOf ? FOLLOWERS : this.#isDecided() ? group : UNDECIDED;
    this.picker.hidden = this.#isFixed || !(names.length || offersFollowers || (hasGroups() && mayPostToEveryone()));
  }
}
