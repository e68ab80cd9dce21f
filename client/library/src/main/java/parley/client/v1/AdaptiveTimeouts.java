package parley.client.v1;

/**
 * Lengthens a client's timeouts while answers are slow, as TCP does. With fixed ones, the clients
 * of a busy frontend all reconnect, which overloads the others too. Owned by the loop.
 */
final class AdaptiveTimeouts {
  private static final long FACTOR_MAX = 8;

  private static final long QUICK_MS = 150;

  /** Half a probe's timeout. Shorter delays must not slow the failover from a lost host. */
  private static final long SLOW_MS = 650;

  private long factor = 1;

  /** Returns the present length of a timeout or interval. */
  long scale(long usualMs) {
    return usualMs * factor;
  }

  /**
   * Doubles the timeouts if an answer has nearly missed its own, and halves them if it was quick.
   */
  void onAnswer(long delayMs) {
    if (delayMs >= scale(SLOW_MS)) {
      onTimeout();
    } else if (delayMs < QUICK_MS) {
      factor = Math.max(1, factor / 2);
    }
  }

  void onTimeout() {
    factor = Math.min(FACTOR_MAX, 2 * factor);
  }

  boolean areUsual() {
    return factor == 1;
  }
}
