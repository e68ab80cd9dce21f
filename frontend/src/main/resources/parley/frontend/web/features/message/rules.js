/** The community's rule for direct messages. */

import { follow } from '../../base/follow.js';
import { explain } from '../../i18n/errors.js';
import { t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { h } from '../../widgets/dom.js';
import { readerIsOfficial } from '../../widgets/rights.js';

/** A sentence for each value of `Community.messages`. @type {Record<string, string | undefined>} */
export const MESSAGE_RULES = {
  ALLOWED: t('All members can send messages to each other.'),
  WITH_STAFF: explain('MESSAGES_NEED_STAFF', {}),
  OFF: explain('MESSAGES_OFF', {}),
};

export const messagesAreOff = () => community.messages === 'OFF';

/** Returns the `reason` of the error with which the rule refuses a message. */
export const ruleReason = () => (messagesAreOff() ? 'MESSAGES_OFF' : 'MESSAGES_NEED_STAFF');

/** Says why a conversation is read-only. */
export const readOnlyReason = () => explain(ruleReason(), {});

/**
 * Creates a notice that appears while the rule restricts the reader.
 *
 * @param {(isOff: boolean) => void} drawControls hides or shows what the notice replaces
 */
export function messageRuleNotice(drawControls) {
  const element = h('p', { class: 'notice' });
  const isRestricted = () => messagesAreOff() || (community.messages === 'WITH_STAFF' && !readerIsOfficial());
  return follow(
    element,
    () => isRestricted() && ruleReason(),
    reason => {
      element.hidden = !reason;
      element.dataset.messageRule = ruleReason();
      element.textContent = reason ? readOnlyReason() : '';
      drawControls(messagesAreOff());
    },
  );
}
