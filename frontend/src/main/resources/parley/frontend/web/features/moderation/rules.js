/** Shows the rules that a report or an entry of the audit log cites. */

import { rich, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { h } from '../../widgets/dom.js';

/** Quotes rules. One that was given up has only its number. @param {number[]} numbers */
export function ruleList(numbers) {
  const { rules = [] } = community;
  const items = numbers.map(number => {
    const text = rules[number - 1];
    return h('li', {}, text ? rich('Rule {number}: “{text}”', { number, text }) : t('Rule {number}', { number }));
  });
  return items.length > 0 && h('ul', { class: 'cited-rules' }, items);
}
