/** The settings for the reader's new posts and conversations. */
import { locale, t } from '../../i18n/translate.js';
import { publicTitle, refreshCommunity } from '../../store/community.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { choice, field, select } from '../../widgets/form.js';
import { savingAtOnce } from '../../widgets/saving.js';
import { QUOTERS } from '../policy/dialog.js';

const DEFAULTS = { quotePolicy: 'EVERYBODY' };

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

/** Loads the sections of the settings. */
export async function postingSettings() {
  const address = path`/v1/users/${me()}/preferences`;
  const saved = { ...DEFAULTS, ...(await call('GET', address)) };
  /** @param {import('../../widgets/saving.js').Values} body */
  async function save(body) {
    const preferences = await call('PATCH', address, { body });
    await refreshCommunity();
    return { ...DEFAULTS, ...preferences };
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
  const limitTalks = choice(
    { type: 'checkbox', name: 'limitNewTalks' },
    t('Accept new conversations only from people I follow'),
    h('small', {}, t('Staff and administrators can still write to you. Existing conversations continue.')),
  );
  const messages = h('section', {}, h('h2', {}, t('Messages')), limitTalks);
  const section = h(
    'section',
    { 'data-posting': true },
    h('h2', {}, t('New posts')),
    language,
    field(t('Who can quote'), select('quotePolicy', Object.entries(QUOTERS))),
    unlisted,
    followersOnly,
  );
  // Followers only includes unlisted.
  return savingAtOnce(h('div', {}, section, messages), saved, save, values =>
    unlisted.control.toggleAttribute('disabled', Boolean(values.followersOnly)),
  );
}
