/** Lists the series of a group, each with its table and with what organizers can do with all of it. */
import { t } from '../../i18n/translate.js';
import { listSeries } from '../../store/series.js';
import { path } from '../../transport/call.js';
import { h } from '../../widgets/dom.js';
import { showingLoaded } from '../../widgets/loaded.js';
import { daysText } from '../sheet/event.js';
import { toolMenu } from './row.js';

/** @param {import('../../store/series.js').Series} series */
function seriesRow(series) {
  const { id, title, everyWeeks, stopped, organizes } = series;
  const rule = everyWeeks > 1 ? t('Every two weeks') : t('Every week');
  const dates = series.lastDay < series.firstDay ? t('No dates') : `${rule} · ${daysText(series)}`;
  return h(
    'article',
    { class: 'upcoming', 'data-series': id },
    h('h3', { dir: 'auto' }, title || t('sheet|Sign-up')),
    toolMenu([
      [
        'resume-series',
        'play',
        t('Resume the series'),
        it => it.series.update({ id }, { resume: true }),
        organizes && stopped,
      ],
      ['last-day', 'clock', t('Change the last day'), it => it.series.changeLastDay({ id }), organizes],
      ['delete-series', 'remove', t('Delete the series'), it => it.series.remove({ id }), organizes],
    ]),
    h('small', {}, dates, stopped && ` · ${t('The series has stopped')}`),
    h('p', {}, h('a', { href: path`/series/${id}` }, t('Table of answers'))),
  );
}

/** @param {string} group */
export const seriesSection = group =>
  showingLoaded(
    h('section', { class: 'series-list' }),
    // Another revision alone must not redraw the list, which would close its menu.
    async () => (await listSeries(group)).map(series => ({ ...series, revision: undefined, absences: undefined })),
    all => all.length > 0 && [h('h2', {}, t('plural|Series')), h('div', { class: 'list' }, all.map(seriesRow))],
  );
