package parley.frontend.v1.push;

import static parley.frontend.v1.push.Phone.NEVER;

import com.google.common.collect.TreeMultiset;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides which subscriber gets the next round, and how far the mark may advance. It holds each
 * subscriber once, and no method visits all of them. Times are cluster time. Owned by the loop.
 */
final class PushQueue {
  private static final int DUE_AT_ONCE = 2_000;

  /** Why a subscriber needs a round, in order of priority. */
  enum Priority {
    /** A new entry names the user. */
    NAMED,
    /** An entry from before this shift names the user, or a device's pause has ended. */
    RESUMED,
    /** A post alert, or an announcement to a group. */
    AUDIENCE,
    /** An announcement to everybody, or a retry at a push service that does not answer. */
    BULK
  }

  /** A user with devices. Each index is one after which the user has news, or {@code NEVER}. */
  static final class Subscriber {
    final String name;
    final Devices devices = new Devices();
    private Priority priority = Priority.BULK;
    private long dueMs = NEVER;

    /** From the start of a round until the end of the pause after it. */
    private boolean isBusy;

    /** For news that no round has read yet. */
    private long unreadAfter = NEVER;

    /** For the news of the present round. Between rounds, for those that got no answer. */
    private long unsentAfter = NEVER;

    private Subscriber(String name) {
      this.name = name;
    }

    boolean isBusy() {
      return isBusy;
    }
  }

  /** All users who have a subscription, and some who had one. */
  private final NavigableMap<String, Subscriber> subscribers = new TreeMap<>();

  private final Map<Priority, Set<Subscriber>> due = new EnumMap<>(Priority.class);

  /** Those who need a round later, even without further news. */
  private final NavigableSet<Subscriber> schedule =
      new TreeSet<>(
          Comparator.<Subscriber>comparingLong(one -> one.dueMs).thenComparing(one -> one.name));

  /** Each {@code unreadAfter}, and the {@code unsentAfter} of each running round. */
  private final Indexes pending = new Indexes();

  /** Each other {@code unsentAfter}. */
  private final Indexes stalled = new Indexes();

  PushQueue() {
    Stream.of(Priority.values()).forEach(priority -> due.put(priority, new LinkedHashSet<>()));
  }

  int size() {
    return subscribers.size();
  }

  boolean contains(String user) {
    return subscribers.containsKey(user);
  }

  /** Returns a lazy iterator that tolerates changes. */
  Iterator<String> names() {
    return Stream.iterate(subscribers.higherKey(""), Objects::nonNull, subscribers::higherKey)
        .iterator();
  }

  /** Returns a subscriber. An unknown one gets a round at this time unless news come earlier. */
  Subscriber add(String user, long dueMs) {
    Subscriber added = new Subscriber(user);
    if (subscribers.putIfAbsent(user, added) == null) {
      added.dueMs = dueMs;
      schedule.add(added);
    }
    return subscribers.get(user);
  }

  /** Notes that a user has news after an index. Ignores users without a subscription. */
  void wake(String user, long afterIndex, Priority priority) {
    Subscriber one = subscribers.get(user);
    if (one != null) {
      pending.remove(one.unreadAfter);
      one.unreadAfter = Math.min(one.unreadAfter, afterIndex);
      pending.add(one.unreadAfter);
      enqueue(one, priority);
    }
  }

  private void enqueue(Subscriber one, Priority priority) {
    if (priority.compareTo(one.priority) < 0) {
      due.get(one.priority).remove(one);
      one.priority = priority;
    }
    if (!one.isBusy) {
      schedule.remove(one);
      due.get(one.priority).add(one);
    }
  }

  /** Queues a limited number of the subscribers whose time has come. */
  void advance(long nowMs) {
    for (int i = 0;
        i < DUE_AT_ONCE && !schedule.isEmpty() && schedule.first().dueMs <= nowMs;
        i++) {
      Subscriber one = schedule.first();
      enqueue(one, one.unsentAfter == NEVER ? Priority.RESUMED : Priority.BULK);
    }
  }

  /** Returns the priority of the subscriber that {@link #take} would return. */
  Optional<Priority> nextPriority() {
    return due.keySet().stream().filter(priority -> !due.get(priority).isEmpty()).findFirst();
  }

  /** Takes the next subscriber. Call {@link #onRoundEnded} and then {@link #onRested} for it. */
  Subscriber take() {
    Set<Subscriber> waiting = due.get(nextPriority().orElseThrow());
    Subscriber one = waiting.iterator().next();
    waiting.remove(one);
    pending.remove(one.unreadAfter);
    stalled.remove(one.unsentAfter);
    one.isBusy = true;
    one.priority = Priority.BULK;
    one.unsentAfter = Math.min(one.unsentAfter, one.unreadAfter);
    one.unreadAfter = NEVER;
    pending.add(one.unsentAfter);
    return one;
  }

  void onRoundEnded(Subscriber one, Round.Rest rest) {
    pending.remove(one.unsentAfter);
    one.dueMs = rest.againMs();
    one.unsentAfter = rest.isStalled() ? one.unsentAfter : NEVER;
    stalled.add(one.unsentAfter);
  }

  /** Allows another round, or removes a subscriber who has no device any more. */
  void onRested(Subscriber one) {
    one.isBusy = false;
    if (one.unreadAfter != NEVER) {
      enqueue(one, one.priority);
    } else if (one.devices.isEmpty()) {
      subscribers.remove(one.name);
      stalled.remove(one.unsentAfter);
    } else if (one.dueMs != NEVER) {
      schedule.add(one);
    }
  }

  /**
   * Returns the index that the mark must not pass, or {@code NEVER}.
   *
   * @param withStalled whether news count that a push service has not answered
   */
  long markLimit(boolean withStalled) {
    return Math.min(pending.lowest(), withStalled ? stalled.lowest() : NEVER);
  }

  /** A multiset of log indexes that ignores {@code NEVER}. */
  private static final class Indexes {
    private final TreeMultiset<Long> all = TreeMultiset.create();

    void add(long index) {
      if (index != NEVER) {
        all.add(index);
      }
    }

    void remove(long index) {
      all.remove(index);
    }

    long lowest() {
      return all.isEmpty() ? NEVER : all.firstEntry().getElement();
    }
  }
}
