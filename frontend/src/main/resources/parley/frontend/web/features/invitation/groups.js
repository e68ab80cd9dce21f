/** The field in which an inviter picks the groups that people also join. */
import { t } from '../../i18n/translate.js';
import { administers } from '../../store/community.js';
import { allGroups, byTitle, isManager, myGroups } from '../../store/groups.js';
import { h } from '../../widgets/dom.js';
import { choice, wrong } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';

/** @typedef {import('../../store/groups.js').Group} Group */

/** Administrators pick any groups, and staff at least one that they manage. @param {Group} [preselected] */
export function groupPicker(preselected) {
  /** @type {Map<HTMLInputElement, Group>} */
  const boxes = new Map();
  const options = h('div', { class: 'group-options' });
  const element = h(
    'fieldset',
    { class: 'stacked', hidden: true },
    h('legend', {}, administers() ? t('Groups (optional)') : t('Groups')),
    options,
    h('small', {}, t('People also join these groups, and can read all their posts.')),
  );

  /** @param {Group[]} groups */
  function offer(groups) {
    for (const group of groups.sort(byTitle)) {
      const attributes = { type: 'checkbox', name: 'groups', value: group.name, checked: group === preselected };
      const option = choice(attributes, h('bdi', {}, fullName(group)));
      boxes.set(option.firstChild, group);
      options.append(option);
      element.hidden = false;
    }
  }

  /** Throws an error for the form if the choice is incomplete. */
  function picked() {
    const groups = [...boxes].filter(([box]) => box.checked).map(([, group]) => group);
    if (!groups.length && !administers()) {
      throw wrong('groups', t('Choose at least one group.'));
    }
    return groups;
  }

  offer(preselected ? [preselected] : []);
  const ready = Promise.resolve(administers() ? allGroups() : myGroups().filter(isManager)).then(
    groups => offer(groups.filter(group => group.name !== preselected?.name)),
    error => {
      options.append(h('p', { class: 'problem', role: 'alert' }, error.message));
      element.hidden = false;
    },
  );
  return { element, ready, picked };
}
