/** The emoji picker, for devices whose keyboard has none. */
import { t } from '../../i18n/translate.js';
import { openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { loadEmoji, namesLanguage, setSkinTone, skinTone } from './search.js';

/** @typedef {import('./search.js').Emoji} Emoji */

const MARGIN_PX = 8;
const RESULTS_MAX = 180;

/** In the order of the data. */
const CATEGORIES = [
  ['😀', t('Smileys')],
  ['👋', t('emoji|People')],
  ['🐻', t('Animals and nature')],
  ['🍎', t('Food and drink')],
  ['⚽', t('Activities')],
  ['🚗', t('Travel and places')],
  ['💡', t('Objects')],
  ['🔣', t('Symbols')],
  ['🏁', t('Flags')],
];

const TONES = [
  ['', t('No skin tone')],
  ['\u{1F3FB}', t('Light skin tone')],
  ['\u{1F3FC}', t('Medium-light skin tone')],
  ['\u{1F3FD}', t('Medium skin tone')],
  ['\u{1F3FE}', t('Medium-dark skin tone')],
  ['\u{1F3FF}', t('Dark skin tone')],
];

/**
 * Creates radio buttons that show symbols. Each one's value is its position.
 *
 * @param {string} name
 * @param {string} label
 * @param {string[][]} options each with a symbol and its meaning
 * @param {number} chosen
 * @param {(position: number) => void} choose
 * @returns {HTMLElement}
 */
const symbolChoice = (name, label, options, chosen, choose) =>
  h(
    'div',
    { role: 'radiogroup', 'aria-label': label },
    options.map(([symbol, title], value) =>
      h(
        'label',
        { title },
        h('input', {
          type: 'radio',
          name,
          value,
          'aria-label': title,
          checked: value === chosen,
          onclick: () => choose(value),
        }),
        symbol,
      ),
    ),
  );

/** Puts the picker below its button, or above it if only there is room. @param {HTMLElement} dialog @param {Element} button */
function place(dialog, button) {
  const { top, bottom, left, right } = button.getBoundingClientRect();
  const { offsetWidth: width, offsetHeight: height } = dialog;
  const within = (/** @type {number} */ wanted, /** @type {number} */ last) =>
    `${Math.max(MARGIN_PX, Math.min(wanted, last - MARGIN_PX))}px`;
  const isAbove = bottom + height + 2 * MARGIN_PX > innerHeight && top > height + 2 * MARGIN_PX;
  dialog.style.top = within(isAbove ? top - height - MARGIN_PX : bottom + MARGIN_PX, innerHeight - height);
  dialog.style.left = within(
    document.dir === 'rtl' ? right - width : left,
    document.documentElement.clientWidth - width,
  );
}

/**
 * Returns the emoji to which an arrow key leads, if there is one.
 *
 * @param {HTMLElement[]} buttons
 * @param {HTMLElement} from
 * @param {string} key
 */
function neighbour(buttons, from, key) {
  const at = buttons.indexOf(from);
  const right = document.dir === 'rtl' ? -1 : 1;
  const isInColumn = (/** @type {HTMLElement} */ button) => button.offsetLeft === from.offsetLeft;
  return {
    ArrowLeft: buttons[at - right],
    ArrowRight: buttons[at + right],
    ArrowUp: buttons.slice(0, at).findLast(isInColumn),
    ArrowDown: buttons.slice(at + 1).find(isInColumn),
  }[key];
}

/**
 * Lets the writer choose an emoji, and inserts it at the caret.
 *
 * @param {HTMLTextAreaElement} field
 * @param {Element} opener the button beside which the picker opens
 */
export async function pickEmoji(field, opener) {
  let category = 0;
  /** @type {import('./search.js').EmojiIndex | undefined} */
  let index;
  const label = t('Search emoji');
  const search = h('input', {
    type: 'search',
    'aria-label': label,
    placeholder: label,
    oninput: draw,
    onkeydown: onSearchKey,
  });
  /** @type {HTMLElement} */
  const list = h('div', { class: 'emoji-list', onkeydown: onListKey });
  const notice = h('p', { class: 'muted', role: 'status' });
  const buttons = () => [...list.querySelectorAll('button')];

  /** @param {Emoji} emoji */
  function insert(emoji) {
    dialog.close();
    field.focus();
    field.setRangeText(emoji.use(), field.selectionStart, field.selectionEnd, 'end');
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }

  /** @param {string} title @param {Emoji[]} all */
  function section(title, all) {
    const button = (/** @type {Emoji} */ emoji) =>
      h(
        'button',
        { tabindex: '-1', title: emoji.name, 'aria-label': emoji.name, onclick: () => insert(emoji) },
        emoji.text,
      );
    return all.length ? [h('h2', {}, title), h('div', { lang: namesLanguage }, all.map(button))] : [];
  }

  function draw() {
    if (index) {
      const sections = search.value.trim()
        ? section(t('Search results'), index.search(search.value).slice(0, RESULTS_MAX))
        : [
            ...section(t('Recently used'), category ? [] : index.recent),
            ...section(CATEGORIES[category][1], index.categories[category]),
          ];
      list.replaceChildren(...sections, notice);
      notice.textContent = sections.length ? '' : t('No emoji found.');
      buttons()[0]?.setAttribute('tabindex', '0'); // the list is one stop for the Tab key
    }
  }

  /** @param {KeyboardEvent} event */
  function onSearchKey(event) {
    if (event.key === 'ArrowDown') {
      event.preventDefault();
      buttons()[0]?.focus();
    } else if (event.key === 'Enter' && search.value.trim()) {
      event.preventDefault(); // otherwise the same key would reach the field
      buttons()[0]?.click();
    }
  }

  /** @param {KeyboardEvent} event */
  function onListKey(event) {
    if (event.key.startsWith('Arrow')) {
      event.preventDefault();
      const next = neighbour(buttons(), /** @type {HTMLElement} */ (event.target), event.key);
      (next ?? (event.key === 'ArrowUp' ? search : undefined))?.focus();
    }
  }

  const categories = symbolChoice('category', t('Categories'), CATEGORIES, category, position => {
    category = position;
    search.value = '';
    draw();
    list.scrollTop = 0;
  });
  const hands = TONES.map(([tone, title]) => [`✋${tone}`, title]);
  const chosenTone = TONES.findIndex(([tone]) => tone === skinTone());
  const tones = symbolChoice('tone', t('Skin tone'), hands, chosenTone, position => {
    setSkinTone(TONES[position][0]);
    draw();
  });
  list.append(notice);
  // A click on the dialog itself would close it.
  const { dialog } = openDialog(t('Emoji'), h('div', {}, search, categories, list, tones));
  dialog.className = 'emoji-picker';
  place(dialog, opener);
  try {
    index = await loadEmoji();
    draw();
  } catch (error) {
    notice.textContent = /** @type {Error} */ (error).message;
  }
}
