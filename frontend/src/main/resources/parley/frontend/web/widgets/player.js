/** Plays a video or a sound file in its post, with the browser's own controls. */
import { formatNumber } from '../base/text.js';
import { t } from '../i18n/translate.js';
import { fileAddress, hostCount } from '../transport/hosts.js';
import { h } from './dom.js';
import { image, mediaName, saveLink } from './pictures.js';

/**
 * @typedef {object} Picture as in parley.proto
 * @property {string} name
 * @property {number} width
 * @property {number} height
 * @property {string} [description]
 * @property {{soundOnly?: boolean, durationMs?: number}} clip
 */

/** A host that sends nothing for this long to a waiting player counts as gone. */
const STALL_MS = 8_000;
const HAVE_FUTURE_DATA = 3;

/** The player that was started last. @type {HTMLMediaElement | undefined} */
let current;

/** Returns a duration such as 1:05. @param {number} ms */
function clock(ms) {
  const seconds = Math.max(1, Math.round(ms / 1_000));
  return `${formatNumber(Math.floor(seconds / 60))}:${formatNumber(seconds % 60, { minimumIntegerDigits: 2 })}`;
}

/** After a failure, the event `error` or the controls follow up. @param {HTMLMediaElement} media */
const play = media => media.play().catch(error => console.info('Playback has not started.', error));

/**
 * Lets a player continue at the next host, at the same position, if its host fails or stalls. It gives up when all
 * hosts have failed at one position.
 *
 * @param {HTMLMediaElement} media
 * @param {string} file
 */
function failOver(media, file) {
  let failures = 0;
  let position = 0;
  let isWanted = false; // an error may pause the element
  let stall = 0;

  function tryNextHost() {
    const addresses = Array.from({ length: hostCount() }, (_, host) => fileAddress(file, host));
    media.src = addresses[(addresses.indexOf(media.src) + 1) % addresses.length];
    if (isWanted) {
      play(media);
    }
  }

  function giveUp() {
    const onclick = () => {
      failures = 0;
      isWanted = true;
      tryNextHost();
      media.focus();
    };
    const again = h('button', { class: 'link', onclick }, t('Try again'));
    media.pause();
    showProblem(media, t('This file can’t be played right now.'), ' ', again);
  }

  function fail() {
    clearTimeout(stall);
    if (media.readyState) {
      failures = Math.abs(media.currentTime - position) > 1 ? 0 : failures;
      position = media.currentTime;
    }
    // The first host gets a second attempt, because several hosts may share its address.
    ++failures > hostCount() ? giveUp() : tryNextHost();
  }

  function awaitData() {
    clearTimeout(stall);
    stall = setTimeout(() => !media.paused && media.readyState < HAVE_FUTURE_DATA && fail(), STALL_MS);
  }

  media.addEventListener('error', fail);
  media.addEventListener('waiting', awaitData);
  media.addEventListener('progress', awaitData);
  media.addEventListener('play', () => {
    isWanted = true;
    showProblem(media);
    awaitData();
  });
  media.addEventListener('pause', () => {
    isWanted &&= Boolean(media.error);
  });
  media.addEventListener('loadedmetadata', () => {
    if (position) {
      media.currentTime = position;
    }
  });
}

/** @param {HTMLMediaElement} media @param {(string | Node)[]} words */
const showProblem = (media, ...words) =>
  media
    .closest('.clip')
    ?.querySelector('.problem')
    ?.replaceChildren(...words);

/** @param {Picture} picture @param {string} file */
function mediaElement(picture, file) {
  /** @type {HTMLMediaElement} */
  const media = h(picture.clip.soundOnly ? 'audio' : 'video', {
    controls: true,
    playsinline: true,
    preload: 'none',
    src: fileAddress(file),
    'data-file': file,
    'aria-label': mediaName([picture]),
    onplay: () => {
      if (current !== media) {
        current?.pause();
        current = media;
      }
      media.toggleAttribute('data-playing', true); // lists keep such a post in the page, and at its place
    },
    onpause: () => media.removeAttribute('data-playing'),
  });
  // Chromium ignores a click on the poster until it has loaded a part of the file.
  const start = (/** @type {Event} */ event) => {
    if (media.paused && !media.readyState) {
      event.preventDefault(); // other browsers would pause it again
      play(media);
    }
  };
  if (!picture.clip.soundOnly) {
    media.addEventListener('click', start);
    media.addEventListener('play', () => media.removeEventListener('click', start), { once: true });
  }
  failOver(media, file);
  return media;
}

/**
 * Exchanges a new player with the current one, if a redraw has just replaced that one. Browsers pause a removed element
 * only if it does not return at once.
 *
 * @param {HTMLMediaElement} media
 */
function keepPlaying(media) {
  const isShown = media.isConnected && !media.closest('[hidden]');
  if (isShown && current && !current.isConnected && current.dataset.file === media.dataset.file) {
    const screen = media.parentElement;
    current.replaceWith(media); // its view may return with the Back button
    screen?.append(current);
  }
}

/**
 * Fills the box that `widgets/pictures.js` has reserved for a clip.
 *
 * @param {HTMLElement} screen
 * @param {HTMLElement} footer
 * @param {Picture} picture
 */
export function drawPlayer(screen, footer, picture) {
  const { name, description, clip } = picture;
  const file = `/media/${name}.${clip.soundOnly ? 'm4a' : 'mp4'}`;
  const media = mediaElement(picture, file);
  // Unlike a poster, an image tells whether it has loaded, and so finds a host that answers.
  const preview = image(picture, { small: true, alt: '', lost: () => preview.remove() });
  if (clip.soundOnly) {
    preview.addEventListener('click', () => {
      const audio = screen.querySelector('audio') ?? media; // see `keepPlaying`
      audio.paused ? play(audio) : audio.pause();
    });
    screen.append(preview);
  } else {
    preview.addEventListener('load', () => media.setAttribute('poster', preview.src));
  }
  screen.append(media);
  footer.append(
    h('span', { dir: 'ltr' }, clock(clip.durationMs ?? 0)),
    description
      ? h('details', {}, h('summary', {}, t('Description')), h('p', { class: 'text', dir: 'auto' }, description))
      : '',
    saveLink(() => file),
  );
  footer.after(h('p', { class: 'problem', role: 'alert' }));
  Promise.resolve(media).then(keepPlaying);
}
