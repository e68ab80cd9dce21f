/** Lists all that the reader has written in this browser, and that no host has yet. */
import { follow } from '../../base/follow.js';
import { endDrafts } from '../../drafts/draft.js';
import { allUnsent, discard, isPending } from '../../drafts/outbox.js';
import { problemOf } from '../../drafts/pending.js';
import { isPrivate, storedDrafts } from '../../drafts/records.js';
import { rich, t } from '../../i18n/translate.js';
import { displayName } from '../../store/people.js';
import { postAt, showsPost } from '../../store/posts.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { copyText, h, say, setRows, timeOf } from '../../widgets/dom.js';
import { nameLabel } from '../../widgets/person.js';
import { continueDraft, rewrite } from '../compose/composer.js';
import { stateWords } from '../compose/unsent.js';
import { recipientWords } from '../message/message.js';
import { audienceWords, detail, preview } from '../scheduled/view.js';

/** @typedef {import('../../drafts/records.js').Content} Item a draft, or an entry of the outbox, which has a `state` */

/** Returns the items, newest first, with all that their rows show. */
const items = () =>
  [...allUnsent().toReversed(), ...storedDrafts()].map(({ lease, tab, attempts, ...item }) => {
    const parent = item.replyTo && postAt(item.replyTo);
    const problem = isPending(item) ? problemOf({ ...item, lease }) : item.problem;
    return {
      ...item,
      id: item.key ?? item.id,
      replyToAuthor: item.replyToAuthor ?? parent?.author,
      isOrphan: Boolean(parent?.isGone),
      readers: item.people ? item.people.map(displayName) : audienceWords(item),
      problem,
      status: item.state && stateWords(problem || item.isHeld ? { ...item, state: 'refused' } : item),
    };
  });

/** @param {Item} item */
function heading({ people, talk, replyTo, replyToAuthor, isOrphan, editOf }) {
  if (editOf) {
    return h('a', { href: `/posts/${editOf}` }, t('Edit your post'));
  } else if (people) {
    return people.length ? recipientWords(people) : talk ? t('Conversation') : t('New message');
  } else if (!replyTo) {
    return t('New post');
  }
  const words = replyToAuthor ? rich('Reply to {name}', { name: nameLabel(replyToAuthor) }) : t('verb|Reply');
  return isOrphan ? words : h('a', { href: `/posts/${replyTo}` }, words);
}

/** Returns the present version of an item's entry in the outbox. @param {Item} item */
const entryOf = ({ key }) => allUnsent().find(entry => entry.key === key);

/** Says that a host may have an entry, if its answer was lost. @param {Item} item */
const doubtAbout = item =>
  item.state === 'sending' && h('p', {}, t('If it has reached the server already, it stays there.'));

/** @param {Item} item */
function proceed(item) {
  const edit = async () => (entryOf(item) ? rewrite(entryOf(item)) : undefined);
  if (!item.state) {
    return continueDraft(item);
  }
  return doubtAbout(item) ? ask(t('Stop sending this?'), [doubtAbout(item)], t('Edit'), edit, 'primary') : edit();
}

/** @param {Item} item */
const drop = item =>
  ask(t('Discard this draft?'), [doubtAbout(item)], t('Discard'), async () =>
    item.state ? discard(item) : endDrafts([item]),
  );

/** @param {Item} item */
function row(item) {
  const { id, text, people, poll, replyTo, isOrphan, status, problem } = item;
  const options = poll?.options.filter(Boolean).map((/** @type {string} */ text) => ({ text }));
  const element = h(
    'article',
    { class: 'scheduled', 'data-draft': id, 'data-state': item.state, tabindex: '-1' },
    h('h2', {}, heading(item)),
    h(
      'p',
      { class: 'muted' },
      timeOf(new Date(item.time).toISOString()),
      ' ',
      status && h('span', { class: 'tag' }, status),
    ),
    // The audience of a new post for everyone is settled only in its form.
    !people && (isPrivate(item) || item.state) && detail('people', audienceWords(item)),
    ...preview({ ...item, poll: options && { options } }),
    isOrphan
      ? h('p', { class: 'problem' }, t('The post that you replied to is no longer available.'))
      : problem && h('p', { class: 'problem' }, problem),
    h(
      'div',
      { class: 'buttons' },
      !(isOrphan || item.editOf) && actionButton('continue-draft', t('Continue'), () => proceed(item)),
      text &&
        actionButton('copy-draft', t('Copy'), () =>
          say(copyText(text) ? t('Copied.') : t('This browser can’t copy the text.')),
        ),
      actionButton('discard-draft', t('Discard'), () => drop(item)),
    ),
  );
  return replyTo && !isOrphan ? showsPost(element, { index: replyTo, author: item.replyToAuthor, at: 0 }) : element;
}

export function draftsView() {
  const title = t('Drafts');
  const list = h('div', { class: 'list' });
  const hint = h('p', { class: 'notice' });
  follow(list, items, all => {
    setRows(list, all, row);
    list.hidden = !all.length;
    hint.textContent = all.length
      ? t('Only this browser has these texts.')
      : t('No drafts. Posts and messages that you haven’t sent appear here.');
  });
  return { title, passing: true, element: h('div', {}, h('h1', { tabindex: '-1' }, title), hint, list) };
}
