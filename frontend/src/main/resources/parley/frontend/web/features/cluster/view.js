/** Shows operators the state of the cluster: the primary, how far each host has got, and recent events. */
import { locale, t } from '../../i18n/translate.js';
import { whileSeen } from '../../store/scheduler.js';
import { cluster } from '../../transport/call.js';
import { h, timeOf } from '../../widgets/dom.js';
import { backupSummary, overdueNotice } from './backups.js';

const REFRESH_MS = 2_000;
const KEPT = 90;
const WIDTH = 300;
const HEIGHT = 48;

const GB = 1e9;

const ROLES = { primary: t('host role|Primary'), standby: t('host role|Standby'), newcomer: t('host role|Joining') };

const figure = (number, options) =>
  Number(number ?? 0).toLocaleString(locale, { maximumFractionDigits: 1, ...options });

/** Hosts describe events and problems in English, as in their logs. */
const FROM_HOST = { lang: 'en', dir: 'auto' };

function graph(rates) {
  const highest = Math.max(1, ...rates);
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const line = document.createElementNS('http://www.w3.org/2000/svg', 'polyline');
  const point = (rate, i) => [WIDTH - ((rates.length - 1 - i) * WIDTH) / (KEPT - 1), HEIGHT * (1 - rate / highest)];
  svg.setAttribute('viewBox', `0 -2 ${WIDTH} ${HEIGHT + 4}`);
  svg.setAttribute('preserveAspectRatio', 'none');
  svg.setAttribute('class', 'graph');
  svg.setAttribute('aria-hidden', 'true');
  line.setAttribute('points', rates.map(point).join(' '));
  svg.append(line);
  return svg;
}

/**
 * Hosts round down, and the few users of a small community would seem to take no memory.
 * @param {number} [percent]
 */
const memoryShare = percent => `${percent ? '' : '<'}${figure(percent || 1, { style: 'unit', unit: 'percent' })}`;

function hostRow(host, answering) {
  return h(
    'tr',
    { 'data-host': host.id, 'data-role': host.role ?? '' },
    h(
      'th',
      { scope: 'row' },
      t('Host {number}', { number: Number(host.id) }),
      ' ',
      Number(host.id) === answering && h('span', { class: 'tag' }, t('this host')),
      h('small', { translate: 'no' }, host.address),
    ),
    h('td', {}, host.role ? (ROLES[host.role] ?? host.role) : t('Not responding')),
    h(
      'td',
      {},
      host.role
        ? Number(host.lag ?? 0)
          ? t('{count, plural, one {# entry behind} other {# entries behind}}', { count: host.lag })
          : t('Up to date')
        : '–',
      host.problem && h('small', { class: 'problem', ...FROM_HOST }, ` ${host.problem}`),
    ),
    h('td', {}, host.role ? memoryShare(host.memoryPercent) : '–'),
    h('td', {}, host.diskFreeBytes ? figure(host.diskFreeBytes / GB, { style: 'unit', unit: 'gigabyte' }) : '–'),
  );
}

export function clusterView() {
  const rates = [];
  const now = h('div', { 'data-cluster': true }, t('Loading…'));
  const draw = async () => {
    const { hosts = [], users, posts, postsPerSecond = 0, events = [], answeringHost, lastChange } = await cluster();
    rates.push(postsPerSecond);
    rates.splice(0, rates.length - KEPT);
    const silent = hosts.filter(host => !host.role).length;
    now.replaceChildren(
      h(
        'p',
        { class: 'lead' },
        hosts.some(host => host.role === 'primary')
          ? silent
            ? t(
                '{count, plural, one {# host isn’t responding. You can still read and post.} other {# hosts aren’t responding. You can still read and post.}}',
                { count: silent },
              )
            : hosts.some(host => host.problem)
              ? t('You can read and post, but one host needs attention.')
              : t('All hosts are working.')
          : t('New posts are delayed: the cluster is choosing a new primary.'),
      ),
      overdueNotice(hosts),
      backupSummary(hosts),
      lastChange
        ? h('p', { class: 'muted', ...FROM_HOST }, lastChange.text, lastChange.time && [' · ', timeOf(lastChange.time)])
        : '',
      h(
        'dl',
        { class: 'figures' },
        h('div', {}, h('dt', {}, t('Posts per second')), h('dd', {}, figure(postsPerSecond)), graph(rates)),
        h('div', {}, h('dt', {}, t('Posts')), h('dd', {}, figure(posts))),
        h('div', {}, h('dt', {}, t('Users')), h('dd', {}, figure(users))),
      ),
      h(
        'table',
        {},
        h('caption', { class: 'unseen' }, t('Hosts')),
        h(
          'thead',
          {},
          h(
            'tr',
            {},
            [t('Host'), t('Role'), t('Status'), t('Memory'), t('Free disk')].map(name =>
              h('th', { scope: 'col' }, name),
            ),
          ),
        ),
        h(
          'tbody',
          {},
          hosts.map(host => hostRow(host, answeringHost)),
        ),
      ),
      h('h2', {}, t('Recent events')),
      events.length
        ? h(
            'ol',
            { class: 'events' },
            events.map(event => h('li', {}, event.time && timeOf(event.time), h('span', FROM_HOST, event.text))),
          )
        : h('p', { class: 'muted' }, t('No recent events.')),
    );
  };
  const refresh = () => draw().catch(error => now.replaceChildren(h('p', { class: 'problem' }, error.message)));
  refresh();
  whileSeen(now, REFRESH_MS, refresh);
  return {
    title: t('Cluster'),
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, t('Cluster')),
      now,
      h('p', {}, h('a', { href: '/api', target: '_self' }, t('API for developers'))),
    ),
  };
}
