/** Maps each address of the page to its view. */
import { access, community, isClosed } from '../community.js';
import { me } from '../session.js';
import { load } from './modules.js';

/**
 * @typedef {object} View
 * @property {string} title
 * @property {HTMLElement} element
 * @property {import('../feed.js').Feed} [feed]
 * @property {Promise<unknown>} [ready] resolves when the view has its content
 * @property {() => void} [shown] called each time the view enters the page
 * @property {() => void} [end] called when the view is discarded
 * @property {boolean} [passing] whether the back button creates the view again
 * @property {string} [group] the group that the view shows
 * @property {Record<string, () => void>} [keys] shortcuts with another meaning in this view
 */

/** @typedef {[Parameters<typeof load>[0], (module: any) => View | Promise<View>]} Route */

/** The path of a link, also in capitals or with more after the code. The host finds the code in the group. */
const LINK = /^\/invite\/+([^/]+)/i;

export const DOCUMENT = /^\/documents\/(\d+)\/(\d+)(?:\/file)?$/;

/** Returns whether this address is a way in. Its view goes on by itself after the sign-in. @param {URL | Location} url */
export const isEntrance = url => /^\/(login|signup)$/.test(url.pathname) || LINK.test(url.pathname);

const notFound = () => Object.assign(new Error(), { status: 404 });

/**
 * Returns the name of an address's module in `modules.js`, and a function that creates the view from it. Throws an
 * error with the status 404 for an unknown address.
 *
 * @param {URL} url
 * @param {{place?: object, go: Function, onwaiting: (count: number) => void}} context `place` is a position in a feed
 * @returns {Route}
 */
export function routeOf(url, { place, go, onwaiting }) {
  /** @type {Route} */
  const login = ['signIn', module => module.loginView({ go })];
  const parameters = Object.fromEntries(url.searchParams);
  if (url.pathname === '/forgot-password') {
    return ['reset', module => module.resetView()];
  } else if (url.pathname === '/privacy' || url.pathname === '/legal') {
    return ['notices', module => module.noticeView({ ...parameters, kind: url.pathname.slice(1) })];
  } else if (access() === 'needsFactor' && !isEntrance(url)) {
    return ['factorRequired', module => module.requiredView()];
  } else if (access() !== 'reader' && !isEntrance(url)) {
    return access() === 'waits' ? ['waiting', module => module.waitingView()] : login;
  }
  const [, code] = url.pathname.match(LINK) ?? [];
  const [, name, index] = url.pathname.match(/^\/@([^/]+)(?:\/(\d+))?$/) ?? [];
  const [, tag] = url.pathname.match(/^\/tags\/([^/]+)$/) ?? [];
  const [messages, part] = url.pathname.match(/^\/messages(?:\/(new|\d+))?$/) ?? [];
  const [, list] = url.pathname.match(/^\/lists\/([^/]+)$/) ?? [];
  const [, group] = url.pathname.match(/^\/groups\/([^/]+)$/) ?? [];
  const [, holder, position] = url.pathname.match(DOCUMENT) ?? [];
  const [, quoted] = url.pathname.match(/^\/posts\/(\d+)$/) ?? [];
  if (quoted) {
    return ['thread', module => module.threadView({ index: quoted })];
  } else if (index) {
    const asked = { ...parameters, name: decodeURIComponent(name), index };
    if (parameters.show === 'quotes') {
      return ['quote', module => module.quotesView(asked)];
    }
    return parameters.show
      ? ['timelines', module => module.reactorsView(asked)]
      : ['thread', module => module.threadView(asked)];
  } else if (name) {
    const asked = { ...parameters, name: decodeURIComponent(name), place };
    // Apps show a group as an account, and link to it like one.
    const orGroup = async (/** @type {{status?: number}} */ error) =>
      error.status === 404 ? (await load('group')).groupView(asked) : Promise.reject(error);
    return ['profile', module => module.profileView(asked).catch(orGroup)];
  } else if (group) {
    return ['group', module => module.groupView({ ...parameters, name: decodeURIComponent(group), place })];
  } else if (holder) {
    /** @type {Route[1]} */
    const create = async ({ documentView }) => {
      const entrance = await load('signIn');
      const signIn = () => login[1](entrance);
      return documentView({ index: holder, position: Number(position), signIn });
    };
    return ['document', create];
  } else if (tag) {
    return ['timelines', module => module.tagView({ tag: decodeURIComponent(tag) })];
  } else if (list) {
    return me() ? ['lists', module => module.listView({ ...parameters, id: decodeURIComponent(list), place })] : login;
  } else if (code) {
    return ['invitation', module => module.inviteView({ code, go })];
  } else if (messages) {
    return me() ? ['talks', module => module.messagesView({ ...parameters, part, go })] : login;
  }
  switch (url.pathname) {
    case '/':
      return me()
        ? ['home', module => module.homeView({ place, onwaiting })]
        : ['timelines', module => module.publicView({ place })];
    case '/announcements':
      return ['announcements', module => module.announcementsView()];
    case '/notifications':
      return me() ? ['notifications', module => module.notificationsView(parameters)] : login;
    case '/follow-requests':
      return me() ? ['followers', module => module.requestsView()] : login;
    case '/lists':
      return me() ? ['lists', module => module.listsView()] : login;
    case '/scheduled':
      return me() ? ['scheduled', module => module.scheduledView()] : login;
    case '/upcoming':
      return me() ? ['upcoming', module => module.upcomingView()] : login;
    case '/tags':
      return me() ? ['tags', module => module.followedTagsView()] : login;
    case '/public':
      return ['timelines', module => module.publicView({ place })];
    case '/search':
      return ['search', module => module.searchView(parameters)];
    case '/groups':
      return ['directory', module => module.groupsView(parameters)];
    case '/people':
      return ['timelines', module => module.peopleView()];
    case '/welcome':
      return me() ? ['firstRun', module => module.firstRunView()] : login;
    case '/community':
      return ['community', module => module.communityView(parameters)];
    case '/cluster':
      if (isClosed() && community.standing === 'MEMBER') {
        throw notFound();
      }
      return ['cluster', module => module.clusterView()];
    case '/settings':
      return me() || !parameters.show ? ['settings', module => module.settingsView(parameters)] : login;
    case '/setup':
      return ['setup', module => module.setupView({ ...parameters, go })];
    case '/login':
      return ['signIn', module => module.returningView({ ...parameters, go })];
    case '/signup':
      return ['signUp', module => module.signupView({ go })];
    default:
      throw notFound();
  }
}
