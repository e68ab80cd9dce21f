/** The buttons of a profile. They follow the store, which also has the reader's Relationship to the person. */
import { tell } from '../../base/events.js';
import { follow } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { displayName, knownOf, learnRelationship, relationshipSubject } from '../../store/people.js';
import { call, knownAt, path, query, tick, writes } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h, icon, say, showing } from '../../widgets/dom.js';
import { field } from '../../widgets/form.js';
import { menuItem, menuWith } from '../../widgets/menu.js';
import { blockPerson, followButton, muteEnd, mutePerson } from '../../widgets/relations.js';
import { addressTo } from '../compose/composer.js';
import { chooseLists } from '../lists/dialogs.js';
import { managePerson } from '../member/manage.js';
import { report } from '../moderation/dialogs.js';

/** @typedef {import('../../store/people.js').Person} Person */
/** @typedef {{note?: string, notify?: boolean, hideBoosts?: boolean}} Relationship */

/** @param {string} name */
export const ownActions = name =>
  showing(
    h('div', { class: 'buttons' }),
    () => knownOf(name).followRequestCount ?? 0,
    count => [
      count > 0 &&
        h(
          'a',
          { class: 'button primary', href: '/follow-requests' },
          t('{count, plural, one {# follow request} other {# follow requests}}', { count }),
        ),
      h('a', { class: 'button', href: '/settings?show=profile', 'data-action': 'edit-profile' }, t('Edit profile')),
    ],
  );

/** Returns nothing until it has loaded. @param {string} name @returns {Relationship | undefined} */
const relationshipTo = name => knownOf(name).relationship;

/** @param {Person} person */
export async function loadRelationship({ id, name }) {
  const answer = await call('GET', path`/v1/users/${me()}/relationships` + query({ ids: id }));
  if (knownAt(answer) > writes.ended || !relationshipTo(name)) {
    learnRelationship(name, answer.relationships?.[0] ?? {}, knownAt(answer));
  }
}

/** @param {string} name @param {Relationship} body */
async function saveRelationship(name, body) {
  const at = tick();
  const address = path`/v1/users/${me()}/relationships/${name}`;
  learnRelationship(
    name,
    await call('PATCH', address, { body, subject: relationshipSubject(name), limited: true }),
    at,
  );
}

/** Creates the switch for post alerts. The style sheet shows it only while the reader follows the person. @param {string} name */
function bellButton(name) {
  const label = t('Notify me of each new post');
  const isOn = () => Boolean(knownOf(name).followedByViewer && relationshipTo(name)?.notify);
  async function toggle() {
    const notify = !isOn();
    await saveRelationship(name, { notify });
    const values = { name: displayName(name) };
    say(
      notify
        ? t('You’ll be notified when {name} posts.', values)
        : t('You won’t be notified when {name} posts.', values),
    );
  }
  const bell = actionButton('notify', icon('bell'), toggle, { class: 'round', 'aria-label': label, title: label });
  return follow(bell, isOn, isPressed => bell.setAttribute('aria-pressed', isPressed));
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

/** @param {string} name */
function editNote(name) {
  const { note = '' } = relationshipTo(name) ?? {};
  const input = h('textarea', { name: 'note', rows: '4', maxlength: '2000', dir: 'auto' }, note);
  const save = (/** @type {Relationship} */ values) => values.note === note || saveRelationship(name, values);
  return ask(
    t('Private note'),
    [field(t('Note'), input, t('Only you can see this note.'))],
    t('Save'),
    save,
    'primary',
  );
}

/** @param {string} name @param {boolean} hideBoosts */
async function setBoostsHidden(name, hideBoosts) {
  await saveRelationship(name, { hideBoosts });
  tell('stale');
  const values = { name: displayName(name) };
  say(hideBoosts ? t('Boosts by {name} are hidden.', values) : t('Boosts by {name} are shown again.', values));
}

/** @param {Person} user */
function personMenu(user) {
  const { name } = user;
  const manage = () => managePerson(name, ({ isRemoved }) => isRemoved && tell('redraw', '/community?show=members'));
  function state() {
    const { mutedByViewer: isMuted, blockedByViewer: isBlocked, relationship } = knownOf(name);
    return {
      isMuted,
      isBlocked,
      until: muteEnd(knownOf(name)),
      isLoaded: Boolean(relationship),
      hidesBoosts: relationship?.hideBoosts,
    };
  }
  return menuWith(
    showing(h('div', { class: 'menu-items' }), state, ({ isMuted, isBlocked, until, isLoaded, hidesBoosts }) => [
      menuItem('lists', 'list', t('Lists'), () => chooseLists(/** @type {any} */ (user))),
      // An editor that opens before the note has loaded would overwrite it.
      menuItem('note', 'write', t('Private note'), () => editNote(name), { disabled: !isLoaded }),
      menuItem(
        'hide-boosts',
        'boost',
        hidesBoosts ? t('Show boosts') : t('Hide boosts'),
        () => setBoostsHidden(name, !hidesBoosts),
        { disabled: !isLoaded },
      ),
      menuItem('mute', 'mute', isMuted ? t('Unmute') : t('Mute'), () => mutePerson(name, !isMuted), {
        'data-mute': name,
        title: until,
      }),
      !isMuted && menuItem('mute-posts', 'mute', t('Mute, but keep notifications'), () => mutePerson(name, true, true)),
      menuItem('block', 'block', isBlocked ? t('Unblock') : t('verb|Block'), () => blockPerson(name, !isBlocked), {
        'data-block': name,
      }),
      menuItem('report', 'report', t('verb|Report'), () => report(name, undefined), {
        class: 'if-administered',
        'data-report': name,
      }),
      menuItem('manage', 'community', t('Manage'), manage, { class: 'for-administrators', 'data-manage': name }),
    ]),
  );
}

/** Creates the buttons for another person. @param {Person} user */
export function otherActions(user) {
  const { name, blockedByViewer } = user;
  const contact = !blockedByViewer && [bellButton(name), messageButton(name), followButton(name)];
  return h('div', { class: 'buttons' }, contact, personMenu(user));
}

/** Creates the reader's private note about a person. @param {string} name */
export const privateNote = name =>
  showing(
    h('p', { class: 'private-note', dir: 'auto', title: t('Private note') }),
    () => relationshipTo(name)?.note || null,
    note => note,
  );
