/** The settings for the reader's new posts. */
import { publicTitle, refreshCommunity } from '../community.js';
import { choice, field, h } from '../dom.js';
import { locale, t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { savingAtOnce } from '../preferences/saving.js';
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
    h('option', { value, translate: Boolean(value) && 'no' }, label),
  );
}

/** Loads the section of the settings. */
export async function postingSettings() {
  const address = path`/v1/users/${me()}/preferences`;
  const saved = await call('GET', address);
  /** @param {import('../preferences/saving.js').Values} body */
  async function save(body) {
    const preferences = await call('PATCH', address, { body });
    await refreshCommunity();
    return preferences;
  }
  const unlisted = choice(
    { type: 'checkbox', name: 'unlisted' },
    t('Make new posts unlisted'),
    h('small', {}, t('Unlisted posts stay out of “{timeline}”, hashtags and search.', { timeline: publicTitle() })),
  );
  const followersOnly = choice(
    { type: 'checkbox', name: 'followersOnly' },
    t('Post to my followers by default'),
    h('small', {}, t('This needs a locked account. You can choose another audience for each post.')),
  );
  const language = field(t('Language'), h('select', { name: 'language' }, languageOptions(saved.language ?? '')));
  const section = h(
    'section',
    { 'data-posting': true },
    h('h2', {}, t('New posts')),
    language,
    unlisted,
    followersOnly,
  );
  // Followers only includes unlisted.
  return savingAtOnce(section, saved, save, values =>
    unlisted.control.toggleAttribute('disabled', Boolean(values.followersOnly)),
  );
}
