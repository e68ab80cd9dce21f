/** Downloads the archive of a member, or of a former member. */
import { language, t } from '../../i18n/translate.js';
import { call, cluster, path, Refused } from '../../transport/call.js';
import { fileAddress } from '../../transport/hosts.js';
import { me, token } from '../../transport/session.js';
import { h, say } from '../../widgets/dom.js';
import { form } from '../../widgets/form.js';
import { Cancelled } from './credentials.js';
import { askForSecondFactor } from './second-step.js';

const FRAME = 'archive-download';

/** The error of a proxy or of another host cannot be read. @param {HTMLIFrameElement} frame */
function errorIn(frame) {
  try {
    return new Refused(0, JSON.parse(frame.contentDocument?.querySelector('pre')?.textContent ?? ''));
  } catch {
    return new Error(t('The download couldn’t start. Please try again in a few minutes.'));
  }
}

/**
 * Submits a form, so that the browser streams the archive to disk, and secrets stay out of the URL. The form's
 * target is a hidden frame, which loads a document only if the host answers with an error.
 *
 * @param {string} user
 * @param {Record<string, string>} credentials
 * @param {(error: Error) => void} [fail]
 */
function submit(user, credentials, fail = error => say(error.message)) {
  const fields = { ...credentials, language, time_zone: new Intl.DateTimeFormat().resolvedOptions().timeZone };
  document.getElementById(FRAME)?.remove();
  const frame = h('iframe', { id: FRAME, name: FRAME, hidden: true });
  const request = h(
    'form',
    { method: 'post', action: fileAddress(path`/v1/users/${user}/archive`), target: FRAME },
    Object.entries(fields).map(([name, value]) => h('input', { type: 'hidden', name, value })),
  );
  document.body.append(frame, request);
  frame.addEventListener('load', () => frame.contentDocument?.URL !== 'about:blank' && fail(errorIn(frame)));
  request.submit();
  request.remove();
  say(t('Your archive will appear in your browser’s downloads.'));
}

/** Downloads the reader's archive. */
export async function downloadArchive() {
  await call('GET', path`/v1/users/${me()}/tokens`); // finds a host that answers, and notices an ended session
  submit(me(), { access_token: token() });
}

/**
 * Downloads with a password. The page learns only of errors, so it asks for the second factor again after each one.
 *
 * @param {string} name
 * @param {string} password
 */
function downloadAsFormerMember(name, password) {
  /** @type {Record<string, string> | undefined} */
  let required;
  /** @param {Error & {reason?: string, metadata?: Record<string, string>}} error */
  function fail({ reason = '', metadata, message }) {
    const isFirst = reason === 'SECOND_FACTOR_REQUIRED';
    required = isFirst ? metadata : required;
    if (!required || reason === 'SIGN_IN_EXPIRED') {
      return say(message);
    }
    say([]);
    askForSecondFactor(required, async proof => submit(name, proof, fail), isFirst ? undefined : message).catch(
      error => error instanceof Cancelled || say(error.message),
    );
  }
  submit(name, { password }, fail);
}

/**
 * Creates the form with which a former member downloads her own writing.
 *
 * @param {string} name
 * @param {string} password stays in memory only as long as the form does
 */
export const formerMemberForm = (name, password) =>
  form(
    [h('p', {}, t('You can still download your posts, the messages that you sent, and their files.'))],
    t('Download my data'),
    async () => {
      await cluster(); // finds a host that answers
      downloadAsFormerMember(name, password);
    },
  );
