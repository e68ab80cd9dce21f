/** Reads series, and says who is away. The page keeps no copy, because each dialog needs their present state. */
import { call, pages, path } from '../transport/call.js';
import { me } from '../transport/session.js';
import { hasId } from './sheet.js';

/** @typedef {import('./sheet.js').Person} Person */
/** @typedef {{firstDay: string, lastDay: string}} Days */
/** @typedef {{number?: number, index?: string, text?: string, event: Record<string, any>, options: import('./ballot.js').Option[], skipped?: boolean, deadlineTime?: string}} SeriesDate */
/** @typedef {Record<string, any> & Days & {id: string, dates?: SeriesDate[], absences?: (Days & {person?: Person})[]}} Series a Series of parley.proto */

/** @param {string} id */
export const seriesAddress = id => path`/v1/users/${me()}/series/${id}`;

/** @param {string} id @returns {Promise<Series>} */
export const getSeries = id => call('GET', seriesAddress(id));

/** Returns the series of one group, or of all the reader's groups. @param {string} [group] */
export async function listSeries(group) {
  /** @type {Series[]} */
  const all = [];
  for await (const { series = [] } of pages(path`/v1/users/${me()}/series`, { group })) {
    all.push(...series);
  }
  return all;
}

/** @param {string} id of a series @param {Person} person @param {Days} days @param {boolean} away */
export function setAbsence(id, person, { firstDay, lastDay }, away) {
  const named = hasId(person) ? { id: person.id } : person.name ? { name: person.name } : undefined;
  const body = { person: named, firstDay, lastDay, away };
  return call('POST', `${seriesAddress(id)}/absences`, { body, limited: true });
}
