/** Lets people enlarge a picture and reach every part of it, by finger, mouse and keyboard. */

const STEP = 1.5;
const LEAST = 2; // an enlarged picture is clearly larger
const MOST = 8; // times the size of an enlarged picture
const TREMOR_PX = 8; // a finger that moves less taps

/** How far keys move an enlarged picture, in widths and heights of its frame. */
const KEYS = {
  ArrowLeft: [-0.2, 0],
  ArrowRight: [0.2, 0],
  ArrowUp: [0, -0.2],
  ArrowDown: [0, 0.2],
  PageUp: [0, -0.9],
  PageDown: [0, 0.9],
};

const middle = places => [0, 1].map(i => places.reduce((sum, place) => sum + place[i], 0) / places.length);
const distance = ([a, b]) => Math.hypot(a[0] - b[0], a[1] - b[1]);

/** A sheet in a frame that scrolls. The sheet takes its size from `--zoom`; at 1, all of it fits. */
export class Zoom {
  #frame;
  #sheet;
  #zoom = 1;
  #width = 0;
  #down = new Map(); // the places of fingers and of the pressed mouse
  #way = [0, 0]; // since the first of them came down

  /** Called after each change. */
  onchange = () => {};

  /** Called when somebody has clicked beside the sheet. */
  onleave = () => {};

  /** Called with the way in pixels when somebody has pushed a sheet that fits. */
  onpush = () => {};

  constructor(frame, sheet) {
    this.#frame = frame;
    this.#sheet = sheet;
    frame.addEventListener('pointerdown', event => event.button === 0 && this.#begin(event));
    frame.addEventListener('pointermove', event => this.#down.has(event.pointerId) && this.#move(event));
    frame.addEventListener('pointerup', event => {
      if (this.#down.delete(event.pointerId) && !this.#down.size && !this.isEnlarged) {
        this.onpush(this.#way[0]);
      }
    });
    for (const lost of ['pointercancel', 'pointerleave']) {
      frame.addEventListener(lost, event => this.#down.delete(event.pointerId));
    }
    frame.addEventListener('click', event => {
      if (Math.hypot(...this.#way) >= TREMOR_PX) {
        return;
      }
      if (sheet.contains(event.target)) {
        this.toggle([event.clientX, event.clientY]);
      } else {
        this.onleave();
      }
    });
    const wheel = event => {
      // Browsers report two fingers on a touchpad in this way.
      if (event.ctrlKey) {
        event.preventDefault();
        this.#set(this.#zoom * Math.exp(-event.deltaY / 100), [event.clientX, event.clientY]);
      }
    };
    frame.addEventListener('wheel', wheel, { passive: false });
  }

  get isEnlarged() {
    return this.#zoom > 1;
  }

  /** Shows all of another sheet, whose pixels have this width. */
  restart(width) {
    this.#width = width;
    this.#down.clear();
    this.#set(1);
  }

  /** Enlarges the sheet around a place in the window, or shows all of it again. */
  toggle(place) {
    this.#set(this.isEnlarged ? 1 : this.#enlarged(), place);
  }

  /** Handles a key. Returns whether it had a meaning. */
  press(key) {
    const move = this.isEnlarged && KEYS[key];
    if (move) {
      this.#frame.scrollBy(move[0] * this.#frame.clientWidth, move[1] * this.#frame.clientHeight);
    } else if (key === '+' || key === '=') {
      this.#set(this.#zoom * STEP);
    } else if (key === '-') {
      this.#set(this.#zoom / STEP);
    } else if (key === '0') {
      this.#set(1);
    } else {
      return false;
    }
    return true;
  }

  #begin(event) {
    if (!this.#down.size) {
      this.#way = [0, 0];
    }
    this.#down.set(event.pointerId, [event.clientX, event.clientY]);
  }

  #move(event) {
    const before = [...this.#down.values()];
    this.#down.set(event.pointerId, [event.clientX, event.clientY]);
    const now = [...this.#down.values()];
    const [from, to] = [middle(before), middle(now)];
    this.#frame.scrollBy(from[0] - to[0], from[1] - to[1]);
    this.#way = this.#way.map((sum, i) => sum + to[i] - from[i]);
    if (now.length === 2) {
      this.#set((this.#zoom * distance(now)) / distance(before), to);
    }
  }

  /** Returns the zoom at which the sheet fills the frame, but shows no pixel larger than it is. */
  #enlarged() {
    const { width, height } = this.#sheet.getBoundingClientRect();
    const filling = Math.max(this.#frame.clientWidth / width, this.#frame.clientHeight / height);
    return Math.max(LEAST, this.#zoom * Math.min(filling, this.#width / width));
  }

  /** Changes the zoom. The part of the sheet that is at a place in the window stays there. */
  #set(zoom, [x, y] = [innerWidth / 2, innerHeight / 2]) {
    const before = this.#sheet.getBoundingClientRect();
    this.#zoom = Math.min(Math.max(1, zoom), MOST * this.#enlarged());
    this.#sheet.style.setProperty('--zoom', this.#zoom);
    const after = this.#sheet.getBoundingClientRect();
    this.#frame.scrollBy(
      after.left + ((x - before.left) / before.width) * after.width - x,
      after.top + ((y - before.top) / before.height) * after.height - y,
    );
    this.onchange();
  }
}
