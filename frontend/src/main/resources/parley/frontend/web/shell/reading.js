/** What the page needs around every view with posts or people. A stranger in a closed community needs none of it. */
import '../drafts/outbox.js'; // sends what an earlier visit left unsent
import '../features/announcement/register.js';
import '../features/compose/register.js';
import '../features/compose/tray.js'; // shows what waits for its files
import '../features/moderation/register.js';
import '../features/pin/register.js';
import '../features/policy/register.js';
// A poll or a sheet stands above a quote.
import '../features/poll/register.js';
import '../features/sheet/register.js';

import '../features/quote/register.js';
import { allUnsent } from '../drafts/outbox.js';
import { draftCount } from '../drafts/records.js';
import { unreadAnnouncements } from '../features/announcement/unread.js';
import { me } from '../transport/session.js';
import { icon, showing } from '../widgets/dom.js';
import { showGroupLinks } from '../widgets/group.js';
import { avatar } from '../widgets/person.js';
import { part, showNumber } from './navigation.js';

export { write } from '../features/compose/composer.js';
export { landingAddress, welcome } from './welcome.js';

showNumber('data-unread-announcements', () => unreadAnnouncements().length);
showNumber('data-drafts', () => draftCount() + allUnsent().length, 'open');
showGroupLinks(part('[data-my-groups]'));
for (const face of document.querySelectorAll('[data-own-avatar]')) {
  showing(face, me, name => (name ? avatar(name) : icon('you')));
}
