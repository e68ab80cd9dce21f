/** Sends the reader's changes to sign-up sheets. They bypass the outbox, because a place cannot wait. */
import { changed } from '../base/follow.js';
import { call, knownAt, path, Refused } from '../transport/call.js';
import { me } from '../transport/session.js';
import { PollState } from './ballot.js';
import { polls } from './posts.js';
import { Table } from './table.js';

/** @typedef {{user: string, displayName?: string, choices?: number[], time?: string, index?: string, outdated?: boolean, by?: string, away?: Person[], people?: Person[]}} Answer */
/** @typedef {{id?: string, name?: string, choices?: number[], waiting?: {option?: number, position?: number}[], mayWait?: boolean}} Person Without an id and a name, the member herself. */

const ANSWERS_MAX = 10_000;

/** Returns the options in which a person has a place or waits, in ascending order. @param {Person} person */
export const choicesOf = ({ choices = [], waiting = [] }) =>
  [...choices, ...waiting.map(({ option = 0 }) => option)].sort((a, b) => a - b);

/** Hosts give the member herself the id "0". @param {Person} person */
export const hasId = ({ id }) => Number(id) > 0;

/** @param {Person} a @param {Person} b */
export const isSamePerson = (a, b) =>
  hasId(a) && hasId(b) ? a.id === b.id : a.name || b.name ? a.name === b.name : hasId(a) === hasId(b);

/** Returns the choices of a person that she lacks in another answer. @param {Person} person @param {Person[]} others */
export const addedChoices = (person, others) =>
  choicesOf(person).filter(
    position => !choicesOf(others.find(it => isSamePerson(it, person)) ?? {}).includes(position),
  );

/** Its only row is the reader's. @type {Table<Person[]>} */
export const answerNames = new Table(async ([reader]) => {
  const response = await call('GET', path`/v1/users/${reader}/answer-names`);
  /** @type {Person[]} */
  const stored = response.names ?? [];
  const added = knownNames().filter(it => !(it.id || stored.some(name => isSamePerson(name, it))));
  answerNames.put(reader, [...stored, ...added], knownAt(response));
});

/** Returns the people for whom the reader answers, such as her children. A new one has no id until an answer stores it. */
export const knownNames = () => answerNames.get(me()) ?? [];

/** @param {string} name */
export function addName(name) {
  if (!knownNames().some(other => other.name === name)) {
    answerNames.put(me(), [...knownNames(), { name }]);
  }
}

/** Erases a name, also from all her answers. @param {Person} person */
export async function removeName(person) {
  if (person.id) {
    await call('DELETE', path`/v1/users/${me()}/answer-names/${person.id}`);
  }
  answerNames.put(
    me(),
    knownNames().filter(other => !isSamePerson(other, person)),
  );
  const isRemoved = (/** @type {Person} */ { id }) => person.id && id === person.id;
  for (const index of polls.keys().filter(index => polls.get(index)?.sheet?.ownPeople?.some(isRemoved))) {
    const { sheet, ...poll } = polls.get(index) ?? {};
    const ownPeople = sheet.ownPeople.map((/** @type {Person} */ it) => (isRemoved(it) ? { ...it, name: '' } : it));
    polls.put(index, { ...poll, sheet: { ...sheet, ownPeople } });
  }
}

export class SheetState extends PollState {
  /** @type {{choices: number[], replaces?: string} | undefined} an unsent selection, and the answer that it began with */
  #draft;
  /** @type {{choices: number[], kept?: string, error: Error & {reason?: string}} | undefined} the last answer, if it failed */
  #failed;
  /** @type {Promise<unknown> | undefined} */
  #lastTurn;

  get isOpen() {
    return !this.poll.ended;
  }

  get mayWithdraw() {
    return this.held.length > 0 && Boolean(this.isOpen || this.poll.sheet.mayWithdraw);
  }

  /** After the end, the reader can only decline, or give up some of several choices. @param {number} position */
  mayToggle(position, held = this.held) {
    const offered = this.poll.options.flatMap(({ declines }, i) => (declines || held.includes(i) ? [i] : []));
    return this.isOpen || (this.mayWithdraw && offered.length > 1 && offered.includes(position));
  }

  /** @returns {Person[]} those in the reader's answer */
  get people() {
    return this.poll.sheet.ownPeople ?? [];
  }

  /** The options in which any of her people has a place or waits. */
  get held() {
    return [...new Set(this.people.flatMap(choicesOf))].sort((a, b) => a - b);
  }

  /** @param {number} position */
  isFull(position) {
    const { voteCount = 0, places } = this.poll.options[position];
    return voteCount >= (places || Infinity);
  }

  get isChanged() {
    return this.selected.join() !== this.held.join();
  }

  get isSending() {
    return Boolean(this.#lastTurn);
  }

  /** Whether the reader has chosen something that no host has taken or refused. */
  get isUnsaved() {
    return !this.isSending && (this.isChanged || Boolean(this.failure && !(this.failure instanceof Refused)));
  }

  /** Why the last answer is not saved. It lasts while it is true, until the reader chooses or sends again. */
  get failure() {
    const { choices = [], kept, error } = this.#failed ?? {};
    const hasRoom = (this.poll.voterCount ?? 0) < ANSWERS_MAX && !choices.some(position => this.isFull(position));
    const isOver = error?.reason === 'OPTION_FULL' ? hasRoom : error?.reason === 'POLL_ENDED' && this.isOpen;
    if (kept !== this.poll.sheet.ownAnswer) {
      this.#failed = undefined; // only the response was lost, or she has answered elsewhere
    }
    return isOver ? undefined : this.#failed?.error;
  }

  /** The positions of the checked options, in ascending order. */
  get selected() {
    if (this.#draft?.choices.join() === this.held.join()) {
      this.#draft = undefined; // it must not return when her answer changes
    }
    const choices = this.#draft?.choices;
    return choices && [...choices, ...this.held].every(position => this.mayToggle(position)) ? choices : this.held;
  }

  set selected(choices) {
    this.#failed = undefined;
    this.#draft = { replaces: this.replaces, choices };
    changed();
  }

  /** The answer that the reader saw when she began to choose. */
  get replaces() {
    return this.isChanged ? this.#draft?.replaces : this.poll.sheet.ownAnswer;
  }

  /** Runs work after the earlier work has ended, because each answer replaces the whole last one. @param {() => Promise<unknown>} work */
  inTurn(work) {
    const turn = (this.#lastTurn?.then(work, work) ?? work()).finally(() => {
      this.#lastTurn = this.#lastTurn === turn ? undefined : this.#lastTurn;
      changed();
    });
    this.#lastTurn = turn;
    changed();
    return turn;
  }

  /**
   * Replaces the reader's answer, and leaves out the people without a choice.
   *
   * @param {Person[]} all
   * @param {{replaces?: string, keepIfOthersWait?: boolean}} conditions
   */
  async answer(all, conditions) {
    const { severalPeople, waitingList } = this.poll.sheet;
    const people = this.#encode(all);
    const body = severalPeople || waitingList ? { people } : { choices: people[0]?.choices ?? [] };
    const choices = all.flatMap(person => addedChoices(person, this.people));
    this.#failed = undefined;
    await this.write('PUT', path`/sheet/answers/${this.reader}`, { ...body, ...conditions }).catch(error => {
      if (error.reason !== 'STATE_CHANGED') {
        const isRefused = error instanceof Refused;
        this.#draft = isRefused ? undefined : this.#draft;
        this.#failed = { choices, error, kept: isRefused ? this.poll.sheet.ownAnswer : conditions.replaces };
      }
      throw error;
    });
  }

  /** Replaces a member's answer, as an organizer. @param {string} member @param {Person[]} all @param {string} [replaces] */
  answerFor(member, all, replaces) {
    return this.write('PUT', path`/sheet/answers/${this.reader}`, { member, people: this.#encode(all), replaces });
  }

  /** @param {Person[]} all */
  #encode(all) {
    return all
      .map(it => ({
        ...(hasId(it) ? { id: it.id } : { name: it.name || undefined }),
        choices: choicesOf(it),
        mayWait: (this.poll.sheet.waitingList && it.mayWait) || undefined,
      }))
      .filter(({ choices }) => choices.length);
  }

  /** @param {object} change fields of an UpdateSheetRequest */
  update(change) {
    return this.write('PATCH', '/sheet', { user: this.reader, ...change });
  }

  /** @param {Answer} answer */
  removeAnswer({ index }) {
    return this.write('POST', '/sheet/removals', { user: this.reader, answer: index });
  }

  remind() {
    return this.write('POST', '/sheet/reminders', { user: this.reader }).catch(error => {
      // An earlier attempt may have sent the reminder, although its response was lost.
      if (!(error.unsure && error.reason === 'REMINDED_RECENTLY')) {
        throw error;
      }
    });
  }
}
