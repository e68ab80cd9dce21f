/** Lists the reader's scheduled posts, and edits or cancels them. */
import { textOf, until } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { groupNamed, titleOf } from '../../store/groups.js';
import { keepFresh } from '../../store/scheduler.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon, setRows } from '../../widgets/dom.js';
import { mediaName } from '../../widgets/pictures.js';
import { policySummary } from '../policy/rules.js';
import { parts } from '../post/parts.js';
import { edit } from './dialog.js';

/** Apps such as Moshidon store a draft as a post for this year or a later one. */
const DRAFT_YEAR = 5000;

/** @type {Record<string, string>} */
const FAILURES = {
  NOT_ALLOWED: t('Not published: you weren’t allowed to post this at that time.'),
  PARENT_GONE: t('Not published: the post that you replied to is no longer available.'),
  QUOTED_GONE: t('Not published: the post that you quoted is no longer available.'),
  RESTORED: t('Not published: the server was restored from a backup. Choose a new time if you still want it.'),
};

/** @param {string} symbol @param {unknown} words */
export const detail = (symbol, words) => h('p', {}, icon(symbol), ' ', h('bdi', {}, words));

/** Returns the words for a post's audience. @param {Record<string, any>} post */
export const audienceWords = ({ group, followersOf }) =>
  group ? titleOf(groupNamed(group)) : followersOf ? t('Followers only') : t('Everyone');

/** Creates the lines that sum up an unpublished post. @param {Record<string, any>} post */
export const preview = ({ text, warning, pictures = [], documents = [], poll, quoteOf, replyPolicy, quotePolicy }) => [
  policySummary({ replyPolicy, quotePolicy }) && detail('block', policySummary({ replyPolicy, quotePolicy })),
  warning && detail('warning', warning),
  h('p', { class: 'text', dir: 'auto' }, text),
  ...pictures.map((/** @type {any} */ one) =>
    detail(one.clip ? 'play' : 'picture', one.description || mediaName([one])),
  ),
  ...documents.map((/** @type {any} */ file) => detail('document', file.name)),
  poll?.sheet
    ? parts.map(part => part.body?.({ poll }, undefined)).find(Boolean)
    : poll?.options.map((/** @type {any} */ option) => detail('poll', option.text)),
  Number(quoteOf) > 0 && h('p', {}, icon('quote'), ' ', h('a', { href: `/posts/${quoteOf}` }, t('Quoted post'))),
];

/** @param {{id: string, publishTime: string, post: Record<string, any>, failure?: string}} scheduled */
function row({ id, publishTime, post: stored, failure = 'FAILURE_UNSPECIFIED' }) {
  const post = { ...stored, text: textOf(stored) };
  const address = path`/v1/users/${me()}/scheduled/${id}`;
  const hasFailed = failure !== 'FAILURE_UNSPECIFIED';
  const isDraft = new Date(publishTime).getUTCFullYear() >= DRAFT_YEAR;
  const change = () => edit(address, post, hasFailed ? undefined : publishTime, isDraft);
  const cancel = () => ask(t('Delete this post?'), [], t('Delete'), () => unlessGone(call('DELETE', address)));
  return h(
    'article',
    { class: 'scheduled', 'data-scheduled': id, tabindex: '-1' },
    h('h2', {}, isDraft ? t('Draft') : h('time', { datetime: publishTime }, until(publishTime))),
    hasFailed && h('p', { class: 'problem' }, FAILURES[failure] ?? t('A scheduled post was not published')),
    detail('people', audienceWords(post)),
    ...preview(post),
    h(
      'div',
      { class: 'buttons' },
      actionButton('edit-scheduled', t('Edit'), change),
      actionButton('cancel-scheduled', t('Delete'), cancel),
    ),
  );
}

export async function scheduledView() {
  const address = path`/v1/users/${me()}/scheduled`;
  const list = h('div', { class: 'list' });
  const hint = h('p', { class: 'notice' }, t('To schedule a post, write it and choose the clock.'));
  const title = t('Scheduled posts');
  const element = h('div', {}, h('h1', { tabindex: '-1' }, title), list, hint);

  async function load() {
    const { scheduledPosts = [] } = await call('GET', address);
    setRows(list, scheduledPosts, row);
    list.hidden = !scheduledPosts.length;
    hint.hidden = !list.hidden;
  }

  await load();
  keepFresh(element, load, { after: 'write' });
  return { title, passing: true, element };
}
