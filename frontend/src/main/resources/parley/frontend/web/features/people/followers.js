/** The reader's own followers, and the people who ask to become one. */
import { rich, t } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon } from '../../widgets/dom.js';
import { settle } from '../../widgets/feed.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { nameLabel } from '../../widgets/person.js';
import { peopleFeed, personRow } from '../../widgets/relations.js';
import { requestButtons } from '../standing/dialogs.js';

/** @typedef {{name: string, locked?: boolean, outcome?: HTMLElement}} User */

/** Creates the mark on the profile of a locked account. @param {User} user */
export function lockMark({ locked }) {
  const label = t('Locked account');
  return locked && h('span', { class: 'lock-mark', role: 'img', 'aria-label': label, title: label }, icon('lock'));
}

/** Creates the buttons that decide a request. The outcome then replaces them. @param {User} user the requester */
export const decisionButtons = user =>
  requestButtons(user, displayName(user.name), approves =>
    call(approves ? 'PUT' : 'DELETE', path`/v1/users/${me()}/followRequests/${user.name}`),
  );

/** @param {User} user */
function requestRow(user) {
  const row = personRow({ ...user, followsViewer: false });
  row.querySelector(':scope > button')?.remove();
  row.append(decisionButtons(user));
  return row;
}

/** Creates the row for a follower, whom the reader can remove. @param {User} user */
export function followerRow(user) {
  async function remove() {
    const question = rich('Remove {user} from your followers?', { user: nameLabel(user.name) });
    const effect = t('They can no longer read your followers-only posts. They won’t be notified.');
    const action = () => call('DELETE', path`/v1/users/${me()}/followers/${user.name}`);
    if (await ask(question, [effect], t('Remove'), action)) {
      settle(user, menu, t('follower|Removed'));
    }
  }
  const menu = actionMenu(menuItem('remove-follower', 'remove', t('Remove follower'), remove, { class: 'danger' }));
  const row = personRow({ ...user, followsViewer: false });
  row.append(user.outcome ?? menu);
  return row;
}

/** The view of the reader's follow requests. */
export function requestsView() {
  const title = t('Follow requests');
  const feed = peopleFeed(title, path`/v1/users/${me()}/followRequests`, t('No one is waiting.'), {}, requestRow);
  const effect = h('p', { class: 'muted' }, t('People you approve can also read your earlier followers-only posts.'));
  const element = h('div', { class: 'follow-requests' }, h('h1', { tabindex: '-1' }, title), effect, feed.element);
  return { title, feed, element, passing: true };
}
