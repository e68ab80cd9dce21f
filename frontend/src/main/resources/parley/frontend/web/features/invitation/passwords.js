/** Lets administrators make the links with which members choose a new password. */
import { list, rich, t } from '../../i18n/translate.js';
import { pages } from '../../transport/call.js';
import { actionButton } from '../../widgets/action.js';
import { ask, closingButtons, openDialog } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { nameLabel } from '../../widgets/person.js';
import { unlinkWarning } from '../entrance/sign-on.js';
import { handOver, makeLinks } from './sheet.js';

const PASSWORD_LINKS_MAX = 200; // each takes a call
const SEARCHED_PAGES_MAX = 20;
const NAMED_MAX = 30;

/** Makes the link for one member. @param {{name: string, singleSignOn?: boolean}} user */
export async function passwordLink({ name, singleSignOn }) {
  const title = rich('Make a link for a new password for {user}?', { user: nameLabel(name) });
  const effect = t('Anyone who opens it can take over this account. Make sure that the right person has asked you.');
  /** @type {import('./sheet.js').Card[]} */
  const links = [];
  const make = async () => links.push(...(await makeLinks({ forUser: name }, { limited: true })));
  if (await ask(title, [effect, singleSignOn && unlinkWarning()], t('Make link'), make)) {
    await handOver(links, t('It works once, for one day.'));
  }
}

/** Returns the `names` without a password. In a very large community these are not all, and `isPart` says so. */
export async function withoutPassword() {
  const names = [];
  let searched = 0;
  for await (const { users = [], nextPageToken } of pages('/v1/users')) {
    names.push(...users.flatMap((/** @type {Record<string, any>} */ user) => (user.hasPassword ? [] : user.name)));
    if (nextPageToken && ++searched === SEARCHED_PAGES_MAX) {
      return { names, isPart: true };
    }
  }
  return { names, isPart: false };
}

/**
 * Names the people from {@link withoutPassword}, and offers a link for each.
 *
 * @param {{names: string[], isPart: boolean}} found
 */
export function passwordOffer({ names, isPart }, isLockedOut = false) {
  const status = h('p', { class: 'status', role: 'status' });
  const count = names.length;
  async function make() {
    const cards = [];
    status.textContent = t('{count, plural, one {Making # link…} other {Making # links…}}', { count });
    try {
      for (const forUser of names) {
        cards.push(...(await makeLinks({ forUser })));
      }
      status.textContent = t('{count, plural, one {You made # link.} other {You made # links.}}', { count });
    } catch (error) {
      status.textContent = t(
        '{count, plural, one {You made only {made} of # link: {reason}} other {You made only {made} of # links: {reason}}}',
        { count, made: cards.length, reason: /** @type {Error} */ (error).message },
      );
    }
    if (cards.length) {
      await handOver(cards, t('Give each person only their own link. It works once, for one day.'));
    }
  }
  const named = isPart || count > NAMED_MAX ? `${names.slice(0, NAMED_MAX).join(', ')}, …` : list(names).join('');
  const values = { count, names: named };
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
      : [actionButton('password-links', t('Make links for them'), make, { type: 'button' }), status],
  );
}

/** Finds the users without a password, and offers links for them in a dialog. */
export async function offerPasswords() {
  const found = await withoutPassword();
  if (!found.names.length && !found.isPart) {
    return say(t('Everyone has a password'));
  }
  await openDialog(
    t('Users without a password'),
    h('h2', {}, t('Users without a password')),
    passwordOffer(found),
    closingButtons(h('button', {}, t('Close'))),
  ).closed;
}
