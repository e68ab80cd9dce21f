/** Measures texts, and shows times and numbers in a short form such as "5 min". */
import { locale, t } from '../i18n/translate.js';

/** Returns the length of a text as the cluster measures it, in UTF-8. */
export const bytes = text => new TextEncoder().encode(text).length;

/** Returns whether a text is invisible, because it has only blanks and characters without a shape. */
export const isBlank = text => /^[\s\p{Cc}\p{Default_Ignorable_Code_Point}]*$/u.test(text);

/** Returns the author's own text. The host appends a sentence to that of a sign-up sheet, for clients that know only polls. */
export function textOf(post) {
  const ending = post.poll?.sheet && `\n\n${post.poll.sheet.notice}`;
  return ending && post.text?.endsWith(ending) ? post.text.slice(0, -ending.length) : post.text;
}

const format = options => new Intl.DateTimeFormat(locale, options);
const dateAndClock = format({ dateStyle: 'long', timeStyle: 'short' });
const clock = format({ hour: 'numeric', minute: '2-digit' });
const day = format({ day: 'numeric', month: 'short' });
const dayAndYear = format({ day: 'numeric', month: 'short', year: 'numeric' });
const weekday = format({ weekday: 'long' });
const relative = new Intl.RelativeTimeFormat(locale, { numeric: 'auto' });
const inMinutes = new Intl.NumberFormat(locale, { style: 'unit', unit: 'minute' });
const inHours = new Intl.NumberFormat(locale, { style: 'unit', unit: 'hour' });

/** Returns how many midnights ago a date was. */
const daysAgo = date =>
  Math.round((new Date().setHours(0, 0, 0, 0) - new Date(date).setHours(0, 0, 0, 0)) / 86_400_000);

function dateOf(date) {
  return date.getFullYear() === new Date().getFullYear() ? day.format(date) : dayAndYear.format(date);
}

/** Returns a short time to show next to a name. Clocks differ a little, so a time in the future counts as now. */
export function ago(date) {
  const minutes = Math.floor((Date.now() - date) / 60_000);
  if (minutes < 1) {
    return relative.format(0, 'second');
  }
  if (minutes < 60) {
    return inMinutes.format(minutes);
  }
  return minutes < 12 * 60 || daysAgo(date) === 0 ? inHours.format(Math.floor(minutes / 60)) : dayOf(date);
}

/** Returns "today", "yesterday" or "12 Nov". */
export function dayOf(time) {
  const date = new Date(time);
  const days = Math.max(0, daysAgo(date));
  return days < 2 ? relative.format(-days, 'day') : dateOf(date);
}

const withClock = (day, date) => t('{day}, {time}', { day, time: clock.format(date) });

/** Returns a time for "you left off here": "18:02", "yesterday, 18:02", "Monday, 18:02" or "12 Nov, 18:02". */
export function moment(time) {
  const date = new Date(time);
  const days = daysAgo(date);
  return days <= 0 ? clock.format(date) : withClock(days > 1 && days < 7 ? weekday.format(date) : dayOf(date), date);
}

/** Returns a time in the future: "12 Nov, 18:02". */
export const until = time => withClock(dateOf(new Date(time)), new Date(time));

/** Returns "12 November 2026 at 18:02". */
export const exactly = time => dateAndClock.format(new Date(time));

/** Returns the value for a `datetime-local` field: "2026-11-12T18:02". @param {string | number} time */
export function inputTime(time) {
  const date = new Date(time);
  return new Date(date - date.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}

/**
 * @param {number} number
 * @param {Intl.NumberFormatOptions} [options]
 */
export const formatNumber = (number, options) => number.toLocaleString(locale, options);

/** Returns a percentage such as 42%; empty without a value. @param {number} [part] from 0 to 1 */
export const formatPercent = part => (part === undefined ? '' : formatNumber(part, { style: 'percent' }));

const short = new Intl.NumberFormat(locale, { notation: 'compact' });

/** Returns a short number: "950", "1.2K", and nothing for 0. */
export const shortly = number => (Number(number) ? short.format(number) : '');

/** Replaces `URL.canParse`, which Safari 16 lacks. @param {string} text */
export function isUrl(text) {
  try {
    return Boolean(new URL(text));
  } catch {
    return false;
  }
}
