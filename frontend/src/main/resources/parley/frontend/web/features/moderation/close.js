/** The dialog in which an administrator closes a report with a result. */
import { t } from '../../i18n/translate.js';
import { call, path, query, unlessGone } from '../../transport/call.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';

/**
 * @param {string} index
 * @param {boolean} isActedOn preselects the result. Otherwise there is no default, because the reporter is told it
 * @returns {Promise<boolean>} whether the report is closed
 */
export function closeReport(index, isActedOn) {
  const radio = { type: 'radio', name: 'result' };
  const fields = [
    t('This erases the report and its copies. It deletes no post or message.'),
    h(
      'fieldset',
      { class: 'stacked' },
      h('legend', {}, t('Result')),
      choice(
        { ...radio, value: 'ACTION_TAKEN', 'data-action': 'action-taken', checked: isActedOn },
        t('We took action'),
        h('small', {}, t('For example, you deleted the post or talked to the person.')),
      ),
      choice({ ...radio, value: 'NO_ACTION', 'data-action': 'no-action' }, t('We took no action')),
    ),
    h('p', { class: 'muted' }, t('The person who reported this sees the result, but not your name.')),
  ];
  /** @param {{result?: string}} values */
  async function send({ result }) {
    if (!result) {
      throw new Error(t('Choose a result.'));
    }
    await unlessGone(call('DELETE', path`/v1/reports/${index}` + query({ result })));
  }
  return ask(t('Close this report?'), fields, t('Close report'), send, 'primary');
}
