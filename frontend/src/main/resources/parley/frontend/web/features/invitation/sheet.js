/** Makes links, and shows them as cards with QR codes, to print and cut, and as text. */
import { until } from '../../base/text.js';
import { list, rich, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { closingButtons, openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field } from '../../widgets/form.js';
import { qrCode } from '../../widgets/qr-code.js';
import { guard } from '../../widgets/unsaved.js';

/**
 * @typedef {object} Card
 * @property {string} address
 * @property {number} number within its invitation, from 1
 * @property {string} [label]
 * @property {string[]} [groups] the titles of the groups that it admits to
 * @property {{forUser?: string, people?: number, endTime?: string}} invitation
 */

const CODES_PER_CALL = 10;

/** Returns a label for each line that has one. Columns from a spreadsheet become words. @param {string} text */
export const readLabels = text =>
  text
    .split(/[\r\n]/)
    .map(line => line.replace(/[\s\p{Cc}]+/gu, ' ').trim())
    .filter(Boolean);

/**
 * Makes links, and returns their cards. Addresses begin as the reader's own does, because a host behind a
 * proxy may not know it. But an address of this machine would work for nobody else. And if the reader has come
 * by plain HTTP, the host's HTTPS address is the public one.
 *
 * @param {{labels?: string[], [field: string]: unknown}} body an AddInvitationsRequest
 * @param {{limited?: boolean}} [options] as for {@link call}
 * @returns {Promise<Card[]>}
 */
export async function makeLinks(body, options) {
  /** @type {{invitation: Card['invitation'], codes: string[], addresses?: string[]}} */
  const { invitation, codes, addresses } = await call('POST', '/v1/invitations', { body, ...options });
  const isLocal = /^(localhost|127\.[\d.]+|\[::1])$/.test(location.hostname);
  const bypassesHttps = location.protocol === 'http:' && addresses?.[0]?.startsWith('https:');
  return codes.map((code, i) => ({
    invitation,
    number: i + 1,
    label: body.labels?.[i] ?? invitation.forUser,
    address: ((isLocal || bypassesHttps) && addresses?.[i]) || `${location.origin}/invite/${code}`,
  }));
}

/** @param {Card} card */
function cardElement({ address, number, label, groups = [], invitation: { forUser, people, endTime } }) {
  return h(
    'div',
    { class: 'link-card' },
    h('div', { class: 'qr', 'aria-hidden': 'true' }),
    h(
      'div',
      {},
      label && h('strong', {}, h('bdi', {}, label)),
      h(
        'p',
        {},
        forUser
          ? t('Scan the code or open the link to choose a new password.')
          : rich('Scan the code or open the link to join {community}.', { community: community.name || 'Parley' }),
      ),
      groups.length > 0 &&
        h(
          'p',
          { 'data-card-groups': true },
          rich('{count, plural, one {Group: {groups}} other {Groups: {groups}}}', {
            count: groups.length,
            groups: list(groups.map(title => h('bdi', {}, title))),
          }),
        ),
      Boolean(people) &&
        h('small', {}, t('{count, plural, one {Valid for # person.} other {Valid for # people.}}', { count: people })),
      endTime && h('small', {}, t('Valid until {time}.', { time: until(endTime) })),
      !forUser && h('small', {}, t('Link {number}', { number })),
    ),
    h('code', { dir: 'ltr' }, address),
  );
}

/** @param {HTMLElement} sheet @param {Card[]} cards */
async function drawCodes(sheet, cards) {
  const places = sheet.querySelectorAll('.qr');
  for (let first = 0; first < cards.length && sheet.isConnected; first += CODES_PER_CALL) {
    const texts = cards.slice(first, first + CODES_PER_CALL).map(card => card.address);
    const { codes } = await call('POST', '/v1/qr-codes', { body: { texts }, inBackground: true });
    for (const [i, { rows }] of codes.entries()) {
      places[first + i].replaceChildren(qrCode(rows));
    }
  }
}

/**
 * Shows new links. The cluster cannot show them again, and the browser does not store them. So the page asks
 * before they are lost.
 *
 * @param {Card[]} cards
 * @param {string} explanation
 */
export async function handOver(cards, explanation) {
  const count = cards.length;
  const title = t('{count, plural, one {Your link} other {Your # links}}', { count });
  const text = cards.map(({ label, address }) => (label && count > 1 ? `${label}\t${address}` : address)).join('\n');
  const sheet = h(
    'div',
    { class: 'link-sheet', role: 'group', 'aria-label': t('Print preview'), tabindex: '0' },
    cards.map(cardElement),
  );
  const warning = t(
    '{count, plural, one {Print, copy or download it now: Parley can’t show it again.} other {Print, copy or download them now: Parley can’t show them again.}}',
    { count },
  );
  const question = t('{count, plural, one {Discard this link?} other {Discard these # links?}}', { count });
  const status = h('p', { class: 'status', role: 'status', 'data-question': question, 'data-loss': warning });
  let isKept = false;
  guard(status, () => !isKept);
  const kept = (/** @type {string} */ words) => {
    isKept = true;
    status.textContent = words;
  };
  const oncopy = () => kept(t('Copied.'));
  const attributes = { class: 'links', readonly: true, dir: 'ltr', translate: 'no', 'aria-label': title, oncopy };
  const lines = h('textarea', attributes, text);
  const copy = (/** @type {{currentTarget: HTMLElement}} */ { currentTarget }) => {
    lines.select();
    document.execCommand('copy'); // pages without encryption have no navigator.clipboard
    currentTarget.focus();
  };
  const draw = () =>
    drawCodes(sheet, cards).then(
      () => true,
      error => {
        status.textContent = t('Couldn’t make the QR codes: {reason}', { reason: error.message });
        return false;
      },
    );
  const printSheet = async () => {
    status.textContent = t('Making the QR codes…');
    drawn = drawn.then(isDrawn => isDrawn || draw());
    if ((await drawn) && dialog.open) {
      kept(t('Check the printout before you close this.'));
      window.print();
    }
  };
  const file = { href: URL.createObjectURL(new Blob([text, '\n'], { type: 'text/plain' })), download: 'links.txt' };
  const primary = { class: 'primary', autofocus: true };
  const { dialog, closed } = openDialog(
    title,
    h('h2', {}, title),
    h('p', {}, explanation, ' ', h('strong', {}, warning)),
    sheet,
    lines,
    status,
    closingButtons(
      h(
        'button',
        { type: 'button', 'data-action': 'print', onclick: printSheet, ...(count > 1 && primary) },
        t('Print'),
      ),
      h('button', { type: 'button', 'data-action': 'copy', onclick: copy, ...(count === 1 && primary) }, t('Copy')),
      h(
        'a',
        { class: 'button', 'data-action': 'download-links', ...file, onclick: () => kept(t('Saved as links.txt.')) },
        t('Download'),
      ),
      h('button', { 'data-action': 'close' }, t('Close')),
    ),
  );
  let drawn = draw();

  // A modal dialog does not break across pages, so the printer gets a copy outside it.
  const printout = h('div', { class: 'printout' });
  const fillPrintout = () => printout.replaceChildren(sheet.cloneNode(true));
  document.body.append(printout);
  window.addEventListener('beforeprint', fillPrintout);
  await closed;
  window.removeEventListener('beforeprint', fillPrintout);
  printout.remove();
  URL.revokeObjectURL(file.href);
}

/** Creates the field for how long links work. */
export function daysField() {
  const options = [1, 7, 30, 0].map(value =>
    h(
      'option',
      { value, selected: value === 7 },
      value ? t('{count, plural, one {# day} other {# days}}', { count: value }) : t('Never'),
    ),
  );
  return field(t('End after'), h('select', { name: 'days' }, options));
}
