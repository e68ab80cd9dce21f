package parley.frontend.v1.scheduled;

import java.util.concurrent.TimeUnit;
import parley.frontend.background.HostSteps;

/**
 * Decides when the cluster's time is reliable enough for a step that cannot be undone. A single
 * host has no other clock to compare with, so it waits after its start, and after each jump
 * forward. Thread-safe.
 *
 * <p>Closing a sign-up sheet is such a step. Until it is closed, deleting the sheet still notifies
 * those who have answered.
 */
final class ClockTrust {
  private static final long STEADY_MS = TimeUnit.HOURS.toMillis(6);
  private static final long DRIFT_MS_MAX = TimeUnit.MINUTES.toMillis(5);

  private final HostSteps host;

  /** The cluster's time minus monotonic time, at the last sample. */
  private long offsetMs;

  private long steadySinceMs;

  ClockTrust(HostSteps host) {
    this.host = host;
    steadySinceMs = monotonicMs();
    offsetMs = host.nowMs() - steadySinceMs;
  }

  /** Compares the cluster's time with monotonic time. */
  synchronized void sample() {
    long monotonicMs = monotonicMs();
    long beforeMs = offsetMs;
    offsetMs = host.nowMs() - monotonicMs;
    if (offsetMs - beforeMs > DRIFT_MS_MAX) {
      steadySinceMs = monotonicMs;
    }
  }

  /** Returns how much longer the clock must run without a jump; 0 if it is reliable. */
  synchronized long remainingMs() {
    sample();
    return Math.max(0, steadySinceMs + STEADY_MS - monotonicMs());
  }

  private long monotonicMs() {
    return TimeUnit.NANOSECONDS.toMillis(host.loop().nanoTime());
  }
}
