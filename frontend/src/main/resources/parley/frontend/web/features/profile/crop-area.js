/** The geometry of a crop, in the pixels of its picture. */

export const ZOOM_MAX = 5;

/** @param {number} value @param {number} least @param {number} most */
const clamp = (value, least, most) => Math.max(least, Math.min(most, value));

/** A rectangle of a fixed shape that never leaves its picture. It starts centred, and as large as possible. */
export class CropArea {
  x = 0;
  y = 0;
  /** From 1, where the area is largest, to {@link ZOOM_MAX}. */
  zoom = 1;
  #picture;
  #ratio;

  /** @param {{width: number, height: number}} picture @param {number} ratio the area's width by its height */
  constructor(picture, ratio) {
    this.#picture = picture;
    this.#ratio = ratio;
    this.move((picture.width - this.width) / 2, (picture.height - this.height) / 2);
  }

  get width() {
    return Math.min(this.#picture.width, this.#picture.height * this.#ratio) / this.zoom;
  }

  get height() {
    return this.width / this.#ratio;
  }

  /** Moves the area to the right and down, at most to the picture's edge. @param {number} dx @param {number} dy */
  move(dx, dy) {
    this.x = clamp(this.x + dx, 0, this.#picture.width - this.width);
    this.y = clamp(this.y + dy, 0, this.#picture.height - this.height);
  }

  /**
   * @param {number} zoom
   * @param {number[]} [anchor] the point that stays in place, in fractions of the area's width and height
   */
  zoomTo(zoom, [across, down] = [0.5, 0.5]) {
    const { width, height } = this;
    this.zoom = clamp(zoom, 1, ZOOM_MAX);
    this.move((width - this.width) * across, (height - this.height) * down);
  }
}
