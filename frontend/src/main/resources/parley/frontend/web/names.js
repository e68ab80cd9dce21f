/** Completes @names while the reader writes: first with people on the page, then with all others. */
import { h, say } from './dom.js';
import { BEGUN_NAME } from './links.js';
import { call, query } from './net.js';
import { avatar, metNames } from './people.js';
import { me } from './session.js';
import { count } from './text.js';

const SHOWN_MAX = 5;
const PAUSE_MS = 150;

let lists = 0;

/**
 * Returns the list of names for a text field, to put below it. Arrow keys, Enter and Tab choose a name. Escape closes
 * the list.
 *
 * @param plain whether the field has only names, which need no @
 */
export function nameCompletion(text, { plain = false } = {}) {
  const pattern = plain ? /([\w.-]+)$/ : BEGUN_NAME;
  const list = h('ul', {
    class: 'names',
    role: 'listbox',
    'aria-label': 'People',
    id: `names-${++lists}`,
    hidden: true,
  });
  let chosen = 0;
  let asking;

  const begun = () =>
    text.selectionStart === text.selectionEnd && text.value.slice(0, text.selectionStart).match(pattern)?.[1];

  function show(names) {
    const shown = names.slice(0, SHOWN_MAX);
    if (shown.length && list.hidden) {
      say(`${count(shown.length, 'name')}, use the arrow keys`, true);
    }
    list.replaceChildren(
      ...shown.map((name, i) =>
        h(
          'li',
          {
            role: 'option',
            id: `${list.id}-${i}`,
            'data-name': name,
            onpointerdown: event => event.preventDefault(), // the text keeps the focus
            onclick: () => take(name),
          },
          avatar(name),
          h('bdi', {}, `@${name}`),
        ),
      ),
    );
    list.hidden = !shown.length;
    list.scrollIntoView({ block: 'nearest' });
    choose(0);
  }

  function choose(i) {
    chosen = (i + list.children.length) % (list.children.length || 1);
    [...list.children].forEach((option, i) => option.setAttribute('aria-selected', i === chosen));
    if (list.hidden) {
      text.removeAttribute('aria-activedescendant');
    } else {
      text.setAttribute('aria-activedescendant', list.children[chosen].id);
    }
  }

  function take(name) {
    const end = text.selectionStart;
    const start = end - (begun() ? begun().length + (plain ? 0 : 1) : 0); // the cursor may have moved away
    text.setRangeText(plain ? `${name}, ` : `@${name} `, start, end, 'end');
    text.dispatchEvent(new Event('input', { bubbles: true }));
  }

  async function update() {
    clearTimeout(asking);
    const start = begun();
    if (!start) {
      return show([]);
    }
    const fits = name => name.toLowerCase().startsWith(start.toLowerCase()) && name !== me();
    const met = metNames().filter(fits);
    show(met.includes(start) ? [] : met);
    asking = setTimeout(async () => {
      const { users = [] } = await call(
        'GET',
        '/v1/users' + query({ query: start, pageSize: 100, viewer: me() }),
      ).catch(() => ({}));
      if (begun() === start && document.activeElement === text) {
        const followed = users.filter(user => user.followedByViewer);
        const all = [...new Set([...met, ...[...followed, ...users].map(user => user.name).filter(fits)])];
        show(all.includes(start) ? [] : all);
      }
    }, PAUSE_MS);
  }

  const KEYS = {
    ArrowDown: () => choose(chosen + 1),
    ArrowUp: () => choose(chosen - 1),
    Enter: () => take(list.children[chosen].dataset.name),
    Tab: () => take(list.children[chosen].dataset.name),
    Escape: () => show([]),
  };
  text.setAttribute('aria-autocomplete', 'list');
  text.setAttribute('aria-controls', list.id);
  text.addEventListener('input', update);
  text.addEventListener('blur', () => show([]));
  text.addEventListener('keydown', event => {
    if (!list.hidden && Object.hasOwn(KEYS, event.key) && !event.ctrlKey && !event.metaKey && !event.shiftKey) {
      event.preventDefault();
      KEYS[event.key]();
    }
  });
  return list;
}
