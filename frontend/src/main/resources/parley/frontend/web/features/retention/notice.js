/** Tells members after how many days posts and messages are deleted. */

import { formatNumber, until } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { call, query } from '../../transport/call.js';
import { h } from '../../widgets/dom.js';

/** @typedef {{days?: number, pendingDays?: number, pendingMinutes?: number}} Rule */
/** @typedef {{community?: Rule, group?: Rule, suspension?: string}} Retention */

/**
 * Reads the rules. Resolves with nothing if the host does not answer: the page has its own notice for that.
 *
 * @param {string} [group]
 * @returns {Promise<Retention | undefined>}
 */
export const readRetention = group => call('GET', `/v1/retention${query({ group })}`).catch(() => undefined);

/** @param {string} [suspension] */
export const isSuspended = (suspension = 'SUSPENSION_UNSPECIFIED') => suspension !== 'SUSPENSION_UNSPECIFIED';

/** @param {number} days */
export const ageText = days => formatNumber(days, { style: 'unit', unit: 'day', unitDisplay: 'long' });

/**
 * Describes the rule that applies, and each shorter one that waits.
 *
 * @param {Retention} [retention]
 * @returns {string[]}
 */
export function ruleSentences({ community = {}, group, suspension } = {}) {
  /** @param {number} days */
  const sentence = days =>
    group
      ? t('Posts in this group are deleted when they are {age} old. Pinned posts and open polls stay.', {
          age: ageText(days),
        })
      : t('Posts and private messages are deleted when they are {age} old. Pinned posts and open polls stay.', {
          age: ageText(days),
        });
  const rules = [community, group ?? {}];
  const shortest = Math.min(...rules.map(rule => rule.days || Infinity));
  const sentences = shortest < Infinity ? [sentence(shortest)] : [];
  for (const { pendingDays = 0, pendingMinutes = 0 } of rules) {
    if (pendingDays && pendingDays < shortest) {
      const time = until(Date.now() + pendingMinutes * 60_000);
      sentences.push(`${t('New rule, expected to start: {time}.', { time })} ${sentence(pendingDays)}`);
    }
  }
  return isSuspended(suspension) && sentences.length
    ? [...sentences, t('Deleting is paused until an administrator resumes it.')]
    : sentences;
}

/** Returns an element that shows the community's rule once it is known, unless there is none. */
export function loadRuleNotice() {
  const element = h('div', { 'data-retention': true });
  readRetention().then(retention =>
    element.append(...ruleSentences(retention).map(text => h('p', { class: 'notice' }, text))),
  );
  return element;
}
