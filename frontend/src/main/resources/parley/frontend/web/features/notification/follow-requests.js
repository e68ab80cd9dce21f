/** Shows follow requests among the notifications, with the buttons that decide them. */
import { t } from '../../i18n/translate.js';
import { h, icon, timeOf } from '../../widgets/dom.js';
import { avatar, nameLink } from '../../widgets/person.js';
import { decisionButtons } from '../people/followers.js';

/** @typedef {import('./lines.js').Line & {requesters?: Map<string, HTMLElement>}} Line */

/** Requests can come in dozens. The view of follow requests has the others. */
const SHOWN_MAX = 3;

/**
 * Creates the line of one or more requests. Its `draw` shows further ones.
 *
 * @param {Line} line
 * @param {Node | false} mark tells screen readers that the line is new
 */
export function requestsElement(line, mark) {
  // The line keeps the buttons, so that a decision still shows when the feed renders the line again.
  line.requesters ??= new Map();
  const { users, requesters, time } = line;
  const body = h('div');

  /** @param {string} name */
  function row(name) {
    const decision = requesters.get(name) ?? h('div', { class: 'decision' }, decisionButtons({ name }));
    requesters.set(name, decision);
    return h('div', { class: 'requester', 'data-user': name }, avatar(name), nameLink(name), decision);
  }

  line.draw = () => {
    const names = [...users];
    const all = t('{count, plural, one {# follow request} other {# follow requests}}', { count: names.length });
    const title = h('a', { href: '/follow-requests' }, mark, names.length > 1 ? all : t('Follow request'));
    body.replaceChildren(h('header', {}, title, time && timeOf(time)), ...names.slice(0, SHOWN_MAX).map(row));
  };
  line.draw();
  return h(
    'article',
    { class: 'notice-row official', 'data-kind': line.kind, 'data-opens': '/follow-requests', tabindex: '-1' },
    h('span', { class: 'kind' }, icon('lock')),
    body,
  );
}
