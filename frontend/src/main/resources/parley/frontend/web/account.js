/** The reader's settings: profile, password and devices. */
import { community, learnCommunity } from './community.js';
import { field, form, h, say, sure } from './dom.js';
import { checkNewPassword, explained, signIn, signOut } from './entrance.js';
import { reportSomeoneButton } from './moderation.js';
import { call, path } from './net.js';
import { avatar, meet, peopleFeed } from './people.js';
import { postingSettings } from './personal/defaults.js';
import { filterSettings } from './personal/filters.js';
import { pushSettings } from './push.js';
import { me, renewing, setSession, tell, token } from './session.js';
import { signOnSettings } from './sign-on/views.js';
import { recall, remember } from './storage.js';
import { dayOf } from './text.js';
import { readPicture, uploadPicture } from './upload.js';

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
    h('h2', {}, 'Appearance'),
    h(
      'fieldset',
      {},
      h('legend', { class: 'unseen' }, 'Theme'),
      choice('', 'Same as system'),
      choice('light', 'Light'),
      choice('dark', 'Dark'),
    ),
    h(
      'label',
      { class: 'choice' },
      h('input', {
        type: 'checkbox',
        checked: recall('shortcuts') !== false,
        onchange: ({ target }) => remember('shortcuts', target.checked),
      }),
      'Keyboard shortcuts (press ? to see them)',
    ),
  );
}

/** The setting for the posts of the home timeline, in this browser. */
function home() {
  return h(
    'section',
    {},
    h('h2', {}, 'Home'),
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
      'Show replies to people you don’t follow',
    ),
  );
}

/** The people whom the reader has muted, each with a button to unmute. */
function muted() {
  const feed = peopleFeed('Muted people', `${user(me())}/muted`, 'You haven’t muted anyone.');
  return h('section', {}, h('h2', {}, 'Muted people'), feed.element);
}

/** The people whom the reader blocks, each with a button to unblock. */
function blocked() {
  const feed = peopleFeed('Blocked people', `${user(me())}/blocked`, 'You haven’t blocked anyone.');
  return h('section', {}, h('h2', {}, 'Blocked people'), feed.element, h('p', {}, reportSomeoneButton()));
}

/** Lets the reader choose a profile picture. */
function ownPicture(mine) {
  const problem = h('p', { class: 'problem', role: 'alert' });
  const files = h('input', { type: 'file', accept: 'image/*', hidden: true, onchange: () => change(files.files[0]) });
  const choose = h('button', { 'data-action': 'choose-picture', onclick: () => files.click() }, 'Choose picture');
  const remove = h('button', { 'data-action': 'remove-picture', onclick: () => change() }, 'Remove');
  remove.hidden = !mine.picture;

  async function change(file) {
    files.value = '';
    problem.replaceChildren();
    choose.disabled = remove.disabled = true;
    try {
      const picture = file ? (await uploadPicture(await readPicture(file, { avatar: true }))).id : '0';
      const { displayName, about } = await call('GET', user(mine.name));
      const changed = await call('PATCH', user(mine.name), { body: { displayName, about, picture } });
      meet([changed]);
      remove.hidden = !changed.picture;
      say(file ? 'Picture changed' : 'Picture removed');
    } catch (error) {
      problem.textContent = error.message;
    }
    choose.disabled = remove.disabled = false;
  }

  return [h('div', { class: 'own-picture' }, avatar(mine.name, true), choose, remove, files), problem];
}

function profile(mine) {
  meet([mine]);
  return h(
    'section',
    {},
    h('h2', {}, 'Profile'),
    ownPicture(mine),
    form(
      [
        field(
          'Display name',
          h('input', { name: 'displayName', value: mine.displayName ?? '', autocomplete: 'name', dir: 'auto' }),
        ),
        field('Bio', h('textarea', { name: 'about', rows: '3', dir: 'auto' }, mine.about ?? '')),
      ],
      'Save',
      async values => {
        meet([await call('PATCH', user(mine.name), { body: values })]);
        say('Profile saved');
      },
    ),
  );
}

function password(mine) {
  if (!mine.hasPassword) {
    return h(
      'section',
      {},
      h('h2', {}, 'Password'),
      h(
        'p',
        {},
        'Your account has no password, so anyone can post as you or delete it. ',
        'To set one, ask an administrator for a link, or an operator to run ',
        h('code', {}, `parley account ${mine.name}`),
        '.',
      ),
    );
  }
  return h(
    'section',
    {},
    h('h2', {}, 'Password'),
    form(
      [
        h('input', { type: 'text', autocomplete: 'username', value: mine.name, hidden: true }),
        field(
          'Current password',
          h('input', { name: 'oldPassword', type: 'password', autocomplete: 'current-password' }),
        ),
        field(
          'New password',
          h('input', { name: 'newPassword', type: 'password', autocomplete: 'new-password' }),
          'At least 8 characters. Signs you out on all other devices.',
        ),
      ],
      'Change password',
      async values => {
        checkNewPassword('newPassword', values.newPassword, [mine.name, mine.displayName]);
        const change = explained(
          call('PUT', `${user(mine.name)}/password`, { body: values, proving: true }),
          401,
          'oldPassword',
          'That’s not your current password.',
        );
        await renewing(change.then(() => signIn(mine.name, values.newPassword)));
        say('Password changed');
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
            h('bdi', {}, one.device || 'Unknown device'),
            one.current && h('span', { class: 'tag' }, 'this device'),
            h('small', {}, `Signed in ${dayOf(one.createTime)}`),
          ),
          !one.current &&
            h(
              'button',
              {
                'aria-label': `Sign out on ${one.device || 'unknown device'}`,
                onclick: async () => {
                  await call('DELETE', `${user(mine.name)}/tokens/${encodeURIComponent(one.id)}`).catch(error =>
                    say(error.message),
                  );
                  await draw();
                },
              },
              'Sign out',
            ),
        ),
      ),
    );
  };
  draw().catch(error => list.replaceChildren(error.message));
  return h('section', {}, h('h2', {}, 'Devices'), list);
}

/** Returns whether the reader may leave. The only administrator has to confirm that nobody takes over. */
async function mayLeave({ name }) {
  await learnCommunity();
  return (
    community.administrators?.join() !== name ||
    sure(
      'You’re the only administrator',
      'Without one, nobody lets people in or reads reports, until an operator names a new one. ' +
        'Make another member an administrator first, under Community.',
      'Continue anyway',
    )
  );
}

async function leave(mine) {
  const effect = [
    'This deletes ',
    h('bdi', {}, mine.name),
    ' and all your posts. It can’t be undone, and no one can use this username again.',
  ];
  try {
    if ((await mayLeave(mine)) && (await sure('Delete your account?', effect, 'Delete account'))) {
      await call('DELETE', user(mine.name));
      setSession();
    }
  } catch (error) {
    say(error.message);
  }
}

/** The view of the reader's settings. */
export async function settingsView() {
  if (!me()) {
    return { title: 'Settings', element: h('div', {}, h('h1', { tabindex: '-1' }, 'Settings'), appearance()) };
  }
  const mine = await call('GET', user(me()));
  const out = everywhere => () => signOut(everywhere).catch(error => say(error.message));
  return {
    title: 'Settings',
    element: h(
      'div',
      { class: 'settings' },
      h('h1', { tabindex: '-1' }, 'Settings'),
      profile(mine),
      pushSettings(),
      postingSettings(),
      home(),
      appearance(),
      mine.singleSignOn ? signOnSettings() : password(mine),
      token() && devices(mine),
      filterSettings(),
      muted(),
      blocked(),
      h(
        'section',
        {},
        h('h2', {}, 'Account'),
        h(
          'div',
          { class: 'buttons start' },
          h('button', { 'data-action': 'sign-out', onclick: out(false) }, 'Sign out'),
          token() && h('button', { onclick: out(true) }, 'Sign out on all devices'),
          h(
            'button',
            { class: 'danger', 'data-action': 'remove-account', onclick: () => leave(mine) },
            'Delete account',
          ),
        ),
      ),
    ),
  };
}
