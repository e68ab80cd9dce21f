/** Lets the reader delete her own account. */
import { rich, t } from '../../i18n/translate.js';
import { community, learnCommunity } from '../../store/community.js';
import { managedAlone, titleOf } from '../../store/groups.js';
import { call, path } from '../../transport/call.js';
import { me, setSession, token } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask, sure } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { disposable } from '../../widgets/unsaved.js';
import { downloadArchive } from '../entrance/archive.js';

/** Returns whether the reader may leave. The only administrator has to confirm that nobody takes over. */
async function mayLeave() {
  await learnCommunity();
  return (
    community.administrators?.join() !== me() ||
    sure(
      t('You’re the only administrator'),
      t(
        'Without one, nobody lets people in or reads reports, until an operator names a new one. Make another member an administrator first, under Community.',
      ),
      t('Continue anyway'),
    )
  );
}

/** Returns whether the reader may leave all groups. Their only manager has to confirm. */
async function mayLeaveGroups() {
  const groups = (await managedAlone()).map(titleOf).join(', ');
  return (
    !groups ||
    sure(
      t('You’re the only manager'),
      t('Nobody would manage {groups}. Make another member a manager first.', { groups }),
      t('Continue anyway'),
    )
  );
}

const archiveOffer = () => [
  h('p', {}, t('To keep a copy, download it first, and wait until the download has finished.')),
  h('p', {}, actionButton('export-first', t('Download my data'), downloadArchive, { type: 'button' })),
];

/** Asks, and then deletes the account and signs out. */
export async function deleteOwnAccount() {
  if (!(await mayLeave()) || !(await mayLeaveGroups())) {
    return;
  }
  const name = me();
  const fields = [
    h(
      'p',
      {},
      rich('This deletes {name} and all your posts. It can’t be undone, and no one can use this username again.', {
        name,
      }),
      ' ',
      h('strong', {}, t('Your messages also vanish for the people who received them.')),
    ),
    ...(token() ? archiveOffer() : []),
    field(
      rich('Type {name} to confirm.', { name }),
      disposable(
        h('input', { name: 'name', autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false', dir: 'ltr' }),
      ),
    ),
  ];
  await ask(t('Delete your account?'), fields, t('Delete account'), async (/** @type {{name: string}} */ typed) => {
    if (typed.name.trim().replace(/^@/, '').toLowerCase() !== name.toLowerCase()) {
      throw wrong('name', t('Enter your username.'));
    }
    await call('DELETE', path`/v1/users/${name}`);
    setSession();
  });
}
