/** The form for a message, and the field for the people of a new one. */
import { Attachments } from './attachments.js';
import { postForm } from './composer.js';
import { h } from './dom.js';
import { inOrder, them } from './message.js';
import { nameCompletion } from './names.js';
import { call } from './net.js';
import { sendMessage } from './outbox.js';
import { privateKey, rememberOwn } from './private.js';
import { me } from './session.js';
import { recall } from './storage.js';
import { listed } from './text.js';

const OTHERS_MAX = 19;
const NAMED_MAX = 4;

/** Returns the words that say who can read a message. */
function readersWords({ people, hiddenPeople = 0 }) {
  const number = people.length + hiddenPeople;
  const who = !number
    ? ['the people you name']
    : number > NAMED_MAX || hiddenPeople
      ? [`the ${number} others in this conversation`]
      : listed(inOrder(people).map(them));
  return ['Only ', ...who, ' can read this. Whoever runs this server’s machines could, too.'];
}

const draftKey = talk => privateKey(`draft ${talk}`);

/** Deletes the draft for a talk. */
export const dropDraft = talk => rememberOwn(draftKey(talk), null);

/**
 * Creates the form for a message. Its `drawReaders` takes the people who would read it. Its `edit` takes a refused
 * message, which replaces the draft.
 *
 * @param talk the id of the talk, or `new`
 * @param destination returns where the message goes, as {@link sendMessage} takes it; nothing if it cannot go yet
 * @param done called when a message has gone to the outbox
 */
export function messageForm({ talk, destination, done = () => {} }) {
  const key = draftKey(talk);
  const readers = h('small');
  const attachments = new Attachments();

  function keep() {
    const draft = form.written();
    rememberOwn(key, draft.text || draft.warning || draft.pictures || draft.documents ? draft : null);
  }

  function show({ text = '', warning, pictures, sensitive, documents }) {
    Object.assign(attachments, { pictures, sensitive, documents });
    form.fill({ text, warning });
    keep();
  }

  function submit(written) {
    const to = destination();
    if (to) {
      sendMessage(to, written);
      show({});
      done();
    }
  }

  const label = 'Write a message';
  const form = postForm({
    label,
    placeholder: label,
    action: 'send',
    verb: 'Send',
    attachments,
    footer: readers,
    onchange: keep,
    submit,
  });
  form.toggleAttribute('data-message-form');
  form.drawReaders = others => readers.replaceChildren(...readersWords(others));
  form.edit = entry => {
    show(entry);
    form.elements.text.focus();
  };
  show(recall(key) ?? {});
  return form;
}

/** Returns the words that say why the reader cannot write to this person; nothing if the reader can. */
function obstacle(name, user) {
  if (!user) {
    return ['There’s no account named ', them(name), '.'];
  } else if (user.blockedByViewer) {
    return ['You’ve blocked ', them(user.name), '.'];
  } else if (!user.hasPassword) {
    return [
      them(user.name),
      ' has no password, so anybody could read this. Ask an administrator for a link that sets one.',
    ];
  }
}

/** Asks the cluster about these people. Without an answer it finds no obstacle, and the message can wait in the outbox. */
async function obstacleAmong(names) {
  if (names.length > OTHERS_MAX) {
    return [`A message can go to ${OTHERS_MAX} people at most.`];
  }
  const parameters = new URLSearchParams([...names.map(name => ['names', name]), ['viewer', me()]]);
  try {
    const { users } = await call('GET', `/v1/users:batchGet?${parameters}`);
    const userOf = name => users.find(user => user.name.toLowerCase() === name.toLowerCase());
    return names.map(name => obstacle(name, userOf(name))).find(Boolean);
  } catch (error) {
    return error.status === 400 ? [error.message] : undefined;
  }
}

/** Returns the others whom a text such as "@bob, carol" names, each once. */
export function namesIn(text) {
  const names = text.match(/[^\s,;@\uFF20]+/g) ?? [];
  const byLetters = new Map(names.map(name => [name.toLowerCase(), name]));
  byLetters.delete(me().toLowerCase());
  return [...byLetters.values()];
}

/** The field "To". It completes names, and says at once why somebody cannot get a message. */
export class Addressees {
  #problem = h('p', { id: 'to-problem', role: 'alert' });
  #checked = '';
  #onchange;
  input = h('input', {
    name: 'to',
    id: 'to',
    placeholder: 'One name, or a few',
    autocomplete: 'off',
    autocapitalize: 'none',
    spellcheck: 'false',
    'aria-describedby': this.#problem.id,
    oninput: () => (/[\s,;]$/.test(this.input.value) ? this.#check() : this.#forget()),
    onblur: () => this.#check(),
  });
  element = h(
    'div',
    { class: 'addressees' },
    h('div', {}, h('label', { for: this.input.id }, 'To'), this.input),
    nameCompletion(this.input, { plain: true }),
    this.#problem,
  );

  /** @param onchange gets the names when the reader has finished one */
  constructor(onchange) {
    this.#onchange = onchange;
  }

  set names(names) {
    this.input.value = names.map(name => `${name}, `).join('');
    this.#check();
  }

  /** Returns the names. If they are missing or wrong, it moves to the field and returns nothing. */
  accepted() {
    const names = namesIn(this.input.value);
    if (!names.length) {
      this.#draw(['Enter the username of somebody else.']);
    }
    if (!this.#problem.hasChildNodes()) {
      return names;
    }
    this.input.focus();
  }

  #forget() {
    this.#checked = undefined;
    this.#draw();
  }

  async #check() {
    const names = namesIn(this.input.value);
    if (names.join() !== this.#checked) {
      this.#checked = names.join();
      this.#draw();
      this.#onchange(names);
      const words = names.length && (await obstacleAmong(names));
      if (words && names.join() === this.#checked) {
        this.#draw(words);
      }
    }
  }

  #draw(words = []) {
    this.#problem.replaceChildren(...words);
    this.input.setAttribute('aria-invalid', words.length > 0);
  }
}
