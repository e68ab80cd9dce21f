package parley.acceptance.failover;

import com.google.common.base.Stopwatch;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads on one thread and posts on another, each about twice a second. Repeats a failed request
 * until it succeeds. One other thread controls it.
 */
final class Member implements AutoCloseable {
  private static final int PAUSE_MS = 500;
  // More than one, because the first may have been answered before the mark.
  private static final int SUCCESSES = 3;

  private final Client client;
  private final Experience experience = new Experience();
  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  private final AtomicInteger reads = new AtomicInteger();
  private final AtomicInteger posts = new AtomicInteger();
  private volatile boolean measuring;
  private volatile String lastError = "none";
  private volatile IOException failure;

  private interface Step<T> {
    T run() throws IOException, InterruptedException;
  }

  Member(Client client) {
    this.client = client;
    threads.execute(() -> repeat(this::read));
    threads.execute(() -> repeat(this::post));
  }

  Experience experience() {
    return experience;
  }

  /** Ends the warm-up, and counts successes from zero again. */
  void mark() {
    measuring = true;
    reads.set(0);
    posts.set(0);
  }

  /** Whether both reads and posts have succeeded since the last mark. */
  boolean isServed() {
    if (failure != null) {
      throw new UncheckedIOException(failure);
    }
    return reads.get() >= SUCCESSES && posts.get() >= SUCCESSES;
  }

  private int read() throws IOException, InterruptedException {
    retry(client::read);
    return reads.incrementAndGet();
  }

  private int post() throws IOException, InterruptedException {
    String text = UUID.randomUUID().toString();
    experience.sent(text);
    retry(() -> client.post(text));
    experience.acknowledged(text);
    return posts.incrementAndGet();
  }

  private void repeat(Step<?> operation) {
    try {
      while (true) {
        // Without jitter, all clients would meet a fault in the same phase.
        Thread.sleep(PAUSE_MS / 2 + ThreadLocalRandom.current().nextLong(PAUSE_MS));
        operation.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      failure = e;
    }
  }

  private void retry(Step<String> request) throws IOException, InterruptedException {
    Stopwatch operation = Stopwatch.createStarted();
    while (true) {
      Stopwatch attempt = Stopwatch.createStarted();
      String outcome = null;
      try {
        outcome = request.run();
      } finally {
        if (measuring) {
          experience.requestEnded(
              Optional.ofNullable(outcome), attempt.elapsed(), operation.elapsed());
        }
      }
      if (outcome.equals(Client.OK)) {
        return;
      }
      lastError = outcome;
      Thread.sleep(PAUSE_MS);
    }
  }

  @Override
  public String toString() {
    return "%s reads, %s posts, last error: %s".formatted(reads, posts, lastError);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    Uninterruptibles.awaitTerminationUninterruptibly(threads);
  }
}
