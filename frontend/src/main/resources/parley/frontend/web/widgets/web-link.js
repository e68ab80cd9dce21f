/** Shows a web address as a link that cannot hide its host. */
import { isUrl } from '../base/text.js';
import { h } from './dom.js';

const PARTS = /^(https?:\/\/(?:[^/\\?#]*@)?|)([^/\\?#]*)(.*)$/is;
const SHOWN_LENGTH = 30;
const SHOWN_PATH_MIN = 6;

/**
 * Splits an address for display. The shown part always has the whole host, spelled as the browser will look it up.
 *
 * @param {string} written with or without a scheme
 * @param {URL} url
 * @returns {[string, string, string]} the scheme with any username, the shown part, and the rest of a long path
 */
function partsOf(written, url) {
  const [, scheme, host, path] = written.match(PARTS) ?? [];
  const trueHost = host.toLowerCase() === url.host ? host : url.host;
  const letters = [...path];
  const room = Math.max(SHOWN_LENGTH - trueHost.length, SHOWN_PATH_MIN);
  const end = letters.length > room + 1 ? room : letters.length;
  return [scheme, trueHost + letters.slice(0, end).join(''), letters.slice(end).join('')];
}

/**
 * Creates a shortened link, or returns null if the address is invalid. The hidden parts stay in its text, so a copy has
 * the whole address.
 *
 * @param {string} written begins with a scheme or with "www."
 */
export function webLink(written) {
  const href = /^www\./i.test(written) ? `https://${written}` : written;
  if (!isUrl(href)) {
    return null;
  }
  const [before, shown, after] = partsOf(written, new URL(href));
  const hidden = (/** @type {string} */ text) => (text ? h('span', { class: 'elided' }, text) : null);
  const attributes = { target: '_blank', rel: 'noopener nofollow noreferrer', dir: 'ltr', translate: 'no' };
  return h(
    'a',
    { href, title: href, class: after ? 'shortened' : null, ...attributes },
    hidden(before),
    shown,
    hidden(after),
  );
}
