package parley.client.v1;

/**
 * Lengthens a client's timeouts while answers are slow, as TCP does. With fixed ones, the clients
 * of a busy frontend all reconnect, which overloads the others too. Owned by the loop.
 */
final class AdaptiveTimeouts {
  private static final long FACTOR_MAX = 8;

  /** Each such part of an answer's delay adds one to the factor. */
  private static final long STEP_MS = 150;

  private long factor = 1;

  /** Returns the present length of a timeout or interval. */
  long scale(long usualMs) {
    return usualMs * factor;
  }

  /** Rises at once with a slow answer, and halves with each quick one. */
  void onAnswer(long delayMs) {
    factor = Math.min(FACTOR_MAX, Math.max(1 + delayMs / STEP_MS, factor / 2));
  }

  void onTimeout() {
    factor = Math.min(FACTOR_MAX, 2 * factor);
  }

  boolean areUsual() {
    return factor == 1;
  }
}
