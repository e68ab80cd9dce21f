/** Chooses a new member's first view, and creates the welcome above it. */
import { community } from '../community.js';
import { h } from '../dom.js';
import { groupAddress } from '../group/labels.js';
import { isMember, myGroups } from '../group/memberships.js';
import { rich, t } from '../i18n/translate.js';
import { pushSettings } from '../notification/push.js';
import { token } from '../session.js';

const settings = () => /** @type {{name?: string, pushKey?: string, administrators?: string[]}} */ (community);

/** Returns the view that replaces a new member's empty home timeline. Only administrators announce to everybody. */
export function landingAddress() {
  const group = myGroups().find(isMember);
  if (group) {
    return groupAddress(group.name);
  }
  return settings().administrators?.length ? '/announcements' : '/people';
}

/**
 * Creates the welcome. It offers notifications, unless the view has that switch itself.
 *
 * @param {Element} view
 * @param {() => void} onclose
 */
export function welcome(view, onclose) {
  const { name, pushKey } = settings();
  const close = () => {
    card.remove();
    onclose();
    view.querySelector('h1')?.focus();
  };
  const card = h(
    'section',
    { class: 'welcome', 'data-welcome': true },
    h('h2', { tabindex: '-1' }, rich('Welcome to {community}!', { community: name || 'Parley' })),
    h('p', {}, t('Home shows announcements, and posts from your groups and from people you follow.')),
    token() && pushKey && !view.querySelector('[data-push]') ? pushSettings() : null,
    h('div', { class: 'buttons' }, h('button', { 'data-action': 'close-welcome', onclick: close }, t('Got it'))),
  );
  return card;
}
