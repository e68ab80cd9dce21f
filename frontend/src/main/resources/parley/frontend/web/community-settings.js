/** Lets administrators change the community. It asks first where a change locks people out, or publishes posts. */
import { community, isClosed, learnCommunity } from './community.js';
import { ask, choice, field, form, h, say } from './dom.js';
import { passwordOffer, withoutPassword } from './invitations.js';
import { call } from './net.js';
import { tell } from './session.js';

const RULES_MAX = 30;
const CHARACTERS_MAX = { name: 200, about: 2_000, contact: 500, rule: 500 };

/** Saves some settings. The others stay, also if another administrator has just changed them. */
async function save(body) {
  await call('PATCH', '/v1/community', { body });
  await learnCommunity();
  tell('outdated');
}

/** Returns the values that differ from those that the form has shown. */
const changesOf = (values, shown) =>
  Object.fromEntries(Object.entries(values).filter(([name, value]) => value !== (shown[name] ?? '')));

function description() {
  let shown = community;
  const limited = name => ({ name, dir: 'auto', maxlength: CHARACTERS_MAX[name], autocomplete: 'off' });
  return form(
    [
      h('p', { class: 'muted' }, 'Everybody can read these and the rules, also without signing in.'),
      field('Name', h('input', { ...limited('name'), value: shown.name })),
      field('About', h('textarea', { ...limited('about'), rows: '3' }, shown.about)),
      field(
        'Contact',
        h('input', { ...limited('contact'), value: shown.contact }),
        'How people reach you if they can’t sign in.',
      ),
    ],
    'Save',
    async values => {
      await save(changesOf(values, shown));
      shown = values;
      say('Saved');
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
    'Add a rule',
  );

  function addRule(value) {
    const number = list.children.length + 1;
    const input = h('input', {
      value,
      dir: 'auto',
      maxlength: CHARACTERS_MAX.rule,
      placeholder: number <= shown.length ? 'Given up' : null,
      'aria-label': `Rule ${number}`,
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
          texts[i] && texts[i] !== text && h('li', { value: i + 1 }, h('del', {}, text), ' ', h('ins', {}, texts[i])),
      )
      .filter(Boolean);
    const send = () => save({ rules: { texts } });
    if (!reworded.length) {
      await send();
    } else if (!(await ask('Change what earlier reasons say?', rewording(reworded), 'Change rules', send))) {
      return;
    }
    draw();
    say('Rules saved');
  }

  draw();
  const hint = 'To give up a rule, empty it. The others keep their numbers.';
  return form([h('p', { class: 'muted' }, hint), list, h('p', {}, add)], 'Save', saveRules);
}

const rewording = items => [
  h('p', {}, 'Suspensions, notifications and the log name a rule by its number. They will show the new text:'),
  h('ol', { class: 'rules' }, items),
  h('p', {}, 'If the meaning changes, empty the old rule and add a new one instead.'),
];

/** Creates what the answering host lacks to keep a closed community secret. */
export const warnings = () => (community.warnings ?? []).map(text => h('p', { class: 'caution sentence' }, text));

const ANYONE_READS = 'Anyone can sign up, and then read everything that members have written.';

async function close(changes, joiners) {
  const lockedOut = await withoutPassword();
  return ask(
    'Close the community?',
    [
      h(
        'p',
        {},
        'Only members can read from now on. Only an operator can open it again. ',
        'Programs that don’t sign in stop working.',
      ),
      (lockedOut.names.length > 0 || lockedOut.isPart) && passwordOffer(lockedOut, ', and can’t sign in any more'),
      joiners === 'EVERYBODY' && h('p', { class: 'caution' }, `${ANYONE_READS} Choose who can join to prevent that.`),
      ...warnings(),
    ],
    'Close community',
    () => save(changes),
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
          'Who can read',
          h(
            'p',
            {},
            'Only members. Opening would publish what they wrote, so only an operator can do it: ',
            h('code', {}, 'parley community --readers everybody'),
          ),
        )
      : group(
          'Who can read',
          option('readers', 'EVERYBODY', 'Everybody'),
          option('readers', 'MEMBERS', 'Only members'),
        );
  const place = h('div', {}, readers());
  return form(
    [
      place,
      group(
        'Who can join',
        option('joiners', 'EVERYBODY', 'Everybody'),
        option('joiners', 'APPROVED', 'People whom an administrator approves', 'People with a link needn’t wait.'),
        option('joiners', 'INVITED', 'Only people with a link'),
      ),
    ],
    'Save',
    async values => {
      const changes = changesOf(values, shown);
      await learnCommunity();
      let isSaved = true;
      if (changes.readers === 'MEMBERS') {
        isSaved = await close(changes, changes.joiners ?? community.joiners);
      } else if (changes.joiners === 'EVERYBODY' && isClosed()) {
        const effect = h('p', { class: 'caution' }, `This publishes the community. ${ANYONE_READS}`);
        isSaved = await ask('Let everybody join?', [effect], 'Let everybody join', () => save(changes));
      } else {
        await save(changes);
      }
      if (isSaved) {
        shown = values;
        place.replaceChildren(isClosed() ? readers() : place.firstChild);
        say('Saved');
      }
    },
  );
}

/** The part of the community's view that has its settings. */
export function settingsPart() {
  const section = (name, title, content) => h('section', { 'data-settings': name }, h('h2', {}, title), content);
  return {
    content: h(
      'div',
      { class: 'settings' },
      section('admission', 'Readers and members', admission()),
      section('description', 'Description', description()),
      section('rules', 'Rules', rules()),
    ),
  };
}
