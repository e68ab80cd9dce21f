import { t } from '../../i18n/translate.js';
import { h } from '../../widgets/dom.js';

/** Creates the explanation of phrases and operators for the search form. @param {boolean} open */
export function searchTips(open) {
  const today = new Date().toISOString().slice(0, 10);
  const tips = [
    ['"white rabbit"', t('These words in this order')],
    ['from:alice', t('Posts by one person')],
    ['from:me', t('Your own posts')],
    ['has:media', t('Posts with pictures, a video or a sound file')],
    ['is:reply', t('Replies')],
    [`before:${today}`, t('Before that day (UTC)')],
    [`during:${today}`, t('On that day')],
    [`after:${today}`, t('After that day')],
  ];
  return h(
    'details',
    { class: 'search-tips', open },
    h('summary', {}, t('Search tips')),
    h('p', {}, t('Capitals and accents don’t matter. To narrow a search for posts, add:')),
    h('dl', {}, ...tips.map(([example, meaning]) => [h('dt', {}, h('code', {}, example)), h('dd', {}, meaning)])),
  );
}
