package parley.frontend.v1.retention;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import parley.log.RetentionCommands.SetRetentionClock;
import parley.log.RetentionPolicy;
import parley.log.RetentionPolicy.Clock;

/**
 * Decides when the retention clock ticks, and when it suspends retention. For one term of a
 * primary, and one thread at a time.
 *
 * <p>A tick follows a whole interval of monotonic time after this object has first seen the
 * previous tick. So neither a restart nor an overlapping term can shorten an interval.
 */
final class ClockKeeper {

  private static final long TICK_MS = RetentionPolicy.TICK.toMillis();

  /** A greater difference between the cluster's time and monotonic time is a jump. */
  private static final long DRIFT_MS_MAX = TimeUnit.MINUTES.toMillis(5);

  /** Across a restart, a jump forward looks like an outage. */
  private static final long OUTAGE_MS_MAX = TimeUnit.DAYS.toMillis(1);

  private Clock seen = Clock.NONE;
  private long tickDueMs;

  /** The cluster's time minus monotonic time, when {@link #seen} was new. */
  private long offsetMs;

  /** Returns the command that starts the clock. */
  static SetRetentionClock start(long cluster) {
    return new SetRetentionClock(0, cluster, false, false, 0, 0);
  }

  /**
   * Returns the command that the clock needs now, if any.
   *
   * @param cluster the cluster's present identity
   */
  Optional<SetRetentionClock> next(Clock clock, long cluster, long clusterMs, long monotonicMs) {
    SetRetentionClock last = clock.last();
    boolean hasDrifted =
        seen.index() != 0
            && !seen.last().isSuspended()
            && Math.abs(clusterMs - monotonicMs - offsetMs) > DRIFT_MS_MAX;
    if (clock.index() != seen.index()) {
      // A clock that has ended and started again may show the same tick.
      boolean isSameTick = last.replaces() == seen.index() && last.tick() == seen.last().tick();
      tickDueMs = seen.index() != 0 && isSameTick ? tickDueMs : monotonicMs + TICK_MS;
      offsetMs = clusterMs - monotonicMs;
      seen = clock;
    }
    if (clock.index() == 0) {
      return Optional.of(start(cluster));
    }
    long gapMs = clusterMs - last.timeMs();
    boolean restored = last.restored() || last.cluster() != cluster;
    boolean jumped = last.jumped() || hasDrifted || gapMs < -DRIFT_MS_MAX || gapMs > OUTAGE_MS_MAX;
    boolean changes = restored != last.restored() || jumped && !last.isSuspended();
    long tick = last.tick() + (monotonicMs >= tickDueMs ? 1 : 0);
    return changes || tick > last.tick()
        ? Optional.of(new SetRetentionClock(tick, cluster, jumped, restored, clock.index(), 0))
        : Optional.empty();
  }

  /** Returns the monotonic time of the next tick. */
  long tickDueMs() {
    return tickDueMs;
  }
}
