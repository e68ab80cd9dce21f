/** Shows one message, the messages that the cluster does not have yet, and the people of a talk. */
import { tell } from '../../base/events.js';
import { exactly, moment } from '../../base/text.js';
import { discard, isPending, unsentMessages } from '../../drafts/outbox.js';
import { list, rich, t } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { call, path, query, unlessGone } from '../../transport/call.js';
import { isCut } from '../../transport/hosts.js';
import { me } from '../../transport/session.js';
import { sure } from '../../widgets/dialog.js';
import { copyText, h, icon, say } from '../../widgets/dom.js';
import { actionMenu, menuItem } from '../../widgets/menu.js';
import { avatar, nameLabel, nameLink } from '../../widgets/person.js';
import { report } from '../moderation/dialogs.js';
import { contentOf } from '../post/content.js';

const FACES_MAX = 3;

/** Sorts usernames by their display names. */
export const inOrder = people => people.toSorted((a, b) => displayName(a).localeCompare(displayName(b)));

/** Returns the words for people whom a block hides. */
const hiddenWords = count =>
  t('{count, plural, one {# person whom you don’t see} other {# people whom you don’t see}}', { count });

/** Returns the others of a talk. `create` makes the element for a name. */
export function othersOf({ people, hiddenPeople }, create = nameLabel) {
  const all = [...inOrder(people).map(create), ...(hiddenPeople ? [hiddenWords(hiddenPeople)] : [])];
  return all.length ? list(all) : [t('Only you')];
}

/** Creates the faces of a talk. Together they take the room of one. */
export function facesOf({ people }) {
  const faces = (people.length ? inOrder(people) : [me()]).slice(0, FACES_MAX).map(name => avatar(name));
  return h('span', { class: 'together', 'data-count': faces.length }, faces);
}

/** Returns the address at which the reader writes to these people. */
export const addressTo = people => `/messages/new${query({ to: people.join() })}`;

async function remove(message) {
  if (
    !(await sure(
      t('Delete this message?'),
      t('This deletes the message for everyone. It can’t be undone.'),
      t('Delete'),
    ))
  ) {
    return;
  }
  try {
    await unlessGone(call('DELETE', path`/v1/users/${message.author}/messages/${message.index}`));
    tell('message', { kind: 'DELETED', talk: message.talk, index: message.index });
    say(t('Message deleted'));
  } catch (error) {
    say(error.message);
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

/**
 * Creates a list of the unsent messages that `belongs` accepts, oldest first. Its `draw` updates it. Its `rewrite`
 * passes a pending message to `edit` if it belongs here, and returns whether it did.
 *
 * @param edit moves a message from the outbox into the form. Without it, each message leads to its conversation
 */
export function unsentMessageList(belongs, edit) {
  const element = h('div', { class: 'unsent', 'data-outbox': true });
  element.draw = () =>
    element.replaceChildren(
      ...unsentMessages()
        .filter(entry => !isPending(entry) && belongs(entry))
        .map(entry => unsentElement(entry, edit)),
    );
  element.rewrite = entry => {
    const isHere = Boolean(edit) && belongs(entry);
    if (isHere) {
      edit(entry);
    }
    return isHere;
  };
  element.draw();
  return element;
}

function unsentElement(entry, edit) {
  const { state, talk, people, problem, reason } = entry;
  const to = h('span', { class: 'to' }, rich('To {people}', { people: list(people.map(nameLabel)) }));
  return h(
    'article',
    { class: 'message own', 'data-state': state, 'data-unsent': entry.key, 'data-reason': reason, tabindex: '-1' },
    h(
      'header',
      {},
      edit ? !talk && to : h('a', { href: talk ? `/messages/${talk}` : addressTo([]) }, to),
      h(
        'span',
        { class: 'tag' },
        state === 'refused' ? t('not sent') : isCut() ? t('waiting for connection') : t('sending'),
      ),
    ),
    bubbleOf({ ...entry }),
    state === 'refused' &&
      h(
        'footer',
        {},
        h('span', { class: 'problem' }, problem),
        edit && h('button', { class: 'link', onclick: () => edit(entry) }, t('Edit')),
        h('button', { class: 'link', onclick: () => discard(entry) }, t('Discard')),
      ),
  );
}
