/** Shows pictures: small ones in posts, and a large one in a dialog. */
import { t } from '../i18n/translate.js';
import { fileAddress, hostCount } from '../transport/hosts.js';
import { onDemand } from '../transport/modules.js';
import { openDialog } from './dialog.js';
import { h, icon } from './dom.js';
import { Zoom } from './zoom.js';

const importPlayer = onDemand(() => import('./player.js'));

const SWIPE_PX = 40;
const TALLEST = 1 / 2; // the narrowest shape in a post, width by height

/**
 * Creates an image. It tries all hosts until one has the file. With `small`, it has at most 640 pixels on a side. Calls
 * `lost` if no host has it.
 */
export function image({ name, width, height }, { small, lost = () => {}, ...attributes }) {
  const file = `/media/${name}${small ? '/small' : ''}`;
  let asked = 0;
  const element = h('img', {
    src: fileAddress(file),
    width,
    height,
    onerror: () => (++asked < hostCount() ? (element.src = fileAddress(file, asked)) : lost(element)),
    ...attributes,
  });
  return element;
}

/**
 * Names the pictures or the clip of a post that has no text.
 *
 * @param {Record<string, any>[]} pictures at least one
 */
export const mediaName = ([{ clip }, second]) =>
  clip ? (clip.soundOnly ? t('Sound file') : t('Video')) : second ? t('Pictures') : t('Picture');

/** Creates a link that saves a file from the host in use. Its target keeps the page open if that host is gone. */
export function saveLink(file) {
  const address = () => `${fileAddress(file())}?download`;
  const label = t('Download');
  const attributes = { href: address(), download: true, target: '_blank', 'aria-label': label, title: label };
  const link = h('a', { ...attributes, onclick: () => (link.href = address()) }, icon('download'));
  return link;
}

let player; // loaded with the first clip

function clipBox(picture) {
  const parts = [h('div', { class: 'screen' }), h('footer')];
  const box = h('div', { class: picture.clip.soundOnly ? 'clip sound' : 'clip' }, parts);
  box.style.setProperty('--ratio', picture.width / picture.height);
  const draw = module => (player = module).drawPlayer(...parts, picture);
  player ? draw(player) : importPlayer().then(draw, error => parts[1].append(error.message));
  return box;
}

/** Creates a grid with the pictures of a post. It has its final size before they are loaded, so that nothing moves. */
export function pictureGrid({ pictures = [] }) {
  if (!pictures.length) {
    return null;
  }
  if (pictures[0].clip) {
    return clipBox(pictures[0]);
  }
  const grid = h('div', { class: 'pictures', 'data-count': pictures.length });
  grid.append(
    ...pictures.map((picture, i) => {
      const button = h(
        'button',
        { 'data-action': 'picture', 'aria-haspopup': 'dialog', onclick: () => openPictures(pictures, i) },
        image(picture, {
          small: true,
          alt: picture.description || t('Picture without a description'),
          // The description replaces a picture that is gone.
          lost: () => button.replaceChildren(picture.description || t('This picture is no longer available.')),
        }),
        picture.animated && h('span', { class: 'moving', translate: 'no' }, 'GIF'),
      );
      button.style.setProperty('--width', picture.width);
      button.style.setProperty('--ratio', Math.max(TALLEST, picture.width / picture.height));
      return button;
    }),
  );
  return grid;
}

/** Shows all of a picture in the window, with its description. People can enlarge it, and go on to the others. */
function openPictures(pictures, first) {
  const sheet = h('div', { class: 'sheet' });
  const frame = h('div', { class: 'frame' }, sheet);
  const caption = h('p', { class: 'caption', role: 'status', dir: 'auto' });
  const zoom = new Zoom(frame, sheet);
  const rightward = document.documentElement.dir === 'rtl' ? -1 : 1;
  let shown = first;

  function show(i) {
    shown = (i + pictures.length) % pictures.length;
    const picture = pictures[shown];
    // The caption describes the picture. The small one is already loaded, and covers the large one until that is, too.
    // It stays in the page, because a finger may be on it.
    const small = image(picture, { small: true, alt: '', draggable: 'false' });
    const hide = () => small.classList.add('gone');
    sheet.replaceChildren(image(picture, { alt: '', draggable: 'false', onload: hide }), small);
    sheet.style.setProperty('--width', picture.width);
    sheet.style.setProperty('--ratio', picture.width / picture.height);
    zoom.restart(picture.width);
    const position = t('picture|{number} of {total}', { number: shown + 1, total: pictures.length });
    const place = pictures.length > 1 && h('span', { class: 'place' }, position, ' ');
    caption.replaceChildren(...[place, picture.description || t('No description')].filter(Boolean));
    caption.classList.toggle('muted', !picture.description);
  }

  const button = (action, name, label, onclick) =>
    h('button', { 'data-action': action, 'aria-label': label, title: label, onclick }, icon(name));
  const enlarge = button('enlarge', 'search', t('Enlarge'), () => zoom.toggle());
  const save = saveLink(() => `/media/${pictures[shown].name}`);
  const { dialog } = openDialog(
    pictures.length > 1 ? t('Pictures') : t('Picture'),
    frame,
    caption,
    button('close', 'close', t('Close'), () => dialog.close()),
    enlarge,
    save,
    pictures.length > 1 && [
      button('previous', 'previous', t('Previous picture'), () => show(shown - 1)),
      button('next', 'next', t('Next picture'), () => show(shown + 1)),
    ],
  );
  dialog.classList.add('viewer');
  zoom.onchange = () => {
    enlarge.setAttribute('aria-pressed', zoom.isEnlarged);
    frame.classList.toggle('enlarged', zoom.isEnlarged);
  };
  zoom.onpush = way => Math.abs(way) > SWIPE_PX && pictures.length > 1 && show(shown - Math.sign(way) * rightward);
  zoom.onleave = () => dialog.close();
  dialog.addEventListener('keydown', event => {
    const by = { ArrowRight: rightward, ArrowLeft: -rightward }[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey) {
      return; // the browser zooms the page
    }
    if (zoom.press(event.key)) {
      event.preventDefault();
    } else if (by && pictures.length > 1) {
      show(shown + by);
    }
  });
  show(first);
}
