/** Lets the author of a public post, and the managers of a post's group, pin it. */
import { t } from '../../i18n/translate.js';
import { groupNamed, isManager } from '../../store/groups.js';
import { changePost } from '../../store/posts.js';
import { call, path, query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { say } from '../../widgets/dom.js';
import { addToPosts } from '../post/parts.js';

/** @param {import('../../store/posts.js').Post} post */
async function toggle({ index, group, pinned }) {
  const address = path`/v1/posts/${index}/pin`;
  if (pinned) {
    await call('DELETE', address + query({ user: me() }));
    say(t('Post unpinned'));
  } else {
    await call('PUT', address, { body: { user: me() }, limited: true });
    say(group ? t('Pinned to the top of the group') : t('Pinned to the top of your profile'));
  }
  changePost(index, { pinned: !pinned });
}

addToPosts({
  menu: ({ author, group, pinned }) => [
    (group ? isManager(groupNamed(group)) : author === me()) && {
      rank: 3,
      action: 'pin',
      icon: 'pin',
      label: pinned ? t('Unpin') : group ? t('Pin in group') : t('Pin to profile'),
      run: toggle,
      attributes: { 'data-pinned': Boolean(pinned) },
    },
  ],
});
