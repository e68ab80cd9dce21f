package parley.client.traffic;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import parley.client.base.DaemonThreads;
import parley.client.v1.Conversations;
import parley.client.v1.ParleyClient;
import parley.client.v1.Reaction;

/** Measures the cost of a popular post: users like it at an even pace while others post. */
final class Likes implements AutoCloseable {

  private static final double NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int UNDER_WAY_MAX = 500;

  private final ParleyClient client;
  private final TrafficPlan.PlannedLikes plan;
  private final Anomalies anomalies;
  private final Latencies latencies = new Latencies();
  private final Semaphore room = new Semaphore(UNDER_WAY_MAX);
  // Guarded by this.
  private Thread thread;

  Likes(ParleyClient client, TrafficPlan.PlannedLikes plan, Anomalies anomalies) {
    this.client = client;
    this.plan = plan;
    this.anomalies = anomalies;
  }

  /** Reports a committed post. The first of them gets all likes. Thread-safe. */
  synchronized void onPost(long index) {
    if (thread == null && !plan.users().isEmpty()) {
      thread = DaemonThreads.named("likes", () -> like(index));
      thread.start();
    }
  }

  private void like(long post) {
    long start = System.nanoTime();
    try {
      for (long i = 0; ; i++) {
        long due = start + (long) (i * NANOS / plan.perSecond());
        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        room.acquire();
        call(i, post).whenComplete((changed, failure) -> onOver(due, failure));
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  private CompletableFuture<Boolean> call(long number, long post) {
    int users = plan.users().size();
    Conversations user = client.conversations(plan.users().get((int) (number % users)));
    boolean begins = number / users % 2 == 0;
    return begins ? user.add(Reaction.LIKE, post) : user.remove(Reaction.LIKE, post);
  }

  private void onOver(long due, Throwable failure) {
    if (failure == null) {
      latencies.recordNanos(System.nanoTime() - due);
    } else {
      anomalies.add("a like has failed: " + failure.getMessage());
    }
    room.release();
  }

  /** Ends, and waits for all calls that are not answered yet. */
  Latencies finish(Duration patience) throws InterruptedException {
    close();
    if (!room.tryAcquire(UNDER_WAY_MAX, patience.toNanos(), TimeUnit.NANOSECONDS)) {
      anomalies.add("some likes were not acknowledged");
    }
    return latencies;
  }

  @Override
  public synchronized void close() {
    if (thread != null) {
      thread.interrupt();
    }
  }
}
