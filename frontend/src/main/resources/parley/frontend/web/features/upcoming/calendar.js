/** The parts of Upcoming with which the reader creates and deletes secret addresses for calendar apps. */
import { tell } from '../../base/events.js';
import { locale, t } from '../../i18n/translate.js';
import { community } from '../../store/community.js';
import { call, path } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { copyable, isCalendar, requestToken, showOnce, tokenRow } from '../settings/script-tokens.js';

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
  const names = choice({ type: 'checkbox', name: 'names' }, t('Also name the people for whom I answer'));
  async function submit() {
    const withNames = { label: t('Calendar with names'), access: 'CALENDAR_WITH_NAMES' };
    const plain = { label: t('Calendar'), access: 'CALENDAR' };
    ({ token } = await requestToken(names.firstChild.checked ? withNames : plain));
  }
  await ask(t('Add to my calendar'), [...consequences, names], t('Create address'), submit, 'primary');
  if (token && me() === owner) {
    const address = `${location.origin}/hooks/${token}/calendar.ics?lang=${locale}`;
    const href = address.replace(/^https?:/, 'webcal:');
    const steps = [
      t('iPhone or Mac: choose “Open in my calendar”, then “Subscribe”.'),
      t('Android: copy the address. At calendar.google.com, choose “Other calendars”, then “From URL”, and paste it.'),
      t('In your calendar app, subscribe to this address. Some apps take a day to show a change.'),
    ].map(step => h('li', {}, step));
    await showOnce(
      t('Calendar address'),
      h('div', { class: 'buttons start calendar-link' }, h('a', { class: 'button', href }, t('Open in my calendar'))),
      copyable('calendar', t('Calendar address'), address),
      h('ul', { class: 'calendar-steps' }, steps),
    );
    await redraw();
  }
}

/** Returns the button that creates an address, and the section that lists them. */
export async function calendarParts() {
  /** @type {{tokens?: import('../settings/script-tokens.js').ScriptToken[]}} */
  const { tokens = [] } = await call('GET', path`/v1/users/${me()}/tokens`);
  const rows = tokens.filter(isCalendar).map(token => tokenRow(token, redraw));
  const { calendarsOff } = community;
  const section = h(
    'section',
    { class: 'upcoming' },
    h('h2', {}, t('Calendar')),
    rows.length > 0 && h('ul', { class: 'devices script-tokens' }, rows),
    calendarsOff && h('p', {}, t('Calendar addresses are turned off.')),
  );
  return {
    button: !calendarsOff && actionButton('create-calendar', t('Add to my calendar'), create),
    section: Boolean(rows.length || calendarsOff) && section,
  };
}
