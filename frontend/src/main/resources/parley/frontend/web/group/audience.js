/** The part of the composer that chooses and shows who will read a post. */
import { administers, audience } from '../community.js';
import { choice, h } from '../dom.js';
import { t } from '../i18n/translate.js';
import { fullName, groupAudience } from './labels.js';
import { groupNamed, isManager, mayPost, myGroups } from './memberships.js';

/**
 * Only the writer changes the audience. A chosen group stays chosen even if the writer is removed from it, so that the
 * cluster refuses the post instead of publishing it.
 */
export class Audience {
  #isFixed;
  #isReply;
  #select = h('select', { name: 'group', oninput: () => this.show({ group: this.#select.value }) });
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
    }
    this.announceBox.firstChild.checked = Boolean(announce);
    this.#draw();
  }

  #mayAnnounce() {
    return !this.#isReply && (this.group ? isManager(groupNamed(this.group)) : administers());
  }

  #draw() {
    const { group = '' } = this;
    this.line.dataset.audience = group;
    this.line.replaceChildren(...(group ? groupAudience(group) : audience()));
    this.announceBox.hidden = !this.#mayAnnounce();
    this.#announceText.textContent = group ? t('Announce to the group') : t('Announce to everybody');
    this.#announceEffect.textContent = group
      ? t('Phones ring, and all members see it above Home until they have read it.')
      : t('Phones ring, and everybody sees it above Home until they have read it.');

    const writable = myGroups().filter(mayPost);
    const names = this.#isFixed ? [] : [...new Set([...writable.map(each => each.name), group])].filter(Boolean);
    const options = [
      h('option', { value: '' }, t('Everybody')),
      ...names.map(name => h('option', { value: name, translate: 'no' }, fullName(groupNamed(name)))),
    ];
    // Replacing the options would close an open list.
    if (this.#select.textContent !== options.map(option => option.textContent).join('')) {
      this.#select.replaceChildren(...options);
    }
    this.#select.value = group;
    this.picker.hidden = !names.length;
  }
}
