/** The settings for the reader's new posts. */
import { publicTitle, refreshCommunity } from '../community.js';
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
  let savedFollowersOnly = false;
  /** @param {Record<string, string>} values */
  async function save({ unlisted, followersOnly, language }) {
    // Hosts of release 1.0 refuse this field, and do not report it, so it is sent only when it changes.
    const change = Boolean(followersOnly) === savedFollowersOnly ? {} : { followersOnly: !savedFollowersOnly };
    await call('PATCH', address, { body: { unlisted: Boolean(unlisted || followersOnly), language, ...change } });
    savedFollowersOnly = Boolean(followersOnly);
    await refreshCommunity();
    say(t('Your settings for new posts were saved.'));
  }
  call('GET', address).then(
    ({ unlisted, followersOnly = false, language = '' }) => {
      savedFollowersOnly = followersOnly;
      const values = { timeline: publicTitle() };
      const effect = h('small', {}, t('Unlisted posts stay out of “{timeline}”, hashtags and search.', values));
      const unlistedBox = choice(
        { type: 'checkbox', name: 'unlisted', checked: unlisted },
        t('Make new posts unlisted'),
        effect,
      );
      /** @param {boolean} isImplied whether followers only is chosen, which includes unlisted */
      const drawUnlisted = isImplied =>
        Object.assign(unlistedBox.firstChild, { disabled: isImplied }, isImplied && { checked: true });
      const onchange = (/** @type {{target: HTMLInputElement}} */ { target }) => drawUnlisted(target.checked);
      drawUnlisted(followersOnly);
      const fields = [
        field(t('Language'), h('select', { name: 'language' }, languageOptions(language))),
        unlistedBox,
        choice(
          { type: 'checkbox', name: 'followersOnly', checked: followersOnly, onchange },
          t('Post to my followers by default'),
          h('small', {}, t('This needs a locked account. You can choose another audience for each post.')),
        ),
      ];
      section.append(form(fields, t('Save'), save));
    },
    error => section.append(error.message),
  );
  return section;
}
