package parley.common;

import java.util.random.RandomGenerator;

/**
 * Computes growing pauses between attempts. Each pause is drawn at random between half of its
 * length and all of it. So clients that failed together do not try again at the same moment. Not
 * thread-safe.
 */
public final class Backoff {
  private static final int DOUBLINGS_MAX = 30;

  private final long firstMs;
  private final long longestMs;
  private final RandomGenerator random;
  private int failures;

  /** Creates pauses that double from {@code firstMs} to {@code longestMs}, both in milliseconds. */
  public Backoff(long firstMs, long longestMs, RandomGenerator random) {
    this.firstMs = firstMs;
    this.longestMs = longestMs;
    this.random = random;
  }

  /** Counts a failed attempt, and returns the milliseconds to wait before the next one. */
  public long nextMs() {
    failures = Math.min(failures + 1, DOUBLINGS_MAX);
    return afterMs(failures);
  }

  /** Begins with the shortest pause again, after an attempt that succeeded. */
  public void reset() {
    failures = 0;
  }

  /**
   * Returns the pause after this many failures in a row, at least one. For callers that count
   * failures themselves.
   */
  public long afterMs(int failuresInARow) {
    int doublings = Math.min(failuresInARow - 1, DOUBLINGS_MAX);
    long lengthMs = Math.min(firstMs << doublings, longestMs);
    return random.nextLong(lengthMs / 2, lengthMs + 1);
  }

  /** Returns the longest pause. */
  public long longestMs() {
    return longestMs;
  }
}
