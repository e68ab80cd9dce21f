/** The dialogs in which members report, and in which administrators act on a post or a person. */
import { community, isClosed, refreshCommunity } from './community.js';
import { ask, choice, field, h, openDialog, say, wrong } from './dom.js';
import { rich, t } from './i18n/translate.js';
import { linksForMany, linkWords, withdraw } from './invitation/list.js';
import { passwordLink } from './invitation/passwords.js';
import { call, path, query, unlessGone } from './net.js';
import { displayName, meet, nameLabel, setBlocked } from './people.js';
import { me, tell } from './session.js';

/** Of the cluster's 1,000 characters, this leaves room for the line that names the rules. */
const REPORT_CHARACTERS_MAX = 875;

const STANDINGS = { ADMINISTRATOR: t('administrator'), SUSPENDED: t('suspended'), WAITING: t('waiting') };

/** Creates a box for each rule in force. Returns false if the community has none. */
function ruleChoices() {
  const boxes = (community.rules ?? [])
    .map((text, i) => text && choice({ type: 'checkbox', name: `rule-${i + 1}`, value: i + 1 }, h('bdi', {}, text)))
    .filter(Boolean);
  const legend = h('legend', {}, t('Which rules were broken? (optional)'));
  return boxes.length > 0 && h('fieldset', { class: 'stacked' }, legend, boxes);
}

/**
 * Returns the values of the ticked boxes whose names have this prefix.
 *
 * @param {Record<string, string>} values
 * @param {string} prefix
 */
const ticked = (values, prefix) =>
  Object.entries(values).flatMap(([name, value]) => (name.startsWith(prefix) ? [value] : []));

const REPORT_TEXTS = {
  person: {
    title: name => (name ? rich('Report {name}?', { name: nameLabel(name) }) : t('Report someone?')),
    effect: t('The administrators get your name.'),
  },
  post: {
    title: name => rich('Report this post by {name}?', { name: nameLabel(name) }),
    effect: t('The administrators get your name and a copy of the post.'),
    gone: t('This post was deleted. Describe it to send the report without a copy.'),
    sentWithout: t('Sent to the administrators, without the post, which was deleted.'),
  },
  message: {
    title: name => rich('Report this message by {name}?', { name: nameLabel(name) }),
    effect: t(
      'The administrators get your name and a copy of the message. The report shows them nothing else of the conversation.',
    ),
    gone: t('This message was deleted. Describe it to send the report without a copy.'),
    sentWithout: t('Sent to the administrators, without the message, which was deleted.'),
  },
};

/**
 * @param {string | undefined} name
 * @param {boolean} offersMessages
 */
function reportFields(name, offersMessages) {
  const isOnlyAdministrator = name && community.administrators?.every(one => one === name);
  return [
    !name && field(t('Username'), h('input', { name: 'about', autocapitalize: 'none', spellcheck: 'false' })),
    isOnlyAdministrator &&
      h(
        'p',
        { class: 'caution' },
        rich(
          '{name} is the only administrator, and won’t see this report. Tell the people who run the servers: they can read it.',
          { name: displayName(name) },
        ),
      ),
    ruleChoices(),
    field(
      t('What’s wrong? (optional)'),
      h('textarea', { name: 'text', rows: '3', dir: 'auto', maxlength: REPORT_CHARACTERS_MAX }),
    ),
    offersMessages &&
      choice(
        { type: 'checkbox', name: 'messages' },
        t(
          'Include the newest messages that they sent me, up to 10. This also works after a block, or after leaving a conversation.',
        ),
      ),
    choice(
      { type: 'checkbox', name: 'block', 'data-action': 'also-block' },
      t('Also block this person'),
      h('small', {}, t('You won’t see each other. They may notice the block.')),
    ),
  ];
}

/**
 * Runs after the dialog has closed, because trying again there would send a second report. Returns what to say.
 *
 * @param {string} about
 */
async function alsoBlock(about) {
  const name = displayName(about);
  try {
    await setBlocked(about, true);
  } catch (error) {
    return [...rich('Couldn’t block {name}.', { name }), ' ', error.message];
  }
  const { pathname } = location;
  if (pathname.startsWith(path`/@${about}/`) || pathname.startsWith('/messages/')) {
    tell('redraw', path`/@${about}`); // the block may hide this thread or conversation
    tell('outdated');
  } else {
    tell('redraw');
  }
  return rich('You blocked {name}.', { name });
}

/**
 * Tells the administrators about a person, and perhaps about one post. `what` may say that it is a `message`.
 *
 * @param {string} [name] without it, the dialog asks for the name, because a block may hide the person
 */
export async function report(name, post, what = 'post') {
  const texts = REPORT_TEXTS[post ? what : 'person'];
  let sent;
  async function send(values) {
    const about = name ?? values.about.trim().replace(/^@/, '');
    const rules = ticked(values, 'rule-').map(Number);
    const body = {
      user: me(),
      about,
      text: values.text,
      rules: rules.length ? rules : undefined, // older hosts refuse even an empty field
      posts: post && [post.index],
      withNewestMessages: Boolean(values.messages),
    };
    const taken = await call('POST', '/v1/reports', { body, limited: true }).catch(error => {
      throw post && error.status === 404 && error.field === 'posts' ? wrong('text', texts.gone) : error;
    });
    sent = { about, isCopied: !post || taken.posts?.length > 0, blocks: Boolean(values.block) };
  }
  if (await ask(texts.title(name), [h('p', {}, texts.effect), ...reportFields(name, !post)], t('verb|Report'), send)) {
    say([
      sent.isCopied ? t('Sent to the administrators.') : texts.sentWithout,
      ' ',
      ...rich('{name} won’t learn who reported them.', { name: displayName(sent.about) }),
      ...(sent.blocks ? [' ', ...(await alsoBlock(sent.about))] : []),
    ]);
  }
}

/**
 * Creates the button that reports a person whose posts and messages a block hides.
 *
 * @returns {HTMLElement}
 */
export const reportSomeoneButton = () =>
  h(
    'button',
    { class: 'link if-administered', 'data-action': 'report-someone', onclick: () => report() },
    t('Report someone'),
  );

// ------------------------------------------------------------ administrators

/** Creates the field for the reason. Returns false if the community has no rules. */
function ruleField(hint) {
  const options = (community.rules ?? []).map(
    (text, i) => text && h('option', { value: i + 1, dir: 'auto' }, `${i + 1}. ${text}`),
  );
  return (
    options.some(Boolean) &&
    field(
      t('Reason'),
      h('select', { name: 'rule' }, h('option', { value: '' }, t('No rule')), options.filter(Boolean)),
      hint,
    )
  );
}

const ruleIn = values => Number(values.rule ?? 0);

/** Deletes another member's post. Returns whether it is gone. */
export async function removePost({ author, index }) {
  const isGone = await ask(
    rich('Delete this post by {name}?', { name: nameLabel(author) }),
    [
      h('p', {}, t('This deletes the post for everyone. It can’t be undone. The author gets a notification.')),
      ruleField(t('The author sees the rule, but not your name.')),
    ],
    t('Delete'),
    ({ rule }) => unlessGone(call('DELETE', path`/v1/users/${author}/posts/${index}` + query({ rule }))),
  );
  if (isGone) {
    tell('removed', { author, index: Number(index) });
    say(t('Post deleted'));
  }
  return isGone;
}

/** Deletes a message of an open report. Returns whether it is gone. */
export async function removeMessage({ author, index }) {
  const isGone = await ask(
    rich('Delete this message by {name}?', { name: nameLabel(author) }),
    [h('p', {}, t('This deletes the message for everyone in its conversation. It can’t be undone.')), ruleField()],
    t('Delete'),
    ({ rule }) => unlessGone(call('DELETE', path`/v1/users/${author}/messages/${index}` + query({ rule }))),
  );
  if (isGone) {
    say(t('Message deleted'));
  }
  return isGone;
}

/** Changes a standing, in the cluster and in `user`. */
export async function setStanding(user, standing, rule) {
  await call('PUT', path`/v1/users/${user.name}/standing`, { body: { standing, rule } });
  user.standing = standing;
  refreshCommunity();
}

/** Shows how a person could come back under another name. The links that it lists have a box to withdraw them. */
async function waysBack() {
  if (community.joiners === 'EVERYBODY') {
    return h('p', { class: 'caution' }, t('Everybody can sign up here, so they can come back under another name.'));
  }
  const links = await linksForMany();
  return (
    links.length > 0 &&
    h(
      'fieldset',
      { class: 'stacked caution' },
      h('legend', {}, t('These links could let them back in under another name. Withdraw:')),
      links.map(link =>
        choice({ type: 'checkbox', name: `link-${link.index}`, value: link.index }, ...linkWords(link)),
      ),
    )
  );
}

async function withdrawChosen(values) {
  for (const index of ticked(values, 'link-')) {
    await withdraw(index);
  }
}

const LOSES_LINKS = t('All links that they made stop working.');

async function suspend(user) {
  return ask(
    rich('Suspend {name}?', { name: nameLabel(user.name) }),
    [
      h(
        'p',
        {},
        t(
          'They’re signed out everywhere, and can’t sign in until an administrator ends the suspension. Their posts stay.',
        ),
        !isClosed() && [' ', t('They can still read, as everybody can.')],
        user.standing === 'ADMINISTRATOR' && [' ', t('They’re no longer an administrator.'), ' ', LOSES_LINKS],
      ),
      ruleField(t('They see the rule when they try to sign in.')),
      await waysBack(),
    ],
    t('Suspend'),
    async values => {
      await withdrawChosen(values);
      await setStanding(user, 'SUSPENDED', ruleIn(values));
    },
  );
}

function endSuspension(user) {
  const effect = h('p', {}, t('They can sign in and post again.'));
  const title = rich('End the suspension of {name}?', { name: nameLabel(user.name) });
  return ask(title, [effect], t('End suspension'), () => setStanding(user, 'MEMBER'), 'primary');
}

function promote(user) {
  const effect = h(
    'p',
    {},
    t('Administrators let people in, read reports, and delete posts and accounts.'),
    ' ',
    t('They can take over a member’s account with a link for a new password. They can also suspend you.'),
  );
  const title = rich('Make {name} an administrator?', { name: nameLabel(user.name) });
  return ask(title, [effect], t('Make administrator'), () => setStanding(user, 'ADMINISTRATOR'), 'primary');
}

function demote(user) {
  const effect = h('p', {}, t('They stay a member.'), ' ', LOSES_LINKS);
  const title = rich('Remove {name} as administrator?', { name: nameLabel(user.name) });
  return ask(title, [effect], t('Remove'), () => setStanding(user, 'MEMBER'));
}

function clearProfile(user) {
  return ask(
    rich('Clear the profile of {name}?', { name: nameLabel(user.name) }),
    [h('p', {}, t('This deletes their display name, bio and picture. It can’t be undone.')), ruleField()],
    t('Clear profile'),
    async values => {
      const body = { displayName: '', about: '', picture: '0', rule: ruleIn(values) };
      await call('PATCH', path`/v1/users/${user.name}`, { body });
      meet([Object.assign(user, { displayName: '', about: '', picture: undefined })]);
    },
  );
}

/** Deletes another person's account, or declines a request to join. Returns whether the account is gone. */
export async function removeAccount(user) {
  // Another administrator may have let the person in. Declining would then delete a member.
  const now = await unlessGone(call('GET', path`/v1/users/${user.name}`));
  const waits = (now ?? user).standing === 'WAITING';
  const name = nameLabel(user.name);
  return ask(
    waits ? rich('Decline the request of {name}?', { name }) : rich('Delete the account of {name}?', { name }),
    [
      h(
        'p',
        {},
        waits
          ? t('This deletes the account. The username is free again, so they can ask once more.')
          : t(
              'This deletes the account and all its posts. Open reports stay. It can’t be undone, and no one can use this username again.',
            ),
      ),
      ruleField(),
      !waits && (await waysBack()),
    ],
    waits ? t('Decline') : t('Delete account'),
    async values => {
      await withdrawChosen(values);
      await unlessGone(call('DELETE', path`/v1/users/${user.name}` + query({ rule: values.rule })));
      user.isRemoved = true;
      refreshCommunity();
    },
  );
}

/** Returns what an administrator can do to this person: a label, a function, and the words for its success. */
function actionsFor({ standing, hasPassword }) {
  const isMember = !(standing in STANDINGS);
  const isAdministrator = standing === 'ADMINISTRATOR';
  return Object.entries({
    approve: standing === 'WAITING' && [
      t('Approve'),
      user => setStanding(user, 'MEMBER').then(() => true),
      t('Approved'),
    ],
    suspend: hasPassword && (isMember || isAdministrator) && [t('Suspend'), suspend, t('status|Suspended')],
    'end-suspension': standing === 'SUSPENDED' && [t('End suspension'), endSuspension, t('Suspension ended')],
    promote: hasPassword && isMember && [t('Make administrator'), promote, t('Made administrator')],
    demote: isAdministrator && [t('Remove as administrator'), demote, t('Removed as administrator')],
    'password-link': !isAdministrator && [t('Link for a new password'), passwordLink],
    'clear-profile': [t('Clear profile'), clearProfile, t('Profile cleared')],
    'remove-account': [t('Delete account'), removeAccount, t('Account deleted')],
  }).filter(([, action]) => action);
}

/** These stand apart, in order of severity. */
const DESTRUCTIVE = ['demote', 'clear-profile', 'suspend', 'remove-account'];

async function manage(name) {
  const user = await call('GET', path`/v1/users/${name}`);
  const actions = new Map(actionsFor(user));
  meet([user]);
  const button = (value, look) => h('button', { value, class: look, 'data-action': value }, actions.get(value)[0]);
  const ordinary = [...actions.keys()].filter(value => !DESTRUCTIVE.includes(value)).map(value => button(value));
  const destructive = DESTRUCTIVE.filter(value => actions.has(value)).map(value => button(value, 'danger'));
  const { closed } = openDialog(
    t('Manage {name}', { name: displayName(name) }),
    h('h2', {}, rich('Manage {name}', { name: nameLabel(name) })),
    !user.hasPassword
      ? h('p', { class: 'muted' }, t('A name without a password can’t be suspended, or be an administrator.'))
      : '',
    h(
      'form',
      { method: 'dialog', class: 'menu' },
      ordinary,
      h('fieldset', { class: 'menu destructive' }, h('legend', {}, t('Restrict or delete')), destructive),
      h('button', { value: '', class: 'link' }, t('Cancel')),
    ),
  );
  const [, act, success] = actions.get(await closed) ?? [];
  if ((await act?.(user)) && success) {
    say(success);
    return user;
  }
}

/**
 * Creates the button that leads to all that an administrator can do to a person. Returns null for the reader.
 *
 * @param changed gets the person after a change, with `isRemoved` if the account is gone
 */
export function manageButton(name, changed, { label = t('Manage'), look = '' } = {}) {
  const onclick = async () => {
    const user = await manage(name).catch(error => say(error.message));
    if (user) {
      tell('outdated');
      changed(user);
    }
  };
  const attributes = {
    class: `for-administrators ${look}`,
    'data-manage': name,
    'aria-label': t('Manage {name}', { name: displayName(name) }),
    onclick,
  };
  return name === me() ? null : h('button', attributes, label);
}

/** Creates a tag for any standing but that of a plain member. */
export const standingTag = ({ standing }) =>
  standing in STANDINGS && h('span', { class: 'tag', 'data-standing': standing }, STANDINGS[standing]);
