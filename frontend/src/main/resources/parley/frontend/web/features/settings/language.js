/** The choice of language. It is a cookie, because the host needs it for the page itself and for its sign-in forms. */
import { recall, remember } from '../../base/storage.js';
import { t } from '../../i18n/translate.js';
import { call, path } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';
import { h, say } from '../../widgets/dom.js';
import { field } from '../../widgets/form.js';

const COOKIE = 'parley-language';

const chosen = () => document.cookie.match(`(?:^|; )${COOKIE}=([\\w-]+)`)?.[1] ?? '';

/** Names a choice that the account does not have yet. */
const unsaved = () => `unsavedLanguage.${me()}`;

/** @param {string} tag empty for the browser's language */
function choose(tag) {
  // biome-ignore lint/suspicious/noDocumentCookie: the Cookie Store API needs HTTPS
  document.cookie = `${COOKIE}=${tag}; Path=/; SameSite=Lax${tag ? '' : '; Max-Age=0'}`;
  if (chosen() !== tag) {
    say(t('Your browser stores nothing for this page. Allow that in its settings.'));
    return;
  }
  remember(unsaved(), token() ? tag : null);
  location.reload(); // the host's answer makes the cookie permanent
}

/** Stores the choice with the account, for push notifications. After a failure, opening Settings tries again. */
async function save() {
  const key = unsaved();
  const locale = recall(key);
  if (locale !== null) {
    await call('PATCH', path`/v1/users/${me()}/preferences`, { body: { locale }, inBackground: true });
    // The reader may have chosen again meanwhile. The next page then saves that choice.
    if (recall(key) === locale) {
      remember(key, null);
    }
  }
}

/** Creates an option with a language's own name. @param {string} tag */
function option(tag) {
  const name = new Intl.DisplayNames(tag, { type: 'language' }).of(tag) ?? tag;
  const label = name[0].toLocaleUpperCase(tag) + name.slice(1);
  return h('option', { value: tag, lang: tag, translate: 'no', selected: tag === chosen() }, label);
}

/** Creates the section of the settings. */
export function languageChoice() {
  const select = h(
    'select',
    { name: 'pageLanguage', 'data-action': 'language', onchange: () => choose(select.value) },
    h('option', { value: '' }, t('Same as browser')),
    (document.documentElement.dataset.languages ?? 'en').split(',').map(option),
  );
  const hint = t('The page reloads when you choose. Translations are machine-made.');
  const section = h(
    'section',
    { 'data-language': true },
    h('h2', {}, t('Language')),
    field(t('Language of this page and of notifications'), select, hint),
  );
  save().catch(({ message: problem }) =>
    section.append(
      h(
        'p',
        { class: 'problem', role: 'alert' },
        t('Notifications keep their language for now. {problem}', { problem }),
      ),
    ),
  );
  return section;
}
