/** Lets administrators make, list and withdraw the links that let people in. */
import { administers, isOperator } from './community.js';
import { ask, field, form, h, openDialog, say, wrong } from './dom.js';
import { pagedFeed, settle } from './feed.js';
import { call, path, pages, unlessGone } from './net.js';
import { unlinkWarning } from './sign-on/views.js';
import { count, dayOf, sentence, until } from './text.js';

const LINKS_MAX = 1_000;
const PEOPLE_MAX = 1_000_000;
const PASSWORD_LINKS_MAX = 200; // each takes a call
const SEARCHED_PAGES_MAX = 20;
const NAMED_MAX = 30;

export const withdraw = index => unlessGone(call('DELETE', path`/v1/invitations/${index}`));

/** Returns the invitations whose links let in more than one person each. */
export async function linksForMany() {
  const found = [];
  for await (const { invitations = [] } of pages('/v1/invitations')) {
    found.push(...invitations.filter(({ forUser, people }) => !forUser && people !== 1));
  }
  return found;
}

/** Describes an invitation: what it is for, and below that how far it is used, and when it ends. */
export function linkWords({ by, forUser, links, people = 0, used = 0, groups = [], createTime, endTime }) {
  const each = `${people ? count(people, 'person', 'people') : 'any number of people'}${links > 1 ? ' each' : ''}`;
  return [
    h('span', {}, forUser ? ['New password for ', h('bdi', {}, forUser)] : `${count(links, 'link')} for ${each}`),
    groups.length > 0 && h('small', {}, sentence('People also join {groups}.', { groups: groups.join(', ') })),
    h(
      'small',
      {},
      !forUser && (people ? `${used} of ${links * people} used · ` : `used ${count(used, 'time')} · `),
      endTime ? `ends ${until(endTime)}` : 'never ends',
      ` · made ${createTime ? dayOf(createTime) : ''} by `,
      isOperator(by) ? `an operator ${by}` : h('bdi', {}, by),
    ),
  ];
}

/**
 * Makes links, and returns their addresses. They begin as the administrator's own address does, because a host behind a
 * proxy may not know it. But an address of this machine would work for nobody else. And if the administrator has come
 * by plain HTTP, the host's HTTPS address is the public one.
 */
async function makeLinks(body, options) {
  const { codes, addresses } = await call('POST', '/v1/invitations', { body, ...options });
  const isLocal = /^(localhost|127\.[\d.]+|\[::1])$/.test(location.hostname);
  const bypassesHttps = location.protocol === 'http:' && addresses?.[0]?.startsWith('https:');
  return (isLocal || bypassesHttps) && addresses?.length
    ? addresses
    : codes.map(code => `${location.origin}/invite/${code}`);
}

/** Shows new links, one on a line. The cluster cannot show them again, so the dialog warns before they are lost. */
function handOver(lines, explanation) {
  const [title, it] = lines.length === 1 ? ['Your link', 'it'] : [`Your ${count(lines.length, 'link')}`, 'them'];
  const text = `${lines.join('\n')}\n`;
  const status = h('p', { class: 'status', role: 'status' });
  let mayClose = false;
  const kept = words => {
    mayClose = true;
    status.textContent = words;
  };
  const list = h(
    'textarea',
    { class: 'links', readonly: true, translate: 'no', 'aria-label': title, oncopy: () => kept('Copied.') },
    text.trim(),
  );
  const copy = ({ currentTarget }) => {
    list.select();
    document.execCommand('copy'); // pages without encryption have no navigator.clipboard
    currentTarget.focus();
  };
  const warn = event => {
    if (!mayClose) {
      event.preventDefault();
      kept(`You haven’t copied ${it} yet. Close again to lose ${it}.`);
    }
  };
  const file = { href: `data:text/plain;charset=utf-8,${encodeURIComponent(text)}`, download: 'links.txt' };
  const { dialog, closed } = openDialog(
    title,
    h('h2', {}, title),
    h('p', {}, explanation, ' ', h('strong', {}, `Copy or download ${it} now: Parley can’t show ${it} again.`)),
    list,
    status,
    h(
      'form',
      { method: 'dialog', class: 'buttons', onsubmit: warn },
      h('button', { type: 'button', class: 'primary', 'data-action': 'copy', autofocus: true, onclick: copy }, 'Copy'),
      h('a', { class: 'button', ...file, onclick: () => kept('Saved as links.txt.') }, 'Download'),
      h('button', { 'data-action': 'close' }, 'Close'),
    ),
  );
  dialog.addEventListener('cancel', warn);
  return closed;
}

// ------------------------------------------------------------ links for a new password

/** Makes the link with which one member chooses a new password. */
export async function passwordLink({ name, singleSignOn }) {
  let links;
  const isMade = await ask(
    ['Make a link for a new password for ', h('bdi', {}, name), '?'],
    [
      h('p', {}, 'Anyone who opens it can take over this account. Make sure that the right person has asked you.'),
      singleSignOn && unlinkWarning(),
    ],
    'Make link',
    async () => (links = await makeLinks({ forUser: name }, { limited: true })),
  );
  if (isMade) {
    await handOver(links, 'It works once, for one day.');
  }
}

/** Returns the `names` without a password. In a very large community these are not all, and `isPart` says so. */
export async function withoutPassword() {
  const names = [];
  let searched = 0;
  for await (const { users = [], nextPageToken } of pages('/v1/users')) {
    names.push(...users.filter(user => !user.hasPassword).map(user => user.name));
    if (nextPageToken && ++searched === SEARCHED_PAGES_MAX) {
      return { names, isPart: true };
    }
  }
  return { names, isPart: false };
}

/** Names the people from {@link withoutPassword}, and offers a link for each. */
export function passwordOffer({ names, isPart }, consequence = '') {
  const status = h('p', { class: 'status', role: 'status' });
  let isBusy = false;
  async function make() {
    if (isBusy) {
      return;
    }
    isBusy = true;
    const lines = [];
    try {
      for (const forUser of names) {
        status.textContent = `Making ${count(names.length, 'link')}…`;
        lines.push(`${forUser} ${await makeLinks({ forUser })}`);
      }
      status.textContent = `You made ${count(lines.length, 'link')}.`;
    } catch (error) {
      status.textContent = `You made only ${lines.length} of ${names.length} links: ${error.message}`;
    }
    isBusy = false;
    if (lines.length) {
      await handOver(lines, 'Give each person only their own link. It works once, for one day.');
    }
  }
  return h(
    'div',
    { class: 'caution' },
    h(
      'p',
      {},
      `${isPart ? 'At least ' : ''}${count(names.length, 'user has', 'users have')} no password${consequence}: `,
      h('bdi', {}, names.slice(0, NAMED_MAX).join(', ')),
      isPart || names.length > NAMED_MAX ? ', …' : '.',
    ),
    isPart || names.length > PASSWORD_LINKS_MAX
      ? h('p', {}, 'An operator can make links for them: ', h('code', {}, 'parley invite --without-password'))
      : [
          h('button', { type: 'button', 'data-action': 'password-links', onclick: make }, 'Make links for them'),
          status,
        ],
  );
}

async function offerPasswords() {
  const found = await withoutPassword();
  if (!found.names.length && !found.isPart) {
    return say('Everybody has a password');
  }
  await openDialog(
    'Users without a password',
    h('h2', {}, 'Users without a password'),
    passwordOffer(found),
    h('form', { method: 'dialog', class: 'buttons' }, h('button', {}, 'Close')),
  ).closed;
}

// ------------------------------------------------------------ the view

function invitationRow(invitation) {
  const onclick = async () => {
    const question = invitation.links > 1 ? `Withdraw these ${invitation.links} links?` : 'Withdraw this link?';
    const effect = h('p', {}, 'This can’t be undone. People who have joined already stay.');
    if (await ask(question, [effect], 'Withdraw', () => withdraw(invitation.index))) {
      settle(invitation, button, 'Withdrawn');
    }
  };
  const button = h('button', { 'data-action': 'withdraw', onclick }, 'Withdraw');
  return h(
    'article',
    { class: 'person', 'data-invitation': invitation.index, tabindex: '-1' },
    h('div', { class: 'who' }, linkWords(invitation)),
    invitation.outcome ?? button,
  );
}

function wholeNumber(values, name, most) {
  const number = Number(values[name]);
  if (!Number.isInteger(number) || number < 1 || number > most) {
    throw wrong(name, `Enter a number from 1 to ${most.toLocaleString('en')}.`);
  }
  return number;
}

/**
 * The part of the community's view, or of a group's, that is about links. A group's managers can only withdraw them.
 *
 * @param {{group?: string}} [parameters]
 */
export function linksPart({ group } = {}) {
  const place = h('div');
  function list() {
    const nothing = 'No link works at the moment.';
    const feed = pagedFeed('/v1/invitations', 'invitations', {
      label: 'Links',
      nothing,
      render: invitationRow,
      parameters: { group },
    });
    place.replaceChildren(feed.element);
    return feed.ready;
  }
  const number = (name, max) => h('input', { name, type: 'number', min: '1', max, value: '1' });
  const days = [1, 7, 30, 0].map(value =>
    h('option', { value, selected: value === 7 }, value ? count(value, 'day') : 'Never'),
  );
  const making = form(
    [
      h(
        'div',
        { class: 'fields' },
        field('Links', number('links', LINKS_MAX)),
        field('People per link', number('people', PEOPLE_MAX)),
        field('End after', h('select', { name: 'days' }, days)),
      ),
      field(
        'Groups (optional)',
        h('input', { name: 'groups', value: group, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' }),
        'People also join these groups, and can read all their posts. Separate short names with commas.',
      ),
      h('p', { class: 'muted' }, 'A link for several people can be passed on, and lets a suspended person back in.'),
    ],
    'Make links',
    async values => {
      const links = wholeNumber(values, 'links', LINKS_MAX);
      const people = wholeNumber(values, 'people', PEOPLE_MAX);
      const groups = values.groups.match(/[^\s,;@]+/g) ?? undefined; // older hosts refuse the field
      const made = await makeLinks({ links, people, groups, days: Number(values.days) }, { limited: true });
      list();
      await handOver(made, 'Anyone who has a link can join.');
    },
  );
  const offer = () => offerPasswords().then(list, error => say(error.message));
  return {
    ready: list(),
    content: [
      administers()
        ? h('div', { class: 'settings' }, h('section', {}, h('h2', {}, 'Invite people'), making))
        : h('p', { class: 'notice' }, 'Ask an administrator for a link that lets people into this group.'),
      h('h2', {}, 'Links that work'),
      place,
      !group &&
        h(
          'p',
          { class: 'muted footnote' },
          'A member forgot their password? Choose Manage under Members. ',
          h('button', { class: 'link', onclick: offer }, 'Find users without a password'),
        ),
    ],
  };
}
