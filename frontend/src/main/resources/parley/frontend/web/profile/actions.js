/** The buttons of a profile. */
import { ask, field, h, icon, say } from '../dom.js';
import { t } from '../i18n/translate.js';
import { managePerson } from '../member/manage.js';
import { addressTo } from '../message.js';
import { report } from '../moderation.js';
import { call, path, query } from '../net.js';
import { blockPerson, displayName, followButton, muteEnd, mutePerson } from '../people.js';
import { me, tell } from '../session.js';
import { actionMenu, menuItem } from '../shell/menu.js';
import { chooseLists } from '../user-lists/dialogs.js';

/** @typedef {import('./details.js').User} User */

/** @param {User} user */
export function ownActions({ followRequestCount: count = 0 }) {
  const requests = t('{count, plural, one {# follow request} other {# follow requests}}', { count });
  return h(
    'div',
    { class: 'buttons' },
    count > 0 && h('a', { class: 'button primary', href: '/follow-requests' }, requests),
    h('a', { class: 'button', href: '/settings?show=profile', 'data-action': 'edit-profile' }, t('Edit profile')),
  );
}

/** @param {string} name @param {{note?: string, notify?: boolean, hideBoosts?: boolean}} body */
const saveRelationship = (name, body) =>
  call('PATCH', path`/v1/users/${me()}/relationships/${name}`, { body, limited: true });

/**
 * Creates the switch for post alerts. The style sheet shows it only while the reader follows the person, and
 * `drawPeople` turns it off when the follow ends.
 *
 * @param {string} name
 */
function bellButton(name) {
  const values = { name: displayName(name) };
  const label = t('Notify me of each new post');
  async function toggle() {
    const notify = bell.getAttribute('aria-pressed') !== 'true';
    await saveRelationship(name, { notify });
    bell.setAttribute('aria-pressed', notify);
    tell('outdated');
    say(
      notify
        ? t('You’ll be notified when {name} posts.', values)
        : t('You won’t be notified when {name} posts.', values),
    );
  }
  const onclick = () => toggle().catch(error => say(error.message));
  const bell = h(
    'button',
    { class: 'round', 'data-action': 'notify', 'aria-pressed': 'false', 'aria-label': label, title: label, onclick },
    icon('bell'),
  );
  return bell;
}

/** @param {string} name */
function messageButton(name) {
  const label = t('Message {name}', { name: displayName(name) });
  return h(
    'a',
    { class: 'button round', href: addressTo([name]), 'data-action': 'message', 'aria-label': label, title: label },
    icon('envelope'),
  );
}

/** @param {string} name @param {HTMLElement} note shows the saved text */
function editNote(name, note) {
  const input = h('textarea', { name: 'note', rows: '4', maxlength: '2000', dir: 'auto' }, note.textContent);
  /** @param {{note: string}} body */
  async function save(body) {
    note.textContent = (await saveRelationship(name, body)).note ?? '';
    tell('outdated');
  }
  ask(t('Private note'), [field(t('Note'), input, t('Only you can see this note.'))], t('Save'), save, 'primary');
}

/** @param {User} user */
function muteItems(user) {
  let isMuted = Boolean(user.mutedByViewer);
  const label = () => (isMuted ? t('Unmute') : t('Mute'));
  /** @param {boolean} keepsNotifications */
  async function toggle(keepsNotifications) {
    if (await mutePerson(user.name, !isMuted, keepsNotifications)) {
      isMuted = !isMuted;
      item.lastChild?.replaceWith(label());
      item.removeAttribute('title');
      postsItem.hidden = isMuted;
    }
  }
  const item = menuItem('mute', 'mute', label(), () => toggle(false), { 'data-mute': user.name, title: muteEnd(user) });
  const postsItem = menuItem('mute-posts', 'mute', t('Mute, but keep notifications'), () => toggle(true), {
    hidden: isMuted,
  });
  return [item, postsItem];
}

/** Creates the `item` that hides or shows a person's boosts. It works once `draw` has its state. @param {string} name */
function boostsSwitch(name) {
  let areHidden = false;
  /** @param {{hideBoosts?: boolean}} relationship */
  function draw({ hideBoosts = false }) {
    areHidden = hideBoosts;
    item.lastChild?.replaceWith(areHidden ? t('Show boosts') : t('Hide boosts'));
    item.removeAttribute('disabled');
  }
  async function toggle() {
    draw(await saveRelationship(name, { hideBoosts: !areHidden }));
    tell('outdated');
    const values = { name: displayName(name) };
    say(areHidden ? t('Boosts by {name} are hidden.', values) : t('Boosts by {name} are shown again.', values));
  }
  const onclick = () => toggle().catch(error => say(error.message));
  const item = menuItem('hide-boosts', 'boost', t('Hide boosts'), onclick, { disabled: true });
  return { item, draw };
}

/** @param {User} user @param {HTMLElement[]} settings */
function personMenu(user, settings) {
  const { name, blockedByViewer } = user;
  const lists = () => chooseLists(user).catch(error => say(error.message));
  const block = async () => (await blockPerson(name, !blockedByViewer)) && tell('redraw');
  const manage = () => managePerson(name, ({ isRemoved }) => tell('redraw', isRemoved && '/community?show=members'));
  return actionMenu(
    menuItem('lists', 'list', t('Lists'), lists),
    ...settings,
    ...muteItems(user),
    menuItem('block', 'block', blockedByViewer ? t('Unblock') : t('verb|Block'), block, { 'data-block': name }),
    menuItem('report', 'report', t('verb|Report'), () => report(name, undefined), {
      class: 'if-administered',
      'data-report': name,
    }),
    menuItem('manage', 'community', t('Manage'), manage, { class: 'for-administrators', 'data-manage': name }),
  );
}

/**
 * Creates the `buttons` for another person, and the reader's private `note` about them. `ready` resolves when the note
 * and the switches have loaded.
 *
 * @param {User} user
 */
export function otherActions(user) {
  const { id, name, blockedByViewer } = user;
  const note = h('p', { class: 'private-note', dir: 'auto', title: t('Private note') });
  // An editor that opens before the note has loaded would overwrite it.
  const noteItem = menuItem('note', 'write', t('Private note'), () => editNote(name, note), { disabled: true });
  const bell = bellButton(name);
  const boosts = boostsSwitch(name);
  const ready = call('GET', path`/v1/users/${me()}/relationships` + query({ ids: id })).then(
    ({ relationships: [{ note: text = '', notify = false, hideBoosts = false } = {}] = [] }) => {
      note.textContent = text;
      noteItem.removeAttribute('disabled');
      boosts.draw({ hideBoosts });
      bell.setAttribute('aria-pressed', notify);
    },
    error => say(error.message),
  );
  const contact = !blockedByViewer && [bell, messageButton(name), followButton(user)];
  return { buttons: h('div', { class: 'buttons' }, contact, personMenu(user, [noteItem, boosts.item])), note, ready };
}
