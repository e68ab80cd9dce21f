/** Creates and changes the reader's lists of people. */
import { tell } from '../../base/events.js';
import { t } from '../../i18n/translate.js';
import { call, newRequestId, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask, closingButtons, openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { changesOf, choice, field } from '../../widgets/form.js';
import { savingAtOnce } from '../../widgets/saving.js';

/** @typedef {{id: string, title: string, repliesPolicy: string, exclusive?: boolean, memberIds?: string[]}} UserList */

const REPLIES = {
  LIST: t('Show replies to members of the list'),
  FOLLOWED: t('Show replies to anyone I follow'),
  NONE: t('Hide replies to other people'),
};

/** @param {string} id */
export const listAddress = id => path`/v1/users/${me()}/lists/${id}`;

/** @returns {Promise<UserList[]>} */
export const loadLists = async () => (await call('GET', path`/v1/users/${me()}/lists`)).lists ?? [];

/** @param {object} settings @param {string} requestId lets the cluster recognize a repetition @returns {Promise<UserList>} */
export const createList = (settings, requestId = newRequestId()) =>
  call('POST', path`/v1/users/${me()}/lists`, { body: { ...settings, requestId }, limited: true });

/**
 * Asks for the settings of a list, and saves them. Resolves with whether it did.
 *
 * @param {UserList} [list] absent for a new list
 * @param {string[]} [addMemberIds]
 */
export function editList(list, addMemberIds) {
  const requestId = newRequestId();
  const options = Object.entries(REPLIES).map(([value, label]) =>
    choice({ type: 'radio', name: 'repliesPolicy', value, checked: value === (list?.repliesPolicy ?? 'LIST') }, label),
  );
  const fields = [
    field(t('Title'), h('input', { name: 'title', value: list?.title, maxlength: '100', dir: 'auto' })),
    h('fieldset', { class: 'stacked' }, h('legend', {}, t('Replies')), options),
    choice({ type: 'checkbox', name: 'exclusive', checked: list?.exclusive }, t('Hide these people’s posts in Home')),
  ];
  /** @param {Record<string, string>} values */
  async function save(values) {
    const settings = { ...values, exclusive: Boolean(values.exclusive) };
    const body = changesOf(settings, list ?? {});
    if (!list) {
      await createList({ ...settings, addMemberIds }, requestId);
    } else if (Object.keys(body).length) {
      await call('PATCH', listAddress(list.id), { body });
    }
    tell('outdated');
  }
  return ask(list ? t('Edit list') : t('New list'), fields, t('Save'), save, 'primary');
}

/**
 * Creates a checkbox that adds a person to a list, or removes them.
 *
 * @param {UserList} list
 * @param {string} userId
 * @param {Node | string} label
 */
export function memberChoice(list, userId, label) {
  const saved = () => ({ member: list.memberIds?.includes(userId) });
  return savingAtOnce(
    choice({ type: 'checkbox', name: 'member', 'data-member': userId }, label),
    saved(),
    async change => {
      const body = { [change.member ? 'addMemberIds' : 'removeMemberIds']: [userId] };
      list.memberIds = (await call('PATCH', listAddress(list.id), { body, limited: true })).memberIds;
      tell('outdated');
      return saved();
    },
  );
}

/** @param {{id: string, name: string, displayName?: string}} user */
export async function chooseLists(user) {
  const lists = await loadLists();
  const title = t('Add {name} to lists', { name: user.displayName || user.name });
  const { closed } = openDialog(
    title,
    h('h2', {}, title),
    lists.length
      ? lists.map(list => memberChoice(list, user.id, h('bdi', {}, list.title)))
      : h('p', {}, t('You have no lists yet.')),
    closingButtons(h('button', { value: 'new' }, t('New list')), h('button', { class: 'primary' }, t('Done'))),
  );
  if ((await closed) === 'new' && (await editList(undefined, [user.id]))) {
    await chooseLists(user);
  }
}
