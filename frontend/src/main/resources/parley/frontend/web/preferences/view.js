/** The reader's settings: an index, and a short page for each topic. A page appears when all of it has loaded. */
import { retentionNotice } from '../backup/notices.js';
import { community, communityKnown, noticeLinks } from '../community.js';
import { actionButton, h, icon } from '../dom.js';
import { emailSettings } from '../email/settings.js';
import { signOut } from '../entrance/sign-out.js';
import { groupsKnown } from '../group/memberships.js';
import { languageChoice } from '../i18n/choice.js';
import { t } from '../i18n/translate.js';
import { reportSomeoneButton } from '../moderation.js';
import { deleteOwnAccount } from '../my-data/deletion.js';
import { dataSettings } from '../my-data/settings.js';
import { call, cluster, path } from '../net.js';
import { pushSettings } from '../notification/push.js';
import { peopleFeed } from '../people.js';
import { postingSettings } from '../personal/defaults.js';
import { filterSettings } from '../personal/filters.js';
import { profileSettings } from '../profile/settings.js';
import { lockSettings } from '../protected/settings.js';
import { me, token } from '../session.js';
import { appearanceSettings, homeSettings } from './browser.js';
import { securitySettings } from './security.js';

/**
 * @typedef {object} Page
 * @property {string} title
 * @property {string} picture the name of an icon
 * @property {() => unknown[] | Promise<unknown[]>} sections returns elements, or promises of them
 * @property {() => unknown} [isOffered]
 */

/** @returns {Promise<import('../profile/details.js').User>} */
const loadReader = () => call('GET', path`/v1/users/${me()}`);

/** @param {string} title @param {'muted' | 'blocked'} kind @param {string} nothing */
async function peopleList(title, kind, nothing) {
  const feed = peopleFeed(title, path`/v1/users/${me()}/${kind}`, nothing);
  await feed.ready;
  return feed.element;
}

async function deletionSettings() {
  const { hosts = [] } = await cluster();
  const button = actionButton('remove-account', t('Delete account'), deleteOwnAccount, { class: 'danger' });
  return h('section', {}, h('h2', {}, t('Account')), retentionNotice(hosts), button);
}

/** The pages by the `show` of their address. Emails, push notifications and redirects link to them. @type {Record<string, Page>} */
const PAGES = {
  profile: { title: t('Edit profile'), picture: 'you', sections: () => [loadReader().then(profileSettings)] },
  privacy: {
    title: t('Privacy and posting'),
    picture: 'lock',
    sections: () => [token() && loadReader().then(lockSettings), postingSettings()],
  },
  notifications: {
    title: t('Notifications'),
    picture: 'bell',
    sections: () => groupsKnown().then(() => [pushSettings({ withKinds: true })]),
  },
  email: {
    title: t('Email'),
    picture: 'envelope',
    isOffered: () => token() && community.sendsEmail,
    sections: () => [loadReader().then(emailSettings)],
  },
  appearance: {
    title: t('Language and appearance'),
    picture: 'public',
    sections: () => [languageChoice(), appearanceSettings(), homeSettings()],
  },
  filters: { title: t('Filters'), picture: 'settings', sections: () => [filterSettings()] },
  muted: {
    title: t('Muted people'),
    picture: 'mute',
    sections: () => [peopleList(t('Muted people'), 'muted', t('You haven’t muted anyone.'))],
  },
  blocked: {
    title: t('Blocked people'),
    picture: 'block',
    sections: () => [
      h('p', {}, reportSomeoneButton()),
      peopleList(t('Blocked people'), 'blocked', t('You haven’t blocked anyone.')),
    ],
  },
  security: { title: t('Security'), picture: 'community', sections: () => securitySettings(loadReader()) },
  data: { title: t('Data and account'), picture: 'download', sections: () => [dataSettings(), deletionSettings()] },
};

/** @param {string} title @param {unknown[]} content @param {{before?: Element, after?: Element}} [beside] the title */
function view(title, content, { before, after } = {}) {
  const bar = h('div', { class: 'title-bar' }, before, h('h1', { tabindex: '-1' }, title), after);
  return { title, passing: true, element: h('div', { class: 'settings preferences' }, bar, content) };
}

/** @param {[string, Page][]} pages */
function indexView(pages) {
  const links = pages.map(([name, { title, picture }]) =>
    h('a', { href: `/settings?show=${name}` }, icon(picture), h('span', {}, title), icon('next')),
  );
  const index = h('nav', { class: 'list settings-index', 'aria-label': t('Settings') }, links);
  return view(t('Settings'), [index, noticeLinks()], {
    after: actionButton('sign-out', t('Sign out'), () => signOut(false)),
  });
}

/** Creates the page that `show` names, or else the index. @param {{show?: string}} parameters */
export async function settingsView({ show }) {
  if (!me()) {
    return view(t('Settings'), [languageChoice(), appearanceSettings(), noticeLinks()]);
  }
  await communityKnown();
  const pages = Object.entries(PAGES).filter(([, { isOffered }]) => !isOffered || isOffered());
  const [, page] = pages.find(([name]) => name === show) ?? [];
  if (!page) {
    return indexView(pages);
  }
  const label = t('Back to Settings');
  const before = h('a', { class: 'up', href: '/settings', 'aria-label': label, title: label }, icon('previous'));
  return view(page.title, await Promise.all(await page.sections()), { before });
}
