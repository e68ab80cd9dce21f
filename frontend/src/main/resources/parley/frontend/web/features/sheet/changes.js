/** Shows what the organizers have changed on a sign-up sheet. */

import { formatNumber, moment, until } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { h, showing } from '../../widgets/dom.js';
import { handle } from '../../widgets/person.js';
import { timeText } from './event.js';

/** @typedef {Record<string, any>} Change a Sheet.Change of parley.proto */

/** Returns what has changed, and its old value if it had one. @param {Change} change @param {string} option */
export function describe({ kind, oldText, oldPlaces, oldEndTime, oldEvent = {} }, option) {
  switch (kind) {
    case 'OPTION_REWORDED':
      return [t('New wording: {option}', { option }), oldText];
    case 'OPTION_ADDED':
      return [t('New option: {option}', { option })];
    case 'PLACES':
      return [t('Number of places changed: {option}', { option }), oldPlaces && formatNumber(oldPlaces)];
    case 'END':
      return [t('Deadline for answers changed'), oldEndTime && until(oldEndTime)];
    case 'TIME':
      return [t('Time changed'), oldEvent.startTime && timeText(oldEvent.startTime, oldEvent.endTime)];
    case 'LOCATION':
      return [t('Location changed'), oldEvent.location];
    case 'CANCELLED':
      return [t('Cancelled')];
    default:
      return [kind === 'TEXT_REWORDED' ? t('Text changed') : t('Post edited')];
  }
}

/** The last change of an edit names its organizer. @param {Change} change @param {{text: string}[]} options @param {Change} [next] */
function changeRow(change, options, next) {
  const [what, old] = describe(change, options[change.option ?? 0]?.text);
  const words = old ? t('{change} (before: {old})', { change: what, old }) : what;
  const time = h('time', { datetime: change.time }, moment(change.time));
  const isLast = next?.time !== change.time || next?.by !== change.by;
  return h('li', {}, words, ' ', isLast && h('small', {}, handle(change.by), ' · ', time));
}

/** Shows the changes since the reader's answer, and folds the others. @param {import('../../store/sheet.js').SheetState} state */
export function changeList(state) {
  const rows = (/** @type {Change[]} */ some) =>
    h('ul', {}, ...some.map((it, i) => changeRow(it, state.poll.options, some[i + 1])));
  function select() {
    /** @type {{changes?: Change[], ownRevision?: number}} */
    const { changes = [], ownRevision = 0 } = state.poll.sheet;
    const news = changes.filter(({ revision = 0 }) => state.held.length && revision > ownRevision);
    return { news, others: changes.filter(change => !news.includes(change)) };
  }
  return showing(h('div', { class: 'sheet-changes' }), select, ({ news, others }) => [
    news.length > 0 && h('div', { class: 'sheet-news' }, h('b', {}, t('Changed since your answer')), rows(news)),
    others.length > 0 && h('details', {}, h('summary', {}, t('What has changed')), rows(others)),
  ]);
}
