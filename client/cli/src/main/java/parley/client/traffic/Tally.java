package parley.client.traffic;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Counts events, and lets other threads wait for them. Thread-safe. */
final class Tally {

  private long count;

  synchronized void add() {
    count++;
    notifyAll();
  }

  synchronized long count() {
    return count;
  }

  /**
   * Waits until the count is high enough.
   *
   * @return false if nothing was counted for {@code patience}
   */
  synchronized boolean awaitAtLeast(long wanted, Duration patience) throws InterruptedException {
    long seen = count;
    long giveUp = System.nanoTime() + patience.toNanos();
    while (count < wanted) {
      if (count > seen) {
        seen = count;
        giveUp = System.nanoTime() + patience.toNanos();
      }
      long leftMs = TimeUnit.NANOSECONDS.toMillis(giveUp - System.nanoTime());
      if (leftMs <= 0) {
        return false;
      }
      wait(leftMs);
    }
    return true;
  }
}
