/** Asks when a post should appear. Scheduling bypasses the outbox, because the time could pass while the post waits. */
import { ask, field, h, say, wrong } from '../dom.js';
import { explain } from '../i18n/errors.js';
import { t } from '../i18n/translate.js';
import { call } from '../net.js';
import { requestOf } from '../outbox.js';
import { me, tell } from '../session.js';
import { until } from '../text.js';

const HOUR_MS = 3_600_000;

/** Formats a time for a `datetime-local` field. @param {Date} time */
const localValue = time => new Date(time.getTime() - time.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);

/**
 * Asks for a time, and saves it. Resolves with whether it did.
 *
 * @param {(publishTime: string) => Promise<{publishTime: string}>} save
 * @param {string} [present] the time to suggest
 */
export function askTime(save, present) {
  const value = localValue(new Date(present ?? Date.now() + HOUR_MS));
  const input = h('input', { type: 'datetime-local', name: 'publishTime', value });
  async function submit() {
    const time = new Date(input.value);
    if (Number.isNaN(time.getTime()) || time.getUTCFullYear() > 9999) {
      throw wrong(input.name, explain('INVALID_PUBLISH_TIME', {}));
    }
    const saved = await save(time.toISOString());
    say(t('Scheduled: {time}', { time: until(saved.publishTime) }));
    if (location.pathname === '/scheduled') {
      tell('redraw');
    }
  }
  return ask(t('Schedule post'), [field(t('Date and time'), input)], t('Save'), submit, 'primary');
}

/** Schedules a post at a time that the reader chooses. @param {any} post as for the outbox's `send` */
export function schedule(post) {
  const requestId = crypto.getRandomValues(new Uint32Array(4)).join('-');
  const body = {
    post: { ...requestOf(post), author: me(), requestId },
    group: post.group,
    followersOnly: Boolean(post.followersOf),
  };
  return askTime(publishTime => call('POST', '/v1/scheduled', { body: { ...body, publishTime }, limited: true }));
}
