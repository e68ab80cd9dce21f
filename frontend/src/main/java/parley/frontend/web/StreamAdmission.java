package parley.frontend.web;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Opens only a few live streams at a time, so that other requests do not queue behind a crowd that
 * reconnects. The other streams wait, and their owners take turns. Any thread may call it.
 *
 * <p>Each {@link Http2Session} has an instance of its own for its other reads, and {@link
 * BlockingHandlers} one for large responses.
 */
final class StreamAdmission {

  /** Enough to share read confirmations and replica calls, and about 50 ms of work. */
  static final int OPENING_MAX = 64;

  /** A stream that waits for its user's rate limit or for a primary must not hold up the others. */
  static final long TURN_MS = 2_000;

  private final Map<Object, Set<Runnable>> waiting = new LinkedHashMap<>();
  private final Set<Runnable> opening = new HashSet<>();

  private final int openingMax;
  private final long turnMs;

  StreamAdmission() {
    this(OPENING_MAX);
  }

  StreamAdmission(int openingMax) {
    this(openingMax, TURN_MS);
  }

  StreamAdmission(int openingMax, long turnMs) {
    this.turnMs = turnMs;
    this.openingMax = openingMax;
  }

  /**
   * Opens a stream when its turn comes.
   *
   * @param owner equal for the streams of one client, which must not crowd out others
   * @param thread the connection's thread, on which {@code open} runs and {@code ended} completes
   * @param open completes when the stream has opened or failed
   */
  void admit(
      Object owner,
      ScheduledExecutorService thread,
      CompletableFuture<Void> ended,
      Supplier<CompletionStage<?>> open) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Runnable turn =
        () ->
            thread.execute(() -> {
              if (!ended.isDone()) {
                Future<?> timeout =
                    thread.schedule(() -> done.complete(null), turnMs, TimeUnit.MILLISECONDS);
                done.thenRun(() -> timeout.cancel(false));
                open.get().whenComplete((opened, failure) -> done.complete(null));
              }
            });
    done.thenRun(() -> leave(owner, turn));
    enter(owner, turn);
    ended.thenRun(() -> done.complete(null));
  }

  synchronized int waitingOwners() {
    return waiting.size();
  }

  private synchronized void enter(Object owner, Runnable turn) {
    waiting.computeIfAbsent(owner, first -> new LinkedHashSet<>()).add(turn);
    startNext();
  }

  private synchronized void leave(Object owner, Runnable turn) {
    waiting.computeIfPresent(owner, (same, own) -> own.remove(turn) && own.isEmpty() ? null : own);
    opening.remove(turn);
    startNext();
  }

  private void startNext() {
    while (opening.size() < openingMax && !waiting.isEmpty()) {
      Object owner = waiting.keySet().iterator().next();
      Set<Runnable> own = waiting.remove(owner);
      Runnable next = own.iterator().next();
      own.remove(next);
      if (!own.isEmpty()) {
        waiting.put(owner, own);
      }
      opening.add(next);
      next.run();
    }
  }
}
