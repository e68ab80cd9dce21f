/** Keeps work that the reader cannot see out of the first frame. */
import { soon } from '../dom.js';

/** About the height of the shortest post. */
const POST_PX = 100;

/** Resolves after the next frame. A hidden page has no frames, so the wait is bounded. */
export const painted = () =>
  Promise.race([new Promise(resolve => requestAnimationFrame(() => setTimeout(resolve))), soon()]);

/** Skips the layout of posts below the screen for one frame. Later, feeds need true heights. @param {Element} view */
export async function deferLayout(view) {
  const posts = [...view.querySelectorAll('article')].slice(Math.ceil(innerHeight / POST_PX));
  for (const { style } of posts) {
    style.setProperty('content-visibility', 'auto');
    style.setProperty('contain-intrinsic-height', '100vh');
  }
  await painted();
  for (const { style } of posts) {
    style.removeProperty('content-visibility');
    style.removeProperty('contain-intrinsic-height');
  }
}
