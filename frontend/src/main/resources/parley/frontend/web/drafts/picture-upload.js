/** Reads pictures that people choose, makes them smaller, and uploads them. */
import { isFault } from '../base/async.js';
import { t } from '../i18n/translate.js';
import { path } from '../transport/call.js';
import { delay } from '../transport/hosts.js';
import { keeper, me, token } from '../transport/session.js';
import { upload } from '../transport/upload.js';
import { h } from '../widgets/dom.js';

/** The reason for an abort that does not cancel a clip's conversion. */
export const NEEDED_ELSEWHERE = 'needed elsewhere';

const KEPT_PIXELS = 2_048 * 2_048; // hosts keep no more; they count the area, so that a long chat stays readable
const KEPT_LONG = 16_384;
const RETRY_MS = 1_000;
const PREVIEW_LONG = 320;
export const FILE_BYTES_MAX = 8 << 20;
const KEPT_MS = 20 * 60 * 60_000; // a post may use a file within a day after its upload
const FORMATS = document.documentElement.dataset.pictureTypes.split(','); // the browser converts all others

/** Returns whether an upload is too old for a new post. @param {{time?: number}} upload */
export const isExpired = ({ time }) => time < Date.now() - KEPT_MS;

const dataAddress = file =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result);
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(file);
  });

/** Returns the factor that makes a picture as large as hosts keep it. */
const keptScale = (width, height) =>
  Math.min(Math.sqrt(KEPT_PIXELS / (width * height)), KEPT_LONG / Math.max(width, height));

/** Returns the factor that limits the longer side of a picture. */
const within = long => (width, height) => long / Math.max(width, height);

/**
 * Draws an image, and makes it smaller by a factor that depends on its size.
 *
 * @param area the part to draw; by default all
 * @param source another picture of the same size to draw
 */
function draw(image, factor, area, source = image) {
  const { x = 0, y = 0, width: w = image.naturalWidth, height: h = image.naturalHeight } = area ?? {};
  const scale = Math.min(1, factor(w, h));
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.floor(w * scale));
  canvas.height = Math.max(1, Math.floor(h * scale));
  const context = canvas.getContext('2d');
  context.imageSmoothingQuality = 'high';
  context.drawImage(source, x, y, w, h, 0, 0, canvas.width, canvas.height);
  return canvas;
}

/** Returns whether a file has several pictures. A canvas keeps only one of them. */
async function moves(file) {
  const bytes = new TextDecoder('latin1').decode(await file.arrayBuffer());
  return (
    (bytes.startsWith('GIF') && bytes.match(/!\xf9\x04[^]{4}\0/g)?.length > 1) ||
    (bytes.startsWith('PNG', 1) && bytes.slice(0, bytes.indexOf('IDAT')).includes('acTL')) ||
    (bytes.startsWith('WEBPVP8X', 8) && bytes.includes('ANMF'))
  );
}

/**
 * Returns the middle picture of an animation, because the first one is often black. Fails where browsers only give the
 * first: without encryption, and in older ones.
 *
 * @aboveBaseline the caller then uses the first picture
 */
async function middleOf(file) {
  const decoder = new ImageDecoder({ type: file.type, data: await file.arrayBuffer() });
  await Promise.all([decoder.completed, decoder.tracks.ready]);
  const { image } = await decoder.decode({ frameIndex: decoder.tracks.selectedTrack.frameCount >> 1 });
  return image;
}

const pixels = canvas => {
  const { data } = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
  return new Uint32Array(data.buffer);
};

/** Returns whether a canvas keeps its colours. Some browsers change them, so that pages cannot recognize a user. */
function givesTrueColours() {
  const canvas = document.createElement('canvas');
  const context = canvas.getContext('2d');
  context.fillStyle = '#fff';
  context.fillRect(0, 0, canvas.width, canvas.height);
  return pixels(canvas).every(pixel => pixel === 0xffffffff);
}

/** Returns whether a file is a video or a sound file. Not every system knows their types. */
export const isClip = file =>
  /^(video|audio)\//.test(file.type) ||
  /\.(mp[34]|m4[av]|mov|webm|mkv|avi|wmv|mpe?g|3gp|og[ag]|opus|wav|aac|amr|flac)$/i.test(file.name);

/**
 * Reads a file of any format that this browser can show.
 *
 * @param {File} file
 * @param {{choose: Function, long: number}} [crop] `choose` gets the image, and promises the area to keep, or nothing to
 *     cancel. `long` limits the longer side. Browsers that change a canvas's colours keep the whole picture
 * @return the `file` to upload, and a canvas for a `preview`. If hosts refuse the file, `convert` draws one for them.
 *     `isStill` says that the file moves, and the upload does not. Null if the crop was cancelled
 */
export async function readPicture(file, crop = undefined) {
  if (isClip(file)) {
    throw new Error(t('Choose a picture, not a video or a sound file.'));
  }
  const image = h('img', { src: await dataAddress(file) });
  try {
    await image.decode();
  } catch {
    if (/^image\/hei[cf]/.test(file.type) || /\.hei[cf]$/i.test(file.name)) {
      throw new Error(
        t('This browser can’t read HEIC photos. Export the photo as a JPEG in your photo app, and add that file.'),
      );
    }
    throw new Error(
      file.name
        ? t('This browser can’t read {file} as a picture.', { file: file.name })
        : t('This browser can’t read this file as a picture.'),
    );
  }
  const canDraw = givesTrueColours();
  const area = crop && canDraw ? await crop.choose(image) : {};
  if (!area) {
    return null;
  }
  const preview = draw(image, within(PREVIEW_LONG), area);
  const read = { file, preview, isStill: false };
  const convert = async () => {
    read.isStill = await moves(file);
    const source = read.isStill ? await middleOf(file).catch(() => undefined) : undefined;
    const canvas = draw(image, crop ? within(crop.long) : keptScale, area, source);
    const isTransparent = file.type !== 'image/jpeg' && pixels(canvas).some(pixel => pixel >>> 24 < 255);
    read.file = await new Promise(resolve => canvas.toBlob(resolve, isTransparent ? 'image/png' : 'image/jpeg', 0.9));
    read.convert = null;
  };
  const isSmall = keptScale(image.naturalWidth, image.naturalHeight) >= 1 && file.size <= FILE_BYTES_MAX;
  if (canDraw) {
    read.convert = convert;
    if (crop || !isSmall || !FORMATS.includes(file.type)) {
      await convert();
    }
  }
  return read;
}

/**
 * Uploads a draft's file as `upload` does, but waits for a connection, and for its author after an expired session. If a
 * host stops responding while the device is online, the file may be the cause, so only the author repeats that upload.
 *
 * @type {typeof upload}
 */
export async function uploadWhenPossible(address, file, options) {
  const author = me();
  while (keeper() === author) {
    options.signal.throwIfAborted();
    try {
      if (me() === author) {
        return await upload(address, file, options);
      }
    } catch (error) {
      const mustWait = error.isGone ? !navigator.onLine : !error.status || error.status === 401 || me() !== author;
      if (!mustWait || isFault(error) || options.signal.aborted) {
        throw error;
      }
    }
    await delay(RETRY_MS);
  }
  throw new Error(t('An upload was interrupted or has expired. Add the file again.'));
}

/** Uploads what `readPicture` returned, and returns the picture. The message of an error is for people. */
export async function uploadPicture(read, { progress = () => {}, signal = new AbortController().signal, transfer = upload } = {}) {
  if (!token()) {
    throw new Error(t('Only accounts with a password can add pictures.'));
  }
  const address = path`/v1/users/${me()}/pictures`;
  const send = () => transfer(address, read.file, { progress, signal });
  try {
    return await send();
  } catch (error) {
    if (error.status !== 400 || !read.convert) {
      throw error;
    }
    await read.convert(); // browsers read more kinds of files than hosts
    return send();
  }
}
