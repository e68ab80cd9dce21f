/** The view that mails a link for a new password. */
import { t } from '../../i18n/translate.js';
import { community, communityKnown } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { h } from '../../widgets/dom.js';
import { field, form, wrong } from '../../widgets/form.js';
import { entrance, usernameInput } from './parts.js';

function requestForm() {
  const input = usernameInput({ name: 'account', inputmode: 'email' });
  /** @param {Record<string, string>} values */
  async function send({ account }) {
    if (!account.trim()) {
      throw wrong('account', t('This can’t be empty.'));
    }
    await call('POST', '/v1/password-resets', { body: { account }, limited: true });
    const answer = h(
      'div',
      { 'data-reset-requested': true, tabindex: '-1' },
      h('p', { class: 'notice' }, t('If this account has a confirmed address, an email is on its way.')),
      h('p', {}, t('No email after a few minutes? Check your spam folder, or ask an administrator for a link.')),
    );
    element.replaceWith(answer);
    answer.focus();
  }
  const element = form([field(t('Username or email address'), input)], t('Send link'), send);
  return element;
}

export async function resetView() {
  await communityKnown();
  return entrance(
    t('Forgot your password?'),
    community.sendsEmail
      ? requestForm()
      : h('p', { class: 'notice' }, t('This server sends no email. Ask an administrator.')),
    h('p', { class: 'muted' }, h('a', { href: '/login' }, t('Sign in'))),
  );
}
