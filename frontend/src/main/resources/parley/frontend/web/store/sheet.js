/** Loads a sign-up sheet, and sends the reader's changes. They bypass the outbox, because a place cannot wait. */
import { t } from '../i18n/translate.js';
import { call, path, query, Refused } from '../transport/call.js';
import { me } from '../transport/session.js';
import { outdate } from './posts.js';

/** @typedef {import('../features/sheet/event.js').SheetEvent} SheetEvent */

/**
 * @typedef {object} Sheet
 * @property {string} names
 * @property {SheetEvent} [event]
 * @property {number} [revision]
 * @property {string} [ownAnswer]
 * @property {string} [nextReminderTime]
 * @property {boolean} [isFinal]
 * @property {boolean} [cancelled]
 * @property {boolean} [endedEarly]
 * @property {boolean} [ownAnswerOutdated]
 * @property {boolean} [mayWithdraw]
 * @property {boolean} [organizes]
 * @property {boolean} [managesAnswers]
 * @property {boolean} [severalPeople]
 * @property {boolean} [waitingList]
 * @property {boolean} [reminds]
 * @property {import('../features/sheet/series.js').SeriesDate} [series]
 * @property {Person[]} [ownPeople]
 * @property {number} [ownRevision]
 * @property {import('../features/sheet/changes.js').Change[]} [changes]
 */

/** @typedef {import('./ballot.js').Poll & {sheet: Sheet}} Poll */
/** @typedef {{user: string, displayName?: string, choices?: number[], time?: string, index?: string, outdated?: boolean, people?: Person[]}} Answer */
/** @typedef {{id?: string, name?: string, choices?: number[], waiting?: {option?: number, position?: number}[]}} Person Without an id and a name, the member herself. */

const ANSWERS_MAX = 10_000;

/** @param {Poll} poll */
const textRevision = ({ sheet }) =>
  sheet.changes?.findLast(({ kind }) => kind === 'TEXT_REWORDED' || kind === 'POST_EDITED')?.revision;

/** Returns the options in which a person has a place or waits, in ascending order. @param {Person} person */
export const choicesOf = ({ choices = [], waiting = [] }) =>
  [...choices, ...waiting.map(({ option = 0 }) => option)].sort((a, b) => a - b);

/** Hosts give the member herself the id "0". @param {Person} person */
export const hasId = ({ id }) => Number(id) > 0;

/** One reader's state of one sheet. */
export class SheetState {
  #address;
  #reader = me();
  #running = 0;
  /** Requests are numbered, so that a slow response cannot replace that of a later request. */
  #lastSent = 0;
  #lastAccepted = 0;
  /** @type {{choices: number[], replaces?: string} | undefined} an unsent selection, and the answer that it began with */
  #draft;
  /** @type {{choices: number[], error: Error & {reason?: string}} | undefined} the last answer, if it failed */
  #failed;

  /** Whether the post was deleted, or the reader has lost access to it. */
  isGone = false;
  isSending = false;
  /** Called when a change begins or ends. */
  onchange = () => {};

  /** @param {string} index @param {Poll} poll */
  constructor(index, poll) {
    this.#address = path`/v1/posts/${index}`;
    this.index = index;
    this.poll = poll;
  }

  get isOpen() {
    return !(this.poll.ended || this.isGone);
  }

  get mayWithdraw() {
    return this.held.length > 0 && (this.isOpen || Boolean(this.poll.sheet.mayWithdraw && !this.isGone));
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

  /** Why the last answer is not saved. It lasts while it is true, until the reader chooses or sends again. */
  get failure() {
    const { choices = [], error } = this.#failed ?? {};
    const hasRoom =
      (this.poll.voterCount ?? 0) < ANSWERS_MAX &&
      choices.every(position => this.held.includes(position) || !this.isFull(position));
    const isOver = error?.reason === 'OPTION_FULL' ? hasRoom : error?.reason === 'POLL_ENDED' && this.isOpen;
    return isOver ? undefined : error;
  }

  /** The positions of the checked options, in ascending order. */
  get selected() {
    const choices = this.#draft?.choices;
    return choices && [...choices, ...this.held].every(position => this.mayToggle(position)) ? choices : this.held;
  }

  set selected(choices) {
    this.#failed = undefined;
    this.#draft = { replaces: this.poll.sheet.ownAnswer, ...this.#draft, choices };
    this.#dropUnchangedDraft();
  }

  /** Loads the counts if they can still change. After a failure, the last ones remain. */
  async refresh() {
    if (!(this.#running || this.poll.sheet.isFinal || this.isGone)) {
      await this.reload();
    }
  }

  /** Replaces the reader's answer. @param {number[]} choices none to withdraw it */
  answer(choices) {
    const replaces = this.#draft ? this.#draft.replaces : this.poll.sheet.ownAnswer;
    this.selected = choices;
    // She waits only for an option that she has seen as full.
    const mayWait = choices.some(position => this.isFull(position) && !this.poll.ownChoices?.includes(position));
    const body = mayWait && this.poll.sheet.waitingList ? { people: [{ choices, mayWait }] } : { choices };
    return this.#write('PUT', path`/sheet/answers/${this.#reader}`, { ...body, replaces }).catch(error => {
      this.#failed = { choices, error };
      this.onchange();
      throw error;
    });
  }

  /** Replaces the reader's answer, and leaves out the people without a choice. @param {(Person & {mayWait?: boolean})[]} all */
  answerFor(all) {
    const { ownAnswer: replaces, severalPeople, waitingList } = this.poll.sheet;
    const people = all
      .map(it => ({
        ...(hasId(it) ? { id: it.id } : { name: it.name || undefined }),
        choices: choicesOf(it),
        mayWait: it.mayWait || undefined,
      }))
      .filter(({ choices }) => choices.length);
    const body = severalPeople || waitingList ? { people } : { choices: people[0]?.choices ?? [] };
    return this.#write('PUT', path`/sheet/answers/${this.#reader}`, { ...body, replaces });
  }

  /** @param {object} change fields of an UpdateSheetRequest */
  update(change) {
    return this.#write('PATCH', '/sheet', { user: this.#reader, ...change });
  }

  /** @param {Answer} answer */
  removeAnswer({ index }) {
    return this.#write('POST', '/sheet/removals', { user: this.#reader, answer: index });
  }

  remind() {
    return this.#write('POST', '/sheet/reminders', { user: this.#reader }).catch(error => {
      // An earlier attempt may have sent the reminder, although its response was lost.
      if (!(error.unsure && error.reason === 'REMINDED_RECENTLY')) {
        throw error;
      }
    });
  }

  /**
   * Adds a page of names to a map, in which a changed answer replaces the earlier one. Skips empty pages.
   *
   * @param {Map<string, Answer>} byUser
   * @param {{pageSize: number, pageToken?: string, unanswered?: boolean}} request
   * @returns {Promise<string | undefined>} the token of the next page
   */
  async loadNames(byUser, request) {
    const suffix = `/sheet/answers${query({ user: this.#reader, ...request })}`;
    const { answers = [], nextPageToken: pageToken } = await this.#call('GET', suffix);
    for (const answer of answers) {
      byUser.set(answer.user, answer);
    }
    return pageToken && !answers.length ? this.loadNames(byUser, { ...request, pageToken }) : pageToken;
  }

  /** After a refusal, shows the sheet as it is now. @param {string} method @param {string} suffix @param {object} body */
  async #write(method, suffix, body) {
    this.isSending = true;
    this.onchange();
    try {
      await this.#fetch(method, suffix, body);
    } catch (error) {
      if (error instanceof Refused) {
        await this.reload();
        this.#draft = undefined;
        if (error.reason === 'POLL_ENDED') {
          error.message = t('Answers are closed.');
        }
      }
      throw error;
    } finally {
      this.isSending = false;
      this.onchange();
    }
  }

  reload() {
    return this.#fetch('GET', `/poll${query({ viewer: this.#reader })}`).catch(error => {
      this.isGone ||= error.status === 404; // the page's header shows connection problems
    });
  }

  /** @param {string} method @param {string} suffix @param {object} [body] */
  async #fetch(method, suffix, body) {
    const number = ++this.#lastSent;
    this.#running++;
    const poll = await this.#call(method, suffix, body).finally(() => this.#running--);
    // A read that overtakes a correction has the higher number, but the older sheet.
    const newerBy = (poll.sheet.revision ?? 0) - (this.poll.sheet.revision ?? 0);
    if ((newerBy || number - this.#lastAccepted) > 0) {
      this.#lastAccepted = number;
      if (textRevision(poll) !== textRevision(this.poll)) {
        outdate(this.index); // nobody should confirm an answer below the old text
      }
      this.poll = poll;
      this.#dropUnchangedDraft();
      if (this.#failed?.choices.join() === this.held.join()) {
        this.#failed = undefined; // only the response was lost
      }
    }
  }

  /** @param {string} method @param {string} suffix @param {object} [body] */
  #call(method, suffix, body) {
    const isWanted = () => me() === this.#reader;
    return call(method, this.#address + suffix, { body, limited: method === 'PUT', isWanted });
  }

  #dropUnchangedDraft() {
    if (!this.isChanged) {
      this.#draft = undefined;
    }
  }
}
