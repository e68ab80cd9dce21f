/** The fields that a sign-up sheet adds to the form of a poll. */
import { choice, h } from '../dom.js';
import { t } from '../i18n/translate.js';
import { markProblems } from '../poll/input.js';
import { endField, eventFields } from './event.js';

/** @typedef {{names: string, places: number[], endTime?: string, event?: import('./event.js').SheetEvent}} NewSheet */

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

/** The fields of one draft. They include a number of places in the row of each option. */
export class SheetFields {
  #list;
  #event;
  #end;

  /** @param {HTMLElement} list the rows of the options @param {NewSheet} draft */
  constructor(list, { names, places, event, endTime }) {
    this.#list = list;
    this.#event = eventFields(event);
    const suggested = event?.startTime ?? new Date(Date.now() + 7 * DAY_SECONDS * 1_000).toISOString();
    this.#end = endField(this.#event.start, endTime ?? suggested, !endTime);
    /** @param {string} value @param {string} label */
    const audience = (value, label) => choice({ type: 'radio', name: 'names', value, checked: value === names }, label);
    this.element = h(
      'section',
      { class: 'sheet-fields' },
      h(
        'fieldset',
        {},
        h('legend', {}, t('Who sees the names?')),
        audience('READERS', t('Signed-in readers')),
        audience('ORGANIZERS', t('The group’s managers and I')),
        audience('AUTHOR', t('Only me')),
      ),
      h(
        'details',
        { open: Boolean(event?.startTime || event?.endTime || event?.location) },
        h('summary', {}, t('Time and place')),
        this.#event.element,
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
    };
  }

  /** The duration only limits the end. It is rounded up, because the device's clock may be fast. */
  get end() {
    return { endTime: this.#end.read(), durationSeconds: this.#end.daysLeft() * DAY_SECONDS };
  }

  /** What the author must still change, or an empty string. */
  get problem() {
    return [placesProblem(this.#list), this.#event.problem(), this.#end.problem()].find(Boolean) ?? '';
  }

  drawPlaces() {
    drawPlaces(this.#list);
  }
}
