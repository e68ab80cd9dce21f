package parley.frontend.v1.timelines;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Detects that a crowd is opening its streams, so that less urgent work can wait. A burst lasts at
 * most 30 s, so steady arrivals cannot postpone that work for ever. Owned by the loop.
 */
final class ReconnectBurst {
  private static final int STREAMS_MIN = 32;
  private static final long GAP_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long LENGTH_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

  /** Slower arrivals leave time for other work. */
  private static final long INTERVAL_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(50);

  private final LongSupplier nanos;
  private long streams;
  private long firstNanos;
  private long lastNanos;

  ReconnectBurst(LongSupplier nanos) {
    this.nanos = nanos;
  }

  void onOpened() {
    long now = nanos.getAsLong();
    if (streams == 0
        || now - lastNanos > GAP_NANOS
        || now - firstNanos > GAP_NANOS + streams * INTERVAL_NANOS_MAX) {
      streams = 0;
      firstNanos = now;
    }
    streams++;
    lastNanos = now;
  }

  boolean isUnderWay() {
    long now = nanos.getAsLong();
    return streams >= STREAMS_MIN
        && now - lastNanos <= GAP_NANOS
        && now - firstNanos < LENGTH_NANOS_MAX;
  }
}
