/** The form for a message. */
import { draftIn } from '../../drafts/draft.js';
import { sendMessage } from '../../drafts/outbox.js';
import { handOver } from '../../drafts/pending.js';
import { placeFor } from '../../drafts/records.js';
import { list, rich, t } from '../../i18n/translate.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { nameLabel } from '../../widgets/person.js';
import { keepsDraft, postForm } from '../compose/composer.js';
import { inOrder } from './message.js';

export const NAMED_MAX = 4;

/** Returns the words that say who can read a message. */
export function readersWords({ people, hiddenPeople = 0 }, create = nameLabel) {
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
          people: list(inOrder(people).map(name => create(name))),
        });
  return [...who, ' ', t('Whoever runs this server’s machines could, too.')];
}

/**
 * Creates the form for a message. Its `drawReaders` takes the people who would read it, and its `keep` stores the draft.
 *
 * @param audience returns the `people`, and the `talk` if there is one, for which the draft is stored
 * @param destination returns or promises where it goes, as {@link sendMessage} takes it; nothing if it cannot go yet
 * @param done called when a message has gone to the outbox
 */
export function messageForm({ audience, destination = audience, done = () => {} }) {
  const author = me();
  const readers = h('span', { 'data-readers': true });
  const enterSends = !matchMedia('(pointer: coarse)').matches; // a phone's keyboard has no Shift+Enter
  const hint = enterSends && h('span', { 'data-enter-hint': true }, t('Enter sends. Shift+Enter starts a new line.'));
  const kept = draftIn(placeFor(audience()));
  const { attachments } = kept;
  const keep = () => kept.write({ ...form.written(), ...audience() });

  async function submit() {
    const to = await destination();
    // The writer may have signed out meanwhile.
    if (to && author === me()) {
      const written = form.written(); // an upload may have ended meanwhile
      const pending = handOver(attachments, wait => sendMessage(to, written, wait));
      kept.markSent();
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
  form.keep = keep;
  return keepsDraft(form, kept, draft => form.fill({ text: '', ...draft }));
}
