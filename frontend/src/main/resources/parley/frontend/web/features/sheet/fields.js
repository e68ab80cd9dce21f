/** The fields that a sign-up sheet adds to the form of a poll. */
import { t } from '../../i18n/translate.js';
import { h } from '../../widgets/dom.js';
import { choice } from '../../widgets/form.js';
import { markProblems } from '../poll/input.js';
import { endField, eventFields } from './event.js';
import { repeatFields } from './repeat.js';

/**
 * @typedef {object} NewSheet
 * @property {string} names
 * @property {number[]} places
 * @property {string} [endTime]
 * @property {import('./event.js').SheetEvent} [event]
 * @property {boolean} [severalPeople]
 * @property {boolean} [noReminder]
 * @property {import('./repeat.js').Repeat} [repeat] makes it a series. No host knows this field
 */

const PLACES_MAX = 10_000;
const DAY_SECONDS = 86_400;

/** @param {HTMLElement} list */
export const placesIn = list => [...list.querySelectorAll('input')].filter(input => input.name === 'places');

/** @param {HTMLElement} list the rows of the options */
export const placesProblem = list =>
  markProblems(
    placesIn(list),
    input => !input.validity.valid && t('Enter 1 to {limit} places, or nothing for no limit.', { limit: PLACES_MAX }),
  );

/**
 * Gives each new row its field, and numbers all. A row without given places inherits those of the row above it.
 *
 * @param {HTMLElement} list
 * @param {number[]} [places]
 */
export function drawPlaces(list, places = []) {
  const look = { type: 'number', name: 'places', min: 1, max: PLACES_MAX, placeholder: t('seats|Places') };
  [...list.children].forEach((row, i) => {
    if (!row.querySelector('[name=places]')) {
      const value = (places[i] ?? placesIn(list)[i - 1]?.value) || '';
      row.children[0].after(h('input', { ...look, inputmode: 'numeric', value }));
    }
    row.children[1].ariaLabel = t('Places for option {number}', { number: i + 1 });
  });
}

/** @param {boolean} checked */
export const reminderSwitch = checked =>
  choice(
    { type: 'checkbox', name: 'reminds', checked },
    t('Remind those who haven’t answered, a day before the deadline'),
  );

/** The fields of one draft. They include a number of places in the row of each option. */
export class SheetFields {
  #list;
  #event;
  #end;
  #repeat;
  #severalPeople;
  #reminder;

  /** @param {HTMLElement} list the rows of the options @param {NewSheet} draft */
  constructor(list, { names, places, event, endTime, severalPeople, noReminder, repeat }) {
    this.#list = list;
    this.#event = eventFields(event);
    const suggested = event?.startTime ?? new Date(Date.now() + 7 * DAY_SECONDS * 1_000).toISOString();
    this.#end = endField(this.#event.start, endTime ?? suggested, !endTime);
    this.#repeat = repeatFields(this.#event.start, repeat);
    this.#severalPeople = choice(
      { type: 'checkbox', name: 'severalPeople', checked: severalPeople },
      t('Members can answer for several people, such as their children'),
    );
    this.#reminder = reminderSwitch(!noReminder);
    /** The fields above the options. */
    this.first = h('section', { class: 'sheet-fields' }, this.#event.element, this.#repeat.element);
    /** @param {string} value @param {string} label */
    const audience = (value, label) => choice({ type: 'radio', name: 'names', value, checked: value === names }, label);
    this.element = h(
      'section',
      { class: 'sheet-fields' },
      this.#severalPeople,
      this.#reminder,
      h(
        'fieldset',
        {},
        h('legend', {}, t('Who sees the names?')),
        audience('READERS', t('Signed-in readers')),
        audience('ORGANIZERS', t('The group’s managers and I')),
        audience('AUTHOR', t('Only me')),
      ),
      this.#end.element,
    );
    drawPlaces(list, places);
  }

  /** @returns {NewSheet} */
  get draft() {
    return {
      names: this.element.querySelector('[name=names]:checked').value,
      places: placesIn(this.#list).map(input => Number(input.value)),
      event: this.#event.read(),
      endTime: this.#end.isChosen() ? this.#end.read() : undefined,
      severalPeople: this.#severalPeople.firstChild.checked || undefined,
      noReminder: !this.#reminder.firstChild.checked || undefined,
      repeat: this.#repeat.read(),
    };
  }

  /** The duration only limits the end. It is rounded up, because the device's clock may be fast. */
  get end() {
    return { endTime: this.#end.read(), durationSeconds: this.#end.daysLeft() * DAY_SECONDS };
  }

  /** Returns what the author must still change, or an empty string. @param {boolean} mayRepeat */
  problem(mayRepeat) {
    const repeatProblem = this.#repeat.problem();
    return (
      [placesProblem(this.#list), this.#event.problem(), mayRepeat && repeatProblem, this.#end.problem()].find(
        Boolean,
      ) || ''
    );
  }

  drawPlaces() {
    drawPlaces(this.#list);
  }
}
