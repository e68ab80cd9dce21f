/** Tells staff and administrators that their address or password has changed. */

import { recall, remember } from '../../base/storage.js';
import { locale, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { me } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';

/** @param {string} time */
const format = time => new Date(time).toLocaleString(locale, { dateStyle: 'medium', timeStyle: 'short' });

/**
 * Shows the notice above a view. Each browser dismisses it for itself, so an intruder cannot hide it from the owner.
 *
 * @param {Element} main
 */
export function drawAccountNotice(main) {
  const { addressTime, passwordTime } = community.accountChanges ?? {};
  const key = `accountChanges.${me()}`;
  const seen = recall(key) ?? {};
  const changes = [
    addressTime &&
      addressTime !== seen.addressTime &&
      t('Your email address was changed ({time}).', { time: format(addressTime) }),
    passwordTime &&
      passwordTime !== seen.passwordTime &&
      t('Your password was changed ({time}).', { time: format(passwordTime) }),
  ].filter(Boolean);
  const dismiss = () => {
    remember(key, { addressTime, passwordTime });
    notice.remove();
    main.querySelector('h1')?.focus();
  };
  const notice = h(
    'div',
    { class: 'welcome', role: 'alert', 'data-account-notice': true },
    changes.map(change => h('p', {}, h('strong', {}, change))),
    h('p', {}, t('If this wasn’t you, tell an administrator at once.')),
    h('div', { class: 'buttons' }, h('button', { onclick: dismiss }, t('Got it'))),
  );
  const shown = main.querySelector('[data-account-notice]');
  if (shown?.textContent !== notice.textContent) {
    shown?.remove();
    main.prepend(changes.length ? notice : '');
  }
}
