/** Shows the privacy notice and the legal notice to anybody, and lets administrators edit them. */
import { tell } from '../../base/events.js';
import { recall } from '../../base/storage.js';
import { exactly } from '../../base/text.js';
import { privateKey, rememberOwn } from '../../drafts/private.js';
import { t } from '../../i18n/translate.js';
import { access, administers, community, communityKnown, refreshCommunity } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { NOTICE_TITLES } from '../../widgets/community.js';
import { confirmDiscarding } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { field, form } from '../../widgets/form.js';
import { linked } from '../../widgets/links.js';
import { guard } from '../../widgets/unsaved.js';

/** @typedef {keyof typeof NOTICE_TITLES} Kind */

const ADDRESS = '/v1/community/notices';

/** Lists what Parley stores, and who gets it, as the start of a privacy notice. */
function storedData() {
  const items = [
    t(
      'Your account: username, profile, settings, a hash of your password, second factors, your invitation or request to join, and your signed-in devices and apps with the day of their last use.',
    ),
    t(
      'What you write and upload, with its time: posts, scheduled posts, messages, pictures, videos, sound files and documents. Location data is removed from all files except documents.',
    ),
    t(
      'What you do: follows, groups, likes, boosts, bookmarks, votes, lists, filters, private notes, mutes, blocks, and how far you have read. Authors of announcements see who has read them.',
    ),
    t('Reports, with a copy of what was reported, and a log of what administrators and managers do.'),
    community.sendsEmail &&
      t('Your email address, if you add it or were invited by email. Mail servers see the emails that you get.'),
    community.signOnProvider &&
      t('With single sign-on: your identifier at the provider, and a token to check that you still belong here.'),
    t(
      'With push notifications: your device’s address at its push service. That service learns their time and size, but not their text.',
    ),
    t(
      'In your browser: your sign-in, settings, drafts and unsent posts. The servers see your IP address, and use it to limit abuse.',
    ),
  ];
  return [
    t('This community stores:'),
    ...items.filter(Boolean).map(item => `• ${item}`),
    t(
      'The people who run the servers can read all that is stored there, including messages. Administrators see reported messages, and can reset your password. Anyone who has the address of a picture, video or sound file can open it.',
    ),
    t(
      'In Settings, you can download your data and delete your account. Deleted texts and files are erased, but backups and open reports keep their copies. Your username stays, and so do the records that you posted, reacted and voted.',
    ),
    t('So do the records of whom you followed and wrote to, which poll options you chose, and your groups.'),
    t(
      'Your blocks, mutes and bookmarks stay too, as do the times when you signed in and your sign-ins were renewed. All these records stay under your username, also in new backups.',
    ),
  ].join('\n\n');
}

/** Creates the editor. The browser keeps an unsaved text until its author cancels or signs out. @param {Kind} kind @param {string} saved */
function editor(kind, saved) {
  const key = privateKey(`notice ${kind}`);
  const keep = () => rememberOwn(key, text.value === saved ? null : text.value);
  const text = h('textarea', { name: kind, rows: '14', dir: 'auto', oninput: keep }, recall(key) ?? saved);

  function insert() {
    text.value = `${text.value.trimEnd()}\n\n${storedData()}`.trimStart();
    keep();
    text.focus();
  }

  function leave() {
    saved = text.value;
    rememberOwn(key, null);
    tell('redraw', `/${kind}`);
  }

  async function save() {
    if (text.value !== saved) {
      await call('PATCH', ADDRESS, { body: { [kind]: text.value } });
      await refreshCommunity();
      tell('outdated');
    }
    leave();
    say(t('Saved'));
  }

  const advice = t(
    'The list is only a start. Add who is responsible, why and how long you keep the data, and which rights people have.',
  );
  const inserter = actionButton('insert-list', t('Insert what Parley stores'), insert, { type: 'button' });
  const start = [h('p', {}, inserter), h('p', { class: 'muted' }, advice)];
  const hint = t('Everyone can read this text, also without signing in. To remove the notice, empty it.');
  const element = form([field(t('Text'), text, hint), ...(kind === 'privacy' ? start : [])], t('Save'), save);
  const cancel = async () => (text.value === saved || (await confirmDiscarding())) && leave();
  element.lastChild.prepend(actionButton('cancel', t('Cancel'), cancel, { type: 'button' }));
  guard(element, () => text.value !== saved && text.value !== recall(key)); // another tab may have replaced the draft
  return h('section', { class: 'notice-editor' }, element);
}

/** @param {{text: string, updateTime: string}} [notice] */
const noticeText = notice =>
  notice
    ? [
        h('section', {}, h('p', { class: 'text', dir: 'auto' }, linked(notice.text, []))),
        h('p', { class: 'muted' }, t('Edited {time}', { time: exactly(notice.updateTime) })),
      ]
    : h('p', {}, t('This community hasn’t published this notice.'));

/** The view at `/privacy` or `/legal`. @param {{kind: Kind, show?: string}} parameters */
export async function noticeView({ kind, show }) {
  const [{ [kind]: notice }] = await Promise.all([call('GET', ADDRESS), communityKnown()]);
  const mayEdit = administers() && access() === 'reader';
  const edits = mayEdit && show === 'editor';
  const title = NOTICE_TITLES[kind];
  const bar = h(
    'div',
    { class: 'title-bar' },
    h('h1', { tabindex: '-1' }, title),
    mayEdit && !edits && h('a', { class: 'button', href: `/${kind}?show=editor` }, t('Edit')),
    // An invitation has no other way back.
    !mayEdit &&
      history.state?.hasPrevious &&
      h('button', { 'data-action': 'back', onclick: () => history.back() }, t('Back')),
  );
  const content = edits ? editor(kind, notice?.text ?? '') : noticeText(notice);
  return { title, passing: true, element: h('div', { class: 'settings', 'data-notice': kind }, bar, content) };
}
