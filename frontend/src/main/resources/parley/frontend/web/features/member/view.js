/** The Members view, in which administrators filter and select people. */
import { inTurn } from '../../base/async.js';
import { tell } from '../../base/events.js';
import { changed, follow } from '../../base/follow.js';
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
const filterIn = ({ q, standing, group, noOtherGroup: alone }) => ({
  q,
  standing,
  group,
  noOtherGroup: Boolean(alone),
});

/** @param {Member} user */
const factsOf = ({ createTime, hasPassword, hasSecondFactor }) => [
  createTime && `${t('Joined {day}.', { day: dayOf(createTime) })} `,
  createTime && !hasPassword && t('No password.'),
  hasSecondFactor && t('Has a second factor.'),
];

/** @param {Member} user @param {Groups} all @param {Set<string>} selected @param {() => void} managed */
function memberRow({ name, groups = [] }, all, selected, managed) {
  const titles = groups.map((/** @type {string} */ name) => h('bdi', {}, titleOf(all.get(name) ?? { name })));
  /** @param {boolean} isSelected */
  function select(isSelected) {
    selected[isSelected ? 'add' : 'delete'](name);
    changed();
  }
  const label = t('Select {name}', { name });
  const box = h('input', { type: 'checkbox', value: name, 'aria-label': label, onchange: () => select(box.checked) });
  const state = () => ({ checked: selected.has(name), disabled: name === me() || knownOf(name).isRemoved });
  const facts = showing(
    h('small'),
    () => factsOf(personNamed(name)),
    sentences => sentences,
  );
  const onManaged = () => {
    select(false);
    managed();
  };
  return h(
    'article',
    { class: 'person', 'data-user': name, 'data-member': name, tabindex: '-1' },
    follow(box, state, now => Object.assign(box, now)),
    h(
      'div',
      { class: 'who' },
      nameLink(name),
      standingMark(name),
      h('small', { 'data-groups': true }, list(titles)),
      facts,
    ),
    manageButton(name, onManaged, { look: 'link' }),
  );
}

/** Returns the members whom "Select all" means, and says whom it leaves out. @param {Filter} filter */
async function allOf(filter) {
  const isWanted = KINDS.has(filter.standing) ? (/** @type {Member} */ user) => user.name !== me() : isOrdinary;
  const { users, hasMore } = await findMembers(filter, isWanted);
  if (hasMore) {
    say(t('These are only the first {count}.', { count: users.length }));
  } else if (isWanted === isOrdinary) {
    say(t('Staff, administrators and suspended accounts are not selected.'));
  }
  return users;
}

/**
 * Lists the members who match one filter. The feed draws only rows near the screen, so the selection is kept here.
 *
 * @param {Filter} filter
 * @param {Groups} groups
 * @param {() => void} reload
 * @param {() => void} managed
 */
function memberList(filter, groups, reload, managed) {
  /** @type {Set<string>} */
  const selected = new Set();
  const feed = new Feed({
    label: t('Members'),
    nothing: t('Nobody found.'),
    load: (/** @type {{token?: string}} */ { token }) => loadMembers(filter, token),
    render: (/** @type {Member} */ user) => memberRow(user, groups, selected, managed),
    key: (/** @type {Member} */ user) => Number(user.id),
  });
  feed.start();
  keepMembersFresh(feed.element);

  async function toggleAll() {
    const users = selected.size ? [] : await allOf(filter);
    selected.clear();
    for (const { name } of users) {
      selected.add(name);
    }
    changed();
  }

  async function manage() {
    const users = [...selected].map(personNamed).filter(user => !user.isRemoved);
    const shown = groups.get(filter.group ?? '');
    const actions = filter.standing === 'PENDING' ? PENDING_ACTIONS : bulkActions(users, [...groups.values()], shown);
    const buttons = Object.entries(actions).map(([key, { label, look }]) => menuButton(key, label, !look && 'danger'));
    const action = actions[await choose(t('Members'), buttons)];
    if (action && (await confirmFor(action, users))) {
      tell('outdated');
      reload();
      managed();
    }
  }

  const all = actionButton('select-all', '', toggleAll, { class: 'link' });
  const status = h('span', { role: 'status' });
  const button = actionButton('manage-selection', t('Manage'), manage, { class: 'primary' });
  const size = () => selected.size;
  const bar = follow(h('div', { class: 'selection' }, all, status, button), size, count => {
    status.textContent = count ? t('Selected: {count}', { count }) : '';
    all.textContent = count ? t('Select none') : t('Select all');
    button.disabled = !count;
  });
  return { feed, element: h('div', {}, bar, feed.element) };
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
        const members = memberList(wanted, groups, reload, drawPending);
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
