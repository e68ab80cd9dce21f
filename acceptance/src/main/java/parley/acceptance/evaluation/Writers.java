package parley.acceptance.evaluation;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import parley.acceptance.load.PauseMeter;

/** Lets clients write, and measures how long after its due time each write is safe. */
final class Writers {
  /** One of them. */
  @FunctionalInterface
  interface Client {
    /** Writes; completes when it is safe. */
    CompletableFuture<?> write() throws Exception;
  }

  private final PauseMeter safe = new PauseMeter();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final CountDownLatch left;

  private Writers(int count) {
    left = new CountDownLatch(count);
  }

  /** Lets each write again as soon as its last write is safe. */
  static PauseMeter busy(List<Client> clients, double seconds)
      throws IOException, InterruptedException {
    Writers writers = new Writers(clients.size());
    long end = System.nanoTime() + (long) (seconds * 1e9);
    clients.forEach(client -> writers.goOn(client, end));
    return writers.finish();
  }

  private void goOn(Client client, long end) {
    long now = System.nanoTime();
    if (now - end < 0) {
      write(client, now, () -> goOn(client, end));
    } else {
      left.countDown();
    }
  }

  /** Lets them write in turn, so often a second, whether the last writes are safe or not. */
  static PauseMeter steady(List<Client> clients, int perSecond, double seconds)
      throws IOException, InterruptedException {
    int count = (int) (perSecond * seconds);
    Writers writers = new Writers(count);
    long start = System.nanoTime();
    for (int i = 0; i < count; i++) {
      long due = start + i * TimeUnit.SECONDS.toNanos(1) / perSecond;
      TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
      writers.write(clients.get(i % clients.size()), due, writers.left::countDown);
    }
    return writers.finish();
  }

  private void write(Client client, long due, Runnable next) {
    CompletableFuture<?> written;
    try {
      written = client.write();
    } catch (Exception e) {
      written = CompletableFuture.failedFuture(e);
    }
    written.whenComplete((done, why) -> {
      if (why == null) {
        safe.beat(System.nanoTime(), due);
        next.run();
      } else {
        failure.set(why);
        left.countDown();
      }
    });
  }

  private PauseMeter finish() throws IOException, InterruptedException {
    left.await();
    if (failure.get() != null) {
      throw new IOException("a write failed: " + failure.get(), failure.get());
    }
    return safe;
  }
}
