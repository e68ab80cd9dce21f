/** The section of the community's settings for its logo and notices. */
import { tell } from '../../base/events.js';
import { readPicture, uploadPicture } from '../../drafts/picture-upload.js';
import { t } from '../../i18n/translate.js';
import { community, learnCommunity } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { logo, NOTICE_TITLES } from '../../widgets/community.js';
import { h, say } from '../../widgets/dom.js';

export function logoSettings() {
  const preview = h('div');
  const problem = h('p', { class: 'problem', role: 'alert' });
  const files = h('input', {
    type: 'file',
    accept: 'image/*',
    hidden: true,
    onchange: () => files.files[0] && save(files.files[0]),
  });
  const choose = h('button', { 'data-action': 'choose-logo', onclick: () => isBusy || files.click() });
  const remove = h('button', { 'data-action': 'remove-logo', onclick: () => save() }, t('Remove picture'));
  let isBusy = false;

  function draw() {
    preview.replaceChildren(logo() ?? '');
    preview.hidden = !community.logoPath;
    remove.hidden = !community.logoPath || isBusy;
    choose.textContent = isBusy ? t('Saving…') : t('Choose picture');
  }

  /** @param {File} [file] without it, the logo is removed */
  async function save(file) {
    isBusy = true;
    problem.replaceChildren();
    choose.focus();
    draw();
    try {
      const picture = file && (await uploadPicture(await readPicture(file))).id;
      await call('PUT', '/v1/community/logo', { body: { user: me(), picture } });
      await learnCommunity();
      tell('outdated');
      say(t('Saved'));
    } catch (error) {
      problem.textContent = /** @type {Error} */ (error).message;
    }
    files.value = '';
    isBusy = false;
    draw();
  }

  draw();
  return [
    h(
      'p',
      { class: 'muted' },
      t('Everyone can see the logo, also without signing in. It also becomes the icon, so a square works best.'),
    ),
    h('div', { class: 'buttons start' }, preview, choose, remove, files),
    problem,
  ];
}

/** Creates the links to the editors of the notices. */
export const noticeSettings = () =>
  h(
    'div',
    { class: 'buttons start' },
    Object.entries(NOTICE_TITLES).map(([kind, title]) =>
      h('a', { class: 'button', href: `/${kind}?show=editor` }, title),
    ),
  );
