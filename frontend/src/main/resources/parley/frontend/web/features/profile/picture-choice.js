/** The part of the profile editor in which the reader chooses, crops or removes a picture. */
import { initialsOf, toneOf } from '../../base/letters.js';
import { readPicture, uploadPicture } from '../../drafts/picture-upload.js';
import { t } from '../../i18n/translate.js';
import { onDemand } from '../../transport/modules.js';
import { actionButton, problemText } from '../../widgets/action.js';
import { h, icon } from '../../widgets/dom.js';
import { image } from '../../widgets/pictures.js';
import { guard } from '../../widgets/unsaved.js';
import { headerPicture } from './details.js';

const importCrop = onDemand(() => import('./crop.js'));

/** @typedef {import('./details.js').Picture} Picture */

/** The shape of each picture as width by height, and its longer side in pixels. */
const SHAPES = { picture: { ratio: 1, long: 400 }, header: { ratio: 3, long: 1_500 } };

/** @param {{name: string, displayName?: string}} user @param {Picture | null} [picture] */
const avatarPreview = ({ name, displayName }, picture) =>
  h(
    'span',
    { class: `avatar large ${toneOf(name)}`, 'aria-hidden': 'true', translate: 'no' },
    picture ? image(picture, { small: true, alt: '' }) : h('span', {}, initialsOf(displayName || name, name)),
  );

/**
 * Creates the `element`. `show` sets its preview, and `uploaded` resolves when no upload is running, or rejects if the
 * running one fails.
 *
 * @param {keyof typeof SHAPES} part
 * @param {(upload: import('./draft.js').Upload | null) => void} changed gets null if the reader removes the picture
 */
export function pictureChoice(part, changed) {
  const isAvatar = part === 'picture';
  const chooseLabel = isAvatar ? t('Choose picture') : t('Choose header picture');
  const preview = h('div');
  const problem = h('p', { class: 'problem', role: 'alert' });
  const files = h('input', { type: 'file', accept: 'image/*', hidden: true, onchange });
  const choose = h(
    'button',
    { type: 'button', 'data-action': `choose-${part}`, onclick: () => running || files.click() },
    chooseLabel,
  );
  const removeLabel = isAvatar ? t('Remove picture') : t('Remove header picture');
  const labels = { type: 'button', 'aria-label': removeLabel, title: removeLabel };
  const remove = actionButton(`remove-${part}`, icon('remove'), onRemove, labels);
  /** @type {Promise<void> | undefined} */
  let running;
  let shown = '';

  /** @param {File} file */
  async function upload(file) {
    const { ratio, long } = SHAPES[part];
    const { chooseCrop } = await importCrop();
    const read = await readPicture(file, {
      long,
      choose: (/** @type {HTMLImageElement} */ it) => chooseCrop(it, ratio),
    });
    if (read) {
      choose.textContent = t('Uploading…');
      changed({ ...(await uploadPicture(read)), time: Date.now() });
    }
  }

  async function onchange() {
    problem.replaceChildren();
    running = upload(files.files[0]);
    files.value = '';
    await running.catch(error => problem.replaceChildren(problemText(error)));
    running = undefined;
    choose.textContent = chooseLabel;
  }

  function onRemove() {
    choose.focus();
    changed(null);
  }

  /** @param {import('../../store/people.js').Person} mine @param {Picture | null} [picture] */
  function show(mine, picture) {
    const wanted = picture?.name ?? `initials of ${mine.displayName}`;
    if (shown !== wanted) {
      shown = wanted;
      remove.hidden = !picture;
      preview.replaceChildren(
        isAvatar ? avatarPreview(mine, picture) : (headerPicture({ header: picture ?? undefined }) ?? ''),
      );
    }
  }

  const element = h('div', {}, h('div', { class: `own-${part}` }, preview, choose, remove, files), problem);
  guard(element, () => running);
  return { element, show, uploaded: () => running };
}
