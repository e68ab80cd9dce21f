/** Shows one message, the messages that the cluster does not have yet, and the people of a talk. */
import { tell } from '../../base/events.js';
import { follow } from '../../base/follow.js';
import { exactly, moment } from '../../base/text.js';
import { isPending, unsentMessages } from '../../drafts/outbox.js';
import { list, rich, t } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { copyText, h, icon, say } from '../../widgets/dom.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { avatar, nameLabel, nameLink } from '../../widgets/person.js';
import { appearanceOf, refusalButtons, stateWords, unsentArticle } from '../compose/unsent.js';
import { report } from '../moderation/dialogs.js';
import { contentOf } from '../post/content.js';

const FACES_MAX = 3;

/** Sorts usernames by their display names. */
export const inOrder = people => people.toSorted((a, b) => displayName(a).localeCompare(displayName(b)));

/** Returns the words for people whom a block hides. */
const hiddenWords = count =>
  t('{count, plural, one {# person whom you don’t see} other {# people whom you don’t see}}', { count });

/** Returns the others whom messages name. In a talk without people, they have left or were deleted. */
export const namedIn = messages =>
  [...new Set(messages.flatMap(({ author, people = [] }) => [author, ...people]))].filter(name => name !== me());

/** Returns the others of a talk, or else its `former` people. `create` makes the element for a present one. */
export function othersOf({ people, hiddenPeople, former = [] }, create = nameLabel) {
  const all = [...inOrder(people).map(create), ...(hiddenPeople ? [hiddenWords(hiddenPeople)] : [])];
  if (all.length) {
    return list(all);
  }
  const names = former.toSorted().map(name => h('bdi', {}, name));
  return names.length ? rich('{people} (no longer here)', { people: list(names) }) : [t('Nobody else is left')];
}

/** Creates the faces of a talk. Together they take the room of one. */
export function facesOf({ people }) {
  const faces = (people.length ? inOrder(people) : [me()]).slice(0, FACES_MAX).map(name => avatar(name));
  return h('span', { class: 'together', 'data-count': faces.length }, faces);
}

/** Returns the name of the user whose deletion a live event reports. */
export const deletedUserIn = ({ removed }) => (removed && !Number(removed.index) ? removed.author : undefined);

async function remove({ author, talk, index }) {
  const effect = h('p', {}, t('This deletes the message for everyone. It can’t be undone.'));
  const run = () => unlessGone(call('DELETE', path`/v1/users/${author}/messages/${index}`));
  if (await ask(t('Delete this message?'), [effect], t('Delete'), run)) {
    tell('message', { kind: 'DELETED', talk, index });
    say(t('Message deleted'));
  }
}

/** Creates the text and pictures. Names stay plain text, so that nobody takes them for people of the talk. */
const bubbleOf = (message, ...before) =>
  h('div', { class: 'bubble' }, before, contentOf(Object.assign(message, { mentions: [] })));

function referenceOf({ replyTo, replyToAuthor: author }) {
  const about = author ? rich('about a post by {user}', { user: nameLabel(author) }) : t('about a deleted post');
  const words = [icon('reply'), h('span', {}, about)];
  return (
    Number(replyTo) > 0 &&
    h(author ? 'a' : 'span', { class: 'answered', href: author && `/@${author}/${replyTo}` }, words)
  );
}

/** Creates a message, or the line that says who has left. Its time never changes, because screen readers would say it. */
export function messageElement(message) {
  const { kind, index, author, createTime } = message;
  const time = createTime && h('time', { datetime: createTime, title: exactly(createTime) }, moment(createTime));
  if (kind === 'LEFT') {
    const words = rich('{user} left the conversation', { user: nameLabel(author) });
    return h('p', { class: 'happened' }, words, time && [' · ', time]);
  }
  const isOwn = author === me();
  const [action, label, onclick] = isOwn
    ? ['remove', t('Delete message'), () => remove(message)]
    : ['report', t('Report message'), () => report(author, message, 'message')];
  const copy = () => say(copyText(message.text) ? t('Copied.') : t('This browser can’t copy the text.'));
  return h(
    'article',
    { class: isOwn ? 'message own' : 'message', 'data-message': index, tabindex: '-1' },
    !isOwn && avatar(author),
    h('header', {}, isOwn ? h('span', { class: 'unseen' }, t('You')) : nameLink(author), time),
    bubbleOf(message, referenceOf(message)),
    actionMenu(
      message.text ? menuItem('copy-text', 'document', t('Copy'), copy) : null,
      menuItem(action, action, label, onclick, { class: isOwn ? 'danger' : 'if-administered' }),
    ),
  );
}

/** Returns the words that name the recipients of a message. @param {string[]} people */
export const recipientWords = people => rich('To {people}', { people: list(people.map(nameLabel)) });

/**
 * Creates a list of the unsent messages that `belongs` accepts, oldest first.
 *
 * @param {import('./log.js').MessageLog} [log] the messages above it. Without it, each message names its recipients
 */
export function unsentMessageList(belongs, log) {
  const element = h('div', { class: 'unsent', 'data-outbox': true });
  const listed = () => unsentMessages().filter(entry => !isPending(entry) && belongs(entry));
  const draw = () => element.replaceChildren(...listed().map(entry => unsentElement(entry, !log)));
  return follow(element, () => appearanceOf(listed()), () => (log ? log.steadily(draw) : draw()));
}

function unsentElement(entry, namesRecipients) {
  const { state, talk, people, problem } = entry;
  const to = namesRecipients && h('span', { class: 'to' }, recipientWords(people));
  return unsentArticle(
    entry,
    'message own',
    h('header', {}, to && talk ? h('a', { href: `/messages/${talk}` }, to) : to, h('span', { class: 'tag' }, stateWords(entry))),
    bubbleOf({ ...entry }),
    state === 'refused' && h('footer', {}, h('span', { class: 'problem' }, problem), refusalButtons(entry)),
  );
}
