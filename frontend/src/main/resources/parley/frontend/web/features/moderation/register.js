/** Lets members report the posts of others, and moderators delete them. */
import { t } from '../../i18n/translate.js';
import { administers, community } from '../../store/community.js';
import { groupNamed, isManager } from '../../store/groups.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { addToPosts } from '../post/parts.js';

const importDialogs = onDemand(() => import('./dialogs.js'));

addToPosts({
  menu: ({ author, group }) => [
    // Administrators can delete a group's post only after a report.
    author !== me() &&
      community.administrators?.length > 0 &&
      Boolean(group || !administers()) && {
        rank: 8,
        action: 'report',
        icon: 'report',
        label: t('Report post'),
        run: async post => (await importDialogs()).report(author, post),
      },
    author !== me() &&
      (group ? isManager(groupNamed(group)) : administers()) && {
        rank: 9,
        action: 'moderate',
        icon: 'remove',
        label: t('Delete post'),
        run: async post => (await importDialogs()).removePost(post),
        attributes: { class: 'danger' },
      },
  ],
});
