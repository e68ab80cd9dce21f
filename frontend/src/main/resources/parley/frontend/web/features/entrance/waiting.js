/** The view of a person who waits for approval. The page leaves it when an administrator has decided. */
import { t } from '../../i18n/translate.js';
import { community, isClosed, refreshCommunity } from '../../store/community.js';
import { whileSeen } from '../../store/scheduler.js';
import { call, path } from '../../transport/call.js';
import { me, setSession } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { entrance, notice, signOutButton } from './parts.js';

const WAITING_POLL_MS = 5_000;

export function waitingView() {
  const withdraw = () =>
    ask(
      t('Withdraw your request?'),
      [h('p', {}, t('This deletes your account. You can ask again later.'))],
      t('Delete account'),
      () => call('DELETE', path`/v1/users/${me()}`).then(() => setSession()),
    );
  const ofRequest = isClosed()
    ? t('An administrator will look at your request. You can read and post after that.')
    : t('An administrator will look at your request. You can post after that.');
  const view = entrance(
    t('Waiting for approval'),
    notice(
      community.wasMember
        ? t('The administrators are reviewing all members. Your posts and groups are kept.')
        : ofRequest,
    ),
    !isClosed() && h('p', {}, t('To read in the meantime, sign out.')),
    h(
      'div',
      { class: 'buttons start' },
      signOutButton(),
      !community.wasMember && actionButton('withdraw', t('Withdraw request'), withdraw, { class: 'danger' }),
    ),
  );
  whileSeen(view.element, WAITING_POLL_MS, refreshCommunity);
  return view;
}
