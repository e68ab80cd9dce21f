/** Loads the results of a poll, and sends the reader's vote. */
import { t } from '../i18n/translate.js';
import { call, path, query, Refused } from '../transport/call.js';
import { me } from '../transport/session.js';

/**
 * @typedef {object} Poll
 * @property {{text: string, voteCount?: number, places?: number, declines?: boolean, waitingCount?: number}[]} options
 * @property {string} endTime
 * @property {boolean} [ended]
 * @property {boolean} [multiple]
 * @property {boolean} [totalsHidden]
 * @property {number} [voterCount]
 * @property {number[]} [ownChoices]
 * @property {object} [sheet]
 */

/** @type {Record<string, string>} */
const REFUSALS = {
  ALREADY_VOTED: t('You have already voted, and a vote can’t be changed.'),
  POLL_ENDED: t('The poll ended before your vote arrived.'),
};

/** One reader's state of one poll. Only the cluster decides when the poll ends: the device's clock may be wrong. */
export class Ballot {
  #address;
  #reader = me();
  #isLoading = false;
  /** A post from the live stream has no results, so even an ended poll is loaded once. */
  #isFinal = false;

  /** @type {number[]} the options that the reader has selected but not sent, in ascending order */
  selected = [];
  /** Whether the post was deleted, or the reader has lost access to it. */
  isGone = false;
  /** Whether the reader has asked for the results before voting. */
  wantsResults = false;
  /** @type {Error | undefined} why the last vote failed */
  #failure;

  /**
   * @param {string} index
   * @param {Poll} poll
   */
  constructor(index, poll) {
    this.#address = path`/v1/posts/${index}/poll`;
    this.index = index;
    this.poll = poll;
  }

  get hasVoted() {
    return Boolean(this.poll.ownChoices?.length);
  }

  /** Why the selected options are not saved. A vote may turn out to have counted, although its response was lost. */
  get failure() {
    return this.poll.ownChoices?.join() === this.selected.join() ? undefined : this.#failure;
  }

  get acceptsVote() {
    return !(this.hasVoted || this.poll.ended || this.isGone);
  }

  get showsResults() {
    return !this.poll.totalsHidden && (this.wantsResults || !this.acceptsVote);
  }

  /** Loads the results if they can still change. After a failure, the last results remain. */
  async refresh() {
    if (!(this.#isLoading || this.#isFinal || this.isGone)) {
      this.#isLoading = true;
      await this.#load();
      this.#isLoading = false;
    }
  }

  /** Votes for the selected options. The message of an error is for the reader. */
  async vote() {
    const choices = this.selected;
    if (!choices.length) {
      throw new Error(t('Choose an option first.'));
    }
    this.#failure = undefined;
    await this.#send(choices).catch(error => {
      this.#failure = error;
      throw error;
    });
  }

  /** @param {number[]} choices */
  async #send(choices) {
    try {
      this.#accept(await this.#call('POST', '/votes', { user: this.#reader, choices }));
    } catch (error) {
      if (!(error instanceof Refused && error.reason in REFUSALS)) {
        throw error;
      }
      // An earlier attempt may have counted, although its response was lost.
      await this.#load();
      if (this.poll.ownChoices?.join() !== choices.join()) {
        throw new Error(REFUSALS[error.reason]);
      }
    }
  }

  #load() {
    return this.#call('GET', query({ viewer: this.#reader })).then(
      poll => this.#accept(poll),
      error => {
        this.isGone = error.status === 404; // the page's header shows connection problems
      },
    );
  }

  /**
   * @param {string} method
   * @param {string} suffix
   * @param {object} [body]
   */
  #call(method, suffix, body) {
    return call(method, this.#address + suffix, { body, isWanted: () => me() === this.#reader });
  }

  /** Ignores a response from before the reader's vote, which can arrive after it. @param {Poll} poll */
  #accept(poll) {
    if (!this.hasVoted || poll.ownChoices?.length) {
      this.poll = poll;
      this.#isFinal = Boolean(poll.ended);
    }
  }
}
