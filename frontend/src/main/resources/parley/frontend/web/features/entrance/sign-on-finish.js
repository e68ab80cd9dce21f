/** Runs in the document that ends single sign-on. Stores the token from that document, and opens the web UI. */

import { recall } from '../../base/storage.js';
import { t } from '../../i18n/translate.js';
import { setNewcomer, setSession } from '../../transport/session.js';
import { h } from '../../widgets/dom.js';
import { takeDestination } from './destination.js';

/** @param {string} name */
const meta = name => document.querySelector(`meta[name=${name}]`)?.getAttribute('content');

const token = meta('parley-token');
setSession(meta('parley-user'), token);
if (recall('session')?.token === token) {
  setNewcomer(location.pathname === '/oidc/finish'); // only a first sign-on passes the form that asks for a username
  location.replace(takeDestination());
} else {
  const problem = t('Your browser didn’t save the sign-in. Allow this site to store data, and sign in again.');
  (document.querySelector('main') ?? document.body).append(h('p', { class: 'problem', role: 'alert' }, problem));
}
