/** Chooses a new member's first view, and creates the welcome above it. */

import { rich, t } from '../i18n/translate.js';
import { community } from '../store/community.js';
import { isMember, myGroups } from '../store/groups.js';
import { onDemand } from '../transport/modules.js';
import { token } from '../transport/session.js';
import { h, lateElements } from '../widgets/dom.js';
import { groupAddress } from '../widgets/group.js';

const FIRST_RUN = '/welcome';
/** It loads after a member's first view in any case, and then keeps the subscription in line with the session. */
const push = lateElements(onDemand(() => import('../features/push/push.js')));

/** Returns the view that replaces a new member's empty home timeline. */
export function landingAddress() {
  const group = myGroups().find(isMember);
  return group ? groupAddress(group.name) : FIRST_RUN;
}

/**
 * Creates the welcome. It offers notifications, unless the view has that switch itself. Above another view than the first
 * run, it links to that.
 *
 * @param {Element} view
 * @param {() => void} onclose
 */
export function welcome(view, onclose) {
  const { name, pushKey } = community;
  const isFirstRun = location.pathname === FIRST_RUN;
  const close = () => {
    card.remove();
    onclose();
    view.querySelector('h1')?.focus();
  };
  const card = h(
    'section',
    { class: 'welcome', 'data-welcome': true },
    h('h2', { tabindex: '-1' }, rich('Welcome to {community}!', { community: name || 'Parley' })),
    !isFirstRun && h('p', {}, t('Home shows announcements, and posts from your groups and from people you follow.')),
    token() && pushKey && !view.querySelector('[data-push]') ? push.create(module => module.pushSettings()) : null,
    h(
      'div',
      { class: 'buttons' },
      !isFirstRun && h('a', { class: 'button', href: FIRST_RUN }, t('Find people to follow')),
      h('button', { 'data-action': 'close-welcome', onclick: close }, t('Got it')),
    ),
  );
  return card;
}
