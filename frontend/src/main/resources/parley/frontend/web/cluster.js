/** Shows operators the state of the cluster: the primary, how far each host has got, and recent events. */
import { h } from './dom.js';
import { cluster } from './net.js';
import { count, timeOf } from './text.js';

const REFRESH_MS = 2_000;
const KEPT = 90;
const WIDTH = 300;
const HEIGHT = 48;

const GB = 1e9;

const ROLES = { primary: 'Primary', standby: 'Standby', newcomer: 'Joining' };

function graph(rates) {
  const highest = Math.max(1, ...rates);
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const line = document.createElementNS('http://www.w3.org/2000/svg', 'polyline');
  svg.setAttribute('viewBox', `0 -2 ${WIDTH} ${HEIGHT + 4}`);
  svg.setAttribute('preserveAspectRatio', 'none');
  svg.setAttribute('class', 'graph');
  svg.setAttribute('aria-hidden', 'true');
  line.setAttribute(
    'points',
    rates
      .map(
        (rate, i) => `${WIDTH - ((rates.length - 1 - i) * WIDTH) / (KEPT - 1)},${HEIGHT - (rate / highest) * HEIGHT}`,
      )
      .join(' '),
  );
  svg.append(line);
  return svg;
}

function hostRow(host, answering) {
  return h(
    'tr',
    { 'data-host': host.id, 'data-role': host.role ?? '' },
    h(
      'th',
      { scope: 'row' },
      `Host ${host.id} `,
      Number(host.id) === answering && h('span', { class: 'tag' }, 'this host'),
      h('small', { translate: 'no' }, host.address),
    ),
    h('td', {}, host.role ? (ROLES[host.role] ?? host.role) : 'Not responding'),
    h(
      'td',
      {},
      host.role ? (Number(host.lag ?? 0) ? `${count(host.lag, 'entry', 'entries')} behind` : 'Up to date') : '–',
      host.problem && h('small', { class: 'problem' }, ` ${host.problem}`),
    ),
    h('td', {}, host.role ? `${host.memoryPercent ?? 0} %` : '–'),
    h('td', {}, host.diskFreeBytes ? `${(host.diskFreeBytes / GB).toFixed(1)} GB` : '–'),
  );
}

export function clusterView() {
  const rates = [];
  const now = h('div', { 'data-cluster': true }, 'Loading…');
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
            ? `${count(silent, 'host isn’t', 'hosts aren’t')} responding. You can still read and post.`
            : hosts.some(host => host.problem)
              ? 'You can read and post, but one host needs attention.'
              : 'All hosts are working.'
          : 'New posts are delayed: the cluster is choosing a new primary.',
      ),
      lastChange && h('p', { class: 'muted' }, lastChange.text, lastChange.time && [' · ', timeOf(lastChange.time)]),
      h(
        'dl',
        { class: 'figures' },
        h(
          'div',
          {},
          h('dt', {}, 'Posts per second'),
          h('dd', {}, postsPerSecond.toLocaleString('en', { maximumFractionDigits: 1 })),
          graph(rates),
        ),
        h('div', {}, h('dt', {}, 'Posts'), h('dd', {}, Number(posts ?? 0).toLocaleString('en'))),
        h('div', {}, h('dt', {}, 'Users'), h('dd', {}, Number(users ?? 0).toLocaleString('en'))),
      ),
      h(
        'table',
        {},
        h('caption', { class: 'unseen' }, 'Hosts'),
        h(
          'thead',
          {},
          h(
            'tr',
            {},
            ['Host', 'Role', 'Status', 'Memory', 'Free disk'].map(name => h('th', { scope: 'col' }, name)),
          ),
        ),
        h(
          'tbody',
          {},
          hosts.map(host => hostRow(host, answeringHost)),
        ),
      ),
      h('h2', {}, 'Recent events'),
      events.length
        ? h(
            'ol',
            { class: 'events' },
            events.map(event => h('li', {}, event.time && timeOf(event.time), h('span', {}, event.text))),
          )
        : h('p', { class: 'muted' }, 'No recent events.'),
    );
  };
  let drawing = false;
  const refresh = async () => {
    if (!drawing && !document.hidden && (now.isConnected || !rates.length)) {
      drawing = true;
      await draw().catch(error => now.replaceChildren(h('p', { class: 'problem' }, error.message)));
      drawing = false;
    }
  };
  refresh();
  const timer = setInterval(refresh, REFRESH_MS);
  return {
    title: 'Cluster',
    element: h(
      'div',
      {},
      h('h1', { tabindex: '-1' }, 'Cluster'),
      now,
      h('p', {}, h('a', { href: '/api', target: '_self' }, 'API for developers')),
    ),
    end: () => clearInterval(timer),
  };
}
