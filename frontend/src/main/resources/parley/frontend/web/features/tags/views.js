/** The hashtags that the reader follows. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton, problemText } from '../../widgets/action.js';
import { h, say } from '../../widgets/dom.js';
import { field, form, wrong } from '../../widgets/form.js';
import { tokenFeed } from '../post/lists.js';

/** @param {string} tag */
const tagAddress = tag => path`/v1/users/${me()}/tags/${tag}`;

/** @param {string} tag @param {boolean} following */
async function setFollowing(tag, following) {
  const { name } = await call(following ? 'PUT' : 'DELETE', tagAddress(tag), { limited: true });
  tell('outdated');
  say(
    following
      ? t('Posts with {tag} now appear in Home.', { tag: `#${name}` })
      : t('You unfollowed {tag}.', { tag: `#${name}` }),
  );
}

/** @param {string} tag @param {boolean} following */
function followButton(tag, following) {
  function draw() {
    button.className = following ? 'follow' : 'follow primary';
    button.textContent = following ? t('Unfollow') : t('Follow');
    const values = { tag: `#${tag}` };
    button.setAttribute('aria-label', following ? t('Unfollow {tag}', values) : t('Follow {tag}', values));
  }
  async function toggle() {
    await setFollowing(tag, !following);
    following = !following;
    draw();
  }
  const button = actionButton('follow-tag', '', toggle, { 'data-follow-tag': tag });
  draw();
  return button;
}

/**
 * Creates the heading of a tag's view. A signed-in reader also gets a button, as soon as its state is known.
 *
 * @param {string} tag
 */
function tagHeading(tag) {
  const bar = h('div', { class: 'title-bar' }, h('h1', { tabindex: '-1' }, h('bdi', {}, `#${tag}`)));
  if (me()) {
    call('GET', tagAddress(tag)).then(
      ({ name, following = false }) => bar.append(followButton(name, following)),
      error => say(problemText(error)),
    );
  }
  return bar;
}

/** @param {{name: string}} tag */
const tagRow = ({ name }) =>
  h(
    'article',
    { class: 'person', 'data-opens': path`/tags/${name}`, tabindex: '-1' },
    h('div', { class: 'who' }, h('a', { href: path`/tags/${name}` }, h('bdi', {}, `#${name}`))),
    followButton(name, true),
  );

/** The view of all followed tags. */
export async function followedTagsView() {
  const { tags = [] } = await call('GET', path`/v1/users/${me()}/tags`);
  const input = h('input', { name: 'tag', autocomplete: 'off', autocapitalize: 'none', dir: 'auto' });
  /** @param {{tag: string}} values */
  async function follow({ tag }) {
    if (!tag.trim()) {
      throw wrong('tag', t('Enter a hashtag.'));
    }
    await setFollowing(tag.trim(), true);
    tell('redraw');
  }
  const hint = t('Public posts with this hashtag appear in Home. Only you see which hashtags you follow.');
  return {
    title: t('Followed hashtags'),
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, t('Followed hashtags')),
      h('div', { class: 'notice' }, form([field(t('Hashtag'), input, hint)], t('Follow'), follow)),
      tags.length > 0 && h('div', { class: 'list' }, tags.map(tagRow)),
    ),
  };
}

/** The view of all posts with a tag. @param {{tag: string}} parameters */
export function tagView({ tag }) {
  const title = `#${tag}`;
  const feed = tokenFeed('/v1/posts:search', {
    label: t('Posts with {tag}', { tag: title }),
    nothing: rich('No posts with {tag} yet.', { tag: title }),
    parameters: { tag },
  });
  return { title, feed, element: h('div', {}, tagHeading(tag), feed.element) };
}
