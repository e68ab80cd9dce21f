/** A group's settings: each member's own choices, and what managers and administrators decide for all. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { administers } from '../../store/community.js';
import { groupNamed, isMember, leaveGroup, saveChoices, titleOf } from '../../store/groups.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { changesOf, choice, form } from '../../widgets/form.js';
import { savingAtOnce } from '../../widgets/saving.js';
import { leaversOf } from '../member/bulk.js';
import { erasedList, eraseNowFields, requireTyped, sendDeletion } from '../retention/pending.js';
import { retentionSection } from '../retention/settings.js';
import { askToChange } from '../standing/dialogs.js';
import { descriptionFields, groupFacts } from './directory.js';

/** @typedef {import('../../store/groups.js').Group} Group */

/** @param {Group} group */
function leave(group) {
  const effect = group.closed
    ? t('Your posts stay, and you can still delete them. To come back, you need a manager or a link.')
    : t('Your posts stay. You can join again while the group is open.');
  return askToChange(rich('Leave {group}?', { group: titleOf(group) }), [effect], t('Leave group'), () =>
    leaveGroup(group).catch(error => {
      throw error.reason === 'LAST_GROUP_MANAGER'
        ? new Error(t('You are the last manager. Make another member a manager first, or delete the group.'))
        : error;
    }),
  );
}

/** @param {Group} group */
function settingsForm(group) {
  /** @param {Record<string, string>} values */
  async function save({ displayName, about, closed, managersOnly }) {
    const changes = changesOf(
      { displayName, about, managersOnly: Boolean(managersOnly), ...(closed && { closed: true }) },
      group,
    );
    const send = () => call('PATCH', path`/v1/groups/${group.name}`, { body: { user: me(), ...changes } });
    if (closed) {
      const effect = t('All members stay. It can never be opened again.');
      if (!(await ask(t('Close this group?'), [effect], t('Close group'), send))) {
        return false;
      }
    } else if (Object.keys(changes).length) {
      await send();
    }
    say(t('The settings were saved.'));
    tell('redraw');
  }
  return form(
    [
      ...descriptionFields(group),
      choice(
        { type: 'checkbox', name: 'managersOnly', checked: group.managersOnly },
        t('Only managers can post and reply'),
      ),
      !group.closed &&
        choice({ type: 'checkbox', name: 'closed' }, t('Close the group, so that managers decide who joins')),
    ],
    t('Save'),
    save,
  );
}

/** @param {Group} group */
async function remove(group) {
  const status = h('p', { class: 'status', role: 'status' });
  // Managers must not learn who is in which other group.
  const leavers = administers() ? await leaversOf(group.name) : null;
  let success = '';
  const isGone = await ask(
    rich('Delete {group}?', { group: titleOf(group) }),
    [
      h(
        'p',
        { 'data-undoable': true },
        t('Nobody can read the group from now on. You can undo this for seven days. Then the following is erased:'),
      ),
      erasedList([groupFacts(group), t('All its posts and files')]),
      leavers?.element ?? t('Its members stay in the community until an administrator ends their membership.'),
      ...eraseNowFields(group.name),
      status,
    ],
    t('Delete group'),
    async (values, isOpen) => {
      if (values.now) {
        requireTyped(values, group.name);
        status.textContent = t('Keep this page open. If the deletion is interrupted, start it again.');
      }
      success = values.now ? t('The group was deleted.') : t('Deletion pending');
      await leavers?.apply(values);
      await sendDeletion({ name: group.name, group: true }, values, isOpen);
    },
  );
  if (isGone) {
    say(success);
    tell('redraw', '/groups');
  }
}

/** @param {Group} group @param {{manages: boolean}} options */
export function settingsPart(group, { manages }) {
  const own = h(
    'section',
    {},
    h('h2', {}, t('Your choices')),
    choice({ type: 'checkbox', name: 'notify' }, t('Notify me of every post')),
    choice({ type: 'checkbox', name: 'hideFromHome' }, t('Keep this group’s posts out of Home')),
  );
  savingAtOnce(own, group, change =>
    saveChoices(group.name, change).then(() => ({ ...groupNamed(group.name), ...change })),
  );
  return {
    content: h(
      'div',
      { class: 'settings' },
      isMember(group) && own,
      manages && h('section', {}, h('h2', {}, t('Settings for all members')), settingsForm(group)),
      administers() && retentionSection(group.name),
      h(
        'div',
        { class: 'buttons start' },
        isMember(group) && actionButton('leave', t('Leave group'), () => leave(group)),
        manages && actionButton('delete-group', t('Delete group'), () => remove(group), { class: 'danger' }),
      ),
    ),
  };
}
