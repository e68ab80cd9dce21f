/** The timeline with everybody's posts. */
import { rich, t } from '../../i18n/translate.js';
import { isClosed, maySignUp, publicTitle } from '../../store/community.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { mayPostToEveryone } from '../../widgets/rights.js';
import { pollingFeed } from '../post/lists.js';

/** @param {{place?: object}} parameters */
export function publicView({ place }) {
  const title = publicTitle();
  const label = isClosed() ? t('Everyone’s posts') : t('Public timeline');
  const { feed, end } = pollingFeed('/v1/posts', {
    label,
    nothing: t('No posts yet.'),
    context: 'PUBLIC',
    takes: own => !(own.group || own.unlisted || own.followersOf) && mayPostToEveryone(),
  });
  feed.start(place);
  return {
    title,
    feed,
    end,
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, title),
      !me() &&
        h(
          'p',
          { class: 'notice' },
          maySignUp()
            ? rich(
                'This timeline shows everyone’s posts. <signup>Sign up</signup> to post and follow people, or <signin>sign in</signin>.',
                {
                  signup: parts => h('a', { href: '/signup' }, parts),
                  signin: parts => h('a', { href: '/login' }, parts),
                },
              )
            : rich('This timeline shows everyone’s posts. <signin>Sign in</signin> to post and follow people.', {
                signin: parts => h('a', { href: '/login' }, parts),
              }),
        ),
      feed.element,
    ),
  };
}
