/**
 * The form in which authors correct a post, in place of its text. The outbox keeps no edits, because an old one could
 * undo a newer one hours later.
 */
import { hear } from '../../base/events.js';
import { changed } from '../../base/follow.js';
import { textOf } from '../../base/text.js';
import { Attachments } from '../../drafts/attachments.js';
import { storeDraft } from '../../drafts/records.js';
import { list, rich, t } from '../../i18n/translate.js';
import { administers } from '../../store/community.js';
import { groupNamed, isManager } from '../../store/groups.js';
import { introduce, metNames } from '../../store/people.js';
import { forgetPost, learnText } from '../../store/posts.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { problemText } from '../../widgets/action.js';
import { confirmDiscarding } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { linksIn } from '../../widgets/links.js';
import { nameLabel } from '../../widgets/person.js';
import { guard, review, saving } from '../../widgets/unsaved.js';
import { limitedAudience } from './audience.js';
import { postForm } from './composer.js';

const DELETED = t('This post was deleted.');
const EDITED_MEANWHILE = t('This post was edited in the meantime. Save again to replace that version with yours.');

const requestOf = ({ text = '', warning = '', pictures = [], sensitive }) => ({
  text,
  warning,
  pictures: pictures.map(({ id, description = '' }) => ({ id, description })),
  sensitive: Boolean(sensitive && pictures.length),
});

const sameName = a => b => a.toLowerCase() === b.toLowerCase();

/** Creates the sentence about people whom only the new text mentions. Nothing rings for them. Its `draw` takes the text. */
function newMentions({ author, replyToAuthor = '', mentions = [] }) {
  const element = h('p', { class: 'reminder', role: 'status' });
  const told = [author, replyToAuthor, ...mentions];
  let written = [];
  element.draw = async text => {
    const names = linksIn(text, name => /^[\w.-]*\w$/.test(name) && name)
      .flatMap(link => link.user || [])
      .filter(name => !told.some(sameName(name)));
    if (names.join() === written.join()) {
      return;
    }
    written = names;
    await introduce(names);
    const users = [...new Set(written.flatMap(name => metNames().find(sameName(name)) ?? []))];
    const advice = rich(
      '{count, plural, one {To be sure that {names} sees it, write a reply.} other {To be sure that {names} see it, write a reply.}}',
      { count: users.length, names: list(users.map(nameLabel)) },
    );
    element.replaceChildren(...(users.length ? advice : []));
  };
  return element;
}

/** Opens the form in the article of a post, or moves to the open one, and returns it. */
export function edit(article, post) {
  if (!article.querySelector('[data-edit]')) {
    const form = editor(post, () => {
      form.remove();
      article.querySelector('.reactions > .action-menu > button').focus();
      changed(); // the post may have stayed only for this form
    });
    article.querySelector('.content').after(form);
  }
  const form = article.querySelector('[data-edit]');
  form.elements.text.focus();
  form.scrollIntoView({ block: 'nearest' });
  return form;
}

function editor(post, onclose) {
  const { author, index, group, followersOf } = post;
  const before = JSON.stringify(requestOf({ ...post, text: textOf(post) }));
  const attachments = new Attachments().show({ pictures: post.pictures, sensitive: post.sensitive });
  attachments.takesDocuments = false;
  const hasDocuments = post.documents?.length > 0;
  const notifiesAnswerers = post.poll?.sheet && !post.poll.sheet.isFinal;
  const unchanged = [
    post.poll && !post.poll.sheet && h('p', { class: 'reminder' }, t('An edit keeps the poll and its votes.')),
    notifiesAnswerers && h('p', { class: 'reminder' }, t('A change notifies everyone who has answered.')),
    hasDocuments && h('p', { class: 'reminder' }, t('An edit keeps the documents. To remove them, delete the post.')),
  ];
  const mentions = newMentions(post);
  const notifies = post.announcement && (post.group ? isManager(groupNamed(post.group)) : administers());
  const correction = h('p', { class: 'reminder' }, t('Saving makes this announcement unread again, and notifies its readers.'));
  const problem = h('p', { class: 'problem', role: 'alert' });
  let isDeleted = false;
  let replaces = post.editTime ?? post.createTime;
  const endListening = hear({ session: () => me() !== author && keepText() });

  function close() {
    endListening();
    onclose();
  }

  /** The form ends with its author's session, without a question. Drafts then offers the text to be copied. */
  function keepText() {
    const id = `edit-${index}`;
    if (isChanged()) {
      storeDraft(author, { text: form.written().text, group, followersOf, id, place: id, editOf: index, time: Date.now(), revision: Date.now() });
    }
    endListening();
  }

  /**
   * Reads the post after a refusal, so that the next attempt replaces its present version.
   *
   * @returns {Promise<boolean>} whether that version differs from the one that the refused attempt named
   */
  async function learnVersion() {
    const named = replaces;
    const newest = await call('GET', path`/v1/posts/${index}`).catch(() => null); // the refusal is shown anyway
    replaces = newest?.editTime ?? named;
    return replaces !== named;
  }

  async function save(written) {
    problem.replaceChildren();
    try {
      if (isChanged()) {
        const body = { ...requestOf(written), language: post.language, replaces };
        learnText(await call('PUT', path`/v1/users/${author}/posts/${index}`, { body }));
      }
      close();
      say(t('Post saved'));
    } catch (error) {
      isDeleted = error.status === 404;
      const isOutdated = error.status === 412 && (await learnVersion());
      problem.textContent = isOutdated ? EDITED_MEANWHILE : error.status === 404 ? DELETED : problemText(error);
      form.isConnected ? form.elements.text.focus() : say(t('Your edit wasn’t saved: {message}', { message: problem.textContent }));
    }
  }

  /** An edit that waits for its files is saved even if the reader goes to another view. */
  const isUnsaved = () => !attachments.isAwaited && isChanged();
  const isChanged = () => attachments.isBusy || JSON.stringify(requestOf(form.written())) !== before;

  async function cancel() {
    if (!form.isSending() && (!isChanged() || (await confirmDiscarding()))) {
      discard();
    }
  }

  function discard() {
    attachments.show({}); // ends the uploads
    close();
    review();
    if (isDeleted) {
      forgetPost(index);
    }
  }

  const form = postForm({
    label: t('Edit your post'),
    action: 'save',
    verb: t('Save'),
    attachments,
    mayBeEmpty: hasDocuments && !post.poll,
    notes: [...unchanged, notifies ? correction : mentions, problem],
    footer: limitedAudience(post) && h('small', {}, limitedAudience(post)),
    buttons: h('button', { type: 'button', 'data-action': 'cancel', onclick: cancel }, t('Cancel')),
    onchange: () => mentions.draw(form.elements.text.value),
    waitsForFiles: true,
    submit: written => saving(form, () => save(written)),
  });
  form.dataset.edit = index;
  guard(form, isUnsaved, discard);
  form.addEventListener('keydown', event => {
    if (event.key === 'Escape' && !event.defaultPrevented) {
      event.preventDefault(); // otherwise the same key would close the question
      cancel();
    }
  });
  form.fill({ text: textOf(post) ?? '', warning: post.warning || undefined });
  return form;
}
