/** What the page needs around every view with posts or people. A stranger in a closed community needs none of it. */
import '../drafts/outbox.js'; // sends what an earlier visit left unsent
import '../features/announcement/register.js';
import '../features/compose/register.js';
import '../features/moderation/register.js';
import '../features/pin/register.js';
import '../features/policy/register.js';
// A poll or a sheet stands above a quote.
import '../features/poll/register.js';
import '../features/sheet/register.js';

import '../features/quote/register.js';
import { onChange } from '../base/follow.js';
import { allUnsent } from '../drafts/outbox.js';
import { draftCount } from '../drafts/records.js';
import { unreadAnnouncements } from '../features/announcement/unread.js';
import { myGroups } from '../store/groups.js';
import { inbox, listen } from '../store/inbox.js';
import { onDemand } from '../transport/modules.js';
import { me } from '../transport/session.js';
import { icon, showing } from '../widgets/dom.js';
import { showGroupLinks } from '../widgets/group.js';
import { avatar } from '../widgets/person.js';
import { markCurrentLink, part, showNumber } from './navigation.js';
import { shown } from './router.js';

export { write } from '../features/compose/composer.js';
export { groupsKnown } from '../store/groups.js';
export { listen } from '../store/inbox.js';
export { landingAddress, welcome } from './welcome.js';

// These load after the first view.
onDemand(() => import('../features/compose/tray.js'));
onDemand(() => import('../features/upcoming/link.js'));
showNumber('data-unread', () => inbox.unread);
showNumber('data-unread-talks', () => inbox.unreadTalks);
showNumber('data-unread-groups', () => myGroups().reduce((sum, group) => sum + (group.unreadCount ?? 0), 0));
showNumber('data-unread-announcements', () => unreadAnnouncements().length);
showNumber('data-drafts', () => draftCount() + allUnsent().length, 'open');
onChange(showGroupLinks(part('[data-my-groups]')), myGroups, markCurrentLink);
for (const face of document.querySelectorAll('[data-own-avatar]')) {
  showing(face, me, name => (name ? avatar(name) : icon('you')));
}
if (shown || location.pathname !== '/') {
  listen(); // as the first view, the home timeline starts this itself
}
