/** Uploads a video or a sound file, and follows its conversion. */
import { t } from '../i18n/translate.js';
import { community } from '../store/community.js';
import { call, path, Refused } from '../transport/call.js';
import { me, token } from '../transport/session.js';
import { h } from '../widgets/dom.js';
import { NEEDED_ELSEWHERE, uploadWhenPossible } from './picture-upload.js';

/** @typedef {{id: string, clip: {state: string, ahead?: number}}} Upload a Picture of parley.proto */
/** @typedef {{signal: AbortSignal, report: (status: string, part?: number) => void}} Observer */

const POLL_MS = 1_000;
const METADATA_MS = 3_000;
/** Browsers and hosts measure a file slightly differently, and the host decides. */
const TOLERANCE_S = 1;

/** Reads the beginning of a file. The result has no duration if this browser cannot play it. @param {File} file */
async function metadataOf(file) {
  const src = URL.createObjectURL(file);
  const video = h('video', { preload: 'metadata', src });
  await new Promise(resolve => {
    video.onloadedmetadata = video.onerror = resolve;
    setTimeout(resolve, METADATA_MS);
  });
  const { duration, videoWidth } = video;
  URL.revokeObjectURL(src);
  return { duration, videoWidth };
}

/** Throws what a host would answer after the upload, as far as the browser can tell. @param {File} file */
async function check(file) {
  if (!token()) {
    throw new Refused(403, { error: t('Only accounts with a password can add videos or sound files.') });
  }
  if (!community.clipLimits) {
    throw new Refused(400, { reason: 'CLIPS_DISABLED' });
  }
  const { sizeBytes, videoSeconds, soundSeconds } = community.clipLimits;
  if (file.size > Number(sizeBytes)) {
    throw new Refused(400, { reason: 'FILE_TOO_LARGE', metadata: { limit: Math.floor(sizeBytes / 2 ** 20) } });
  }
  const { duration, videoWidth } = await metadataOf(file);
  // A video whose codec the browser lacks has no width, either.
  const limit = videoWidth ? videoSeconds : file.type.startsWith('audio/') ? soundSeconds : Infinity;
  if (Number.isFinite(duration) && duration > limit + TOLERANCE_S) {
    throw new Refused(400, { reason: 'CLIP_TOO_LONG', metadata: { limit } });
  }
}

/**
 * Uploads a file. The result still needs {@link converted}.
 *
 * @param {File} file
 * @param {Observer} observer
 * @returns {Promise<Upload>}
 */
export async function uploadClip(file, { signal, report }) {
  report(t('Uploading…'));
  await check(file);
  const body = file.slice(0, file.size, 'application/octet-stream'); // the device may not know the type
  const progress = (/** @type {number} */ part) => report(t('Uploading…'), part);
  return uploadWhenPossible(path`/v1/users/${me()}/clips`, body, { progress, signal });
}

/** @param {Upload} pending */
const statusOf = ({ clip: { state, ahead } }) =>
  state === 'WAITING' && ahead ? t('Waiting ({count} ahead)…', { count: ahead }) : t('Preparing…');

/**
 * Polls any host until a clip is ready, and returns it. Throws if its conversion has failed. The signal also cancels the
 * conversion.
 *
 * @param {Upload} pending
 * @param {Observer} observer
 * @returns {Promise<Upload>}
 */
export async function converted(pending, { signal, report }) {
  const user = me();
  const isWanted = () => !signal.aborted && me() === user;
  const cancel = () =>
    signal.reason !== NEEDED_ELSEWHERE &&
    me() === user && // after a sign-out, a pending post still needs its clip
    call('DELETE', path`/v1/users/${user}/clips/${pending.id}`).catch((/** @type {Error} */ error) =>
      console.info('The conversion continues, and hosts will remove its unused result.', error),
    );
  signal.aborted ? cancel() : signal.addEventListener('abort', cancel);
  let latest = pending;
  try {
    while (latest.clip.state !== 'READY') {
      report(statusOf(latest));
      await new Promise(resolve => setTimeout(resolve, POLL_MS));
      // A full disk or quota has the same status as a busy host, but ends the conversion.
      const options = { patience: Infinity, limited: true, isWanted };
      latest = await call('GET', path`/v1/users/${user}/pictures/${pending.id}`, options).catch(
        (/** @type {Refused} */ error) =>
          ['HOST_BUSY', 'RATE_LIMITED'].includes(error.reason) ? latest : Promise.reject(error),
      );
    }
    return latest;
  } finally {
    signal.removeEventListener('abort', cancel);
  }
}
