/** The section of Upcoming in which the reader creates and deletes secret addresses for calendar apps. */
import { community, knowsCalendars } from '../community.js';
import { actionButton, ask, h } from '../dom.js';
import { locale, t } from '../i18n/translate.js';
import { call, path } from '../net.js';
import { copyable, isCalendar, requestToken, showOnce, tokenRow } from '../preferences/script-tokens.js';
import { me, tell } from '../session.js';

const redraw = async () => tell('redraw');

async function create() {
  const owner = me();
  let token = '';
  const consequences = [
    t(
      'Your calendar’s provider, such as Google or Apple, will read each event’s title, group, time and place, and your own answer, also from private groups. So can anyone who has the address.',
    ),
    t('A new password, or signing out on all devices, ends the address. Your calendar then says so.'),
  ].map(text => h('p', {}, text));
  async function submit() {
    ({ token } = await requestToken({ label: t('Calendar'), access: 'CALENDAR' }));
  }
  await ask(t('Calendar address'), consequences, t('Create address'), submit, 'primary');
  if (token && me() === owner) {
    const address = `${location.origin}/hooks/${token}/calendar.ics?lang=${locale}`;
    // A webcal link would be shorter, but some apps then send the secret without TLS.
    await showOnce(
      t('Calendar address'),
      copyable('calendar', t('Calendar address'), address),
      h('p', {}, t('In your calendar app, subscribe to this address. Some apps take a day to show a change.')),
    );
    await redraw();
  }
}

export async function calendarSection() {
  if (!knowsCalendars()) {
    return undefined;
  }
  /** @type {{tokens?: import('../preferences/script-tokens.js').ScriptToken[]}} */
  const { tokens = [] } = await call('GET', path`/v1/users/${me()}/tokens`);
  const rows = tokens.filter(isCalendar).map(token => tokenRow(token, redraw));
  const offer = [
    !rows.length && h('p', {}, t('You have no active calendar address. With one, your calendar follows these events.')),
    h('p', {}, actionButton('create-calendar', t('Create address'), create)),
  ];
  return h(
    'section',
    { class: 'upcoming' },
    h('h2', {}, t('Calendar')),
    rows.length > 0 && h('ul', { class: 'devices script-tokens' }, rows),
    community.calendarsOff ? h('p', {}, t('Calendar addresses are turned off.')) : offer,
  );
}
