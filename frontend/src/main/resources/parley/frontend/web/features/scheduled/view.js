/** Lists the reader's scheduled posts, and edits or cancels them. */
import { tell } from '../../base/events.js';
import { textOf, until } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { groupNamed, titleOf } from '../../store/groups.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon } from '../../widgets/dom.js';
import { mediaName } from '../../widgets/pictures.js';
import { policySummary } from '../policy/rules.js';
import { parts } from '../post/parts.js';
import { edit } from './dialog.js';

/**
 * @typedef {object} Preview
 * @property {string} [text]
 * @property {string} [warning]
 * @property {string} [quoteOf]
 * @property {string} [replyPolicy]
 * @property {string} [quotePolicy]
 * @property {string} [group]
 * @property {string} [followersOf]
 * @property {{description?: string, clip?: object}[]} [pictures]
 * @property {{name: string}[]} [documents]
 * @property {import('../../store/ballot.js').Poll} [poll]
 */

/** Apps such as Moshidon store a draft as a post for this year or a later one. */
const DRAFT_YEAR = 5000;

/** @type {Record<string, string>} */
const FAILURES = {
  NOT_ALLOWED: t('Not published: you weren’t allowed to post this at that time.'),
  PARENT_GONE: t('Not published: the post that you replied to is no longer available.'),
  QUOTED_GONE: t('Not published: the post that you quoted is no longer available.'),
  RESTORED: t('Not published: the server was restored from a backup. Choose a new time if you still want it.'),
};

/** @param {string} symbol @param {string} text */
const detail = (symbol, text) => h('p', {}, icon(symbol), ' ', h('bdi', {}, text));

/** @param {Preview} post */
const preview = ({ text, warning, group, followersOf, pictures = [], documents = [], poll, quoteOf, ...policies }) => [
  detail('people', group ? titleOf(groupNamed(group)) : followersOf ? t('Followers only') : t('Everyone')),
  policySummary(policies) && detail('block', policySummary(policies)),
  warning && detail('warning', warning),
  h('p', { class: 'text' }, text),
  ...pictures.map(picture => detail(picture.clip ? 'play' : 'picture', picture.description || mediaName([picture]))),
  ...documents.map(file => detail('document', file.name)),
  poll?.sheet
    ? parts.map(part => part.body?.({ poll }, undefined)).find(Boolean)
    : poll?.options.map(option => detail('poll', option.text)),
  Number(quoteOf) > 0 && h('p', {}, icon('quote'), ' ', h('a', { href: `/posts/${quoteOf}` }, t('Quoted post'))),
];

/** @param {{id: string, publishTime: string, post: Preview, failure?: string}} scheduled */
function row({ id, publishTime, post: stored, failure = 'FAILURE_UNSPECIFIED' }) {
  const post = { ...stored, text: textOf(stored) };
  const address = path`/v1/users/${me()}/scheduled/${id}`;
  const hasFailed = failure !== 'FAILURE_UNSPECIFIED';
  const isDraft = new Date(publishTime).getUTCFullYear() >= DRAFT_YEAR;
  const change = () => edit(address, post, hasFailed ? undefined : publishTime, isDraft);
  const cancel = () =>
    ask(t('Delete this post?'), [], t('Delete'), () => call('DELETE', address).then(() => tell('redraw')));
  return h(
    'article',
    { class: 'scheduled', 'data-scheduled': id, tabindex: '-1' },
    h('h2', {}, isDraft ? t('Draft') : h('time', { datetime: publishTime }, until(publishTime))),
    hasFailed && h('p', { class: 'problem' }, FAILURES[failure] ?? t('A scheduled post was not published')),
    ...preview(post),
    h(
      'div',
      { class: 'buttons' },
      actionButton('edit-scheduled', t('Edit'), change, {}),
      actionButton('cancel-scheduled', t('Delete'), cancel, {}),
    ),
  );
}

export async function scheduledView() {
  const { scheduledPosts = [] } = await call('GET', path`/v1/users/${me()}/scheduled`);
  const title = t('Scheduled posts');
  const content = scheduledPosts.length
    ? h('div', { class: 'list' }, scheduledPosts.map(row))
    : h('p', { class: 'notice' }, t('To schedule a post, write it and choose the clock.'));
  return { title, passing: true, element: h('div', {}, h('h1', { tabindex: '-1' }, title), content) };
}
