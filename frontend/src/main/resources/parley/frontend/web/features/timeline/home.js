/** The home timeline: posts of the reader and of followed users. New posts appear by themselves. */
import { reportFault } from '../../base/async.js';
import { hear, tell } from '../../base/events.js';
import { recall, remember } from '../../base/storage.js';
import { moment } from '../../base/text.js';
import { recognize } from '../../drafts/outbox.js';
import { rich, t } from '../../i18n/translate.js';
import { isFilteredOut } from '../../store/filters.js';
import { groupNamed, saveChoices } from '../../store/groups.js';
import { listen, wanted } from '../../store/inbox.js';
import { isSilenced, placeOf, postOf } from '../../store/posts.js';
import { whileSeen } from '../../store/scheduler.js';
import { call, path, query } from '../../transport/call.js';
import { isCut } from '../../transport/hosts.js';
import { onDemand } from '../../transport/modules.js';
import { me } from '../../transport/session.js';
import { h, say } from '../../widgets/dom.js';
import { announcementSection, isAnnouncedAbove } from '../announcement/section.js';
import { refreshAnnouncements } from '../announcement/unread.js';
import { composer } from '../compose/composer.js';
import { unsentList } from '../compose/unsent.js';
import { ConversationFeed } from '../post/conversation-feed.js';
import { postsFrom } from '../post/lists.js';
import { mustLeave, postElement } from '../post/post.js';
import { firstScreen } from './paint.js';

const importRecentPosts = onDemand(() => import('./recent.js'));

const LONG_ABSENCE_POSTS = 10;
const COUNTED_PAGES = 4;
const TOGETHER_MS = 300;
/** For this long, a resumed stream may bring the first of many missed posts. */
const CATCHING_UP_MS = 5_000;
const MARKING_MS = 3_000;
const VISIT_MS = 30 * 60_000;

/** Everybody gets an announcement anyway, so its boost would show it twice. */
const isRepeated = post => post.announcement && post.boost;

function missedPosts(count, areMore, time) {
  if (areMore) {
    return time
      ? t('{count, plural, one {More than # post since {time}} other {More than # posts since {time}}}', { count, time })
      : t('{count, plural, one {More than # post since your last visit} other {More than # posts since your last visit}}', { count });
  }
  return time
    ? t('{count, plural, one {# post since {time}} other {# posts since {time}}}', { count, time })
    : t('{count, plural, one {# post since your last visit} other {# posts since your last visit}}', { count });
}

/** Marks each group as read up to its newest post on the screen, as the group's own view does. @param {Element} list */
function markGroupsRead(list) {
  const newest = new Map();
  for (const mark of list.querySelectorAll('[data-post] > [data-group-mark]')) {
    const { name, unreadCount, readIndex = 0 } = groupNamed(mark.dataset.groupMark);
    const { post, author } = mark.parentElement.dataset;
    // The reader's own post may stand above others that still wait.
    if (unreadCount && author !== me() && Number(post) > Number(newest.get(name) ?? readIndex)) {
      const { top, bottom } = mark.parentElement.getBoundingClientRect();
      if (bottom > 0 && top < innerHeight) {
        newest.set(name, post);
      }
    }
  }
  newest.forEach((readIndex, name) => saveChoices(name, { readIndex }).catch(() => {})); // the next call tries again
}

/** The home view. `onwaiting` gets the number of posts that wait to be shown. */
export function homeView({ place, onwaiting }) {
  const name = me();
  const address = path`/v1/users/${name}/home`;
  const form = composer();
  const notice = h('div', { class: 'notice', role: 'status', hidden: true });
  let cursor;
  let readIndex = 0;

  const firstPosts = firstScreen(postElement);
  const render = place ? postElement : firstPosts.render;
  const parameters = { ...wanted(), withParents: true };
  const source = postsFrom(address, parameters);
  const feed = new ConversationFeed({
    label: t('Home timeline'),
    render: post => (isAnnouncedAbove(post) ? h('div', { hidden: true }) : render(post)),
    isHidden: post => isRepeated(post) || isFilteredOut(postOf(post), 'HOME'),
    nothing: rich('Nothing here yet. <link>Find people to follow</link>, or write your first post.', {
      link: parts => h('a', { href: '/welcome' }, parts),
    }),
    isGone: post => mustLeave(post, !post.announcement || isSilenced(post)),
    source,
    load: postsFrom(address, parameters, answer => {
      recognize(answer.posts ?? []);
      return cursor ?? begin(answer);
    }),
  });
  feed.onwaiting = onwaiting;

  const isKeptOut = post => groupNamed(post.group).hideFromHome;
  const isOwn = post => (post.boost?.user ?? post.author) === name;
  const needsNoFollow = post => isOwn(post) || (post.announcement && !post.group);

  /** Handles the first page. It says where live posts continue, and how far the reader has come on any device. */
  function begin(answer) {
    cursor = answer.cursor;
    readIndex = Number(answer.readIndex ?? 0);
    const visit = recall(`visit.${name}`, 'sessionStorage');
    const stopped = visit && visit.time > Date.now() - VISIT_MS ? visit.index : readIndex;
    remember(`visit.${name}`, { index: stopped, time: Date.now() }, 'sessionStorage');
    if (stopped) {
      welcomeBack(stopped, answer).catch(() => {}); // the timeline works without it
    }
    if (!place && !answer.nextPageToken && (answer.posts ?? []).every(needsNoFollow)) {
      const recent = importRecentPosts().then(module => module.recentPosts());
      recent.then(({ element }) => feed.element.after(element), error => say(error.message));
    }
    const arrived = [];
    let connections = 0;
    let caughtUpAt = 0;
    // Missed posts all wait, so that none slips in below the line where the reader stopped.
    const arrive = () => feed.arrive(arrived.splice(0), undefined, Date.now() < caughtUpAt);
    listen(cursor, {
      event: ({ post: whole, entry: post, removed, startIndex }) => {
        if (startIndex && ++connections > 1) {
          caughtUpAt = Date.now() + CATCHING_UP_MS;
        }
        if (post && (isKeptOut(post) || isRepeated(post))) {
          return;
        }
        if (post && isOwn(post)) {
          recognize([whole]);
          feed.add([post]); // the reader wrote it, perhaps on another device
        } else if (post?.announcement) {
          // It appears above the timeline first, so it does not count as a waiting post.
          refreshAnnouncements().then(() => feed.add([post]));
        } else if (post && !isFilteredOut(postOf(post), 'HOME')) {
          // The feed must see a burst as a whole, or it would show the first posts at once.
          arrived.push(post);
          if (arrived.length === 1) {
            setTimeout(arrive, TOGETHER_MS);
          }
        } else if (removed) {
          arrive();
          feed.prune(); // the number of waiting posts shows in other views, too
        }
      },
      lost: () => tell('stale'),
    });
  }

  /**
   * Shows "480 posts since yesterday, 18:02", and a way there. The number comes first from the first page, and then
   * from further ones.
   */
  async function welcomeBack(stopped, { posts = [], nextPageToken }) {
    const isNew = post => placeOf(post) > stopped && !isOwn(post);
    const last = posts.find(post => placeOf(post) <= stopped);
    let number = posts.filter(isNew).length;
    if (!number) {
      return; // posts that arrive while the reader is here need no line
    }
    feed.drawLineAt(stopped);
    if (place || number < LONG_ABSENCE_POSTS) {
      return; // the view returns to an earlier place, or the line is near
    }
    let before = last || !nextPageToken ? undefined : placeOf(posts.at(-1));
    drawNotice(stopped, number, before, last);
    if (before) {
      const end = (await call('GET', address + query({ ...wanted(), pageSize: 1, 'range.before': stopped + 1 })))
        .posts?.[0];
      for (let page = 0; page < COUNTED_PAGES && before; page++) {
        const range = { ...wanted(), pageSize: 1_000, 'range.before': before, 'range.after': stopped };
        const answer = await call('GET', address + query(range));
        number += answer.posts?.length ?? 0;
        before = answer.nextPageToken && answer.posts?.length ? placeOf(answer.posts.at(-1)) : undefined;
      }
      drawNotice(stopped, number, before, end);
    }
  }

  function drawNotice(stopped, number, more, last) {
    const goThere = () => {
      notice.hidden = true;
      feed.goTo(stopped);
    };
    notice.replaceChildren(
      missedPosts(number, more, last?.createTime && moment(last.createTime)),
      ' ',
      h('button', { class: 'link', 'data-action': 'stopped', onclick: goThere }, t('Go to where you left off')),
    );
    notice.hidden = false;
  }

  /** Tells the cluster how far the reader has come, for other devices. */
  whileSeen(feed.element, MARKING_MS, () => {
    const seen = feed.readIndex;
    if (seen && !isCut()) {
      markGroupsRead(feed.element);
    }
    if (seen > readIndex) {
      readIndex = seen;
      // The next attempt includes it.
      call('PUT', `${address}/read`, { body: { index: String(seen) }, subject: 'read home', inBackground: true }).catch(reportFault);
    }
  });
  const endListening = hear({ posted: ({ detail }) => detail.author === name && !isKeptOut(detail) && feed.add([detail]) });

  feed.start(place);
  return {
    title: t('Home'),
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1', class: 'unseen' }, t('Home')),
      h(
        'nav',
        { class: 'views timelines large-only', 'aria-label': t('Your timelines') },
        h('a', { href: '/lists' }, t('Lists')),
        h('a', { href: '/tags' }, t('Followed hashtags')),
        h('a', { href: '/scheduled' }, t('Scheduled posts')),
      ),
      form,
      announcementSection(feed),
      notice,
      unsentList(undefined, feed),
      feed.element,
    ),
    feed,
    ready: feed.ready && Promise.all([feed.ready, refreshAnnouncements()]),
    shown: () => {
      firstPosts.complete(feed);
      form.resume();
      refreshAnnouncements();
    },
    end: () => {
      listen();
      endListening();
    },
  };
}
