/** The settings in which the reader adds, edits and deletes filters. */
import { tell } from '../../base/events.js';
import { exactly } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { call, newRequestId, path, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { changesOf, choice, field, select, wrong } from '../../widgets/form.js';
import { showingLoaded } from '../../widgets/loaded.js';

/** @typedef {import('../../store/filters.js').Filter} Filter */

const CONTEXTS = {
  HOME: t('Home and lists'),
  NOTIFICATIONS: t('Notifications'),
  PUBLIC: t('Public timeline and search'),
  THREAD: t('Threads'),
  ACCOUNT: t('Profiles'),
};
const ACTIONS = { WARN: t('Show a warning first'), BLUR: t('Hide the pictures'), HIDE: t('Hide the post') };
const DURATIONS = { 0: t('Never'), 3600: t('In an hour'), 86400: t('In a day'), 604800: t('In a week') };

const address = () => path`/v1/users/${me()}/filters`;

/** @param {Filter} [filter] */
const hasWholeWords = filter => (filter?.keywords ?? []).every(keyword => keyword.wholeWord);

/**
 * Returns only the differences, so that a word which another device has added meanwhile stays.
 *
 * @param {Filter | undefined} filter
 * @param {string[]} words
 * @param {boolean} wholeWord
 */
function keywordChanges(filter, words, wholeWord) {
  const old = filter?.keywords ?? [];
  const changed = words.filter(word => wholeWord !== hasWholeWords(filter) || !old.some(({ text }) => text === word));
  return [
    ...old.filter(({ text }) => !words.includes(text)).map(({ id }) => ({ id, remove: true })),
    ...changed.map(text => ({ text, wholeWord })),
  ];
}

/** @param {Filter} [filter] */
function fields(filter) {
  const words = filter?.keywords?.map(({ text }) => text).join('\n');
  const unchanged = filter?.expireTime ? [['', exactly(filter.expireTime)]] : [];
  return [
    field(t('Name'), h('input', { name: 'title', value: filter?.title, dir: 'auto', autocomplete: 'off' })),
    field(
      t('Words and phrases'),
      h('textarea', { name: 'keywords', rows: '3', dir: 'auto' }, words),
      t('Write one on each line. Capitals don’t matter, but accents that you type do.'),
    ),
    choice({ type: 'checkbox', name: 'wholeWord', checked: hasWholeWords(filter) }, t('Match whole words only')),
    h(
      'fieldset',
      { class: 'filter-contexts' },
      h('legend', {}, t('Where does the filter apply?')),
      Object.entries(CONTEXTS).map(([name, label]) =>
        choice({ type: 'checkbox', name, checked: filter?.contexts.includes(name) ?? true }, label),
      ),
    ),
    field(t('What happens to a matching post?'), select('effect', Object.entries(ACTIONS), filter?.action)),
    field(t('When does the filter expire?'), select('seconds', [...unchanged, ...Object.entries(DURATIONS)])),
  ];
}

function saved() {
  tell('outdated');
  say(t('Your filters were saved.'));
}

/** Opens the form for a filter, or for a new one. @param {Filter} [filter] */
function edit(filter) {
  const requestId = newRequestId();
  /** @param {Record<string, string>} values */
  async function save(values) {
    const words = values.keywords.split('\n').flatMap(line => line.trim() || []);
    const settings = {
      title: values.title.trim(),
      contexts: Object.keys(CONTEXTS)
        .filter(name => values[name])
        .sort(),
      action: values.effect,
    };
    const change = {
      ...changesOf(settings, { ...filter, contexts: [...(filter?.contexts ?? [])].sort() }),
      seconds: values.seconds === (filter?.expireTime ? '' : '0') ? undefined : values.seconds,
      keywords: keywordChanges(filter, words, Boolean(values.wholeWord)),
    };
    if (!settings.title) {
      throw wrong('title', t('Give the filter a name.'));
    } else if (!filter && !words.length) {
      throw wrong('keywords', t('Write at least one word.'));
    } else if (!settings.contexts.length) {
      throw wrong('HOME', t('Choose at least one place where the filter applies.'));
    }
    if (!filter) {
      await call('POST', address(), { body: { change, requestId }, limited: true });
    } else if (Object.values(change).some(value => value?.length)) {
      await call('PATCH', `${address()}/${filter.id}`, { body: { change }, limited: true });
    }
    saved();
  }
  return ask(filter ? t('Edit filter') : t('New filter'), fields(filter), t('Save'), save, 'primary');
}

/** @param {Filter} filter */
const remove = ({ id, title }) =>
  ask(t('Delete the filter “{title}”?', { title }), [], t('Delete'), () =>
    unlessGone(call('DELETE', `${address()}/${id}`)).then(saved),
  );

/** @param {string} time */
const expiry = time =>
  Date.parse(time) > Date.now()
    ? t('This filter expires on {time}.', { time: exactly(time) })
    : t('This filter has expired.');

/** @param {Filter} filter */
function row(filter) {
  const { title, keywords = [], expireTime } = filter;
  const link = (/** @type {string} */ label) => ({ class: 'link', 'aria-label': label });
  return h(
    'li',
    {},
    h(
      'span',
      {},
      h('bdi', {}, title),
      h('small', { dir: 'auto' }, keywords.map(({ text }) => text).join(', ')),
      expireTime && h('small', {}, expiry(expireTime)),
    ),
    actionButton('edit-filter', t('Edit'), () => edit(filter), link(t('Edit the filter “{title}”', { title }))),
    actionButton('remove-filter', t('Delete'), () => remove(filter), link(t('Delete the filter “{title}”', { title }))),
  );
}

/** Loads the section of the settings. */
export async function filterSettings() {
  const load = () => call('GET', address());
  const list = await showingLoaded(h('ul', { class: 'devices filters' }), load, ({ filters = [] }) => filters.map(row));
  const purpose = t(
    'Filters hide posts that contain certain words, here and in your apps. Only you can see your filters.',
  );
  const add = actionButton('add-filter', t('Add filter'), () => edit());
  return h('section', {}, h('p', { class: 'muted' }, purpose), list, add);
}
