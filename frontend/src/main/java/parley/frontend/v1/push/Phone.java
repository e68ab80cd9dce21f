package parley.frontend.v1.push;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import parley.common.Backoff;
import parley.frontend.notifications.Ring;
import parley.frontend.push.Answer;
import parley.frontend.push.Subscription;
import parley.frontend.replicas.PrivateAccount;
import parley.proto.records.DelayedPushes;
import parley.proto.records.PushProgress;

/**
 * Decides what one phone gets next, and when. Between rounds it remembers only indexes and times.
 *
 * <p>A phone gets five messages at once, and then one in 10 s. Urgent ones go first. Example: Bob's
 * post gets 1,000 likes, and then a reply ({@code PushSenderTest}).
 *
 * <ol>
 *   <li>The five newest likes ring at once. Older ones never do, and the app shows them.
 *   <li>More likes come, and the reply. 10 s later the reply rings, and 10 s after that a like.
 * </ol>
 *
 * <p>If the push service does not answer, or asks for a later attempt, a message is retried for two
 * days: after {@code Retry-After}, or with backoff from 10 s, but at least hourly. A refused
 * message is dropped, and the subscription ends after three days without a success.
 *
 * <p>Status 404 or 410 ends the subscription at once. The relay of Mastodon's iPhone app never
 * returns 410, so its subscriptions last as long as their tokens.
 */
final class Phone {
  /** A time or an index that never comes. */
  static final long NEVER = Long.MAX_VALUE;

  /** Of more news than these, only the newest ring. So a flood ends within minutes. */
  static final int URGENT_MAX = 20;

  private static final int OTHERS_MAX = 5;
  private static final int AT_ONCE = 5;
  private static final long EACH_MS = 10_000;
  private static final long RETRY_MS = 10_000;
  private static final long RETRY_MS_MAX = TimeUnit.HOURS.toMillis(1);
  private static final long REFUSED_MS_MAX = TimeUnit.DAYS.toMillis(3);
  private static final long FAREWELL_MS = TimeUnit.DAYS.toMillis(1);

  private final Backoff retries;
  private final Lane urgent = new Lane(URGENT_MAX);
  private final Lane others = new Lane(OTHERS_MAX);
  private Optional<Ring> farewell = Optional.empty();
  private long subscriptionIndex;

  /** When the phone may get five messages at once again. */
  private long restedMs;

  private long pausedUntilMs;
  private long expiresMs;
  private long farewellMs;
  private long refusedSinceMs = NEVER;
  private boolean isUnheard;
  private boolean isRetrying;

  /** Where a delayed phone would resume. Only a message moves it, so a retry needs no write. */
  private Optional<PushProgress> delayedAt = Optional.empty();

  /** The news of one urgency. They ring in the order of their indexes. */
  private static final class Lane {
    final int max;

    /** Empty between rounds. */
    final NavigableMap<Long, Ring> rings = new TreeMap<>();

    /** All news up to here have rung, or never will. */
    long doneIndex;

    Lane(int max) {
      this.max = max;
    }

    boolean takes(long index) {
      return index > doneIndex && rings.size() < max;
    }

    void doneUpTo(long index) {
      doneIndex = Math.max(doneIndex, index);
      rings.headMap(index, true).clear();
    }

    Optional<Ring> first() {
      return rings.values().stream().findFirst();
    }
  }

  /**
   * @param done the phone has got all news up to here
   * @param expiresMs when its token ends
   */
  Phone(PushProgress done, long expiresMs, RandomGenerator random) {
    retries = new Backoff(RETRY_MS, RETRY_MS_MAX, random);
    urgent.doneUpTo(done.getUrgentIndex());
    others.doneUpTo(done.getOtherIndex());
    expireAt(expiresMs);
  }

  static PushProgress progress(long urgentIndex, long otherIndex) {
    return PushProgress.newBuilder().setUrgentIndex(urgentIndex).setOtherIndex(otherIndex).build();
  }

  private void expireAt(long newExpiresMs) {
    expiresMs = newExpiresMs;
    farewellMs = newExpiresMs - FAREWELL_MS;
    farewell = Optional.empty();
  }

  /** Learns the present subscription. A new one is tried at once, and only for later news. */
  void learn(PrivateAccount.Subscribed subscribed) {
    if (subscribed.token().expiresMs() > expiresMs) {
      expireAt(subscribed.token().expiresMs());
    }
    if (subscribed.index() > subscriptionIndex) {
      subscriptionIndex = subscribed.index();
      // The greeting has the index of the subscription.
      urgent.doneUpTo(subscriptionIndex - 1);
      others.doneUpTo(subscriptionIndex);
      pausedUntilMs = 0;
      refusedSinceMs = NEVER;
      retries.reset();
    }
  }

  /** Returns from when on the phone may get a message. */
  long readyMs() {
    return Math.max(pausedUntilMs, restedMs - (AT_ONCE - 1) * EACH_MS);
  }

  /** Returns when the phone must learn that its token ends. */
  long farewellMs() {
    return farewellMs;
  }

  /** Returns whether the push service has not answered the last attempt. */
  boolean isUnheard() {
    return isUnheard;
  }

  /** Returns the index behind which the phone may lack news. */
  long behind() {
    return Math.min(urgent.doneIndex, others.doneIndex);
  }

  /** Adds the phone if it may lack news up to this index, unless its subscription is ending. */
  void addIfDelayed(long index, DelayedPushes.Builder delayed) {
    if (behind() >= index || pausedUntilMs == NEVER) {
      delayedAt = Optional.empty();
    } else if (delayedAt.isEmpty()) {
      delayedAt = Optional.of(progress(urgent.doneIndex, others.doneIndex));
    }
    delayedAt.ifPresent(progress -> delayed.putDevices(subscriptionIndex, progress));
  }

  /** Returns whether the phone has all news up to this index, and nothing else to remember. */
  boolean isIdleAt(long index, long nowMs) {
    return urgent.doneIndex == index
        && others.doneIndex == index
        && Math.max(restedMs, pausedUntilMs) <= nowMs
        && farewellMs != NEVER
        && !isRetrying
        && !isRefused();
  }

  /** Returns whether the phone would still take news before this index. */
  boolean takesOlder(long index) {
    return urgent.takes(index - 1) || others.takes(index - 1);
  }

  /** Returns whether the phone would still take news at this index that are not urgent. */
  boolean takesOthers(long index) {
    return others.takes(index);
  }

  /** Begins a round with the messages that are about the subscription itself. */
  void begin(String user, Subscription subscription, long nowMs) {
    if (subscription.ring()) {
      offer(Ring.greeting(subscriptionIndex, user), subscription);
    }
    if (farewellMs <= nowMs) {
      farewell = Optional.of(Ring.farewell(subscriptionIndex, user));
    }
  }

  /** Takes news while it has room for them. So offer the newest first. */
  void offer(Ring ring, Subscription subscription) {
    Lane lane = lane(ring);
    if (lane.takes(ring.index()) && ring.isWantedBy(subscription)) {
      lane.rings.putIfAbsent(ring.index(), ring);
    }
  }

  /** Returns what should ring next. */
  Optional<Ring> next() {
    return urgent.first().or(() -> farewell).or(others::first);
  }

  /**
   * Learns what has become of the {@link #next} message.
   *
   * @return whether the subscription must end
   */
  boolean onAnswer(Ring ring, Answer answer, long nowMs) {
    isUnheard = answer.kind() == Answer.Kind.SILENCE;
    isRetrying = isUnheard || answer.kind() == Answer.Kind.LATER;
    switch (answer.kind()) {
      case ACCEPTED -> {
        refusedSinceMs = NEVER;
        drop(ring, nowMs);
      }
      case REFUSED, UNSENT -> {
        refusedSinceMs = Math.min(refusedSinceMs, nowMs);
        drop(ring, nowMs);
      }
      case LATER, SILENCE -> {
        pausedUntilMs = nowMs + answer.waitMs().orElseGet(retries::nextMs);
        return false;
      }
      case GONE -> pausedUntilMs = NEVER;
    }
    if (refusedSinceMs <= nowMs - REFUSED_MS_MAX) {
      pausedUntilMs = NEVER;
    }
    return pausedUntilMs == NEVER;
  }

  /** Returns whether the phone has got no message since one was refused. */
  boolean isRefused() {
    return refusedSinceMs != NEVER;
  }

  private void drop(Ring ring, long nowMs) {
    retries.reset();
    delayedAt = Optional.empty();
    restedMs = Math.max(restedMs, nowMs) + EACH_MS;
    if (farewell.equals(Optional.of(ring))) {
      farewell = Optional.empty();
      farewellMs = NEVER;
    } else {
      lane(ring).doneUpTo(ring.index());
    }
  }

  /**
   * Ends a round, and forgets the news that wait. The next round reads them again.
   *
   * @param upTo the round has offered all news up to here
   */
  void end(long upTo) {
    for (Lane lane : List.of(urgent, others)) {
      lane.doneUpTo(lane.first().map(ring -> ring.index() - 1).orElse(upTo));
    }
    forget();
  }

  /** Ends a round that could not read all news. */
  void forget() {
    urgent.rings.clear();
    others.rings.clear();
    farewell = Optional.empty();
  }

  private Lane lane(Ring ring) {
    return ring.message().isUrgent() ? urgent : others;
  }
}
