/** Shows the posts that the cluster does not have yet, and the parts that all unsent entries share. */
import { follow } from '../../base/follow.js';
import { discard, isPending, unsent } from '../../drafts/outbox.js';
import { t } from '../../i18n/translate.js';
import { isCut } from '../../transport/hosts.js';
import { actionButton } from '../../widgets/action.js';
import { h } from '../../widgets/dom.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { contentOf } from '../post/content.js';
import { audienceMark } from '../post/labels.js';
import { rewrite } from './composer.js';

/** @typedef {Record<string, any>} Entry a post or message in the outbox */

/** Returns a value that changes whenever the rows of these entries do. @param {Entry[]} entries */
export const appearanceOf = entries => entries.map(entry => [entry.key, stateWords(entry), entry.problem]);

/** @param {Entry} entry */
export function stateWords({ state, people }) {
  if (state === 'refused') {
    return people ? t('not sent') : t('not posted');
  }
  return isCut() ? t('waiting for connection') : t('sending');
}

/**
 * Creates an entry's article.
 *
 * @param {Entry} entry
 * @param {string} look its class
 * @param {unknown[]} content
 */
export const unsentArticle = ({ state, key, reason }, look, ...content) =>
  h(
    'article',
    { class: look, 'data-state': state, 'data-unsent': key, 'data-reason': reason, tabindex: '-1' },
    ...content,
  );

/** Creates the buttons of a refused entry. @param {Entry} entry */
export const refusalButtons = entry => [
  actionButton('edit-unsent', t('Edit'), () => rewrite(entry), { class: 'link' }),
  ' ',
  actionButton('discard-unsent', t('Discard'), () => discard(entry), { class: 'link' }),
];

/**
 * Creates a list of the unsent posts that `belongs` accepts, newest first.
 *
 * @param {(entry: any) => boolean} belongs
 * @param {{above: (change: () => void) => void}} [feed] the list below it
 */
export function unsentList(belongs = () => true, feed = undefined) {
  const element = h('div', { class: 'outbox', 'data-outbox': true });
  const listed = () => unsent().filter(entry => !isPending(entry) && belongs(entry));
  const draw = () => element.replaceChildren(...listed().toReversed().map(unsentPost));
  return follow(
    element,
    () => appearanceOf(listed()),
    () => (feed ? feed.above(draw) : draw()),
  );
}

/** @param {Entry} entry */
const unsentPost = entry =>
  unsentArticle(
    entry,
    'post',
    h('span', { class: 'face' }, avatar(entry.author)),
    h('header', {}, nameLink(entry.author), h('span', { class: 'tag' }, stateWords(entry))),
    audienceMark(entry),
    contentOf({ ...entry }),
    entry.state === 'refused' && h('p', { class: 'problem' }, entry.problem, ' ', refusalButtons(entry)),
  );
