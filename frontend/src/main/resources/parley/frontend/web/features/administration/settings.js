/** Lets administrators change the community. It asks first where a change locks people out, or publishes posts. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { community, isClosed, learnCommunity } from '../../store/community.js';
import { call } from '../../transport/call.js';
import { ask } from '../../widgets/dialog.js';
import { h, say } from '../../widgets/dom.js';
import { changesOf, choice, field, form } from '../../widgets/form.js';
import { reservationFields } from '../../widgets/rights.js';
import { passwordOffer, withoutPassword } from '../invitation/passwords.js';
import { requireApproval, stayingFields } from '../member/staying.js';
import { retentionSection } from '../retention/settings.js';
import { requirementSection } from './factors.js';
import { logoSettings, noticeSettings } from './identity.js';

const RULES_MAX = 30;
export const CHARACTERS_MAX = { name: 200, about: 2_000, contact: 500, rule: 500 };

/** Saves some settings. The others stay, also if another administrator has just changed them. */
export async function save(body) {
  await call('PATCH', '/v1/community', { body });
  await learnCommunity();
  tell('outdated');
}

function description() {
  let shown = community;
  const limited = name => ({ name, dir: 'auto', maxlength: CHARACTERS_MAX[name], autocomplete: 'off' });
  return form(
    [
      h('p', { class: 'muted' }, t('Everyone can read these and the rules, also without signing in.')),
      field(t('Name'), h('input', { ...limited('name'), value: shown.name })),
      field(t('About'), h('textarea', { ...limited('about'), rows: '3' }, shown.about)),
      field(
        t('Contact'),
        h('input', { ...limited('contact'), value: shown.contact }),
        t('How people reach you if they can’t sign in.'),
      ),
    ],
    t('Save'),
    async values => {
      await save(changesOf(values, shown));
      shown = values;
      say(t('Saved'));
    },
  );
}

/** The form for the rules. It cannot move a rule, because reasons name rules by their numbers. */
function rules() {
  let shown;
  const list = h('ol', { class: 'rules' });
  const add = h(
    'button',
    { type: 'button', 'data-action': 'add-rule', onclick: () => addRule('').focus() },
    t('Add a rule'),
  );

  function addRule(value) {
    const number = list.children.length + 1;
    const input = h('input', {
      value,
      dir: 'auto',
      maxlength: CHARACTERS_MAX.rule,
      placeholder: number <= shown.length ? t('rule|No longer applies') : null,
      'aria-label': t('Rule {number}', { number }),
    });
    list.append(h('li', {}, input));
    add.hidden = number >= RULES_MAX;
    return input;
  }

  function draw() {
    shown = community.rules ?? [];
    list.replaceChildren();
    (shown.length ? shown : ['']).forEach(addRule);
  }

  async function saveRules() {
    const typed = [...list.querySelectorAll('input')].map(input => input.value.trim());
    await learnCommunity();
    // Another administrator may have changed or added rules. They stay, unless this form has changed the same one.
    const now = community.rules ?? [];
    const isChanged = i => i < shown.length && typed[i] !== shown[i];
    const texts = [
      ...now.map((text, i) => (isChanged(i) ? typed[i] : text)),
      ...typed.slice(shown.length).filter(Boolean),
    ];
    const reworded = now
      .map(
        (text, i) =>
          texts[i] &&
          texts[i] !== text &&
          h('li', { value: i + 1 }, h('del', { dir: 'auto' }, text), ' ', h('ins', { dir: 'auto' }, texts[i])),
      )
      .filter(Boolean);
    const send = () => save({ rules: { texts } });
    if (!reworded.length) {
      await send();
    } else if (!(await ask(t('Change what earlier reasons say?'), rewording(reworded), t('Change rules'), send))) {
      return false;
    }
    draw();
    say(t('Rules saved'));
  }

  draw();
  const hint = t('To give up a rule, empty it. The others keep their numbers.');
  return form([h('p', { class: 'muted' }, hint), list, h('p', {}, add)], t('Save'), saveRules);
}

const rewording = items => [
  h('p', {}, t('Suspensions, notifications and the log name a rule by its number. They will show the new text:')),
  h('ol', { class: 'rules' }, items),
  h('p', {}, t('If the meaning changes, empty the old rule and add a new one instead.')),
];

/** Creates what the answering host lacks to keep a closed community secret. */
export const warnings = () =>
  (community.warnings ?? []).map(text => h('p', { class: 'caution sentence', lang: 'en', dir: 'auto' }, text));

const ANYONE_READS = t('Anyone can sign up, and then read everything that members have written.');

async function close(changes, joiners) {
  const [lockedOut, staying] = await Promise.all([withoutPassword(), stayingFields()]);
  return ask(
    t('Close the community?'),
    [
      h(
        'p',
        {},
        t(
          'Only members can read from now on. Only an operator can open it again. Programs that don’t sign in stop working.',
        ),
      ),
      (lockedOut.names.length > 0 || lockedOut.isPart) && passwordOffer(lockedOut, true),
      ...staying,
      joiners === 'EVERYBODY' &&
        h('p', { class: 'caution' }, ANYONE_READS, ' ', t('Choose who can join to prevent that.')),
      ...warnings(),
    ],
    t('Close community'),
    async (/** @type {{wait?: string}} */ { wait }) => {
      await save(changes);
      if (wait) {
        await requireApproval();
        await learnCommunity();
        tell('outdated');
      }
    },
  );
}

function admission() {
  let shown = community;
  const option = (name, value, label, hint) =>
    choice({ type: 'radio', name, value, checked: shown[name] === value }, label, hint && h('small', {}, hint));
  const group = (legend, ...content) => h('fieldset', { class: 'stacked' }, h('legend', {}, legend), content);
  const readers = () =>
    isClosed()
      ? group(
          t('Who can read'),
          h(
            'p',
            {},
            rich('Only members. Opening would publish what they wrote, so only an operator can do it: {command}', {
              command: h('code', {}, 'parley community --readers everybody'),
            }),
          ),
        )
      : group(
          t('Who can read'),
          option('readers', 'EVERYBODY', t('Everyone')),
          option('readers', 'MEMBERS', t('Only members')),
        );
  const place = h('div', {}, readers());
  return form(
    [
      place,
      group(
        t('Who can join'),
        option('joiners', 'EVERYBODY', t('Everyone')),
        option(
          'joiners',
          'APPROVED',
          t('People whom an administrator approves'),
          t('People with a link needn’t wait.'),
        ),
        option('joiners', 'INVITED', t('Only people with a link')),
      ),
    ],
    t('Save'),
    async values => {
      const changes = changesOf(values, shown);
      await learnCommunity();
      let isSaved = true;
      if (changes.readers === 'MEMBERS') {
        isSaved = await close(changes, changes.joiners ?? community.joiners);
      } else if (changes.joiners === 'EVERYBODY' && isClosed()) {
        const effect = h('p', { class: 'caution' }, t('This publishes the community.'), ' ', ANYONE_READS);
        isSaved = await ask(t('Let everyone join?'), [effect], t('Let everyone join'), () => save(changes));
      } else {
        await save(changes);
      }
      if (isSaved) {
        shown = values;
        place.replaceChildren(isClosed() ? readers() : place.firstChild);
        say(t('Saved'));
      }
      return isSaved;
    },
  );
}

function messages() {
  const option = (/** @type {string} */ value, /** @type {string} */ label) =>
    choice({ type: 'radio', name: 'messages', value, checked: community.messages === value }, label);
  const options = h(
    'fieldset',
    { class: 'stacked' },
    h('legend', {}, t('Who can send messages')),
    option('ALLOWED', t('Everyone')),
    option('WITH_STAFF', t('Only in conversations with staff or an administrator')),
    option('OFF', t('Nobody')),
  );
  const hint = h('p', { class: 'muted' }, t('Earlier messages stay readable.'));
  return form([options, hint], t('Save'), values => save(values).then(() => say(t('Saved'))));
}

function calendars() {
  const box = choice(
    { type: 'checkbox', name: 'calendars', checked: !community.calendarsOff },
    t('Members can use calendar addresses.'),
    h('small', {}, t('Their calendars’ providers then read the titles, times and places of events.')),
  );
  return form([box], t('Save'), () => save({ calendarsOff: !box.firstChild.checked }).then(() => say(t('Saved'))));
}

/** The part of the community's view that has its settings. */
export function settingsPart() {
  const section = (name, title, content) => h('section', { 'data-settings': name }, h('h2', {}, title), content);
  const staff = reservationFields();
  const saveStaff = () => staff.save(save).then(() => say(t('Saved')));
  return {
    content: h(
      'div',
      { class: 'settings' },
      section('admission', t('Readers and members'), admission()),
      section('staff', t('Staff'), form(staff.fields, t('Save'), saveStaff)),
      section('messages', t('Messages'), messages()),
      section('calendars', t('Calendar'), calendars()),
      requirementSection(save),
      section('description', t('Description'), description()),
      section('logo', t('Logo'), logoSettings()),
      section('rules', t('Rules'), rules()),
      section('notices', t('Privacy and legal notices'), noticeSettings()),
      retentionSection(),
    ),
  };
}
