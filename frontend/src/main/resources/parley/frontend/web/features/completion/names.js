/** Completes @names, #hashtags and :emoji while the reader writes: first from the page, then from the cluster. */
import { begunAlone, begunInList, begunInText } from './begun.js';
import { placeAt } from './caret.js';
import { EMOJI, PEOPLE, TAGS } from './matches.js';
import { h, say } from '../../widgets/dom.js';
import { t } from '../../i18n/translate.js';
import { avatar, nameParts } from '../../widgets/person.js';

const SHOWN_MAX = 6;
const PAUSE_MS = 150;

let lists = 0;

const placeOpenList = () => document.querySelector('.names:not([hidden])')?.place();
addEventListener('scroll', placeOpenList, { capture: true, passive: true });
window.visualViewport?.addEventListener('resize', placeOpenList);

/**
 * Returns the list of suggestions for a text field. Put it anywhere in the form: it opens at the caret. Arrow keys, Enter
 * and Tab choose one. Escape closes the list.
 *
 * @param {HTMLTextAreaElement | HTMLInputElement} text
 * @param {object} [options]
 * @param {boolean} [options.plain] whether the field has only names, which need no @
 * @param {(name: string) => void} [options.pick] takes the chosen name from a field that has one name at a time
 * @param {() => string[]} [options.without] returns the names to leave out
 */
export function nameCompletion(text, { plain = false, pick, without = () => [] } = {}) {
  const list = h('ul', {
    class: 'names',
    role: 'listbox',
    'aria-label': t('Suggestions'),
    id: `names-${++lists}`,
    hidden: true,
    onpointerdown: event => event.preventDefault(), // the text keeps the focus
  });
  const read = pick ? begunAlone : plain ? begunInList : begunInText;
  let begun; // null after the list was closed, so that a late answer does not open it again
  let end;
  let shown = [];
  let chosen = 0;
  let asking;

  function option(value, i) {
    const attributes = { role: 'option', id: `${list.id}-${i}`, onclick: () => take(value) };
    if (begun.isEmoji) {
      return h('li', attributes, h('span', { class: 'emoji', 'aria-hidden': 'true' }, value.text), value.name);
    }
    return begun.isTag
      ? h('li', { ...attributes, 'data-tag': value }, h('bdi', {}, `#${value}`))
      : h(
          'li',
          { ...attributes, 'data-name': value },
          avatar(value),
          h('span', { class: 'person-link' }, nameParts(value)),
        );
  }

  function show(values) {
    const kept = chosen > 0 && shown[chosen];
    const isComplete = !pick && values.length === 1 && values[0] === begun.typed;
    const taken = without();
    shown = isComplete ? [] : values.filter(value => !taken.includes(value)).slice(0, SHOWN_MAX);
    const count = shown.length;
    list.replaceChildren(...shown.map(option));
    if (count && list.hidden) {
      say(
        t('{count, plural, one {# suggestion, use the arrow keys} other {# suggestions, use the arrow keys}}', {
          count,
        }),
        true,
      );
    }
    list.hidden = !count;
    if (count) {
      list.place();
    }
    choose(Math.max(0, shown.indexOf(kept)));
  }

  function close() {
    clearTimeout(asking);
    begun = null;
    show([]);
  }

  function choose(i) {
    chosen = (i + shown.length) % (shown.length || 1);
    [...list.children].forEach((option, i) => option.setAttribute('aria-selected', i === chosen));
    if (list.hidden) {
      text.removeAttribute('aria-activedescendant');
    } else {
      text.setAttribute('aria-activedescendant', list.children[chosen].id);
      list.children[chosen].scrollIntoView({ block: 'nearest' });
    }
  }

  function take(value) {
    if (pick) {
      pick(value);
    } else {
      const word = begun.isEmoji ? value.use() : `${begun.isTag ? '#' : '@'}${value}`;
      const completed = plain ? `${value}, ` : `${word} `;
      text.setRangeText(completed, begun.start, text.value[end] === ' ' ? end + 1 : end, 'end');
    }
    text.dispatchEvent(new Event('input', { bubbles: true }));
  }

  function update() {
    end = text.selectionStart;
    const asked = read(pick ? text.value : text.value.slice(0, end));
    if (!asked || document.activeElement !== text) {
      return close();
    }
    const source = asked.isEmoji ? EMOJI : asked.isTag ? TAGS : PEOPLE;
    begun = asked;
    chosen = 0;
    show(source.known(asked.typed));
    clearTimeout(asking);
    asking = setTimeout(async () => {
      const found = await source.search(asked.typed).catch(() => source.known(asked.typed));
      closeIfMoved();
      if (begun === asked) {
        show(found);
      }
    }, PAUSE_MS);
  }

  function closeIfMoved() {
    if (begun && (text.selectionStart !== end || text.selectionEnd !== end || !list.isConnected)) {
      close();
    }
  }

  const KEYS = {
    ArrowDown: () => choose(chosen + 1),
    ArrowUp: () => choose(chosen - 1),
    Enter: () => take(shown[chosen]),
    Tab: () => take(shown[chosen]),
    Escape: close,
  };
  text.setAttribute('aria-autocomplete', 'list');
  text.setAttribute('aria-controls', list.id);
  text.addEventListener('input', update);
  text.addEventListener('blur', close);
  text.addEventListener('keyup', closeIfMoved);
  text.addEventListener('click', closeIfMoved);
  text.addEventListener('keydown', event => {
    closeIfMoved();
    if (!list.hidden && Object.hasOwn(KEYS, event.key) && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      event.preventDefault();
      KEYS[event.key]();
    }
  });
  return Object.assign(list, { close, update, place: () => placeAt(list, text, begun.start) });
}
