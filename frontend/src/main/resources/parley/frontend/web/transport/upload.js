/** Uploads a file. */
import { tell } from '../base/events.js';
import { t } from '../i18n/translate.js';
import { call, path, Refused, withSession } from './call.js';
import { leaveHost, uploads } from './hosts.js';
import { hasEnded, me, token } from './session.js';

const UPLOAD_SILENCE_MS = 60_000;

/**
 * Uploads to a host that has just answered, and never repeats it. If a file could end one host, repeating would end them all.
 * Throws {@link Refused}, or an error that `isGone` if the host has not answered.
 *
 * @param {string} address
 * @param {Blob} file
 * @param {{progress: (part: number) => void, signal: AbortSignal}} options `part` goes from 0 to 1
 */
export async function upload(address, file, { progress, signal }) {
  const user = me();
  const isWanted = () => me() === user && !signal.aborted;
  let base = '';
  await call('GET', path`/v1/users/${user}`, { isWanted, onAnswer: host => (base = host) });
  signal.throwIfAborted();
  const used = token();
  const request = new XMLHttpRequest(); // fetch reports no progress of uploads
  const abort = () => request.abort();
  signal.addEventListener('abort', abort);
  let silence = 0;
  const wait = () => {
    clearTimeout(silence);
    silence = setTimeout(abort, UPLOAD_SILENCE_MS);
  };
  uploads.running++;
  await new Promise(resolve => {
    request.open('POST', base + address);
    request.responseType = 'json';
    for (const [name, value] of Object.entries(withSession({ 'Content-Type': file.type }))) {
      request.setRequestHeader(name, value);
    }
    request.upload.onprogress = ({ loaded, total }) => {
      wait();
      progress(loaded / total);
    };
    request.onloadend = resolve;
    wait();
    request.send(file);
  }).finally(() => uploads.running--);
  clearTimeout(silence);
  signal.removeEventListener('abort', abort);
  if (request.status === 200) {
    return request.response;
  } else if (request.status) {
    if (request.status === 401 && (await hasEnded(used))) {
      tell('unproven');
    }
    // Hosts refuse a large file with a reason. A bare 413 comes from a proxy.
    if (request.status === 413 && !request.response?.reason) {
      throw new Refused(413, {
        error: t(
          'This file is too large for the server’s proxy. Choose a smaller one, or ask the operator to raise the limit.',
        ),
      });
    }
    throw new Refused(request.status, request.response ?? undefined);
  }
  signal.throwIfAborted();
  leaveHost(base);
  throw Object.assign(new Error(t('The server stopped responding during the upload.')), { isGone: true });
}
