/** Lets administrators change the community. It asks first where a change locks people out, or publishes posts. */
import { tell } from '../../base/events.js';
import { rich, t } from '../../i18n/translate.js';
import { community, isClosed, learnCommunity } from '../../store/community.js';
import { ask } from '../../widgets/dialog.js';
import { h, say, showing } from '../../widgets/dom.js';
import { choice, field, form } from '../../widgets/form.js';
import { reservationFields } from '../../widgets/rights.js';
import { passwordOffer, withoutPassword } from '../invitation/passwords.js';
import { requireApproval, stayingFields } from '../member/staying.js';
import { retentionSection } from '../retention/settings.js';
import { requirementForm } from './factors.js';
import { saveSettings, settingsForm } from './form.js';
import { logoSettings, noticeSettings } from './identity.js';

const RULES_MAX = 30;
export const CHARACTERS_MAX = { name: 200, about: 2_000, contact: 500, rule: 500 };

function description() {
  const limited = name => ({ name, dir: 'auto', maxlength: CHARACTERS_MAX[name], autocomplete: 'off' });
  return settingsForm([
    h('p', { class: 'muted' }, t('Everyone can read these and the rules, also without signing in.')),
    field(t('Name'), h('input', limited('name'))),
    field(t('About'), h('textarea', { ...limited('about'), rows: '3' })),
    field(t('Contact'), h('input', limited('contact')), t('How people reach you if they can’t sign in.')),
  ]);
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
    const send = () => saveSettings(texts.join('\n') === now.join('\n') ? {} : { rules: { texts } });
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
  t('Suspensions, notifications and the log name a rule by its number. They will show the new text:'),
  h('ol', { class: 'rules' }, items),
  t('If the meaning changes, empty the old rule and add a new one instead.'),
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
      t(
          'Only members can read from now on. Only an operator can open it again. Programs that don’t sign in stop working.',
        ),
      (lockedOut.names.length > 0 || lockedOut.isPart) && passwordOffer(lockedOut, true),
      ...staying,
      joiners === 'EVERYBODY' &&
        h('p', { class: 'caution' }, ANYONE_READS, ' ', t('Choose who can join to prevent that.')),
      ...warnings(),
    ],
    t('Close community'),
    async (/** @type {{wait?: string}} */ { wait }) => {
      await saveSettings(changes);
      if (wait) {
        await requireApproval();
        await learnCommunity();
        tell('outdated');
      }
    },
  );
}

const option = (name, value, label, hint) => choice({ type: 'radio', name, value }, label, hint && h('small', {}, hint));

const options = (legend, ...content) => h('fieldset', { class: 'stacked' }, h('legend', {}, legend), content);

function admission() {
  const command = h('code', {}, 'parley community --readers everybody');
  const closed = rich('Only members. Opening would publish what they wrote, so only an operator can do it: {command}', { command });
  const open = [option('readers', 'EVERYBODY', t('Everyone')), option('readers', 'MEMBERS', t('Only members'))];
  const readers = showing(h('div'), isClosed, is => options(t('Who can read'), ...(is ? [h('p', {}, closed)] : open)));
  const joiners = options(
    t('Who can join'),
    option('joiners', 'EVERYBODY', t('Everyone')),
    option('joiners', 'APPROVED', t('People whom an administrator approves'), t('People with a link needn’t wait.')),
    option('joiners', 'INVITED', t('Only people with a link')),
  );
  return settingsForm([readers, joiners], async changes => {
    await learnCommunity();
    if (changes.readers === 'MEMBERS') {
      return close(changes, changes.joiners ?? community.joiners);
    }
    if (changes.joiners === 'EVERYBODY' && isClosed()) {
      const effect = h('p', { class: 'caution' }, t('This publishes the community.'), ' ', ANYONE_READS);
      return ask(t('Let everyone join?'), [effect], t('Let everyone join'), () => saveSettings(changes));
    }
    return saveSettings(changes);
  });
}

const messages = () =>
  settingsForm([
    options(
      t('Who can send messages'),
      option('messages', 'ALLOWED', t('Everyone')),
      option('messages', 'WITH_STAFF', t('Only in conversations with staff or an administrator')),
      option('messages', 'OFF', t('Nobody')),
    ),
    h('p', { class: 'muted' }, t('Earlier messages stay readable.')),
  ]);

function calendars() {
  const box = choice(
    { type: 'checkbox', name: 'calendars' },
    t('Members can use calendar addresses.'),
    h('small', {}, t('Their calendars’ providers then read the titles, times and places of events.')),
  );
  return settingsForm([box], changes => saveSettings('calendars' in changes ? { calendarsOff: !changes.calendars } : {}));
}

/** The part of the community's view that has its settings. */
export function settingsPart() {
  const section = (name, title, content) => h('section', { 'data-settings': name }, h('h2', {}, title), content);
  return {
    content: h(
      'div',
      { class: 'settings' },
      section('admission', t('Readers and members'), admission()),
      section('staff', t('Staff'), settingsForm(reservationFields())),
      section('messages', t('Messages'), messages()),
      section('calendars', t('Calendar'), calendars()),
      section('second-factor', t('Two-factor authentication'), requirementForm()),
      section('description', t('Description'), description()),
      section('logo', t('Logo'), logoSettings()),
      section('rules', t('Rules'), rules()),
      section('notices', t('Privacy and legal notices'), noticeSettings()),
      retentionSection(),
    ),
  };
}
