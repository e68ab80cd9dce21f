/** Finishes what `parley setup` began: the first administrator names the community, and invites its first members. */
import { administers, community, learnCommunity } from '../community.js';
import { CHARACTERS_MAX } from '../community-settings.js';
import { field, form, h, wrong } from '../dom.js';
import { t } from '../i18n/translate.js';
import { linksPart } from '../invitations.js';
import { call, path } from '../net.js';
import { meet } from '../people.js';
import { me, tell } from '../session.js';

/** @typedef {{title: string, element: HTMLElement, passing: boolean}} View */

/**
 * @param {number} number step 1 is the password, in entrance.js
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
    h('p', { class: 'muted' }, t('Step {number} of {total}', { number, total: 3 })),
    ...content,
  ),
});

/** @param {() => void} done */
async function nameStep(done) {
  const account = path`/v1/users/${me()}`;
  const mine = await call('GET', account);
  const shown = /** @type {{name?: string, contact?: string}} */ (community);
  /** @param {'name' | 'contact'} name */
  const setting = name =>
    h('input', { name, value: shown[name], dir: 'auto', maxlength: CHARACTERS_MAX[name], autocomplete: 'off' });

  /** @param {{name: string, contact: string, displayName: string}} values */
  async function save({ name, contact, displayName }) {
    if (!name.trim()) {
      throw wrong('name', t('Enter a name for your community.'));
    }
    meet([await call('PATCH', account, { body: { displayName, about: mine.about } })]);
    await call('PATCH', '/v1/community', { body: { name: name.trim(), contact } });
    await learnCommunity();
    tell('outdated');
    done();
  }

  const fields = [
    field(t('Community name'), setting('name'), t('Everybody can see it, also without signing in.')),
    field(t('Public contact (optional)'), setting('contact'), t('How people reach you if they can’t sign in.')),
    field(
      t('Your own name (optional)'),
      h('input', { name: 'displayName', value: mine.displayName, dir: 'auto', autocomplete: 'name' }),
      t('Members see it beside your posts.'),
    ),
  ];
  return stepView(2, t('Name your community'), form(fields, t('Save and continue'), save));
}

const invitationStep = () =>
  stepView(
    3,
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
  return step === 'invite' ? invitationStep() : nameStep(() => go('/setup?step=invite'));
}
