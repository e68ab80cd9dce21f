/** The dialogs in which members report, and in which administrators act on a post or a person. */
import { community, isClosed, ofCommunity, refreshCommunity } from './community.js';
import { ask, choice, field, h, openDialog, say, wrong } from './dom.js';
import { linksForMany, linkWords, passwordLink, withdraw } from './invitations.js';
import { call, path, query, unlessGone } from './net.js';
import { meet } from './people.js';
import { me, tell } from './session.js';

const REPORT_CHARACTERS_MAX = 1_000;

const STANDINGS = { ADMINISTRATOR: 'administrator', SUSPENDED: 'suspended', WAITING: 'waiting' };

const them = name => h('bdi', {}, name);

/**
 * Tells the administrators about a person, and perhaps about one post. `what` may say that it is a `message`.
 *
 * @param {string} [name] without it, the dialog asks for the name, because a block may hide the person
 */
export async function report(name, post, what = 'post') {
  const isOnlyAdministrator = name && community.administrators?.every(one => one === name);
  let about = name;
  let isCopied = true;
  const isSent = await ask(
    post ? [`Report this ${what} by `, them(name), '?'] : name ? ['Report ', them(name), '?'] : 'Report someone?',
    [
      h(
        'p',
        {},
        post ? `The administrators get your name and a copy of the ${what}.` : 'The administrators get your name.',
        what === 'message' && ' The report shows them nothing else of the conversation.',
      ),
      !name && field('Username', h('input', { name: 'about', autocapitalize: 'none', spellcheck: 'false' })),
      isOnlyAdministrator &&
        h(
          'p',
          { class: 'caution' },
          them(name),
          ' is the only administrator, and won’t see this report. Tell the people who run the servers: they can read it.',
        ),
      field(
        'What’s wrong? (optional)',
        h('textarea', { name: 'text', rows: '3', dir: 'auto', maxlength: REPORT_CHARACTERS_MAX }),
      ),
      !post &&
        choice(
          { type: 'checkbox', name: 'messages' },
          'Include the newest messages that they sent me, up to 10. This also works after a block, or after leaving a conversation.',
        ),
    ],
    'Report',
    async values => {
      about = name ?? values.about.trim().replace(/^@/, '');
      const taken = await call('POST', '/v1/reports', {
        body: {
          user: me(),
          about,
          text: values.text,
          posts: post && [post.index],
          withNewestMessages: Boolean(values.messages),
        },
        limited: true,
      }).catch(error => {
        throw post && error.status === 404 && error.field === 'posts'
          ? wrong('text', `This ${what} was deleted. Describe it to send the report without a copy.`)
          : error;
      });
      isCopied = !post || taken.posts?.length > 0;
    },
  );
  if (isSent) {
    say([
      'Sent to the administrators',
      ...ofCommunity(),
      isCopied ? '. ' : `, without the ${what}, which was deleted. `,
      them(about),
      ' won’t learn who reported them.',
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
    'Report someone',
  );

// ------------------------------------------------------------ administrators

/** Creates the field for the reason. Returns false if the community has no rules. */
function ruleField(hint) {
  const options = (community.rules ?? []).map((text, i) => text && h('option', { value: i + 1 }, `${i + 1}. ${text}`));
  return (
    options.some(Boolean) &&
    field('Reason', h('select', { name: 'rule' }, h('option', { value: '' }, 'No rule'), options.filter(Boolean)), hint)
  );
}

const ruleIn = values => Number(values.rule ?? 0);

/** Deletes another member's post. Returns whether it is gone. */
export async function removePost({ author, index }) {
  const isGone = await ask(
    ['Delete this post by ', them(author), '?'],
    [
      h('p', {}, 'This deletes the post for everyone. It can’t be undone. The author gets a notification.'),
      ruleField('The author sees the rule, but not your name.'),
    ],
    'Delete',
    ({ rule }) => unlessGone(call('DELETE', path`/v1/users/${author}/posts/${index}` + query({ rule }))),
  );
  if (isGone) {
    tell('removed', { author, index: Number(index) });
    say('Post deleted');
  }
  return isGone;
}

/** Deletes a message of an open report. Returns whether it is gone. */
export async function removeMessage({ author, index }) {
  const isGone = await ask(
    ['Delete this message by ', them(author), '?'],
    [h('p', {}, 'This deletes the message for everyone in its conversation. It can’t be undone.'), ruleField()],
    'Delete',
    ({ rule }) => unlessGone(call('DELETE', path`/v1/users/${author}/messages/${index}` + query({ rule }))),
  );
  if (isGone) {
    say('Message deleted');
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
    return h('p', { class: 'caution' }, 'Everybody can sign up here, so they can come back under another name.');
  }
  const links = await linksForMany();
  return (
    links.length > 0 &&
    h(
      'fieldset',
      { class: 'stacked caution' },
      h('legend', {}, 'These links could let them back in under another name. Withdraw:'),
      links.map(link =>
        choice({ type: 'checkbox', name: `link-${link.index}`, value: link.index }, ...linkWords(link)),
      ),
    )
  );
}

async function withdrawChosen(values) {
  for (const [name, index] of Object.entries(values)) {
    if (name.startsWith('link-')) {
      await withdraw(index);
    }
  }
}

const LOSES_LINKS = 'All links that they made stop working.';

async function suspend(user) {
  return ask(
    ['Suspend ', them(user.name), '?'],
    [
      h(
        'p',
        {},
        'They’re signed out everywhere, and can’t sign in until an administrator ends the suspension. Their posts stay. ',
        !isClosed() && 'They can still read, as everybody can. ',
        user.standing === 'ADMINISTRATOR' && `They’re no longer an administrator. ${LOSES_LINKS}`,
      ),
      ruleField('They see the rule when they try to sign in.'),
      await waysBack(),
    ],
    'Suspend',
    async values => {
      await withdrawChosen(values);
      await setStanding(user, 'SUSPENDED', ruleIn(values));
    },
  );
}

function endSuspension(user) {
  const effect = h('p', {}, 'They can sign in and post again.');
  return ask(['End the suspension of ', them(user.name), '?'], [effect], 'End suspension', () =>
    setStanding(user, 'MEMBER'),
  );
}

function promote(user) {
  const effect = h(
    'p',
    {},
    'Administrators let people in, read reports, and delete posts and accounts. ',
    'They can take over a member’s account with a link for a new password. They can also suspend you.',
  );
  return ask(['Make ', them(user.name), ' an administrator?'], [effect], 'Make administrator', () =>
    setStanding(user, 'ADMINISTRATOR'),
  );
}

function demote(user) {
  const effect = h('p', {}, `They stay a member. ${LOSES_LINKS}`);
  return ask(['Remove ', them(user.name), ' as administrator?'], [effect], 'Remove', () => setStanding(user, 'MEMBER'));
}

function clearProfile(user) {
  return ask(
    ['Clear the profile of ', them(user.name), '?'],
    [h('p', {}, 'This deletes their display name, bio and picture. It can’t be undone.'), ruleField()],
    'Clear profile',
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
  return ask(
    [waits ? 'Decline the request of ' : 'Delete the account of ', them(user.name), '?'],
    [
      h(
        'p',
        {},
        waits
          ? 'This deletes the account. The username is free again, so they can ask once more.'
          : 'This deletes the account and all its posts. Open reports stay. It can’t be undone, and no one can use this username again.',
      ),
      ruleField(),
      !waits && (await waysBack()),
    ],
    waits ? 'Decline' : 'Delete account',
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
    approve: standing === 'WAITING' && ['Approve', user => setStanding(user, 'MEMBER').then(() => true), 'Approved'],
    suspend: hasPassword && (isMember || isAdministrator) && ['Suspend', suspend, 'Suspended'],
    'end-suspension': standing === 'SUSPENDED' && ['End suspension', endSuspension, 'Suspension ended'],
    promote: hasPassword && isMember && ['Make administrator', promote, 'Made administrator'],
    demote: isAdministrator && ['Remove as administrator', demote, 'Removed as administrator'],
    'password-link': !isAdministrator && ['Link for a new password', passwordLink],
    'clear-profile': ['Clear profile', clearProfile, 'Profile cleared'],
    'remove-account': ['Delete account', removeAccount, 'Account deleted'],
  }).filter(([, action]) => action);
}

async function manage(name) {
  const user = await call('GET', path`/v1/users/${name}`);
  const actions = new Map(actionsFor(user));
  const { closed } = openDialog(
    `Manage ${name}`,
    h('h2', {}, 'Manage ', them(name)),
    !user.hasPassword
      ? h('p', { class: 'muted' }, 'A name without a password can’t be suspended, or be an administrator.')
      : '',
    h(
      'form',
      { method: 'dialog', class: 'menu' },
      [...actions].map(([value, [label]]) => h('button', { value, 'data-action': value }, label)),
      h('button', { value: '', class: 'link' }, 'Cancel'),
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
export function manageButton(name, changed, { label = 'Manage', look = '' } = {}) {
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
    'aria-label': `Manage ${name}`,
    onclick,
  };
  return name === me() ? null : h('button', attributes, label);
}

/** Creates a tag for any standing but that of a plain member. */
export const standingTag = ({ standing }) =>
  standing in STANDINGS && h('span', { class: 'tag', 'data-standing': standing }, STANDINGS[standing]);
