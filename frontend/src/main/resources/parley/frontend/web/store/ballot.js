/**
 * Loads the results of polls, and sends the reader's vote. Each poll has one row in {@link polls}, and one
 * {@link PollState} for what she has not saved yet. All views of it share both.
 */
import { hear } from '../base/events.js';
import { changed } from '../base/follow.js';
import { t } from '../i18n/translate.js';
import { call, knownAt, path, query, Refused } from '../transport/call.js';
import { connection } from '../transport/hosts.js';
import { me } from '../transport/session.js';
import { forgetPost, outdate, polls } from './posts.js';
import { keepNewest } from './table.js';

/** @typedef {{text: string, voteCount?: number, places?: number, declines?: boolean, waitingCount?: number}} Option */
/** @typedef {Record<string, any> & {options: Option[], ownChoices?: number[]}} Poll a Poll of parley.proto */

const STATES_MAX = 1_000;

/** @type {Map<string, any>} by index, because edits and scrolling replace a post's elements */
const states = new Map();
/** @type {Map<string, number>} by index: until when the present connection of the stream brings a poll's changes */
const watchedUntil = new Map();

/** @param {Record<string, any>} [poll] */
const withoutCounts = poll =>
  JSON.stringify(poll, (key, value) => (['voteCount', 'waitingCount', 'voterCount'].includes(key) ? undefined : value));

/**
 * Takes a poll from the stream. It may be older than a response, so it must not undo the reader's own answer. If more
 * than the counts differ, the page therefore asks again.
 *
 * @param {{index: string, poll?: Poll, remainingMs?: number}} watched
 */
function learnWatched({ index, poll, remainingMs }) {
  if (poll && withoutCounts(poll) === withoutCounts(polls.get(index))) {
    if (remainingMs) {
      keepNewest(watchedUntil, index, Date.now() + remainingMs, STATES_MAX);
    }
    polls.put(index, poll);
  } else if (watchedUntil.delete(index)) {
    outdate(index);
  }
}

hear({
  session: () => states.clear(),
  live: ({ detail }) => {
    if (detail.watchedPoll) {
      learnWatched(detail.watchedPoll);
    } else if (detail.startIndex) {
      watchedUntil.clear(); // a new connection has no watches
    }
  },
});

/** @param {Record<string, any>} poll */
const textRevision = ({ sheet }) =>
  sheet?.changes?.findLast((/** @type {{kind: string}} */ { kind }) => ['TEXT_REWORDED', 'POST_EDITED'].includes(kind))
    ?.revision;

/** Stores a poll that came without its post. @param {string} index @param {Poll} poll @param {number} at */
export function learnPoll(index, poll, at) {
  const before = polls.get(index) ?? poll;
  polls.put(index, poll, at);
  if (textRevision(polls.get(index) ?? before) !== textRevision(before)) {
    outdate(index); // nobody should confirm an answer below the old text
  }
}

/** Returns the state of a poll. @template State @param {new (index: string, poll: Poll) => State} Kind @param {string} index @param {Poll} poll @returns {State} */
export function stateOf(Kind, index, poll) {
  keepNewest(states, index, states.get(index) ?? new Kind(index, poll), STATES_MAX);
  return states.get(index);
}

/** What polls and sign-up sheets share. Only the cluster decides when they end: the device's clock may be wrong. */
export class PollState {
  #last;
  reader = me();

  /** @param {string} index @param {Poll} poll */
  constructor(index, poll) {
    this.index = index;
    this.address = path`/v1/posts/${index}`;
    this.#last = poll;
  }

  /** A view may outlast the row, for example during a sign-out. */
  get poll() {
    this.#last = /** @type {Poll} */ (polls.get(this.index) ?? this.#last);
    return this.#last;
  }

  /** Whether the stream brings the changes. A {@link reload} asks the host for that. */
  get isWatched() {
    return connection.state === 'live' && Date.now() < (watchedUntil.get(this.index) ?? 0);
  }

  /** After a failure, the last results remain. The page's header shows connection problems. */
  reload() {
    return call('GET', `${this.address}/poll${query({ viewer: this.reader })}`).then(
      poll => learnPoll(this.index, poll, knownAt(poll)),
      error => error.status === 404 && me() === this.reader && forgetPost(this.index),
    );
  }

  /** After a refusal, shows the poll as it is now. @param {string} method @param {string} suffix @param {object} body */
  async write(method, suffix, body) {
    const isWanted = () => me() === this.reader;
    try {
      const poll = await call(method, this.address + suffix, {
        body,
        subject: this.address,
        limited: method === 'PUT',
        isWanted,
      });
      if (isWanted()) {
        learnPoll(this.index, poll, knownAt(poll));
      }
    } catch (error) {
      if (error instanceof Refused) {
        await this.reload();
        if (error.reason === 'POLL_ENDED') {
          error.message = this.poll.sheet ? t('Answers are closed.') : t('The poll ended before your vote arrived.');
        }
      }
      throw error;
    }
  }
}

export class Ballot extends PollState {
  /** @type {number[]} the options that the reader has selected but not sent, in ascending order */
  selected = [];
  /** Whether the reader has asked for the results before voting. */
  wantsResults = false;
  /** @type {Error | undefined} why the last vote failed */
  #failure;

  get hasVoted() {
    return Boolean(this.poll.ownChoices?.length);
  }

  /** Why the selected options are not saved. A vote may turn out to have counted, although its response was lost. */
  get failure() {
    return this.poll.ownChoices?.join() === this.selected.join() ? undefined : this.#failure;
  }

  get acceptsVote() {
    return !(this.hasVoted || this.poll.ended);
  }

  get showsResults() {
    return !this.poll.totalsHidden && (this.wantsResults || !this.acceptsVote);
  }

  /** Votes for the selected options. */
  async vote() {
    if (!this.selected.length) {
      throw new Error(t('Choose an option first.'));
    }
    this.#failure = undefined;
    await this.write('POST', '/poll/votes', { user: this.reader, choices: this.selected }).catch(
      error => (this.#failure = error),
    );
    changed();
    if (this.failure) {
      throw this.failure;
    }
  }
}
