package parley.frontend.replicas;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Gives callers equal shares of time, by start-time fair queueing. A caller who has used none
 * lately goes before those who repeat slow requests. Each waiting item belongs to an open call,
 * which bounds the queue. Not thread-safe.
 */
final class FairQueue<T> {
  /**
   * Each turn advances the clock by at least this much, so new callers cannot starve the others.
   */
  private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Map<String, Share<T>> shares = new LinkedHashMap<>();
  private long virtualNanos;

  private static final class Share<T> {
    final Deque<T> waiting = new ArrayDeque<>();

    /** The virtual time of the caller's next turn. */
    long startNanos;

    Share(long startNanos) {
      this.startNanos = startNanos;
    }
  }

  void addFirst(String caller, T item) {
    share(caller).waiting.addFirst(item);
  }

  void addLast(String caller, T item) {
    share(caller).waiting.addLast(item);
  }

  /** Postpones a caller's next turn by the time that the last one took. */
  void charge(String caller, long nanos) {
    share(caller).startNanos += Math.max(nanos, TURN_NANOS);
  }

  /** Removes and returns the next item; null if none waits. */
  T poll() {
    Share<T> next = null;
    for (Share<T> share : shares.values()) {
      if (!share.waiting.isEmpty() && (next == null || share.startNanos < next.startNanos)) {
        next = share;
      }
    }
    if (next == null) {
      shares.clear();
      return null;
    }
    virtualNanos = Math.max(virtualNanos + TURN_NANOS, next.startNanos);
    next.startNanos = virtualNanos;
    shares.values().removeIf(share -> share.waiting.isEmpty() && share.startNanos <= virtualNanos);
    return next.waiting.poll();
  }

  /** Removes and returns a caller's next item if it passes a test, without a turn; else null. */
  T pollIf(String caller, Predicate<T> test) {
    Share<T> share = shares.get(caller);
    return share != null && !share.waiting.isEmpty() && test.test(share.waiting.peek())
        ? share.waiting.poll()
        : null;
  }

  void removeIf(Predicate<T> isUnwanted) {
    shares.values().forEach(share -> share.waiting.removeIf(isUnwanted));
  }

  private Share<T> share(String caller) {
    return shares.computeIfAbsent(caller, _ -> new Share<>(virtualNanos));
  }
}
