/** The form that invites people, and below it the invitations. */
import { t } from '../../i18n/translate.js';
import { administers, community } from '../../store/community.js';
import { titleOf } from '../../store/groups.js';
import { onDemand } from '../../transport/modules.js';
import { actionButton } from '../../widgets/action.js';
import { h } from '../../widgets/dom.js';
import { field, form, wrong } from '../../widgets/form.js';
import { readerIsOfficial } from '../../widgets/rights.js';
import { groupPicker } from './groups.js';
import { invitationFeed } from './list.js';
import { offerPasswords } from './passwords.js';
import { daysField, handOver, makeLinks, readLabels } from './sheet.js';

const importMailInvitations = onDemand(() => import('./mail.js'));

const LINKS_MAX = 1_000;
const PEOPLE_MAX = 1_000_000;

/** @param {Record<string, string>} values @param {string} name @param {number} most */
function wholeNumber(values, name, most) {
  const number = Number(values[name]);
  if (!Number.isInteger(number) || number < 1 || number > most) {
    throw wrong(name, t('Enter a number from 1 to {most}.', { most }));
  }
  return number;
}

/** @param {ReturnType<typeof groupPicker>} picker @param {() => void} made */
function invitationForm(picker, made) {
  /** @param {string} name @param {number} max */
  const number = (name, max) => h('input', { name, type: 'number', min: '1', max, value: '1' });
  const linkCount = number('links', LINKS_MAX);
  const oninput = (/** @type {{target: HTMLTextAreaElement}} */ { target }) => {
    const { length } = readLabels(target.value);
    linkCount.readOnly = length > 0;
    linkCount.value = length || 1;
  };
  return form(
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
        daysField(),
      ),
      picker.element,
      h('p', { class: 'muted' }, t('A link for several people can be passed on, and lets a suspended person back in.')),
    ],
    t('Make links'),
    async (/** @type {Record<string, string>} */ values) => {
      const links = wholeNumber(values, 'links', LINKS_MAX);
      const people = wholeNumber(values, 'people', PEOPLE_MAX);
      const picked = picker.picked();
      const groups = picked.map(group => group.name);
      const body = { links, people, groups, labels: readLabels(values.labels), days: Number(values.days) };
      const cards = await makeLinks(body, { limited: true });
      made();
      handOver(
        cards.map(card => ({ ...card, groups: picked.map(titleOf) })),
        t('Anyone who has a link can join.'),
      );
    },
    { 'data-action': 'make-links' },
  );
}

/**
 * The part of the community's view, or of a group's, that is about links. Managers who are not staff only withdraw them.
 *
 * @param {import('../../store/groups.js').Group} [group]
 */
export function linksPart(group) {
  const place = h('div');
  function reload() {
    const feed = invitationFeed(group?.name);
    place.replaceChildren(feed.element);
    return feed.ready;
  }
  const picker = readerIsOfficial() ? groupPicker(group) : undefined;
  const offer = () => offerPasswords().then(reload);
  const byMail = async () => (await importMailInvitations()).inviteByMail(group).then(reload);
  const mailButton =
    community.sendsEmail && administers() && h('p', {}, actionButton('invite-by-mail', t('Invite by email'), byMail));
  return {
    ready: Promise.all([reload(), picker?.ready]),
    content: [
      picker
        ? h(
            'div',
            { class: 'settings' },
            h('section', {}, h('h2', {}, t('Invite people')), mailButton, invitationForm(picker, reload)),
          )
        : h('p', { class: 'notice' }, t('Ask an administrator for a link that lets people into this group.')),
      h('h2', {}, t('Invitations')),
      place,
      !group &&
        h(
          'p',
          { class: 'muted footnote' },
          t('A member forgot their password? Choose Manage under Members.'),
          ' ',
          actionButton('find-without-password', t('Find users without a password'), offer, { class: 'link' }),
        ),
    ],
  };
}
