/** Replaces the view when the reader signs in or out, or when their access to the community changes. */
import { hear, tell } from '../base/events.js';
import { observe } from '../base/follow.js';
import { t } from '../i18n/translate.js';
import { access, community } from '../store/community.js';
import { expireSession, me } from '../transport/session.js';
import { say } from '../widgets/dom.js';
import { whenSaved } from '../widgets/unsaved.js';
import { changeReader, go, madeFor } from './router.js';
import { DOCUMENT } from './routes.js';

/** Signs the reader out, because the token has expired or was revoked, or because the name has got a password. */
function expired() {
  const name = me();
  if (name) {
    const waited = community.standing === 'WAITING';
    expireSession();
    say(
      waited
        ? t('You were signed out. Your request may have been declined.')
        : t('You were signed out. Please sign in again.'),
    );
    tell('login', name);
  }
}

/** @param {CustomEvent<string>} event has the username to fill in */
function askToSignIn({ detail: name }) {
  // A document's view asks for the sign-in itself, so that its link survives an expired token.
  if (!DOCUMENT.test(location.pathname)) {
    go(`/login?name=${encodeURIComponent(name)}`);
  }
}

let reader = me();

/** A new token for the same reader, as from another tab, leaves unsaved input alone. */
function onSession() {
  const isSameReader = reader === me();
  reader = me();
  if (isSameReader) {
    whenSaved(document, changeReader);
  } else {
    changeReader();
  }
}

hear({
  unproven: expired,
  login: askToSignIn,
  session: onSession,
});
observe(access, () => madeFor && madeFor !== access() && changeReader());
