/** The section of the community's settings for its logo and notices. */
import { tell } from '../../base/events.js';
import { follow } from '../../base/follow.js';
import { readPicture, uploadPicture } from '../../drafts/picture-upload.js';
import { t } from '../../i18n/translate.js';
import { community, learnCommunity } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { act, actionButton, problemText } from '../../widgets/action.js';
import { logo, NOTICE_TITLES } from '../../widgets/community.js';
import { h, say, showing } from '../../widgets/dom.js';

export function logoSettings() {
  const problem = h('p', { class: 'problem', role: 'alert' });
  const files = h('input', {
    type: 'file',
    accept: 'image/*',
    hidden: true,
    onchange: () => files.files[0] && change(files.files[0]),
  });
  const choose = actionButton('choose-logo', t('Choose picture'), () => files.click());
  const remove = actionButton('remove-logo', t('Remove picture'), () => change());
  const preview = showing(h('div'), () => community.logoPath, logo);
  const controls = h('div', { class: 'buttons start' }, preview, choose, remove, files);
  follow(
    controls,
    () => !community.logoPath,
    lacksLogo => {
      preview.hidden = remove.hidden = lacksLogo;
    },
  );

  /** @param {File} [file] without it, the logo is removed */
  async function save(file) {
    files.value = '';
    problem.replaceChildren();
    choose.focus();
    const picture = file && (await uploadPicture(await readPicture(file))).id;
    await call('PUT', '/v1/community/logo', { body: { user: me(), picture } });
    await learnCommunity();
    tell('outdated');
    say(t('Saved'));
  }
  /** @param {File} [file] */
  const change = file =>
    act(
      choose,
      () => save(file),
      error => problem.replaceChildren(problemText(error)),
    );

  return [
    h(
      'p',
      { class: 'muted' },
      t('Everyone can see the logo, also without signing in. It also becomes the icon, so a square works best.'),
    ),
    controls,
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
