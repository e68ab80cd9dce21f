/** Schedules posts, and edits them. Both bypass the outbox, because the time could pass while the post waits. */
import { inputTime, until } from '../../base/text.js';
import { requestOf } from '../../drafts/outbox.js';
import { explain } from '../../i18n/errors.js';
import { t } from '../../i18n/translate.js';
import { call } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { field, wrong } from '../../widgets/form.js';
import { nameCompletion } from '../completion/names.js';

const HOUR_MS = 3_600_000;
const SHEET_SECONDS_MIN = 300;
const SHEET_SECONDS_MAX = 366 * 86_400;

/** Creates the field for the time. @param {string | number} [time] without it, the field is empty */
function timeInput(time, name = 'publishTime') {
  return h('input', { type: 'datetime-local', name, value: time && inputTime(time) });
}

/** @param {HTMLInputElement} input */
function chosenTime(input) {
  const time = new Date(input.value);
  if (Number.isNaN(time.getTime()) || time.getUTCFullYear() > 9999) {
    throw wrong(input.name, explain('INVALID_PUBLISH_TIME', {}));
  }
  return time.toISOString();
}

/** Throws if a sign-up sheet would be too short or too long. @param {string} publishTime @param {string} endTime */
function checkSheetEnd(publishTime, endTime) {
  const seconds = Math.round((Date.parse(endTime) - Date.parse(publishTime)) / 1_000);
  if (seconds < SHEET_SECONDS_MIN) {
    throw wrong(
      'publishTime',
      t('The sign-up ends too soon for that ({time}). Choose an earlier time, or a later end.', {
        time: until(endTime),
      }),
    );
  } else if (!(seconds <= SHEET_SECONDS_MAX)) {
    throw wrong('openUntil', t('The deadline must be in the future, within a year.'));
  }
}

/** @param {{publishTime: string}} saved */
const showTime = saved => say(t('Scheduled: {time}', { time: until(saved.publishTime) }));

/**
 * Schedules a post at a time that the reader chooses. Resolves with whether it did.
 *
 * @param {any} post as for the outbox's `send`
 * @param {string} requestId that of its draft
 */
export function schedule(post, requestId) {
  const body = {
    post: { ...requestOf(post), author: me(), requestId },
    group: post.group,
    followersOnly: Boolean(post.followersOf),
  };
  const time = timeInput(Date.now() + HOUR_MS);
  async function save() {
    const publishTime = chosenTime(time);
    if (post.poll?.sheet?.endTime) {
      checkSheetEnd(publishTime, post.poll.sheet.endTime);
    }
    showTime(await call('POST', '/v1/scheduled', { body: { ...body, publishTime }, limited: true }));
  }
  return ask(t('Schedule post'), [field(t('Date and time'), time)], t('verb|Schedule'), save, 'primary');
}

/**
 * Lets the author change the text, the content warning and the time of a scheduled post, and the end of its sheet.
 *
 * @param {string} address of the scheduled post
 * @param {{text?: string, warning?: string, poll?: import('../../store/ballot.js').Poll & {sheet?: object}}} post
 * @param {string | undefined} present its time, unless the post has failed and needs a new one
 * @param {boolean} isDraft whether that time only marks a draft, which stays one until the author enters a time
 */
export function edit(address, post, present, isDraft) {
  const text = h('textarea', { name: 'text', rows: '4', dir: 'auto' }, post.text);
  const warning = h('input', { name: 'warning', dir: 'auto', autocomplete: 'off', value: post.warning });
  const time = timeInput(isDraft ? undefined : (present ?? Date.now() + HOUR_MS));
  const isUnchanged = (/** @type {HTMLInputElement} */ input) => input.value === input.defaultValue;
  const oldEnd = post.poll?.sheet && !isDraft ? post.poll.endTime : undefined;
  const end = timeInput(oldEnd, 'openUntil');
  /** @param {string} publishTime @param {boolean} keepPublishTime @param {string} [sheetEndTime] */
  function replace(publishTime, keepPublishTime, sheetEndTime) {
    const body = { publishTime, text: text.value, warning: warning.value.trim(), sheetEndTime };
    const keeps = { keepPublishTime, keepText: isUnchanged(text), keepWarning: isUnchanged(warning) };
    return call('PUT', address, { body: { ...body, ...keeps } });
  }
  async function save() {
    const kept = isUnchanged(time) && present; // the field has no seconds
    const publishTime = kept || chosenTime(time);
    const newEnd = isUnchanged(end) ? undefined : chosenTime(end);
    if (oldEnd) {
      checkSheetEnd(publishTime, newEnd ?? oldEnd);
    }
    const saved = await ([text, warning, end].every(isUnchanged)
      ? kept || call('PATCH', address, { body: { publishTime } })
      : replace(publishTime, Boolean(kept), newEnd));
    return kept ? say(t('Post saved')) : showTime(saved);
  }
  const fields = [
    field(t('Text'), text),
    nameCompletion(text),
    field(t('Content warning'), warning),
    field(t('Date and time'), time),
    oldEnd && field(t('Deadline for answers'), end),
  ];
  return ask(t('Edit scheduled post'), fields, present ? t('Save') : t('verb|Schedule'), save, 'primary');
}
