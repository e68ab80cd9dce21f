package parley.frontend.replicas;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The cluster's time, which decides when tokens end, and which people see. This host's own clock
 * may be wrong. The time goes on while there is no primary. Any thread may call.
 */
public final class ClusterTime {
  private static final long UNKNOWN = Long.MIN_VALUE;

  private final LongSupplier nanos;

  /** Add this to {@code nanos}, in milliseconds, to get the cluster's time. */
  private volatile long aheadMs = UNKNOWN;

  ClusterTime(LongSupplier nanos) {
    this.nanos = nanos;
  }

  /** Sets the time that a replica has just reported. */
  void heard(long timeMs) {
    aheadMs = timeMs - TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
  }

  /** Returns the time in milliseconds since 1970, or 0 before the first report. */
  public long nowMs() {
    long ahead = aheadMs;
    return ahead == UNKNOWN ? 0 : ahead + TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
  }
}
