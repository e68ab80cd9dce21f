/** The lines above the text of a post, and the labels below it. */
import { publicTitle } from '../community.js';
import { h, icon } from '../dom.js';
import { groupMark } from '../group/labels.js';
import { rich, t } from '../i18n/translate.js';
import { nameLabel, nameLink } from '../people.js';
import { policyMark } from '../policy/rules.js';
import { me } from '../session.js';
import { timeOf } from '../text.js';

/** @typedef {import('./post.js').Post} Post */

/** @param {Post} post */
export const postAddress = ({ author, index }) => `/@${author}/${index}`;

/** Creates the line with the author and the time. @param {Post} post */
export function byline(post) {
  const time = post.createTime ?? post.authorTime;
  const when = time && h('a', { href: postAddress(post), class: 'when' }, timeOf(time));
  return h('header', { class: 'byline' }, nameLink(post.author, { group: post.group }), when);
}

/** Creates the mark of a post that not everybody reads. @param {Record<string, any>} post */
export const audienceMark = ({ group, followersOf }) =>
  followersOf ? h('span', { class: 'lock-mark' }, icon('lock'), t('Followers only')) : groupMark(group);

/** Creates a link to the post that this one answers. @param {Post} post */
function answeredLink({ replyTo, replyToAuthor }) {
  const words = !replyToAuthor
    ? t('in reply to a deleted post')
    : replyToAuthor === me()
      ? t('in reply to you')
      : rich('in reply to {user}', { user: nameLabel(replyToAuthor) });
  const address = replyToAuthor && `/@${replyToAuthor}/${replyTo}`;
  return h(address ? 'a' : 'span', { class: 'answered', href: address }, icon('reply'), h('span', {}, words));
}

/**
 * @param {Post} post
 * @param {Element} edited gets the time of the last edit
 * @param {boolean} [inThread] whether the page already shows the answered post
 */
export function labels(post, edited, inThread) {
  const title = post.unlisted && t('Not in “{timeline}”, hashtags or search', { timeline: publicTitle() });
  return h(
    'div',
    { class: 'labels' },
    post.announcement && h('span', { class: 'announced' }, icon('announce'), t('Announcement')),
    Number(post.replyTo) > 0 && !inThread && answeredLink(post),
    post.unlisted && h('span', { class: 'tag', title }, t('unlisted')),
    policyMark(post),
    edited,
  );
}
