/** The frame and the fields that the views for signing in and joining share. */
import { rich, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { query } from '../../transport/call.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { introduction, logo, noticeLinks } from '../../widgets/community.js';
import { h } from '../../widgets/dom.js';

const importSignOut = onDemand(() => import('./sign-out.js'));

/** @typedef {(address: string, options?: {replace?: boolean}) => void} Go shows another view */

/**
 * Creates a view with the community's name above its content, and the community's text and rules below.
 *
 * @param {string} title
 * @param {...unknown} content
 */
export function entrance(title, ...content) {
  return {
    title,
    element: h(
      'div',
      { class: 'narrow' },
      logo(),
      community.name && h('p', { class: 'community-name' }, h('bdi', {}, community.name)),
      h('h1', { tabindex: '-1' }, title),
      ...content,
      noticeLinks(),
      h('div', { class: 'introduction' }, introduction()),
    ),
  };
}

/** @param {...unknown} words */
export const notice = (...words) => h('p', { class: 'notice' }, ...words);

/** @param {string} href */
export const linkTo = href => (/** @type {unknown} */ parts) => h('a', { href }, parts);

/** @param {string} [invitation] the code of a link to return to */
export const orSignIn = invitation =>
  !me() &&
  h(
    'p',
    { class: 'muted' },
    rich('Already have an account? <link>Sign in</link>', { link: linkTo(`/login${query({ invitation })}`) }),
  );

export const signOutButton = () =>
  actionButton('sign-out', t('Sign out'), async () => (await importSignOut()).signOut());

/** @param {...string} consequence */
export const unencrypted = (...consequence) =>
  notice(h('strong', {}, t('This connection isn’t encrypted, so you can’t set a password here.')), ' ', consequence);

export const USE_HTTPS = t('Open this page with https:// or ask an administrator.');

/** @param {object} attributes */
export const usernameInput = attributes =>
  h('input', {
    name: 'name',
    autocomplete: 'username',
    autocapitalize: 'none',
    spellcheck: 'false',
    dir: 'ltr',
    required: true,
    ...attributes,
  });
