/** The form for a message. */
import { draftIn, filesIn, isEmpty } from '../../drafts/draft.js';
import { handOver, takeBack } from '../../drafts/pending.js';
import { mayReplaceDraft, postForm } from '../compose/composer.js';
import { h } from '../../widgets/dom.js';
import { list, rich, t } from '../../i18n/translate.js';
import { inOrder } from './message.js';
import { sendMessage, unsentMessages } from '../../drafts/outbox.js';
import { nameLabel } from '../../widgets/person.js';
import { privateKey, rememberOwn } from '../../drafts/private.js';
import { guard } from '../../widgets/unsaved.js';
import { recall } from '../../base/storage.js';

const NAMED_MAX = 4;

/** Returns the words that say who can read a message. */
export function readersWords({ people, hiddenPeople = 0 }) {
  const number = people.length + hiddenPeople;
  const who = !number
    ? [t('Only the people you name can read this.')]
    : number > NAMED_MAX || hiddenPeople
      ? rich(
          '{count, plural, one {Only the # other person in this conversation can read this.} other {Only the # others in this conversation can read this.}}',
          { count: number },
        )
      : rich('{count, plural, one {Only {people} can read this.} other {Only {people} can read this.}}', {
          count: number,
          people: list(inOrder(people).map(nameLabel)),
        });
  return [...who, ' ', t('Whoever runs this server’s machines could, too.')];
}

const draftKey = talk => privateKey(`draft ${talk}`);

const draftAt = key =>
  draftIn({ name: key, read: () => recall(key) ?? {}, write: draft => rememberOwn(key, isEmpty(draft) ? null : draft) });

/** Deletes the drafts for a talk. */
export const dropDraft = talk => draftAt(draftKey(talk)).drop();

/**
 * Creates the form for a message. Its `drawReaders` takes the people who would read it. Its `edit` makes a message of the
 * outbox the draft, and promises whether it did. Its `resume` takes the draft back from a later form for the same talk.
 * Where nobody can write, a form that `hasDraft` stays visible, so that its text is not lost.
 *
 * @param talk the id of the talk, or `new`
 * @param destination returns or promises where it goes, as {@link sendMessage} takes it; nothing if it cannot go yet
 * @param done called when a message has gone to the outbox
 */
export function messageForm({ talk, destination, done = () => {} }) {
  const key = draftKey(talk);
  const readers = h('span', { 'data-readers': true });
  const enterSends = !matchMedia('(pointer: coarse)').matches; // a phone's keyboard has no Shift+Enter
  const hint = enterSends && h('span', { 'data-enter-hint': true }, t('Enter sends. Shift+Enter starts a new line.'));
  const kept = draftAt(key);
  const { attachments } = kept;
  const keep = () => kept.write(form.written());

  async function submit() {
    const to = await destination();
    // The writer may have signed out meanwhile.
    if (to && key === draftKey(talk)) {
      const written = form.written(); // an upload may have ended meanwhile
      const pending = handOver(attachments, fileNames => sendMessage(to, written, fileNames));
      Object.assign(attachments, filesIn({}));
      kept.markSent();
      form.refresh({});
      done();
      if (document.activeElement !== form.elements.text) {
        pending?.focus();
      }
    }
  }

  const label = t('Write a message');
  const form = postForm({
    label,
    placeholder: label,
    action: 'send',
    verb: t('Send'),
    attachments,
    enterSends,
    footer: h('small', {}, hint, readers),
    onchange: keep,
    submit,
  });
  form.toggleAttribute('data-message-form');
  form.drawReaders = others => readers.replaceChildren(...readersWords(others));
  form.hasDraft = () => Boolean(form.elements.text.value || attachments.count);
  form.edit = async entry => {
    const isWanted = !form.hasDraft() || (await mayReplaceDraft());
    if (!isWanted || !unsentMessages().some(other => other.key === entry.key)) {
      return false;
    }
    takeBack(entry, attachments);
    form.fill(entry);
    keep();
    form.hidden = false;
    form.elements.text.focus();
    return true;
  };
  guard(form, () => kept.isUnsaved);
  form.refresh = (draft = kept.open()) => form.fill({ text: '', ...draft });
  form.resume = () => form.contains(attachments.element) || form.refresh();
  form.resume();
  return form;
}
