/**
 * Loads the page's modules on demand. Scripts come only from the page's own host, which may die or be upgraded. So the
 * page fetches all of them in the background once somebody uses it.
 *
 * If that host fails first, the page reopens at another one. At another address, the member must sign in again.
 */
import { soon } from '../dom.js';
import { t } from '../i18n/translate.js';
import { cluster, fileAddress } from '../net.js';

const ANSWER_MS = 3_000;

const MODULES = {
  accountNotice: () => import('../email/notice.js'),
  announcements: () => import('../announcement/view.js'),
  clipUpload: () => import('../clip/upload.js'),
  cluster: () => import('../cluster.js'),
  community: () => import('../community-view.js'),
  crop: () => import('../crop/dialog.js'),
  directory: () => import('../group/directory.js'),
  document: () => import('../document/view.js'),
  emoji: () => import('../emoji/search.js'),
  emojiPicker: () => import('../emoji/picker.js'),
  factorRequired: () => import('../factors/required.js'),
  firstRun: () => import('../first-run/view.js'),
  followers: () => import('../protected/followers.js'),
  formerMember: () => import('../my-data/download.js'),
  group: () => import('../group/view.js'),
  home: () => import('../home.js'),
  invitation: () => import('../entrance/invitation.js'),
  lists: () => import('../user-lists/views.js'),
  mailInvitations: () => import('../invitation/mail.js'),
  notices: () => import('../identity/notices.js'),
  notifications: () => import('../notification/view.js'),
  offline: () => import('../offline/save.js'),
  outbox: () => import('../outbox.js'),
  player: () => import('../clip/player.js'),
  policy: () => import('../policy/dialog.js'),
  profile: () => import('../profile/view.js'),
  quote: () => import('../quote/actions.js'),
  quoted: () => import('../quote/embed.js'),
  reading: () => {
    // Requests all imports at once, unless `startup/boot.js` has done so.
    document.head.append(/** @type {HTMLTemplateElement} */ (document.getElementById('reading-modules')).content);
    return import('./reading.js');
  },
  recentPosts: () => import('../first-run/recent.js'),
  reset: () => import('../email/reset.js'),
  schedule: () => import('../scheduled/dialog.js'),
  scheduled: () => import('../scheduled/view.js'),
  search: () => import('../full-text/view.js'),
  secondStep: () => import('../entrance/second-step.js'),
  settings: () => import('../preferences/view.js'),
  setup: () => import('../setup/view.js'),
  sheet: () => import('../sheet/view.js').then(module => module.styled.then(() => module)),
  signIn: () => import('../entrance/sign-in.js'),
  signOut: () => import('../entrance/sign-out.js'),
  signUp: () => import('../entrance/sign-up.js'),
  tags: () => import('../followed-tags/views.js'),
  talks: () => import('../talks.js'),
  thread: () => import('../thread.js'),
  timelines: () => import('../timelines.js'),
  upcoming: () => import('../upcoming/view.js'),
  upcomingLink: () => import('../upcoming/link.js'),
  waiting: () => import('../entrance/waiting.js'),
};

/** A module did not load. Browsers remember that until the page is loaded again: see {@link restart}. */
export class LoadError extends Error {}

/**
 * @template {keyof typeof MODULES} Name
 * @param {Name} name
 */
export const load = name =>
  /** @type {ReturnType<(typeof MODULES)[Name]>} */ (
    MODULES[name]().catch(cause => {
      throw new LoadError(t('Can’t reach Parley right now. Please try again.'), { cause });
    })
  );

/** Resolves after the next frame. A hidden page has no frames, so the wait is bounded. */
export const painted = () =>
  Promise.race([new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve))), soon()]);

/** Loads all modules. A failure is reported when a view needs its module. */
export const loadAll = () => Promise.allSettled(Object.values(MODULES).map(module => module()));

/** Loads the current address again, from another host if the page's own is down. Rejects if no host answers. */
export async function restart() {
  await cluster(); // switches to a host that answers
  const own = await fetch('/livez', { signal: AbortSignal.timeout(ANSWER_MS) }).catch(() => undefined);
  if (own?.ok) {
    location.reload();
  } else {
    location.replace(fileAddress(location.pathname + location.search));
  }
}
