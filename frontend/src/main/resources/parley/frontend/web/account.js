/** The reader's settings: profile, password and devices. */
import { loadNotice, retentionNotice } from './backup/notices.js';
import { actionButton, field, form, h, say } from './dom.js';
import { emailSettings } from './email/settings.js';
import { checkNewPassword, explained, signIn, signOut } from './entrance.js';
import { languageChoice } from './i18n/choice.js';
import { rich, t } from './i18n/translate.js';
import { reportSomeoneButton } from './moderation.js';
import { deleteOwnAccount } from './my-data/deletion.js';
import { dataSettings } from './my-data/settings.js';
import { call, path } from './net.js';
import { pushSettings } from './notification/push.js';
import { peopleFeed } from './people.js';
import { postingSettings } from './personal/defaults.js';
import { filterSettings } from './personal/filters.js';
import { profileSettings } from './profile/settings.js';
import { lockSettings } from './protected/settings.js';
import { me, renewing, tell, token } from './session.js';
import { signOnSettings } from './sign-on/views.js';
import { recall, remember } from './storage.js';
import { dayOf } from './text.js';

const user = name => path`/v1/users/${name}`;

function appearance() {
  const choice = (value, label) =>
    h(
      'label',
      { class: 'choice' },
      h('input', {
        type: 'radio',
        name: 'theme',
        value,
        checked: (recall('theme') ?? '') === value,
        onchange: () => {
          remember('theme', value || null);
          tell('theme');
        },
      }),
      label,
    );
  return h(
    'section',
    {},
    h('h2', {}, t('Appearance')),
    h(
      'fieldset',
      {},
      h('legend', { class: 'unseen' }, t('Theme')),
      choice('', t('Same as system')),
      choice('light', t('Light')),
      choice('dark', t('Dark')),
    ),
    h(
      'label',
      { class: 'choice' },
      h('input', {
        type: 'checkbox',
        checked: recall('shortcuts') !== false,
        onchange: ({ target }) => remember('shortcuts', target.checked),
      }),
      t('Keyboard shortcuts (press ? to see them)'),
    ),
  );
}

/** The setting for the posts of the home timeline, in this browser. */
function home() {
  return h(
    'section',
    {},
    h('h2', {}, t('Home')),
    h(
      'label',
      { class: 'choice' },
      h('input', {
        type: 'checkbox',
        name: 'allReplies',
        checked: Boolean(recall('allReplies')),
        onchange: ({ target }) => {
          remember('allReplies', target.checked || null);
          tell('home');
        },
      }),
      t('Show replies to people you don’t follow'),
    ),
  );
}

/** The people whom the reader has muted, each with a button to unmute. */
function muted() {
  const feed = peopleFeed(t('Muted people'), `${user(me())}/muted`, t('You haven’t muted anyone.'));
  return h('section', {}, h('h2', {}, t('Muted people')), feed.element);
}

/** The people whom the reader blocks, each with a button to unblock. */
function blocked() {
  const feed = peopleFeed(t('Blocked people'), `${user(me())}/blocked`, t('You haven’t blocked anyone.'));
  return h('section', {}, h('h2', {}, t('Blocked people')), feed.element, h('p', {}, reportSomeoneButton()));
}

function password(mine) {
  if (!mine.hasPassword) {
    return h(
      'section',
      {},
      h('h2', {}, t('Password')),
      h(
        'p',
        {},
        rich('Your account has no password, so anyone can post as you or delete it. To set one, ask an administrator for a link, or an operator to run {command}.', {
          command: h('code', {}, `parley account ${mine.name}`),
        }),
      ),
    );
  }
  return h(
    'section',
    {},
    h('h2', {}, t('Password')),
    form(
      [
        h('input', { type: 'text', autocomplete: 'username', value: mine.name, hidden: true }),
        field(
          t('Current password'),
          h('input', { name: 'oldPassword', type: 'password', autocomplete: 'current-password' }),
        ),
        field(
          t('New password'),
          h('input', { name: 'newPassword', type: 'password', autocomplete: 'new-password' }),
          t('At least 8 characters. Signs you out on all other devices.'),
        ),
      ],
      t('Change password'),
      async values => {
        checkNewPassword('newPassword', values.newPassword, [mine.name, mine.displayName]);
        const change = explained(
          call('PUT', `${user(mine.name)}/password`, { body: values, proving: true }),
          401,
          'oldPassword',
          t('That’s not your current password.'),
        );
        await renewing(change.then(() => signIn(mine.name, values.newPassword)));
        say(t('Password changed'));
      },
    ),
  );
}

/** The devices on which the reader is signed in, each with a button to sign out. */
function devices(mine) {
  const list = h('ul', { class: 'devices' });
  const draw = async () => {
    const { tokens = [] } = await call('GET', `${user(mine.name)}/tokens`);
    list.replaceChildren(
      ...tokens.map(one =>
        h(
          'li',
          { 'data-token': one.id },
          h(
            'span',
            {},
            one.device ? h('bdi', {}, one.device) : t('Unknown device'),
            ' ',
            one.current && h('span', { class: 'tag' }, t('this device')),
            h('small', {}, t('Signed in {date}', { date: dayOf(one.createTime) })),
          ),
          !one.current &&
            h(
              'button',
              {
                'aria-label': one.device
                  ? t('Sign out on {device}', { device: one.device })
                  : t('Sign out on unknown device'),
                onclick: async () => {
                  await call('DELETE', `${user(mine.name)}/tokens/${encodeURIComponent(one.id)}`).catch(error =>
                    say(error.message),
                  );
                  await draw();
                },
              },
              t('Sign out'),
            ),
        ),
      ),
    );
  };
  draw().catch(error => list.replaceChildren(error.message));
  return h('section', {}, h('h2', {}, t('Devices')), list);
}

/** The view of the reader's settings. */
export async function settingsView() {
  if (!me()) {
    const title = t('Settings');
    return { title, element: h('div', {}, h('h1', { tabindex: '-1' }, title), languageChoice(), appearance()) };
  }
  const mine = await call('GET', user(me()));
  const out = everywhere => () => signOut(everywhere).catch(error => say(error.message));
  return {
    title: t('Settings'),
    element: h(
      'div',
      { class: 'settings' },
      h('h1', { tabindex: '-1' }, t('Settings')),
      profileSettings(mine),
      languageChoice(),
      pushSettings({ withKinds: true }),
      token() && emailSettings(mine),
      token() && lockSettings(mine),
      postingSettings(),
      home(),
      appearance(),
      mine.singleSignOn ? signOnSettings() : password(mine),
      token() && devices(mine),
      filterSettings(),
      muted(),
      blocked(),
      dataSettings(),
      h(
        'section',
        {},
        h('h2', {}, t('Account')),
        loadNotice(retentionNotice),
        h(
          'div',
          { class: 'buttons start' },
          h('button', { 'data-action': 'sign-out', onclick: out(false) }, t('Sign out')),
          token() && h('button', { onclick: out(true) }, t('Sign out on all devices')),
          actionButton('remove-account', t('Delete account'), deleteOwnAccount, { class: 'danger' }),
        ),
      ),
    ),
  };
}
