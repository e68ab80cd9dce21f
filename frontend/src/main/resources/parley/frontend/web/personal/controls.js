/** The reader's private choices about one thread or one person. */
import { ask, choice, field, h, say } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, path, query } from '../net.js';
import { displayName } from '../people.js';
import { me, tell } from '../session.js';

/**
 * Creates a checkbox that saves each change in order, and shows the saved state again after an error.
 *
 * @param {string} name
 * @param {string} label
 * @param {boolean} saved
 * @param {(checked: boolean) => Promise<void>} save
 */
function savingChoice(name, label, saved, save) {
  let saving = Promise.resolve();
  /** @param {{target: HTMLInputElement}} event */
  function onchange({ target }) {
    const { checked } = target;
    saving = saving
      .then(async () => {
        await save(checked);
        saved = checked;
        tell('outdated');
      })
      .catch(error => {
        target.checked = saved;
        say(error.message);
      });
  }
  return choice({ type: 'checkbox', name, checked: saved, onchange }, label);
}

/** @param {{index: string, threadMuted?: boolean}} post any post of the thread */
export const threadMuteChoice = ({ index, threadMuted = false }) =>
  savingChoice('muteThread', t('Mute notifications from this thread'), threadMuted, async muted => {
    await call(muted ? 'PUT' : 'DELETE', path`/v1/users/${me()}/muted-threads/${index}`);
    say(
      muted
        ? t('You won’t get notifications from this thread.')
        : t('You’ll get notifications from this thread again.'),
    );
  });

/** @param {string} address @param {string} note */
function noteEditor(address, note) {
  const text = h('p', { class: 'private-note', dir: 'auto' });
  const draw = () => {
    text.textContent = note;
    button.textContent = note ? t('Edit your private note') : t('Add a private note');
  };
  /** @param {{note: string}} body */
  async function save(body) {
    note = (await call('PATCH', address, { body, limited: true })).note ?? '';
    draw();
  }
  function onclick() {
    const input = h('textarea', { name: 'note', rows: '4', maxlength: '2000', dir: 'auto' }, note);
    ask(t('Private note'), [field(t('Note'), input, t('Only you can see this note.'))], t('Save'), save, 'primary');
  }
  const button = h('button', { class: 'link', 'data-action': 'note', onclick });
  draw();
  return [text, button];
}

/**
 * Creates the part of a profile with the reader's note, and the choice to be notified. The style sheet shows that choice
 * only while the reader follows the person. `drawPeople` clears it when the follow ends.
 *
 * @param {{id: string, name: string}} user
 */
export function relationshipControls({ id, name }) {
  const address = path`/v1/users/${me()}/relationships/${name}`;
  const element = h('div', { class: 'relationship' });
  /** @param {boolean} notify */
  async function save(notify) {
    await call('PATCH', address, { body: { notify }, limited: true });
    say(
      notify
        ? t('You’ll be notified when {name} posts.', { name: displayName(name) })
        : t('You won’t be notified when {name} posts.', { name: displayName(name) }),
    );
  }
  call('GET', path`/v1/users/${me()}/relationships` + query({ ids: id })).then(
    ({ relationships: [{ note = '', notify = false } = {}] = [] }) =>
      element.append(
        savingChoice('notify', t('Notify me of each new post'), notify, save),
        ...noteEditor(address, note),
      ),
    error => element.append(error.message),
  );
  return element;
}
