/** Lists people: everybody, and those who react to a post. */
import { rich, t } from '../../i18n/translate.js';
import { loadPeople, personNamed } from '../../store/people.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { searchForm } from '../../widgets/form.js';
import { nameLabel } from '../../widgets/person.js';
import { peopleFeed, personRow } from '../../widgets/relations.js';

/** The view of the people who like or boost a post. @param {{name: string, index: string, show: string}} parameters */
export function reactorsView({ name, index, show }) {
  const [title, reaction] = show === 'boosts' ? [t('Boosted by'), 'boost'] : [t('Liked by'), 'like'];
  const feed = peopleFeed(title, path`/v1/posts/${index}/reactions/${reaction}`, t('No one yet.'));
  return {
    title,
    feed,
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, title),
      h('p', {}, h('a', { href: `/@${name}/${index}` }, rich('Back to the post by {user}', { user: nameLabel(name) }))),
      feed.element,
    ),
  };
}

/** The view of people to follow. Those who have posted recently come first. */
export function peopleView() {
  const lately = h('section', { hidden: true }, h('h2', {}, t('Recently active')));
  const suggest = async () => {
    /** @type {{posts?: {author: string}[]}} */
    const { posts = [] } = await call('GET', '/v1/posts?pageSize=200');
    const names = [...new Set(posts.map(post => post.author))].filter(name => name !== me()).slice(0, 50);
    await loadPeople(names);
    const users = names.map(personNamed).filter(user => user.isComplete);
    const strangers = users.filter(user => !user.followedByViewer).slice(0, 8);
    lately.append(h('div', { class: 'list' }, strangers.map(personRow)));
    lately.hidden = !strangers.length;
  };
  const feed = peopleFeed(t('Everyone'), '/v1/users', t('No one has signed up yet.'));
  const form = searchForm('', t('Find people'), h('input', { type: 'hidden', name: 'show', value: 'people' }));
  const suggested = suggest().catch(() => {}); // the list of everyone works without it
  return {
    title: t('People'),
    feed,
    ready: Promise.all([suggested, feed.ready]),
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, t('People')),
      form,
      lately,
      h('section', {}, h('h2', {}, t('Everyone')), feed.element),
    ),
  };
}
