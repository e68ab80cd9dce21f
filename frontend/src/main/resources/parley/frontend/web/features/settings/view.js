/** The reader's settings: an index, and a short page for each topic. A page appears when all of it has loaded. */
import { t } from '../../i18n/translate.js';
import { community, communityKnown } from '../../store/community.js';
import { groupsKnown } from '../../store/groups.js';
import { call, cluster, path } from '../../transport/call.js';
import { me, token } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { noticeLinks } from '../../widgets/community.js';
import { h, icon } from '../../widgets/dom.js';
import { peopleFeed } from '../../widgets/relations.js';
import { retentionNotice } from '../cluster/backups.js';
import { signOut } from '../entrance/sign-out.js';
import { reportSomeoneButton } from '../moderation/dialogs.js';
import { deleteOwnAccount } from '../my-data/deletion.js';
import { dataSettings } from '../my-data/settings.js';
import { profileSettings } from '../profile/settings.js';
import { pushSettings } from '../push/push.js';
import { appearanceSettings, homeSettings } from './browser.js';
import { postingSettings } from './defaults.js';
import { emailSettings } from './email.js';
import { filterSettings } from './filters.js';
import { languageChoice } from './language.js';
import { lockSettings } from './lock.js';
import { securitySettings } from './security.js';

/**
 * @typedef {object} Page
 * @property {string} title
 * @property {string} picture the name of an icon
 * @property {() => unknown[] | Promise<unknown[]>} sections returns elements, or promises of them
 * @property {() => unknown} [isOffered]
 */

/** @returns {Promise<import('../../store/people.js').Person>} */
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
  security: { title: t('Security'), picture: 'community', sections: () => [loadReader().then(securitySettings)] },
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
