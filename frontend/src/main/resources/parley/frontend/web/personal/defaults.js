/** The settings for the reader's new posts. */
import { publicTitle } from '../community.js';
import { choice, field, form, h, say } from '../dom.js';
import { locale, t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { me } from '../session.js';

/** Offers each language with a two-letter code that the browser can name. @param {string} selected */
function languageOptions(selected) {
  const names = new Intl.DisplayNames([locale], { type: 'language', fallback: 'none' });
  const letters = [...'abcdefghijklmnopqrstuvwxyz'];
  const known = letters
    .flatMap(first => letters.map(second => first + second))
    .filter(code => new Intl.Locale(code).language === code && names.of(code));
  const options = known.map(code => [code, names.of(code) ?? code]).sort((a, b) => a[1].localeCompare(b[1], locale));
  const fromApp = selected && !known.includes(selected) ? [[selected, selected]] : [];
  return [['', t('Not specified')], ...fromApp, ...options].map(([value, label]) =>
    h('option', { value, selected: value === selected, translate: Boolean(value) && 'no' }, label),
  );
}

/** Creates the section of the settings. */
export function postingSettings() {
  const address = path`/v1/users/${me()}/preferences`;
  const section = h('section', { 'data-posting': true }, h('h2', {}, t('New posts')));
  /** @param {Record<string, string>} values */
  async function save({ unlisted, language }) {
    await call('PATCH', address, { body: { unlisted: Boolean(unlisted), language } });
    say(t('Your settings for new posts were saved.'));
  }
  call('GET', address).then(
    ({ unlisted, language = '' }) => {
      const values = { timeline: publicTitle() };
      const effect = h('small', {}, t('Unlisted posts stay out of “{timeline}”, hashtags and search.', values));
      const fields = [
        field(t('Language'), h('select', { name: 'language' }, languageOptions(language))),
        choice({ type: 'checkbox', name: 'unlisted', checked: unlisted }, t('Make new posts unlisted'), effect),
      ];
      section.append(form(fields, t('Save'), save));
    },
    error => section.append(error.message),
  );
  return section;
}
