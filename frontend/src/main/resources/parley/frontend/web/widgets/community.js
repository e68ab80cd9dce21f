/** Shows how the community presents itself. */
import { t } from '../i18n/translate.js';
import { community } from '../store/community.js';
import { h } from './dom.js';
import { linked } from './links.js';

/** Creates the logo, if there is one. The community's name stands beside it, so it needs no description. */
export const logo = () =>
  community.logoPath ? h('img', { class: 'logo', src: community.logoPath, alt: '', width: 64, height: 64 }) : null;

export const NOTICE_TITLES = { privacy: t('Privacy notice'), legal: t('Legal notice') };

/** Creates the links to the notices that the community has. */
export function noticeLinks() {
  /** @type {('privacy' | 'legal')[]} */
  const kinds = [community.hasPrivacyNotice && 'privacy', community.hasLegalNotice && 'legal'].filter(Boolean);
  const links = kinds.map(kind => h('a', { href: `/${kind}` }, NOTICE_TITLES[kind]));
  return links.length > 0 && h('p', { class: 'notice-links' }, links);
}

/** Creates the sections in which the community describes itself: text, rules and contact. */
export function introduction() {
  const { about, rules = [], contact } = community;
  const text = (/** @type {string} */ words) => h('p', { class: 'text', dir: 'auto' }, linked(words, []));
  const items = rules
    .map((/** @type {string} */ rule, /** @type {number} */ i) => rule && h('li', { value: i + 1 }, text(rule)))
    .filter(Boolean);
  return [
    about && h('section', {}, h('h2', {}, t('About')), text(about)),
    items.length && h('section', {}, h('h2', {}, t('Rules')), h('ol', { class: 'rules' }, items)),
    contact && h('section', {}, h('h2', {}, t('Contact')), text(contact)),
  ].filter(Boolean);
}
