/** The views to sign up and in, and the settings: profile, password and devices. */
import { field, form, h, say, sure } from './dom.js';
import { call, path } from './net.js';
import { unsent } from './outbox.js';
import { avatar, meet, peopleFeed } from './people.js';
import { me, renewing, setSession, tell, token } from './session.js';
import { recall, remember } from './storage.js';
import { bytes, count, dayOf } from './text.js';
import { readPicture, uploadPicture } from './upload.js';

/** The host has written these settings into the page. */
const limits = document.documentElement.dataset;
const PASSWORD_BYTES_MIN = 8;
const PASSWORD_BYTES_MAX = 72;

const user = name => path`/v1/users/${name}`;

/** Creates an error about a field of a form. */
const wrong = (field, message) => Object.assign(new Error(message), { field });

/** Turns a refusal with this status into an error about a field. */
const explained = (answer, status, field, message) =>
  answer.catch(error => {
    throw error.status === status ? wrong(field, message) : error;
  });

/** Names this browser, so that people recognize it among their devices. */
function device() {
  const agent = navigator.userAgent;
  const browser = [
    ['Edg', 'Edge'],
    ['OPR', 'Opera'],
    ['Firefox', 'Firefox'],
    ['Chrome', 'Chrome'],
    ['Safari', 'Safari'],
  ].find(([sign]) => agent.includes(sign));
  const system = [
    ['Android', 'Android'],
    ['iPhone', 'iPhone'],
    ['iPad', 'iPad'],
    ['Windows', 'Windows'],
    ['Mac', 'macOS'],
    ['Linux', 'Linux'],
  ].find(([sign]) => agent.includes(sign));
  return [browser?.[1] ?? 'Browser', system && `on ${system[1]}`].filter(Boolean).join(' ');
}

async function signIn(name, password) {
  if (!password) {
    const found = await explained(
      call('GET', user(name), { proving: true }),
      404,
      'name',
      'There’s no account with that username.',
    );
    if (found.hasPassword) {
      throw wrong('password', 'Enter your password.');
    }
    return setSession(found.name);
  }
  const answer = await explained(
    call('POST', `${user(name)}/tokens`, { body: { password, device: device() }, proving: true }),
    401,
    'password',
    'Wrong username or password.',
  );
  setSession(answer.name ?? name, answer.token); // the reader may have typed other capital letters
}

/** The field for a username, in both forms. */
const usernameInput = attributes =>
  h('input', {
    name: 'name',
    autocomplete: 'username',
    autocapitalize: 'none',
    spellcheck: 'false',
    required: true,
    ...attributes,
  });

/** The view to sign in. `go` shows another view. */
export function loginView({ name = '', go }) {
  return {
    title: 'Sign in',
    element: h(
      'div',
      { class: 'narrow' },
      h('h1', { tabindex: '-1' }, 'Sign in'),
      form(
        [
          field('Username', usernameInput({ value: name })),
          field(
            'Password',
            h('input', { name: 'password', type: 'password', autocomplete: 'current-password' }),
            'Leave empty if your account has none.',
          ),
        ],
        'Sign in',
        async values => {
          const name = values.name.trim().replace(/^@/, '');
          if (!name) {
            throw wrong('name', 'Enter your username.');
          }
          await signIn(name, values.password);
          go('/');
        },
      ),
      h('p', { class: 'muted' }, 'New here? ', h('a', { href: '/signup' }, 'Sign up')),
    ),
  };
}

/** Refuses a name that the cluster would refuse. */
function checkName(name) {
  const [other] = name.match(/[^A-Za-z0-9_.-]/u) ?? [];
  if (!name) {
    throw wrong('name', 'Enter a username.');
  } else if (other) {
    const what = /\s/.test(other) ? 'spaces' : `“${other}”`;
    throw wrong('name', `Usernames can’t contain ${what}: use a–z, digits, _ - .`);
  } else if (name.length > limits.nameBytesMax) {
    throw wrong('name', `Too long: use at most ${count(limits.nameBytesMax, 'character')}.`);
  }
}

function checkNewPassword(field, typed) {
  const password = typed.normalize(); // as hosts count it
  if (bytes(password) < PASSWORD_BYTES_MIN) {
    throw wrong(field, `Too short: use at least ${PASSWORD_BYTES_MIN} characters.`);
  } else if (bytes(password) > PASSWORD_BYTES_MAX) {
    throw wrong(field, `Too long: use at most ${PASSWORD_BYTES_MAX} characters.`);
  }
}

/** The view to sign up. It asks for a password unless others on the network could read it. */
export function signupView({ go }) {
  const takesPasswords = limits.takesPasswords === 'true';
  return {
    title: 'Sign up',
    element: h(
      'div',
      { class: 'narrow' },
      h('h1', { tabindex: '-1' }, 'Sign up'),
      !takesPasswords &&
        h(
          'div',
          { class: 'notice' },
          h('strong', {}, 'This connection isn’t encrypted, so you can’t set a password here. '),
          'Without one, anyone can post as you or delete your account, and you can’t add one later. ',
          'For an account of your own, open this page with https:// or ask an administrator.',
        ),
      form(
        [
          field(
            'Username',
            usernameInput({ maxlength: limits.nameBytesMax }),
            'a–z, digits, _ - . You can’t change it later.',
          ),
          takesPasswords &&
            field(
              'Password',
              h('input', { name: 'password', type: 'password', autocomplete: 'new-password', required: true }),
              `At least ${PASSWORD_BYTES_MIN} characters.`,
            ),
          field(
            'Display name (optional)',
            h('input', { name: 'displayName', autocomplete: 'name', dir: 'auto' }),
            'Any language or alphabet. You can change it later.',
          ),
        ],
        takesPasswords ? 'Sign up' : 'Sign up without a password',
        async values => {
          const name = values.name.trim();
          checkName(name);
          if (takesPasswords) {
            checkNewPassword('password', values.password);
          }
          try {
            await call('POST', '/v1/users', { body: { ...values, name }, proving: true });
          } catch (error) {
            if (error.status === 409 && !error.unsure) {
              throw wrong('name', 'That username is taken. Try another.');
            } else if (error.status !== 409) {
              throw error;
            } // an earlier attempt has created the name; signing in shows whether it was ours
          }
          await signIn(name, values.password);
          go('/people');
        },
      ),
      h('p', { class: 'muted' }, 'Already have an account? ', h('a', { href: '/login' }, 'Sign in')),
    ),
  };
}

/** Applies the reader's theme, or the system's. */
export function applyTheme() {
  const theme = recall('theme');
  if (theme) {
    document.documentElement.dataset.theme = theme;
  } else {
    delete document.documentElement.dataset.theme;
  }
}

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
          applyTheme();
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
        'Your account has no password, so anyone can post as you or delete it. To set one, ask an administrator to run ',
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
        checkNewPassword('newPassword', values.newPassword);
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

async function signOut(everywhere) {
  if (
    unsent().length &&
    !(await sure(
      'You have unsent posts',
      'They stay in this browser, and will be sent when you sign in here again.',
      'Sign out',
    ))
  ) {
    return;
  }
  if (token()) {
    await call('DELETE', `${user(me())}/tokens${everywhere ? '?everywhere=true' : ''}`, { proving: true }).catch(
      error => {
        if (error.status !== 401) {
          // 401: the token has ended already
          throw error;
        }
      },
    );
  }
  setSession();
}

async function leave(mine) {
  if (
    await sure(
      'Delete your account?',
      [
        'This deletes ',
        h('bdi', {}, mine.name),
        ' and all your posts. It can’t be undone, and no one can use this username again.',
      ],
      'Delete account',
    )
  ) {
    try {
      await call('DELETE', user(mine.name));
      setSession();
    } catch (error) {
      say(error.message);
    }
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
      home(),
      appearance(),
      password(mine),
      token() && devices(mine),
      muted(),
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

/** Signs the reader out, because the token has expired or was revoked, or because the name has got a password. */
export function expired() {
  const name = me();
  if (name) {
    setSession();
    say('You were signed out. Please sign in again.');
    tell('login', name);
  }
}
