/** The one way to answer a sign-up sheet. It asks before the reader loses a place that she could not simply take again. */
import { onChange } from '../../base/follow.js';
import { t } from '../../i18n/translate.js';
import { addedChoices } from '../../store/sheet.js';
import { ask } from '../../widgets/dialog.js';
import { guard, review } from '../../widgets/unsaved.js';

/** @typedef {import('../../store/sheet.js').SheetState} SheetState */
/** @typedef {import('../../store/sheet.js').Person} Person */

const othersWait = () => t('There is a waiting list. If you change your mind, you join it at the end.');

/** Returns what the reader must know before this answer replaces hers, if anything. @param {SheetState} state @param {Person[]} people */
function lossOf(state, people) {
  const dropped = state.people
    .flatMap(person => addedChoices(person, people))
    .map(position => state.poll.options[position]);
  const place = dropped.find(({ places }) => places);
  if (dropped.length && !state.isOpen) {
    return t('Answers are closed, so you can’t take it again.');
  } else if (dropped.some(({ waitingCount }) => waitingCount)) {
    return othersWait();
  }
  const onlyWaits = place && people.some(({ mayWait }) => mayWait);
  return onlyWaits && t('If you join the waiting list, you lose your place in “{option}”.', { option: place.text });
}

/**
 * Replaces the reader's answer. Example:
 *
 * 1. Dora's page shows that nobody waits for her slot. Cem begins to wait.
 * 2. She gives it up. The page does not ask, and sends `keepIfOthersWait`.
 * 3. The cluster refuses that. Now the page asks, and sends the answer without the condition.
 *
 * @param {SheetState} state
 * @param {() => Person[]} plan returns the whole new answer, once the earlier ones are saved
 */
export const answer = (state, plan) =>
  state.inTurn(async () => {
    const people = plan();
    const { replaces } = state;
    /** @param {any} error */
    async function offerWaiting(error) {
      if (!(error.reason === 'OPTION_FULL' && state.poll.sheet.waitingList && state.isOpen)) {
        throw error;
      }
      state.selected = state.held;
      const waiting = people.map(person => ({ ...person, mayWait: true }));
      const lines = [t('Somebody else has just taken the last place.'), lossOf(state, waiting)];
      const title = t('Join the waiting list');
      await ask(title, lines, title, () => state.answer(waiting, { replaces }), 'primary');
    }
    const send = (conditions = {}) => state.answer(people, { replaces, ...conditions }).catch(offerWaiting);
    /** @param {string} loss */
    async function confirm(loss) {
      if (!(await ask(t('Give up your place?'), [loss], t('Give up place'), () => send())) && !state.failure) {
        state.selected = state.held;
      }
    }
    const loss = lossOf(state, people);
    await (loss
      ? confirm(loss)
      : send({ keepIfOthersWait: true }).catch(error =>
          error.reason === 'STATE_CHANGED' ? confirm(othersWait()) : Promise.reject(error),
        ));
  });

/** Asks before the reader leaves an answer that is not saved. @template {Element} E @param {E} element @param {SheetState} state */
export function guardAnswer(element, state) {
  onChange(element, () => state.isUnsaved, review);
  return guard(
    element,
    () => state.isUnsaved,
    () => (state.selected = state.held),
  );
}
