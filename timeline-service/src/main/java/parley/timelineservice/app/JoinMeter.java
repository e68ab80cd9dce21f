package parley.timelineservice.app;

import java.time.Duration;
import java.util.Optional;
import parley.common.host.JoinProgress;

/**
 * Estimates the time left from how fast the remaining work has shrunk since the first sample. So it
 * allows for work that is added meanwhile. For one thread.
 */
final class JoinMeter {
  private static final long SAMPLE_NANOS_MIN = Duration.ofSeconds(3).toNanos();

  private record Sample(long remaining, long nanos) {}

  private final String step;
  private Sample first;

  JoinMeter(String step) {
    this.step = step;
  }

  JoinProgress at(long done, long total, long nanos) {
    long remaining = total - done;
    if (first == null) {
      first = new Sample(remaining, nanos);
    }
    long elapsedNanos = nanos - first.nanos();
    long gained = first.remaining() - remaining;
    return new JoinProgress(
        step,
        (int) Math.min(99, 100.0 * done / total),
        elapsedNanos < SAMPLE_NANOS_MIN || gained <= 0
            ? Optional.empty()
            : Optional.of(
                Duration.ofSeconds((long) Math.ceil(elapsedNanos / 1e9 * remaining / gained))));
  }
}
