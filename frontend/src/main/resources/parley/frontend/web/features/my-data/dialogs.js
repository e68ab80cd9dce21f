/** Shows whom the rows of a file match before anything changes, and the result afterwards. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { meet } from '../../store/people.js';
import { isOwnHost } from '../../transport/hosts.js';
import { me } from '../../transport/session.js';
import { ask, closingButtons, openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { avatar, nameParts } from '../../widgets/person.js';
import { importRows, matchRows } from './importer.js';

/**
 * @typedef {import('./importer.js').Match} Match
 * @typedef {import('./importer.js').Skipped} Skipped
 */

const QUESTIONS = {
  follows: t('Follow these people?'),
  lists: t('Follow these people and add them to your lists?'),
  mutes: t('Mute these people?'),
  blocks: t('Block these people?'),
};

/** @param {Match} match */
function matchChoice({ key, address, list, user }) {
  meet([user]);
  const source = list
    ? rich('In the file: {address}, on the list “{list}”', { address, list })
    : rich('In the file: {address}', { address });
  return choice(
    { type: 'checkbox', name: `row${key}`, checked: true },
    avatar(user.name),
    h('span', {}, nameParts(user.name), h('small', {}, source)),
  );
}

/** @param {Match[]} matches @param {number} count of the rows without a match */
function preview(matches, count) {
  const isForeign = matches.some(({ domain }) => domain && !isOwnHost(domain));
  const warning = t(
    'This file has addresses from another server. The same username may belong to someone else here, so check each person.',
  );
  const rest = t('{count, plural, one {# other row can’t be imported.} other {# other rows can’t be imported.}}', {
    count,
  });
  return [
    isForeign && h('p', {}, warning),
    h('div', { class: 'import-rows' }, matches.map(matchChoice)),
    count > 0 && h('p', { class: 'muted' }, rest),
  ];
}

/** @param {number} count of the imported rows @param {Skipped[]} skipped */
function showResult(count, skipped) {
  const title = t('{count, plural, one {# row was imported.} other {# rows were imported.}}', { count });
  const rest = t('{count, plural, one {# row was not imported:} other {# rows were not imported:}}', {
    count: skipped.length,
  });
  const rows = skipped
    .toSorted((a, b) => a.line - b.line)
    .map(({ line, address, reason }) =>
      h('li', {}, rich('Row {line}: {address}', { line: String(line), address }), h('small', {}, reason)),
    );
  return openDialog(
    title,
    h('h2', {}, title),
    rows.length > 0 && [h('p', {}, rest), h('ul', { class: 'devices import-rows', tabindex: '0' }, rows)],
    closingButtons(h('button', { class: 'primary', 'data-action': 'import-done' }, t('Done'))),
  ).closed;
}

/** Closing the first dialog cancels the import. @param {import('../../base/csv.js').Row[]} rows @param {import('../../base/csv.js').Kind} kind */
export async function reviewAndImport(rows, kind) {
  const reader = me();
  const { matches, skipped } = await matchRows(rows, kind);
  const progress = h('progress', { class: 'import-progress', hidden: true, 'aria-label': t('Importing…') });
  /** @param {Record<string, string>} values */
  async function run(values) {
    const chosen = matches.filter(({ key }) => values[`row${key}`]);
    const others = matches.filter(({ key }) => !values[`row${key}`]);
    Object.assign(progress, { hidden: false, max: chosen.length });
    const failed = await importRows(chosen, kind, done => {
      progress.value = done;
      return progress.isConnected;
    });
    skipped.push(...failed, ...others.map(match => ({ ...match, reason: t('You didn’t select this person.') })));
  }
  if (!matches.length) {
    await showResult(0, skipped);
    return;
  }
  const fields = [...preview(matches, skipped.length), progress];
  if ((await ask(QUESTIONS[kind], fields, t('verb|Import'), run, 'primary')) && me() === reader) {
    await showResult(rows.length - skipped.length, skipped);
    tell('redraw');
  }
}
