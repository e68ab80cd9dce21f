/** Tells administrators the state of the daily backups, and members how long these keep deleted content. */

import { locale, t } from '../../i18n/translate.js';
import { cluster } from '../../transport/call.js';
import { h } from '../../widgets/dom.js';
import { restoreNotice } from './restore.js';

/** @typedef {Record<string, any>} Backups a host's backups, as GetCluster describes them */
/** @typedef {{backups?: Backups}} Host */

/** @param {Host[]} hosts */
const backupsOf = hosts => hosts.flatMap(host => host.backups ?? []);

/** @param {number} seconds */
function ago(seconds) {
  const format = new Intl.RelativeTimeFormat(locale);
  const hours = Math.floor(seconds / 3600);
  if (hours >= 48) {
    return format.format(-Math.floor(hours / 24), 'day');
  }
  return hours ? format.format(-hours, 'hour') : format.format(-Math.ceil(seconds / 60), 'minute');
}

/** @param {Host[]} hosts */
export function overdueNotice(hosts) {
  const all = backupsOf(hosts);
  if (all.some(backups => backups.overdue)) {
    return h('p', { class: 'caution' }, t('A daily backup is overdue. Tell the person who runs the server.'));
  }
  return all.some(backups => backups.copyOverdue)
    ? h('p', { class: 'caution' }, t('Copying the backups is overdue. Tell the person who runs the server.'))
    : '';
}

/** @param {Host[]} hosts */
export function retentionNotice(hosts) {
  const all = backupsOf(hosts);
  const count = Math.max(0, ...all.map(backups => backups.days));
  const sentences = [
    t(
      '{count, plural, one {What you delete stays in this server’s daily backups for about # day.} other {What you delete stays in this server’s daily backups for about # days.}}',
      { count },
    ),
    all.some(one => one.incrementSeconds) &&
      t('Even a post that you delete after a few minutes can be in the backups.'),
    all.some(one => one.hasDestination) && t('If the server is restored or replaced, it can stay about twice as long.'),
  ];
  return count ? h('p', { class: 'muted' }, sentences.filter(Boolean).join(' ')) : '';
}

/** Describes the host whose copy is the most recent. @param {Backups[]} all */
function copySummary(all) {
  const ages = all.flatMap(backups => backups.uncopiedSeconds ?? []).map(Number);
  const age = Math.min(...ages);
  return (
    ages.length > 0 && [
      ' ',
      age
        ? t('Oldest change that isn’t copied off the server yet: {ago}.', { ago: ago(age) })
        : t('All changes are copied off the server.'),
    ]
  );
}

/** Describes the newest backup of any host, and the risk of a single host. @param {Host[]} hosts */
export function backupSummary(hosts) {
  const all = backupsOf(hosts);
  const isSingle = hosts.length === 1;
  if (!all.length) {
    return isSingle ? h('p', {}, t('With one host, there is only one copy of the data. Back it up daily.')) : '';
  }
  const ages = all.filter(backups => backups.exists).map(backups => Number(backups.ageSeconds ?? 0));
  return h(
    'p',
    {},
    ages.length ? t('Last backup: {ago}.', { ago: ago(Math.min(...ages)) }) : t('No backup is complete yet.'),
    copySummary(all),
    isSingle &&
      !all[0].hasCommand &&
      !all[0].hasDestination && [' ', t('Parley doesn’t copy the backups to another machine.')],
  );
}

/** Returns an element that shows the administrators' notices once the hosts have answered. */
export function loadNotices() {
  const element = h('div', {});
  cluster().then(
    ({ hosts = [], restore }) => element.append(overdueNotice(hosts), restoreNotice(restore)),
    () => element.remove(), // The page has its own notice for a lost connection.
  );
  return element;
}
