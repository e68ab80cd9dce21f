/** Lets administrators make, list and withdraw the links that let people in. */
import { administers, hostLabel, isOperator } from './community.js';
import { ask, field, form, h, openDialog, say, wrong } from './dom.js';
import { pagedFeed, settle } from './feed.js';
import { list, rich, t } from './i18n/translate.js';
import { singleLinks } from './invitation/links.js';
import { handOver, readLabels } from './invitation/sheet.js';
import { call, path, pages, query, unlessGone } from './net.js';
import { nameLabel } from './people.js';
import { unlinkWarning } from './sign-on/views.js';
import { dayOf, until } from './text.js';

const LINKS_MAX = 1_000;
const PEOPLE_MAX = 1_000_000;
const PASSWORD_LINKS_MAX = 200; // each takes a call
const SEARCHED_PAGES_MAX = 20;
const NAMED_MAX = 30;

export const withdraw = (index, parameters = {}) =>
  unlessGone(call('DELETE', path`/v1/invitations/${index}` + query(parameters)));

/** Returns the invitations whose links let in more than one person each. */
export async function linksForMany() {
  const found = [];
  for await (const { invitations = [] } of pages('/v1/invitations')) {
    found.push(...invitations.filter(({ forUser, people }) => !forUser && people !== 1));
  }
  return found;
}

function purpose({ forUser, links: count, people: most }) {
  if (forUser) {
    return rich('New password for {user}', { user: forUser });
  }
  if (!most) {
    return t('{count, plural, one {# link for any number of people} other {# links for any number of people each}}', {
      count,
    });
  }
  return count === 1
    ? t('{most, plural, one {1 link for # person} other {1 link for # people}}', { most })
    : [
        t('{count, plural, one {# link} other {# links}}', { count }),
        t('{most, plural, one {# person per link} other {# people per link}}', { most }),
      ].join(' · ');
}

/** Describes an invitation: what it is for, and below that how far it is used, and when it ends. */
export function linkWords(invitation) {
  const { by, forUser, links, people, used = 0, groups = [], createTime, endTime, finished, firstLabel } = invitation;
  const uses = people
    ? t('{used} of {total} used', { used, total: links * people })
    : t('{count, plural, one {used # time} other {used # times}}', { count: used });
  const end = finished ? t('invitation|ended') : endTime ? t('ends {time}', { time: until(endTime) }) : t('never ends');
  const made = { day: createTime ? dayOf(createTime) : '', user: isOperator(by) ? hostLabel(by) : by };
  return [
    firstLabel && h('div', {}, h('bdi', { class: 'name' }, firstLabel, links > 1 && ' …')),
    h('span', {}, purpose(invitation)),
    groups.length > 0 && h('small', {}, rich('People also join {groups}.', { groups: list(groups).join('') })),
    h(
      'small',
      {},
      !forUser && `${uses} · `,
      `${end} · `,
      isOperator(by) ? rich('made {day} by an operator {user}', made) : rich('made {day} by {user}', made),
    ),
  ];
}

/**
 * Makes links, and returns their cards. Addresses begin as the administrator's own does, because a host behind a
 * proxy may not know it. But an address of this machine would work for nobody else. And if the administrator has come
 * by plain HTTP, the host's HTTPS address is the public one.
 */
async function makeLinks(body, options, labels = body.labels) {
  const { invitation, codes, addresses } = await call('POST', '/v1/invitations', { body, ...options });
  const isLocal = /^(localhost|127\.[\d.]+|\[::1])$/.test(location.hostname);
  const bypassesHttps = location.protocol === 'http:' && addresses?.[0]?.startsWith('https:');
  return codes.map((code, i) => ({
    invitation,
    number: i + 1,
    label: labels?.[i] ?? invitation.forUser,
    address: ((isLocal || bypassesHttps) && addresses?.[i]) || `${location.origin}/invite/${code}`,
  }));
}

// ------------------------------------------------------------ links for a new password

/** Makes the link with which one member chooses a new password. */
export async function passwordLink({ name, singleSignOn }) {
  let links;
  const isMade = await ask(
    rich('Make a link for a new password for {user}?', { user: nameLabel(name) }),
    [
      h('p', {}, t('Anyone who opens it can take over this account. Make sure that the right person has asked you.')),
      singleSignOn && unlinkWarning(),
    ],
    t('Make link'),
    async () => (links = await makeLinks({ forUser: name }, { limited: true })),
  );
  if (isMade) {
    await handOver(links, t('It works once, for one day.'));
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
export function passwordOffer({ names, isPart }, isLockedOut = false) {
  const status = h('p', { class: 'status', role: 'status' });
  let isBusy = false;
  async function make() {
    if (isBusy) {
      return;
    }
    isBusy = true;
    const cards = [];
    try {
      for (const forUser of names) {
        status.textContent = t('{count, plural, one {Making # link…} other {Making # links…}}', {
          count: names.length,
        });
        cards.push(...(await makeLinks({ forUser })));
      }
      status.textContent = t('{count, plural, one {You made # link.} other {You made # links.}}', {
        count: cards.length,
      });
    } catch (error) {
      status.textContent = t(
        '{count, plural, one {You made only {made} of # link: {reason}} other {You made only {made} of # links: {reason}}}',
        { count: names.length, made: cards.length, reason: error.message },
      );
    }
    isBusy = false;
    if (cards.length) {
      await handOver(cards, t('Give each person only their own link. It works once, for one day.'));
    }
  }
  const values = {
    count: names.length,
    names: isPart || names.length > NAMED_MAX ? `${names.slice(0, NAMED_MAX).join(', ')}, …` : list(names).join(''),
  };
  return h(
    'div',
    { class: 'caution' },
    h(
      'p',
      {},
      isLockedOut
        ? rich(
            '{count, plural, one {# user has no password, and can’t sign in any more: {names}} other {# users have no password, and can’t sign in any more: {names}}}',
            values,
          )
        : rich(
            '{count, plural, one {# user has no password: {names}} other {# users have no password: {names}}}',
            values,
          ),
    ),
    isPart && h('p', {}, t('There may be more.')),
    isPart || names.length > PASSWORD_LINKS_MAX
      ? h(
          'p',
          {},
          rich('An operator can make links for them: {command}', {
            command: h('code', {}, 'parley invite --without-password'),
          }),
        )
      : [
          h('button', { type: 'button', 'data-action': 'password-links', onclick: make }, t('Make links for them')),
          status,
        ],
  );
}

async function offerPasswords() {
  const found = await withoutPassword();
  if (!found.names.length && !found.isPart) {
    return say(t('Everybody has a password'));
  }
  await openDialog(
    t('Users without a password'),
    h('h2', {}, t('Users without a password')),
    passwordOffer(found),
    h('form', { method: 'dialog', class: 'buttons' }, h('button', {}, t('Close'))),
  ).closed;
}

// ------------------------------------------------------------ the view

function invitationRow(invitation) {
  const { index, links: count, finished } = invitation;
  const [label, question] = finished
    ? [t('Delete'), t('Delete this invitation?')]
    : count > 1
      ? [
          t('Withdraw all'),
          t('{count, plural, one {Withdraw this link?} other {Withdraw these # links?}}', { count }),
        ]
      : [t('Withdraw'), t('Withdraw this link?')];
  const onclick = async () => {
    const effects = [
      h('p', {}, t('This can’t be undone. People who have joined already stay.')),
      invitation.firstLabel && h('p', {}, t('The labels are erased.')),
    ];
    if (await ask(question, effects, label, () => withdraw(index, { evenIfFinished: true }))) {
      details?.remove();
      settle(invitation, button, finished ? t('Deleted') : t('Withdrawn'));
    }
  };
  const button = h('button', { 'data-action': finished ? 'delete-invitation' : 'withdraw', onclick }, label);
  const words = h('div', { class: 'who' }, linkWords(invitation));
  const recount = used => words.replaceChildren(...linkWords({ ...invitation, used }).filter(Boolean));
  const details = count > 1 && !invitation.outcome ? singleLinks(invitation, recount) : null;
  return h(
    'article',
    { class: 'person', 'data-invitation': index, tabindex: '-1' },
    words,
    invitation.outcome ?? button,
    details,
  );
}

function wholeNumber(values, name, most) {
  const number = Number(values[name]);
  if (!Number.isInteger(number) || number < 1 || number > most) {
    throw wrong(name, t('Enter a number from 1 to {most}.', { most }));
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
  function reload() {
    const nothing = t('No link works at the moment.');
    const feed = pagedFeed('/v1/invitations', 'invitations', {
      label: t('Links'),
      nothing,
      render: invitationRow,
      parameters: { group, withFinished: true },
    });
    place.replaceChildren(feed.element);
    return feed.ready;
  }
  const number = (name, max) => h('input', { name, type: 'number', min: '1', max, value: '1' });
  const days = [1, 7, 30, 0].map(value =>
    h(
      'option',
      { value, selected: value === 7 },
      value ? t('{count, plural, one {# day} other {# days}}', { count: value }) : t('Never'),
    ),
  );
  const linkCount = number('links', LINKS_MAX);
  const oninput = ({ target }) => {
    const { length } = readLabels(target.value);
    linkCount.readOnly = length > 0;
    linkCount.value = length || 1;
  };
  const making = form(
    [
      field(
        t('Labels (optional)'),
        h('textarea', { name: 'labels', rows: '3', dir: 'auto', spellcheck: 'false', oninput }),
        t(
          'One per line, such as the families of a class. Each gets its own link. Administrators and the managers of the groups below see them.',
        ),
      ),
      h(
        'div',
        { class: 'fields' },
        field(t('Links'), linkCount),
        field(t('People per link'), number('people', PEOPLE_MAX)),
        field(t('End after'), h('select', { name: 'days' }, days)),
      ),
      field(
        t('Groups (optional)'),
        h('input', { name: 'groups', value: group, autocomplete: 'off', autocapitalize: 'none', spellcheck: 'false' }),
        t('People also join these groups, and can read all their posts. Separate short names with commas.'),
      ),
      h('p', { class: 'muted' }, t('A link for several people can be passed on, and lets a suspended person back in.')),
    ],
    t('Make links'),
    async values => {
      const links = wholeNumber(values, 'links', LINKS_MAX);
      const people = wholeNumber(values, 'people', PEOPLE_MAX);
      const groups = values.groups.match(/[^\s,;\u060C\u061B@]+/g) ?? undefined; // older hosts refuse the field
      const labels = readLabels(values.labels);
      const body = { links, people, groups, days: Number(values.days) };
      let caution;
      const cards = await makeLinks(labels.length ? { ...body, labels } : body, { limited: true }).catch(error => {
        if (error.reason !== 'UPGRADE_PENDING' || !labels.length) {
          throw error;
        }
        caution = t('Parley is being upgraded, so the labels are only on this sheet.');
        return makeLinks(body, { limited: true }, labels);
      });
      reload();
      await handOver(cards, t('Anyone who has a link can join.'), caution);
    },
  );
  making.querySelector('button').dataset.action = 'make-links';
  const offer = () => offerPasswords().then(reload, error => say(error.message));
  return {
    ready: reload(),
    content: [
      administers()
        ? h('div', { class: 'settings' }, h('section', {}, h('h2', {}, t('Invite people')), making))
        : h('p', { class: 'notice' }, t('Ask an administrator for a link that lets people into this group.')),
      h('h2', {}, t('Invitations')),
      place,
      !group &&
        h(
          'p',
          { class: 'muted footnote' },
          t('A member forgot their password? Choose Manage under Members.'),
          ' ',
          h('button', { class: 'link', onclick: offer }, t('Find users without a password')),
        ),
    ],
  };
}
