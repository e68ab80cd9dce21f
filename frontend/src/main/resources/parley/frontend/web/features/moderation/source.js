/** Tells an administrator where a reported post is. */

import { list, rich, t } from '../../i18n/translate.js';
import { isMember } from '../../store/groups.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { h } from '../../widgets/dom.js';
import { userLink } from '../../widgets/person.js';
import { audienceMark } from '../post/labels.js';

/** @typedef {{author: string, index: string, group?: string, followersOf?: string}} Copy */

/** @param {Copy} post */
async function groupAccess(post) {
  const group = await unlessGone(call('GET', path`/v1/groups/${post.group}`));
  if (!group) {
    return { canOpen: false, words: [t('The group was deleted.')] };
  }
  const canOpen = isMember(group);
  const reason = canOpen ? [] : [t('You can’t open this post, because you aren’t in its group.'), ' '];
  const managers = group.managers?.length
    ? rich('Managers: {names}', { names: h('span', {}, list(group.managers.map(userLink))) })
    : [];
  return { canOpen, words: [...reason, ...managers] };
}

/** @param {Copy} post */
async function followersAccess(post) {
  const canOpen = Boolean(await unlessGone(call('GET', path`/v1/posts/${post.index}`)));
  return { canOpen, words: canOpen ? [] : [t('You can’t open this post: it is only for followers, or was deleted.')] };
}

/**
 * Creates the `link` to a reported post, and a `note` on its audience unless it is public. Administrators cannot open
 * a post whose audience they are not in, so the link of such a post stays hidden.
 *
 * @param {Copy} post
 */
export function sourceOf(post) {
  const mark = audienceMark(post);
  const link = h('a', { href: `/@${post.author}/${post.index}`, hidden: Boolean(mark) }, t('Open post'));
  if (!mark) {
    return { link };
  }
  const explanation = h('p', { class: 'muted' });
  (post.group ? groupAccess(post) : followersAccess(post)).then(
    ({ canOpen, words }) => {
      link.hidden = !canOpen;
      explanation.append(...words);
    },
    error => explanation.append(error.message),
  );
  return { link, note: h('div', { 'data-source': true }, mark, explanation) };
}
