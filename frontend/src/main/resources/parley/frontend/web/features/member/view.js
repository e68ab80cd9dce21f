/** The Members view, in which administrators filter and select people. */
import { inTurn } from '../../base/async.js';
import { tell } from '../../base/events.js';
import { dayOf } from '../../base/text.js';
import { list, t } from '../../i18n/translate.js';
import { titleOf } from '../../store/groups.js';
import { query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { openDialog } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { Feed, settle } from '../../widgets/feed.js';
import { choice, searchForm } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { nameLink } from '../../widgets/person.js';
import { pendingDeletions } from '../retention/pending.js';
import { bulkActions, confirmFor, PENDING_ACTIONS } from './bulk.js';
import { manageButton, standingTag } from './manage.js';
import { findMembers, isOrdinary, KINDS, loadGroups, loadMembers } from './roster.js';

/** @typedef {import('./roster.js').Member} Member */
/** @typedef {import('./roster.js').Filter} Filter */
/** @typedef {Map<string, import('../../store/groups.js').Group>} Groups */

/** @param {Record<string, string>} parameters @returns {Filter} */
const filterIn = ({ q, standing, group, noOtherGroup }) => ({
  q,
  standing,
  group,
  noOtherGroup: Boolean(noOtherGroup),
});

/** @param {Record<string, import('./bulk.js').Action>} actions */
async function chooseAction(actions) {
  const buttons = Object.entries(actions).map(([value, { label, look }]) =>
    h('button', { value, class: !look && 'danger', 'data-action': value }, label),
  );
  const cancel = h('button', { value: '', class: 'link' }, t('Cancel'));
  return actions[
    await openDialog(t('Members'), h('form', { method: 'dialog', class: 'menu' }, buttons, cancel)).closed
  ];
}

/** The members who match one filter. The feed draws only rows near the screen, so the selection is kept here. */
class MemberList {
  /** @type {Map<string, Member>} */
  #selected = new Map();
  #count = h('span', { role: 'status' });
  #all = actionButton('select-all', t('Select all'), () => this.#toggleAll(), { class: 'link' });
  #act = actionButton('manage-selection', t('Manage'), () => this.#manage(), { class: 'primary', disabled: true });

  /** @param {Filter} filter @param {Groups} groups @param {() => void} reload @param {() => void} onChange */
  constructor(filter, groups, reload, onChange) {
    this.onChange = onChange;
    this.reload = reload;
    this.filter = filter;
    this.groups = groups;
    this.feed = new Feed({
      label: t('Members'),
      nothing: t('Nobody found.'),
      load: (/** @type {{token?: string}} */ { token }) => loadMembers(filter, token),
      render: (/** @type {Member} */ user) => this.#row(user),
      key: (/** @type {Member} */ user) => Number(user.id),
    });
    this.feed.start();
    this.element = h('div', {}, h('div', { class: 'selection' }, this.#all, this.#count, this.#act), this.feed.element);
  }

  /** @param {Member} user */
  #facts({ groups = [], createTime, hasPassword, hasSecondFactor }) {
    const titles = groups.map(name => h('bdi', {}, titleOf(this.groups.get(name) ?? { name })));
    return [
      h('small', { 'data-groups': true }, list(titles)),
      h(
        'small',
        {},
        createTime && [t('Joined {day}.', { day: dayOf(createTime) }), ' '],
        !hasPassword && t('No password.'),
        hasSecondFactor && t('Has a second factor.'),
      ),
    ];
  }

  /** @param {Member & {outcome?: HTMLElement}} user */
  #row(user) {
    const { name } = user;
    const who = h('div', { class: 'who' });
    const box = h('input', {
      type: 'checkbox',
      value: name,
      checked: this.#selected.has(name),
      'aria-label': t('Select {name}', { name }),
      onchange: () => this.#select(user, box.checked),
    });
    const draw = () => {
      box.disabled = name === me() || user.isRemoved;
      const tag = user.standing !== 'ADMINISTRATOR' && standingTag(user);
      who.replaceChildren(nameLink(name), tag || '', ...this.#facts(user));
    };
    const changed = (/** @type {Member} */ now) => {
      Object.assign(user, now, { groups: user.groups });
      draw();
      this.#select(user, false);
      this.onChange();
      if (user.isRemoved) {
        settle(user, button, t('Deleted'));
      }
    };
    const button = manageButton(name, changed, { look: 'link' });
    draw();
    return h('article', { class: 'person', 'data-user': name, tabindex: '-1' }, box, who, user.outcome ?? button);
  }

  /** @param {Member} user @param {boolean} isSelected */
  #select(user, isSelected) {
    if (isSelected) {
      this.#selected.set(user.name, user);
    } else {
      this.#selected.delete(user.name);
    }
    this.#drawSelection();
  }

  async #toggleAll() {
    if (this.#selected.size) {
      this.#selected.clear();
    } else {
      const isWanted = KINDS.has(this.filter.standing)
        ? (/** @type {Member} */ user) => user.name !== me()
        : isOrdinary;
      const { users, hasMore } = await findMembers(this.filter, isWanted);
      this.#selected = new Map(users.map(user => [user.name, user]));
      if (hasMore) {
        say(t('These are only the first {count}.', { count: users.length }));
      } else if (isWanted === isOrdinary) {
        say(t('Staff, administrators and suspended accounts are not selected.'));
      }
    }
    this.#drawSelection();
  }

  #drawSelection() {
    const count = this.#selected.size;
    this.#count.textContent = count ? t('Selected: {count}', { count }) : '';
    this.#all.textContent = count ? t('Select none') : t('Select all');
    this.#act.disabled = !count;
    for (const box of this.element.querySelectorAll('article input')) {
      box.checked = this.#selected.has(box.value);
    }
  }

  async #manage() {
    const action = await chooseAction(
      this.filter.standing === 'PENDING'
        ? PENDING_ACTIONS
        : bulkActions([...this.groups.values()], this.groups.get(this.filter.group ?? '')),
    );
    if (action && (await confirmFor(action, [...this.#selected.values()]))) {
      tell('outdated');
      this.reload();
      this.onChange();
    }
  }
}

/**
 * Creates the controls that change the filter.
 *
 * @param {Filter} filter
 * @param {Groups} groups
 * @param {(filter: Filter) => void} changed
 */
function filterControls({ q, standing, group, noOtherGroup }, groups, changed) {
  const current = query(group ? { group } : { standing, noOtherGroup });
  /** @param {string} label @param {Filter} value */
  const option = (label, value) => h('option', { value: query(value), selected: query(value) === current }, label);
  const sorted = [...groups.values()].sort((a, b) =>
    titleOf(a).localeCompare(titleOf(b), undefined, { numeric: true }),
  );
  const select = h(
    'select',
    { name: 'filter', 'aria-label': t('Filter members') },
    option(t('All'), {}),
    [...KINDS].map(([standing, { label }]) => option(label, { standing })),
    h(
      'optgroup',
      { label: t('Groups') },
      option(t('In no group'), { noOtherGroup: true }),
      sorted.map(one => option(fullName(one), { group: one.name })),
    ),
  );
  const only = choice(
    { type: 'checkbox', name: 'noOtherGroup', checked: noOtherGroup },
    t('Only those in no other group'),
  );
  only.hidden = !group;
  function onchange() {
    const wanted = { ...filterIn(Object.fromEntries(new URLSearchParams(select.value))), q };
    only.hidden = !wanted.group;
    changed(wanted.group ? { ...wanted, noOtherGroup: only.firstChild.checked } : wanted);
  }
  return h('div', { class: 'member-filter', onchange }, select, only);
}

/** @param {Record<string, string>} parameters */
export function membersPart(parameters) {
  const filter = filterIn(parameters);
  const place = h('div', { class: 'members' }, h('div', { class: 'gap' }, t('Loading…')));
  const pending = h('div');
  const drawPending = inTurn(async () => pending.replaceChildren(await pendingDeletions()));
  const ready = Promise.all([loadGroups(), drawPending()]).then(
    ([groups]) => {
      const results = h('div', { tabindex: '-1' });
      /** @param {Filter} wanted */
      function draw(wanted) {
        const reload = () => {
          draw(wanted);
          results.focus();
        };
        const members = new MemberList(wanted, groups, reload, drawPending);
        results.replaceChildren(members.element);
        return members.feed.ready;
      }
      place.replaceChildren(filterControls(filter, groups, draw), results);
      return draw(filter);
    },
    error => place.replaceChildren(error.message),
  );
  const show = h('input', { type: 'hidden', name: 'show', value: 'members' });
  return { ready, content: [pending, searchForm(filter.q, t('Find members'), show, '/community'), place] };
}
