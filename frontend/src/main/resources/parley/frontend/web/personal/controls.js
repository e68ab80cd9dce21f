/** The reader's private choices about one thread. */
import { choice, say } from '../dom.js';
import { t } from '../i18n/translate.js';
import { call, path } from '../net.js';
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
