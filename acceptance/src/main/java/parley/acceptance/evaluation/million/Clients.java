package parley.acceptance.evaluation.million;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import parley.acceptance.load.PauseMeter;

/** Threads that repeat a call until they are stopped, and time it. One thread controls them. */
final class Clients implements AutoCloseable {
  @FunctionalInterface
  interface Call {
    /** Makes the nth call of all threads together. It must have a timeout. */
    void make(int n) throws IOException;
  }

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicLong failures = new AtomicLong();
  private final PauseMeter answers = new PauseMeter();
  private final long startNanos = System.nanoTime();
  private volatile Exception lastFailure;

  private Clients() {}

  /** Starts clients that call again as soon as they have an answer. */
  static Clients repeating(int count, Call call) {
    return paced(count, Double.POSITIVE_INFINITY, call);
  }

  /** Starts clients that keep a total rate, unless all of them wait for answers. */
  static Clients paced(int count, double perSecond, Call call) {
    Clients clients = new Clients();
    for (int i = 0; i < count; i++) {
      clients.threads.execute(() -> clients.repeat(perSecond, call));
    }
    return clients;
  }

  private void repeat(double perSecond, Call call) {
    while (true) {
      int n = next.getAndIncrement();
      long dueInNanos = startNanos + (long) (n * 1e9 / perSecond) - System.nanoTime();
      if (Uninterruptibles.awaitUninterruptibly(stopping, Duration.ofNanos(dueInNanos))) {
        return;
      }
      long sentNanos = System.nanoTime();
      try {
        call.make(n);
      } catch (IOException | RuntimeException e) {
        lastFailure = e;
        failures.incrementAndGet();
      }
      answers.beat(System.nanoTime(), sentNanos);
    }
  }

  /** Begins no further call, and waits for the running ones. */
  Clients stop() {
    stopping.countDown();
    threads.shutdown();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
    return this;
  }

  Clients requireSuccess() throws IOException {
    if (failures.get() > 0) {
      throw new IOException(summary(), lastFailure);
    }
    return this;
  }

  long successes() {
    return answers.count() - failures.get();
  }

  /** Returns the wait that this share of the calls did not exceed, including failed calls. */
  double waitMs(double share) {
    return answers.delayMs(share);
  }

  String summary() {
    return "%,d of %,d calls failed".formatted(failures.get(), answers.count())
        + (lastFailure == null ? "" : ", the last with " + lastFailure.getMessage());
  }

  @Override
  public void close() {
    stop();
  }
}
