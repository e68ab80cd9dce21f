/** The view that replaces all others until the reader has added the second factor that their role requires. */

import { t } from '../../i18n/translate.js';
import { learnCommunity } from '../../store/community.js';
import { refreshGroups } from '../../store/groups.js';
import { h } from '../../widgets/dom.js';
import { signOutButton } from '../entrance/parts.js';
import { factorSettings } from './settings.js';

/** When the community no longer asks for a factor, the router shows the view of the address. It may need the groups. */
async function resume() {
  await refreshGroups();
  await learnCommunity();
}

export async function requiredView() {
  const title = t('Add a second factor to continue');
  const element = h(
    'div',
    { class: 'settings factor-required' },
    h('h1', { tabindex: '-1' }, title),
    await factorSettings(resume),
    h('div', { class: 'buttons start' }, signOutButton()),
  );
  return { title, element, passing: true };
}
