/** Lets the reader choose the part of a picture to keep, by touch, mouse or keyboard. */
import { t } from '../../i18n/translate.js';
import { cancelButton, openDialog } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { field } from '../../widgets/form.js';
import { CropArea, ZOOM_MAX } from './crop-area.js';

const ZOOM_STEP = 1.1;
const WHEEL_PX_PER_DOUBLING = 400;
/** How far an arrow key moves the area, as a fraction of its width. */
const KEY_STEP = 0.05;

/** The picture follows the arrow, as it follows a finger. @type {Record<string, (area: CropArea) => void>} */
const KEYS = {
  ArrowLeft: area => area.move(area.width * KEY_STEP, 0),
  ArrowRight: area => area.move(-area.width * KEY_STEP, 0),
  ArrowUp: area => area.move(0, area.width * KEY_STEP),
  ArrowDown: area => area.move(0, -area.width * KEY_STEP),
  '+': area => area.zoomTo(area.zoom * ZOOM_STEP),
  '=': area => area.zoomTo(area.zoom * ZOOM_STEP),
  '-': area => area.zoomTo(area.zoom / ZOOM_STEP),
};

/** Returns the centre of the first two pointers, and their distance. @param {Map<number, PointerEvent>} pointers */
function gestureOf(pointers) {
  const [a, b = a] = pointers.values();
  const spread = Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY);
  return { x: (a.clientX + b.clientX) / 2, y: (a.clientY + b.clientY) / 2, spread };
}

/**
 * @param {HTMLElement} stage receives the input
 * @param {HTMLElement} frame shows the area
 * @param {CropArea} area
 * @param {() => void} draw
 */
function followInput(stage, frame, area, draw) {
  /** @type {Map<number, PointerEvent>} */
  const pointers = new Map();
  /** @param {number} factor @param {number} x @param {number} y */
  function zoomAt(factor, x, y) {
    const box = frame.getBoundingClientRect();
    area.zoomTo(area.zoom * factor, [(x - box.left) / box.width, (y - box.top) / box.height]);
  }
  stage.addEventListener('pointerdown', event => {
    if (event.button === 0) {
      stage.setPointerCapture(event.pointerId);
      pointers.set(event.pointerId, event);
    }
  });
  stage.addEventListener('pointermove', event => {
    if (pointers.has(event.pointerId)) {
      const before = gestureOf(pointers);
      const after = gestureOf(pointers.set(event.pointerId, event));
      const scale = area.width / frame.clientWidth;
      area.move((before.x - after.x) * scale, (before.y - after.y) * scale);
      zoomAt(before.spread ? after.spread / before.spread : 1, after.x, after.y);
      draw();
    }
  });
  stage.addEventListener('lostpointercapture', event => pointers.delete(event.pointerId));
  stage.addEventListener('wheel', event => {
    event.preventDefault();
    zoomAt(2 ** (-event.deltaY / WHEEL_PX_PER_DOUBLING), event.clientX, event.clientY);
    draw();
  });
  stage.addEventListener('keydown', event => {
    if (Object.hasOwn(KEYS, event.key) && !(event.ctrlKey || event.metaKey || event.altKey)) {
      event.preventDefault();
      KEYS[event.key](area);
      draw();
    }
  });
}

/**
 * Opens the dialog. Resolves with the chosen area, or with undefined if the reader cancels.
 *
 * @param {HTMLImageElement} image a decoded picture that is not in the page
 * @param {number} ratio the area's width by its height. A square is shown as a circle, like an avatar
 */
export async function chooseCrop(image, ratio) {
  const area = new CropArea({ width: image.naturalWidth, height: image.naturalHeight }, ratio);
  const title = t('Crop the picture');
  const hint = h('small', { id: 'crop-hint' }, t('Drag the picture, or move it with the arrow keys.'));
  const frame = h('div', { class: 'crop-frame', 'data-round': ratio === 1 }, image);
  // Screen readers pass the arrow keys on only to an application.
  const stage = h(
    'div',
    { class: 'crop-stage', role: 'application', tabindex: '0', 'aria-label': title, 'aria-describedby': hint.id },
    frame,
  );
  const slider = h('input', { type: 'range', name: 'zoom', min: 1, max: ZOOM_MAX, step: 0.05 });

  function draw() {
    slider.value = area.zoom;
    image.style.width = `${(100 * image.naturalWidth) / area.width}%`;
    image.style.left = `${(-100 * area.x) / area.width}%`;
    image.style.top = `${(-100 * area.y) / area.height}%`;
  }

  Object.assign(image, { alt: '', draggable: false });
  frame.style.aspectRatio = ratio;
  followInput(stage, frame, area, draw);
  slider.addEventListener('input', () => {
    area.zoomTo(Number(slider.value));
    draw();
  });
  draw();
  const buttons = h(
    'div',
    { class: 'buttons' },
    cancelButton(),
    h('button', { value: 'apply', class: 'primary', 'data-action': 'confirm' }, t('Apply')),
  );
  const { closed } = openDialog(
    title,
    h('form', { method: 'dialog', class: 'crop' }, h('h2', {}, title), stage, hint, field(t('Zoom'), slider), buttons),
  );
  return (await closed) === 'apply' ? area : undefined;
}
