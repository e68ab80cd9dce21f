package parley.frontend.loop;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Knows whether this frontend is behind: whether a crowd waits for its streams to open. Work that
 * can wait asks here. Any thread may call it.
 */
public final class Congestion {
  /** More waiting clients than these are a crowd. */
  public static final int WAITING_MAX = 64;

  /** A crowd arrives in waves, so a short queue does not yet mean that it is back. */
  private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LongSupplier nanos;
  private volatile long behindUntilNanos;

  /**
   * @param nanos a monotonic clock
   */
  public Congestion(LongSupplier nanos) {
    this.nanos = nanos;
    this.behindUntilNanos = nanos.getAsLong();
  }

  /** Takes the length of a queue of streams whenever it changes. */
  public void onWaiting(int clients) {
    if (clients > WAITING_MAX) {
      behindUntilNanos = nanos.getAsLong() + CALM_NANOS;
    }
  }

  /** Returns whether a crowd has waited in the last two seconds. */
  public boolean isBehind() {
    return nanos.getAsLong() - behindUntilNanos < 0;
  }
}
