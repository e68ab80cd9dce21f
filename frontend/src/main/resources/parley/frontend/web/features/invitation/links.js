/** Lists the single links of an invitation, and withdraws them. */
import { list, rich, t } from '../../i18n/translate.js';
import { introduce } from '../../store/people.js';
import { call, path } from '../../transport/call.js';
import { actionButton, problemText } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { userLink } from '../../widgets/person.js';

/**
 * @typedef {{index: string, people?: number}} Invitation
 * @typedef {{number: number, label?: string, state: 'VALID' | 'USED' | 'WITHDRAWN' | 'EXPIRED', used?: number, usedBy?: string[], mailState?: 'QUEUED' | 'SENT' | 'FAILED', emailAddress?: string}} Link
 */

/** @param {number} used @param {number} [total] absent if there is no limit */
export const usesText = (used, total) =>
  total
    ? t('{used} of {total} used', { used, total })
    : t('{count, plural, one {used # time} other {used # times}}', { count: used });

/** @param {Invitation} invitation @param {Link} link */
function stateWords({ people }, { state, used = 0 }) {
  if (state !== 'VALID') {
    return { USED: t('link|used'), WITHDRAWN: t('link|withdrawn'), EXPIRED: t('link|expired') }[state];
  }
  return used ? usesText(used, people) : t('link|not used yet');
}

/** Names the users of a link, and its state. @param {Invitation} invitation @param {Link} link */
function useWords(invitation, link) {
  const { usedBy = [], used } = link;
  const users = rich('Used by {users}', { users: list(usedBy.map(userLink)) });
  if (!usedBy.length) {
    return stateWords(invitation, link);
  }
  return used === invitation.people && used === usedBy.length ? users : [stateWords(invitation, link), ' · ', ...users];
}

/** @param {Link} link */
const mailWords = ({ mailState, emailAddress }) =>
  mailState &&
  h(
    'small',
    { 'data-mail': mailState, class: mailState === 'FAILED' && 'problem' },
    { QUEUED: t('Email queued'), SENT: t('Email sent'), FAILED: t('Email failed') }[mailState],
    emailAddress && [' · ', h('bdi', { dir: 'ltr' }, emailAddress)],
  );

/** @param {Invitation} invitation @param {Link} link @returns {HTMLElement} */
function linkRow(invitation, link) {
  const { number, state } = link;
  const label = link.label || t('Link {number}', { number });
  async function send() {
    link = await call('DELETE', path`/v1/invitations/${invitation.index}/links/${number}`);
  }
  async function withdraw() {
    const effect = t('This can’t be undone. The other links keep working.');
    if (await ask(rich('Withdraw the link “{label}”?', { label }), [effect], t('Withdraw'), send)) {
      const redrawn = linkRow(invitation, link);
      row.replaceWith(redrawn);
      redrawn.focus();
    }
  }
  const row = h(
    'li',
    { 'data-link': number, 'data-state': state, tabindex: '-1' },
    h(
      'div',
      {},
      h('bdi', {}, label),
      h('small', {}, useWords(invitation, link)),
      state === 'VALID' &&
        actionButton('withdraw-link', t('Withdraw'), withdraw, {
          class: 'link',
          'aria-label': t('Withdraw the link “{label}”', { label }),
        }),
    ),
    mailWords(link),
  );
  return row;
}

/**
 * Creates a list that loads each time that it is opened.
 *
 * @param {Invitation} invitation
 * @param {(used: number) => void} counted gets how many people have joined by then
 */
export function singleLinks(invitation, counted) {
  const rows = h('ol');
  const problem = h('p', { class: 'problem', role: 'alert' });
  async function load() {
    /** @type {{links: Link[]}} */
    const { links } = await call('GET', path`/v1/invitations/${invitation.index}/links`);
    await introduce(links.flatMap(link => link.usedBy ?? []));
    rows.replaceChildren(...links.map(link => linkRow(invitation, link)));
    problem.replaceChildren();
    counted(links.reduce((sum, link) => sum + (link.used ?? 0), 0));
  }
  const ontoggle = () => details.open && load().catch(error => problem.replaceChildren(problemText(error)));
  const summary = h('summary', { 'data-action': 'single-links' }, t('Show each link'));
  const details = h('details', { class: 'single-links', ontoggle }, summary, problem, rows);
  return details;
}
