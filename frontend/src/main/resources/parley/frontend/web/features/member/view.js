/** The Members view, in which administrators filter and select people. */
import { inTurn } from '../../base/async.js';
import { tell } from '../../base/events.js';
import { follow } from '../../base/follow.js';
import { dayOf } from '../../base/text.js';
import { list, t } from '../../i18n/translate.js';
import { allGroups, byTitle, titleOf } from '../../store/groups.js';
import { knownOf, personNamed } from '../../store/people.js';
import { query } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h, say, showing } from '../../widgets/dom.js';
import { Feed } from '../../widgets/feed.js';
import { choice, searchForm } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { nameLink } from '../../widgets/person.js';
import { pendingDeletions } from '../retention/pending.js';
import { keepMembersFresh } from '../standing/changes.js';
import { choose, menuButton } from '../standing/dialogs.js';
import { standingMark } from '../standing/labels.js';
import { bulkActions, confirmFor, PENDING_ACTIONS } from './bulk.js';
import { manageButton } from './manage.js';
import { findMembers, isOrdinary, KINDS, loadMembers } from './roster.js';

/** @typedef {import('../standing/changes.js').Member} Member */
/** @typedef {import('./roster.js').Filter} Filter */
/** @typedef {Map<string, import('../../store/groups.js').Group>} Groups */

/** @param {Record<string, string>} parameters @returns {Filter} */
const filterIn = ({ q, standing, group, noOtherGroup }) => ({
  q,
  standing,
  group,
  noOtherGroup: Boolean(noOtherGroup),
});

/** @param {Member} user */
const factsOf = ({ createTime, hasPassword, hasSecondFactor }) =>
  [
    createTime && t('Joined {day}.', { day: dayOf(createTime) }),
    createTime && !hasPassword && t('No password.'),
    hasSecondFactor && t('Has a second factor.'),
  ]
    .filter(Boolean)
    .join(' ');

/** The members who match one filter. The feed draws only rows near the screen, so the selection is kept here. */
class MemberList {
  /** @type {Set<string>} */
  #selected = new Set();
  #count = h('span', { role: 'status' });
  #all = actionButton('select-all', t('Select all'), () => this.#toggleAll(), { class: 'link' });
  #act = actionButton('manage-selection', t('Manage'), () => this.#manage(), { class: 'primary', disabled: true });

  /** @param {Filter} filter @param {Groups} groups @param {() => void} reload @param {() => void} changed */
  constructor(filter, groups, reload, changed) {
    this.changed = changed;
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
    keepMembersFresh(this.feed.element);
    this.element = h('div', {}, h('div', { class: 'selection' }, this.#all, this.#count, this.#act), this.feed.element);
  }

  /** @param {Member} user */
  #row({ name, groups = [] }) {
    const titles = groups.map((/** @type {string} */ name) => h('bdi', {}, titleOf(this.groups.get(name) ?? { name })));
    const box = h('input', {
      type: 'checkbox',
      value: name,
      checked: this.#selected.has(name),
      'aria-label': t('Select {name}', { name }),
      onchange: () => this.#select(name, box.checked),
    });
    follow(
      box,
      () => name === me() || knownOf(name).isRemoved,
      isBarred => box.toggleAttribute('disabled', Boolean(isBarred)),
    );
    const changed = () => {
      this.#select(name, false);
      this.changed();
    };
    const who = [nameLink(name), standingMark(name), h('small', { 'data-groups': true }, list(titles))];
    return h(
      'article',
      { class: 'person', 'data-user': name, 'data-member': name, tabindex: '-1' },
      box,
      h(
        'div',
        { class: 'who' },
        who,
        showing(h('small'), () => factsOf(personNamed(name)), String),
      ),
      manageButton(name, changed, { look: 'link' }),
    );
  }

  /** @param {string} name @param {boolean} isSelected */
  #select(name, isSelected) {
    this.#selected[isSelected ? 'add' : 'delete'](name);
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
      this.#selected = new Set(users.map(user => user.name));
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
    const users = [...this.#selected].map(personNamed).filter(user => !user.isRemoved);
    const actions =
      this.filter.standing === 'PENDING'
        ? PENDING_ACTIONS
        : bulkActions(users, [...this.groups.values()], this.groups.get(this.filter.group ?? ''));
    const buttons = Object.entries(actions).map(([value, { label, look }]) =>
      menuButton(value, label, !look && 'danger'),
    );
    const action = actions[await choose(t('Members'), buttons)];
    if (action && (await confirmFor(action, users))) {
      tell('outdated');
      this.reload();
      this.changed();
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
  const select = h(
    'select',
    { name: 'filter', 'aria-label': t('Filter members') },
    option(t('All'), {}),
    [...KINDS].map(([standing, { label }]) => option(label, { standing })),
    h(
      'optgroup',
      { label: t('Groups') },
      option(t('In no group'), { noOtherGroup: true }),
      [...groups.values()].sort(byTitle).map(one => option(fullName(one), { group: one.name })),
    ),
  );
  const only = choice(
    { type: 'checkbox', name: 'noOtherGroup', checked: noOtherGroup },
    t('Only those in no other group'),
  );
  const former = choice({ type: 'checkbox', name: 'former', checked: standing === 'FORMER' }, t('Only former members'));
  only.hidden = former.hidden = !group;
  function onchange() {
    const wanted = { ...filterIn(Object.fromEntries(new URLSearchParams(select.value))), q };
    const narrowed = { noOtherGroup: only.firstChild.checked, standing: former.firstChild.checked ? 'FORMER' : '' };
    only.hidden = former.hidden = !wanted.group;
    changed(wanted.group ? { ...wanted, ...narrowed } : wanted);
  }
  return h('div', { class: 'member-filter', onchange }, select, only, former);
}

/** @param {Record<string, string>} parameters */
export function membersPart(parameters) {
  const filter = filterIn(parameters);
  const place = h('div', { class: 'members' }, h('div', { class: 'gap' }, t('Loading…')));
  const pending = h('div');
  const drawPending = inTurn(async () => pending.replaceChildren(await pendingDeletions()));
  const keptBySearch = h('span', { hidden: true });
  /** @param {Filter} wanted */
  function keepForSearch({ standing, group, noOtherGroup }) {
    const kept = new URLSearchParams(query({ show: 'members', standing, group, noOtherGroup }));
    keptBySearch.replaceChildren(...[...kept].map(([name, value]) => h('input', { type: 'hidden', name, value })));
  }
  keepForSearch(filter);
  const ready = Promise.all([allGroups(), drawPending()]).then(
    ([all]) => {
      const groups = new Map(all.map(group => [group.name, group]));
      const results = h('div', { tabindex: '-1' });
      /** @param {Filter} wanted */
      function draw(wanted) {
        const reload = () => {
          draw(wanted);
          results.focus();
        };
        const members = new MemberList(wanted, groups, reload, drawPending);
        results.replaceChildren(members.element);
        keepForSearch(wanted);
        return members.feed.ready;
      }
      place.replaceChildren(filterControls(filter, groups, draw), results);
      return draw(filter);
    },
    error => place.replaceChildren(error.message),
  );
  return { ready, content: [pending, searchForm(filter.q, t('Find members'), keptBySearch, '/community'), place] };
}
