/** Maps each address of the page to its view. */
import { access, community, isClosed } from '../store/community.js';
import { onDemand } from '../transport/modules.js';
import { me } from '../transport/session.js';

/**
 * @typedef {object} View
 * @property {string} title
 * @property {HTMLElement} element
 * @property {import('../widgets/feed.js').Feed} [feed]
 * @property {Promise<unknown>} [ready] resolves when the view has its content
 * @property {() => void} [shown] called each time the view enters the page
 * @property {() => void} [end] called when the view is discarded
 * @property {boolean} [passing] whether the back button creates the view again
 * @property {string} [group] the group that the view shows
 * @property {Record<string, () => void>} [keys] shortcuts with another meaning in this view
 */

/**
 * @typedef {object} Route
 * @property {string} name
 * @property {RegExp} path its named groups join the query's parameters
 * @property {() => Promise<any>} load
 * @property {(module: any, parameters: any) => View | Promise<View>} create also gets `place`, `go` and `onwaiting`
 * @property {(parameters: Record<string, string>) => unknown} [when] a further condition
 * @property {'anybody' | 'member'} [for] otherwise it is for those who may read the community
 * @property {boolean} [isPlain] whether it shows no posts or people, and so needs none of their modules
 */

/** The path of a link, also in capitals or with more after the code. The host finds the code in the group. */
const LINK = /^\/invite\/+(?<code>[^/]+)/i;

export const DOCUMENT = /^\/documents\/(?<index>\d+)\/(?<position>\d+)(?:\/file)?$/;

/** Returns whether this address is a way in. Its view goes on by itself after the sign-in. @param {URL | Location} url */
export const isEntrance = url => /^\/(login|signup)$/.test(url.pathname) || LINK.test(url.pathname);

const signIn = onDemand(() => import('../features/entrance/sign-in.js'));
const timelines = onDemand(() => import('../features/timeline/views.js'));
const thread = onDemand(() => import('../features/thread/view.js'));
const people = onDemand(() => import('../features/people/views.js'));
const group = onDemand(() => import('../features/group/view.js'));
const lists = onDemand(() => import('../features/lists/views.js'));
const tags = onDemand(() => import('../features/tags/views.js'));
const settings = onDemand(() => import('../features/settings/view.js'));
const reset = onDemand(() => import('../features/entrance/reset.js'));
const notices = onDemand(() => import('../features/notices/view.js'));
const factors = onDemand(() => import('../features/factors/required.js'));
const waiting = onDemand(() => import('../features/entrance/waiting.js'));
const invitation = onDemand(() => import('../features/entrance/invitation.js'));
const signUp = onDemand(() => import('../features/entrance/sign-up.js'));
const quotes = onDemand(() => import('../features/quote/actions.js'));
const profile = onDemand(() => import('../features/profile/view.js'));
const documents = onDemand(() => import('../features/document/view.js'));
const talks = onDemand(() => import('../features/message/talks.js'));
const home = onDemand(() => import('../features/timeline/home.js'));
const announcements = onDemand(() => import('../features/announcement/view.js'));
const notifications = onDemand(() => import('../features/notification/view.js'));
const followers = onDemand(() => import('../features/people/followers.js'));
const drafts = onDemand(() => import('../features/drafts/view.js'));
const scheduled = onDemand(() => import('../features/scheduled/view.js'));
const upcoming = onDemand(() => import('../features/upcoming/view.js'));
const seriesTable = onDemand(() => import('../features/upcoming/table.js'));
const search = onDemand(() => import('../features/search/view.js'));
const directory = onDemand(() => import('../features/group/directory.js'));
const firstRun = onDemand(() => import('../features/first-run/view.js'));
const administration = onDemand(() => import('../features/administration/view.js'));
const setup = onDemand(() => import('../features/administration/setup.js'));
const hosts = onDemand(() => import('../features/cluster/view.js'));

/**
 * @template Module
 * @param {string | RegExp} path
 * @param {() => Promise<Module>} load
 * @param {keyof Module & string} name of the function that creates the view
 * @param {Partial<Route>} [more]
 * @returns {Route}
 */
const route = (path, load, name, more) => ({
  name,
  path: typeof path === 'string' ? new RegExp(`^${path}$`) : path,
  load,
  create: (module, parameters) => module[name](parameters),
  ...more,
});

const MEMBER = /** @type {const} */ ({ for: 'member' });
const ENTRANCE = /** @type {const} */ ({ for: 'anybody', isPlain: true });
const POST = '/@(?<name>[^/]+)/(?<index>\\d+)';
const LOGIN = route('', signIn, 'loginView', { isPlain: true, create: (module, { go }) => module.loginView({ go }) });

/** The views that replace all others, by the reader's access. @type {Record<string, Route>} */
const GATES = {
  stranger: LOGIN,
  waits: route('', waiting, 'waitingView', ENTRANCE),
  needsFactor: route('', factors, 'requiredView'),
};

/** The first one that matches applies. `Web.PAGES` lists the same paths. */
export const ROUTES = [
  route('/login', signIn, 'returningView', ENTRANCE),
  route('/signup', signUp, 'signupView', ENTRANCE),
  route(LINK, invitation, 'inviteView', ENTRANCE),
  route('/forgot-password', reset, 'resetView', ENTRANCE),
  route('/(?<kind>privacy|legal)', notices, 'noticeView', ENTRANCE),
  route('/', home, 'homeView', { when: me }),
  route('/(public)?', timelines, 'publicView'),
  route(POST, quotes, 'quotesView', { when: ({ show }) => show === 'quotes' }),
  route(POST, people, 'reactorsView', { when: ({ show }) => show }),
  route(POST, thread, 'threadView'),
  route('/posts/(?<index>\\d+)', thread, 'threadView'),
  route('/@(?<name>[^/]+)', profile, 'profileView', {
    // Apps show a group as an account, and link to it like one.
    create: (module, asked) =>
      module
        .profileView(asked)
        .catch(async (/** @type {any} */ error) =>
          error.status === 404 ? (await group()).groupView(asked) : Promise.reject(error),
        ),
  }),
  route(DOCUMENT, documents, 'documentView', {
    async create({ documentView }, asked) {
      const entrance = await signIn();
      return documentView({ ...asked, position: Number(asked.position), signIn: () => LOGIN.create(entrance, asked) });
    },
  }),
  route('/groups', directory, 'groupsView'),
  route('/groups/(?<name>[^/]+)', group, 'groupView'),
  route('/tags', tags, 'followedTagsView', MEMBER),
  route('/tags/(?<tag>[^/]+)', tags, 'tagView'),
  route('/lists', lists, 'listsView', MEMBER),
  route('/lists/(?<id>[^/]+)', lists, 'listView', MEMBER),
  route('/messages(/(?<part>new|\\d+))?', talks, 'messagesView', MEMBER),
  route('/announcements', announcements, 'announcementsView'),
  route('/notifications', notifications, 'notificationsView', MEMBER),
  route('/follow-requests', followers, 'requestsView', MEMBER),
  route('/drafts', drafts, 'draftsView', MEMBER),
  route('/scheduled', scheduled, 'scheduledView', MEMBER),
  route('/upcoming', upcoming, 'upcomingView', MEMBER),
  route('/series/(?<id>\\d+)', seriesTable, 'tableView', MEMBER),
  route('/search', search, 'searchView'),
  route('/people', people, 'peopleView'),
  route('/welcome', firstRun, 'firstRunView', MEMBER),
  route('/community', administration, 'communityView'),
  route('/cluster', hosts, 'clusterView', { when: () => !isClosed() || community.standing !== 'MEMBER' }),
  route('/settings', settings, 'settingsView', { when: ({ show }) => !show }),
  route('/settings', settings, 'settingsView', MEMBER),
  route('/setup', setup, 'setupView'),
];

/**
 * Returns the route that the reader gets at an address. Throws an error with the status 404 if there is none.
 *
 * @param {URL} url
 */
export function routeOf(url) {
  const asked = Object.fromEntries(url.searchParams);
  const found = ROUTES.find(({ path, when }) => path.test(url.pathname) && (!when || when(asked)));
  const gate = found?.for === 'anybody' ? undefined : (GATES[access()] ?? (found?.for && !me() ? LOGIN : undefined));
  if (gate) {
    return { route: gate, parameters: {} };
  } else if (!found) {
    throw Object.assign(new Error(), { status: 404 });
  }
  const parts = Object.entries(found.path.exec(url.pathname)?.groups ?? {});
  const decode = (/** @type {string} */ name, /** @type {string} */ part) =>
    part && name !== 'code' ? decodeURIComponent(part) : part;
  return {
    route: found,
    parameters: { ...asked, ...Object.fromEntries(parts.map(([name, part]) => [name, decode(name, part)])) },
  };
}
