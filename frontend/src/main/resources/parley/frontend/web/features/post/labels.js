/** The lines above the text of a post, and the labels below it. */
import { exactly, moment } from '../../base/text.js';
import { rich, t } from '../../i18n/translate.js';
import { publicTitle } from '../../store/community.js';
import { postOf } from '../../store/posts.js';
import { me } from '../../transport/session.js';
import { h, icon, showing, timeOf } from '../../widgets/dom.js';
import { groupMark } from '../../widgets/group.js';
import { nameLabel, nameLink } from '../../widgets/person.js';
import { parts } from './parts.js';

/** @typedef {import('../../store/posts.js').Entry} Entry */

/** @param {Record<string, any>} post */
export const postAddress = ({ author, index }) => `/@${author}/${index}`;

/** Creates the line with the author and the time. @param {Entry} post */
export function byline(post) {
  const time = post.createTime ?? postOf(post).authorTime;
  const when = time && h('a', { href: postAddress(post), class: 'when' }, timeOf(time));
  return h('header', { class: 'byline' }, nameLink(post.author, { group: post.group }), when);
}

/** Creates the mark of a post that not everybody reads. @param {Record<string, any>} post */
export const audienceMark = ({ group, followersOf }) =>
  followersOf ? h('span', { class: 'lock-mark' }, icon('lock'), t('Followers only')) : groupMark(group);

/** Creates a link to the post that this one answers. @param {Entry} post */
function answeredLink({ replyTo, replyToAuthor }) {
  const words = !replyToAuthor
    ? t('in reply to a deleted post')
    : replyToAuthor === me()
      ? t('in reply to you')
      : rich('in reply to {user}', { user: nameLabel(replyToAuthor) });
  const address = replyToAuthor && `/@${replyToAuthor}/${replyTo}`;
  return h(address ? 'a' : 'span', { class: 'answered', href: address }, icon('reply'), h('span', {}, words));
}

/** @param {string} time */
const editMark = time =>
  h(
    'span',
    { class: 'edited', title: t('Edited {time}', { time: exactly(time) }) },
    rich('edited {time}', { time: h('time', { datetime: time }, moment(time)) }),
  );

/** @param {Entry} entry @param {boolean} [inThread] whether the page already shows the answered post */
export function labels(entry, inThread) {
  const title = entry.unlisted && t('Not in “{timeline}”, hashtags or search', { timeline: publicTitle() });
  return showing(
    h('div', { class: 'labels' }),
    () => ({ editTime: postOf(entry).editTime, marks: parts.flatMap(part => part.label?.(postOf(entry)) || []) }),
    ({ editTime, marks }) => [
      entry.announcement && h('span', { class: 'announced' }, icon('announce'), t('Announcement')),
      Number(entry.replyTo) > 0 && !inThread && answeredLink(entry),
      entry.unlisted && h('span', { class: 'tag', title }, t('unlisted')),
      marks.map(mark => h('span', { class: mark.look }, icon(mark.icon), mark.text)),
      editTime && editMark(editTime),
    ],
  );
}
