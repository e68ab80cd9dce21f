/** The section of the settings in which the reader creates and deletes tokens for scripts. */
import { dayOf } from '../../base/text.js';
import { t } from '../../i18n/translate.js';
import { groupNamed, groupsKnown, mayPost, myGroups, titleOf } from '../../store/groups.js';
import { call, path, unlessGone } from '../../transport/call.js';
import { me } from '../../transport/session.js';
import { actionButton } from '../../widgets/action.js';
import { ask } from '../../widgets/dialog.js';
import { h } from '../../widgets/dom.js';
import { choice, field, wrong } from '../../widgets/form.js';
import { copyButton, showSecret } from '../../widgets/secret.js';
import { callFresh } from '../factors/changes.js';

/**
 * @typedef {{id: string, device?: string, createTime: string, scopes?: string[], group?: string}} ScriptToken
 * @typedef {'READ' | 'POST' | 'POST_TO_GROUP'} Access
 */

/** The title and the explanation of each kind. @type {Record<Access, string[]>} */
const KINDS = {
  READ: [t('Read only'), t('Reads all that you can read, including your messages and groups.')],
  POST: [t('right|Post'), t('Writes, edits and deletes posts and messages as you, also in your groups.')],
  POST_TO_GROUP: [t('Post to one group'), t('Only posts text there. Also works as a Slack-compatible webhook.')],
};

/** @param {string} token */
const webhookOf = token => `${location.origin}/hooks/${token}`;

/** @param {Access} access @param {string} token */
function curlLine(access, token) {
  const signed = `curl -H 'Authorization: Bearer ${token}'`;
  return {
    READ: `${signed} '${location.origin}/api/v1/timelines/home'`,
    POST: `${signed} --data-urlencode 'status=Hello' '${location.origin}/api/v1/statuses'`,
    POST_TO_GROUP: `curl -H 'Content-Type: application/json' -d '{"text": "Hello"}' '${webhookOf(token)}'`,
  }[access];
}

/** @param {string} name @param {string} label @param {string} text */
export function copyable(name, label, text) {
  const code = h('code', { dir: 'ltr', 'data-secret': name }, text);
  const attributes = { class: 'setup-key script-secret', role: 'group', 'aria-label': label };
  return h('div', attributes, h('small', {}, label), copyButton(code), code);
}

/** @param {Access} access @param {string} token */
const secretsOf = (access, token) => [
  copyable('token', t('Token'), token),
  access === 'POST_TO_GROUP' && copyable('webhook', t('Webhook address'), webhookOf(token)),
  copyable('curl', t('Example'), curlLine(access, token)),
];

/** @param {string} title @param {...(Element | false)} content */
export const showOnce = (title, ...content) =>
  showSecret(
    title,
    [h('p', {}, t('Parley can’t show it again. Keep it as secret as a password.')), ...content],
    h('button', { class: 'primary', value: 'saved', 'data-action': 'token-saved' }, t('Done')),
  );

/** Tries only once. After a lost answer, a retry would leave two tokens that look alike. @param {object} body */
export const requestToken = body => callFresh('POST', '/script-tokens', body, { patience: -1 });

/** @param {string} id */
export const revokeToken = id => unlessGone(call('DELETE', path`/v1/users/${me()}/tokens/${id}`));

function creationFields() {
  const groups = myGroups().filter(mayPost);
  const options = groups.map(group => h('option', { value: group.name }, `${titleOf(group)} (@${group.name})`));
  const groupField = field(t('Group'), h('select', { name: 'group' }, options));
  groupField.hidden = true;
  const kinds = Object.entries(KINDS).map(([value, [title, explanation]]) => {
    const needsGroup = value === 'POST_TO_GROUP';
    const onchange = () => groupField.toggleAttribute('hidden', !needsGroup);
    const disabled = needsGroup && !groups.length;
    const radio = { type: 'radio', name: 'access', value, checked: value === 'READ', disabled, onchange };
    return choice(radio, title, h('small', {}, explanation));
  });
  return [
    field(t('Name'), h('input', { name: 'label', maxlength: 50, autocomplete: 'off' })),
    h('fieldset', { class: 'filter-contexts' }, h('legend', {}, t('What the token can do')), kinds),
    groupField,
  ];
}

async function create() {
  const owner = me();
  /** @type {{access: Access, token: string} | undefined} */
  let created;
  /** @param {{label: string, access: Access, group?: string}} values */
  async function submit({ label, access, group }) {
    if (!label.trim()) {
      throw wrong('label', t('Give the token a name.'));
    }
    const { token } = await requestToken({ label, access, group: access === 'POST_TO_GROUP' ? group : undefined });
    created = { access, token };
  }
  await groupsKnown();
  await ask(t('Create token'), creationFields(), t('Create token'), submit, 'primary');
  if (created && me() === owner) {
    await showOnce(t('Copy your token now'), ...secretsOf(created.access, created.token));
  }
}

/** @param {ScriptToken} token */
export const isCalendar = ({ scopes = [] }) => scopes.includes('calendar');

/** @param {ScriptToken} token */
function rightsOf(token) {
  const { scopes = [], group } = token;
  if (isCalendar(token)) {
    return t('Only reads your events and your own answers.');
  } else if (!scopes.includes('post:group')) {
    return KINDS[scopes.includes('read') ? 'READ' : 'POST'][1];
  }
  return group ? t('Only posts to {group}.', { group: titleOf(groupNamed(group)) }) : t('Its group was deleted.');
}

/** @param {ScriptToken} token @param {() => unknown} [redraw] */
export function tokenRow(token, redraw) {
  const name = token.device ?? '';
  const label = t('Delete the token {name}', { name });
  const effect = isCalendar(token)
    ? t('Calendars that use it will lose your events.')
    : t('Scripts that use it will stop working.');
  const remove = async () =>
    (await ask(label, [h('p', {}, effect)], t('Delete'), () => revokeToken(token.id))) && redraw?.();
  const created = t('Created {date}', { date: dayOf(token.createTime) });
  return h(
    'li',
    { 'data-script-token': token.id },
    h('span', {}, h('bdi', {}, name), h('small', {}, rightsOf(token)), h('small', {}, created)),
    actionButton('delete-token', t('Delete'), remove, { 'aria-label': label }),
  );
}

/** @param {Element} list of the tokens */
export const scriptSettings = list =>
  h(
    'section',
    {},
    h('h2', {}, t('Tokens for scripts')),
    h(
      'p',
      {},
      t('A token lets a program read or post as you. A new password, or signing out on all devices, ends all tokens.'),
    ),
    list,
    actionButton('create-token', t('Create token'), create),
  );
