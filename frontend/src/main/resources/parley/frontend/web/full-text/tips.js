import { h } from '../dom.js';

/** Creates the explanation of phrases and operators for the search form. @param {boolean} open */
export function searchTips(open) {
  const today = new Date().toISOString().slice(0, 10);
  const tips = [
    ['"white rabbit"', 'These words in this order'],
    ['from:alice', 'Posts by one person'],
    ['from:me', 'Your own posts'],
    ['has:media', 'Posts with pictures'],
    ['is:reply', 'Replies'],
    [`before:${today}`, 'Before that day (UTC)'],
    [`during:${today}`, 'On that day'],
    [`after:${today}`, 'After that day'],
  ];
  return h(
    'details',
    { class: 'search-tips', open },
    h('summary', {}, 'Search tips'),
    h('p', {}, 'Capitals and accents don’t matter. To narrow a search for posts, add:'),
    h('dl', {}, ...tips.map(([example, meaning]) => [h('dt', {}, h('code', {}, example)), h('dd', {}, meaning)])),
  );
}
