/** Shows a notice in browsers below the baseline. They must be able to run this script, so it uses only ES2015. */

/** Safari 16.4 added `userActivation`, Chrome 120 `mask-image`, and Firefox 125 `Segmenter`. */
const meetsBaseline = 'userActivation' in navigator && CSS.supports('mask-image', 'none') && 'Segmenter' in Intl;

if (!meetsBaseline) {
  const { content } = /** @type {HTMLTemplateElement} */ (document.getElementById('old-browser'));
  const notice = /** @type {Element} */ (content.querySelector('div'));
  const close = /** @type {Element} */ (content.querySelector('button'));
  close.addEventListener('click', () => notice.remove());
  document.body.insertBefore(notice, document.body.firstChild);
}
