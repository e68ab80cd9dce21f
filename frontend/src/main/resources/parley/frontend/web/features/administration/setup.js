/** Finishes what `parley setup` began: the first administrator names the community, creates groups and invites people. */
import { t } from '../../i18n/translate.js';
import { administers, community, learnCommunity } from '../../store/community.js';
import { allGroups } from '../../store/groups.js';
import { meet } from '../../store/people.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { h } from '../../widgets/dom.js';
import { changesOf, field, form, wrong } from '../../widgets/form.js';
import { fullName } from '../../widgets/group.js';
import { reservationFields } from '../../widgets/rights.js';
import { openCreation } from '../group/directory.js';
import { linksPart } from '../invitation/view.js';
import { saveSettings, settingsForm } from './form.js';
import { CHARACTERS_MAX } from './settings.js';

/** @typedef {{title: string, element: HTMLElement, passing: boolean}} View */

/**
 * @param {number} number step 1 is the password, in entrance/invitation.js
 * @param {string} title
 * @param {...unknown} content
 * @returns {View}
 */
const stepView = (number, title, ...content) => ({
  title,
  passing: true,
  element: h(
    'div',
    { 'data-setup': number },
    h('h1', { tabindex: '-1' }, title),
    h('p', { class: 'muted' }, t('Step {number} of {total}', { number, total: 4 })),
    ...content,
  ),
});

/** @param {() => void} done */
async function nameStep(done) {
  const account = path`/v1/users/${me()}`;
  const mine = await call('GET', account);
  const shown = community;
  /** @param {'name' | 'contact'} name */
  const setting = name =>
    h('input', { name, value: shown[name], dir: 'auto', maxlength: CHARACTERS_MAX[name], autocomplete: 'off' });

  /** @param {{name: string, contact: string, displayName: string}} values */
  async function save({ name, contact, displayName }) {
    if (!name.trim()) {
      throw wrong('name', t('Enter a name for your community.'));
    }
    if (displayName !== (mine.displayName ?? '')) {
      meet([await call('PATCH', account, { body: { displayName, keepAbout: true } })]);
    }
    await saveSettings(changesOf({ name: name.trim(), contact }, shown));
    done();
  }

  const fields = [
    field(t('Community name'), setting('name'), t('Everyone can see it, also without signing in.')),
    field(t('Public contact (optional)'), setting('contact'), t('How people reach you if they can’t sign in.')),
    field(
      t('Your own name (optional)'),
      h('input', { name: 'displayName', value: mine.displayName, dir: 'auto', autocomplete: 'name' }),
      t('Members see it beside your posts.'),
    ),
  ];
  return stepView(2, t('Name your community'), form(fields, t('Save and continue'), save));
}

/** @param {() => void} done */
async function groupStep(done) {
  /** @param {import('../../store/groups.js').Group} group */
  const item = group => h('li', { 'data-group': group.name }, h('bdi', {}, fullName(group)));
  const groups = h('ul', { 'aria-live': 'polite' }, (await allGroups()).map(item));
  const create = () => openCreation(group => groups.append(item(group)));
  return stepView(
    3,
    t('Create groups'),
    h('p', {}, t('A group is a class or a team whose posts only its members read. You can add more later.')),
    groups,
    h('p', {}, actionButton('new-group', t('New group'), create)),
    settingsForm([h('h2', {}, t('Staff')), ...reservationFields()], saveSettings, t('Save and continue'), done),
  );
}

const invitationStep = () =>
  stepView(
    4,
    t('Invite the first members'),
    h('p', {}, t('Send each person a link. You can make more links later, under Community.')),
    linksPart().content,
    h('p', {}, h('a', { class: 'button', href: '/', 'data-action': 'finish-setup' }, t('Finish setup'))),
  );

/**
 * @param {{step?: string, go: (address: string) => void}} parameters
 * @returns {Promise<View>}
 */
export async function setupView({ step, go }) {
  await learnCommunity();
  if (!administers()) {
    throw Object.assign(new Error(), { status: 404 });
  }
  if (step === 'groups') {
    return groupStep(() => go('/setup?step=invite'));
  }
  return step === 'invite' ? invitationStep() : nameStep(() => go('/setup?step=groups'));
}
