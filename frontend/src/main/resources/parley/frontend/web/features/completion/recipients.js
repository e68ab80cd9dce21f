/** The field "To" of a new message. Each person is a chip. */

import { rich, t } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { me } from '../../transport/session.js';
import { h, icon, say } from '../../widgets/dom.js';
import { avatar, nameLabel, nameParts } from '../../widgets/person.js';
import { begunAlone } from './begun.js';
import { nameCompletion } from './names.js';
import { resolveName } from './resolve.js';

/**
 * @typedef {import('./resolve.js').Resolution} Resolution
 * @typedef {Resolution & {element: HTMLElement, username?: string, resolved?: Promise<void>}} Chip
 */

const OTHERS_MAX = 19;

/** A space alone separates nobody, because display names have spaces. */
const SEPARATOR = /[,;\u060C\u061B\u3001\uFF0C]|\s(?=[@\uFF20])/;

export class Recipients {
  /** @type {Chip[]} */
  #chips = [];
  #problem = h('p', { id: 'to-problem', role: 'alert' });
  #choices = h('div', { class: 'choices' });
  #onchange;
  input = h('input', {
    name: 'to',
    id: 'to',
    dir: 'auto',
    placeholder: t('One name, or a few'),
    autocomplete: 'off',
    autocapitalize: 'none',
    spellcheck: 'false',
    'aria-describedby': this.#problem.id,
    oninput: () => this.#takeSeparated(),
    onblur: () => document.activeElement === this.input || this.#takeTyped(), // not for a look at another window
    onkeydown: (/** @type {KeyboardEvent} */ { key, repeat }) => {
      if (key === 'Backspace' && !repeat && !this.input.value) {
        this.#remove(this.#chips.at(-1));
      }
    },
  });
  element = h(
    'div',
    { class: 'addressees' },
    h('div', {}, h('label', { for: this.input.id }, t('recipients|To')), h('div', { class: 'chips' }, this.input)),
    nameCompletion(this.input, {
      without: () => this.names,
      pick: (/** @type {string} */ name) => {
        this.input.value = '';
        this.#add(name, true);
        say(rich('Added {user}', { user: nameLabel(name) }), true);
      },
    }),
    this.#problem,
    this.#choices,
  );

  /** @param {string[]} usernames @param {(names: string[]) => void} onchange gets the {@link names} */
  constructor(usernames, onchange) {
    this.#onchange = onchange;
    for (const name of usernames) {
      this.#add(name, true);
    }
  }

  /** The usernames of those who can get the message. */
  get names() {
    return this.#chips.flatMap(({ name, problem }) => (name && !problem ? [name] : []));
  }

  /** The usernames of all whom the writer means, even if they are not checked yet, or cannot get the message. */
  get entered() {
    return [...new Set(this.#chips.flatMap(({ name, username }) => name ?? username ?? []))];
  }

  /** Returns the names once all are checked. If one is missing or wrong, it moves to the field and returns nothing. */
  async accepted() {
    this.#takeTyped();
    while (this.#chips.some(chip => !chip.name && !chip.problem)) {
      await Promise.all(this.#chips.map(chip => chip.resolved));
    }
    if (!this.#chips.length) {
      this.#complain([t('Enter the name of somebody else.')]);
    }
    if (!this.#problem.hasChildNodes()) {
      return this.names;
    }
    this.input.focus();
  }

  #takeSeparated() {
    const parts = String(this.input.value).split(SEPARATOR);
    if (parts.length > 1) {
      this.input.value = parts.pop();
      for (const part of parts) {
        this.#add(part, false);
      }
    }
  }

  #takeTyped() {
    this.#add(this.input.value, false);
    this.input.value = '';
  }

  /** @param {string} text @param {boolean} isUsername */
  #add(text, isUsername) {
    const typed = begunAlone(text)?.typed;
    if (!typed) {
      return;
    }
    const label = h('span', { class: 'person-link' }, h('bdi', {}, typed));
    const onclick = () => {
      this.#remove(chip);
      this.input.focus();
    };
    const attributes = { class: 'quiet', 'data-action': 'remove-recipient', onclick };
    const button = h('button', { ...attributes, 'aria-label': t('Remove {name}', { name: typed }) }, icon('close'));
    /** @type {Chip} */
    const chip = { element: h('span', { class: 'chip' }, label, button), username: isUsername ? typed : undefined };
    this.#chips.push(chip);
    this.input.before(chip.element);
    chip.resolved = resolveName(typed, isUsername).then(resolution => {
      const { name, problem } = resolution;
      if (name && (name === me() || this.#chips.some(other => other.name === name))) {
        return this.#remove(chip);
      }
      Object.assign(chip, resolution);
      chip.element.classList.toggle('wrong', Boolean(problem));
      if (name) {
        chip.element.dataset.recipient = name;
        label.before(avatar(name));
        label.replaceChildren(...nameParts(name));
        button.setAttribute('aria-label', t('Remove {name}', { name: displayName(name) }));
      }
      this.#changed();
    });
  }

  /** @param {Chip} [chip] */
  #remove(chip) {
    this.#chips = this.#chips.filter(other => other !== chip);
    chip?.element.remove();
    this.#changed();
  }

  #changed() {
    const wrong = this.#chips.find(chip => chip.problem);
    const tooMany = t(
      '{count, plural, one {A message can go to # person at most.} other {A message can go to # people at most.}}',
      { count: OTHERS_MAX },
    );
    this.#complain(wrong?.problem ?? (this.#chips.length > OTHERS_MAX ? [tooMany] : []));
    const choice = (/** @type {string} */ name) => {
      const onclick = () => {
        this.#remove(wrong);
        this.#add(name, true);
        this.input.focus();
      };
      const attributes = { class: 'chip', 'data-action': 'choose-recipient', 'data-name': name, onclick };
      return h('button', attributes, avatar(name), h('span', { class: 'person-link' }, nameParts(name)));
    };
    this.#choices.replaceChildren(...(wrong?.candidates ?? []).map(choice));
    this.#onchange(this.names);
  }

  /** @param {unknown[]} words none if all is well */
  #complain(words) {
    this.#problem.replaceChildren(...words);
    this.input.setAttribute('aria-invalid', words.length > 0);
  }
}
