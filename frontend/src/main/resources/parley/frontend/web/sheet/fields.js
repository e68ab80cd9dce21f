/** The fields that a sign-up sheet adds to the form of a poll. */
import { choice, h } from '../dom.js';
import { t } from '../i18n/translate.js';
import { eventFields } from './event.js';

/** @typedef {{names: string, places: number[], event?: import('./event.js').SheetEvent}} NewSheet */

const PLACES_MAX = 10_000;

/**
 * Lets the duration reach the start of the event, until the author chooses one. A posted sheet cannot be extended.
 *
 * @param {HTMLInputElement} start
 * @param {HTMLSelectElement} duration
 */
function lastUntil(start, duration) {
  let suggested = duration.value;
  const leastSeconds = Number(suggested);
  start.addEventListener('input', () => {
    if (duration.value === suggested) {
      const seconds = Math.max(leastSeconds, (Date.parse(start.value) - Date.now()) / 1_000);
      suggested = [...duration.options].find(option => Number(option.value) >= seconds)?.value ?? suggested;
      duration.value = suggested;
    }
  });
}

/** The fields of one draft. They include a number of places in the row of each option. */
export class SheetFields {
  #list;
  #event;

  /** @param {HTMLElement} list the rows of the options @param {HTMLSelectElement} duration @param {NewSheet} draft */
  constructor(list, duration, { names, places, event }) {
    this.#list = list;
    this.#event = eventFields(event);
    lastUntil(this.#event.element.querySelector('[name=startTime]'), duration);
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
        audience('AUTHOR', t('Only me')),
      ),
      h(
        'details',
        { open: Boolean(event?.startTime || event?.endTime || event?.location) },
        h('summary', {}, t('Time and place')),
        this.#event.element,
      ),
    );
    this.drawPlaces(places);
  }

  /** @returns {NewSheet} */
  get draft() {
    return {
      names: this.element.querySelector('[name=names]:checked').value,
      places: this.#places().map(input => Number(input.value)),
      event: this.#event.read(),
    };
  }

  /** What the author must still change, or an empty string. */
  get problem() {
    return this.#places().every(input => input.validity.valid)
      ? this.#event.problem()
      : t('Enter 1 to {limit} places, or nothing for no limit.', { limit: PLACES_MAX });
  }

  /** Gives each new row its field, and numbers all. @param {number[]} [places] */
  drawPlaces(places = []) {
    const look = { type: 'number', name: 'places', min: 1, max: PLACES_MAX, placeholder: t('seats|Places') };
    [...this.#list.children].forEach((row, i) => {
      if (!row.querySelector('[name=places]')) {
        row.children[0].after(h('input', { ...look, inputmode: 'numeric', value: places[i] || '' }));
      }
      row.children[1].ariaLabel = t('Places for option {number}', { number: i + 1 });
    });
  }

  #places() {
    return [...this.#list.querySelectorAll('input')].filter(input => input.name === 'places');
  }
}
