package parley.frontend.v1.push;

import parley.frontend.replicas.ClusterTime;

/** The cluster's time without the small steps back that late reports of a primary cause. */
final class SteadyTime {
  private static final long SMALL_MS = 60_000;

  private final ClusterTime time;
  private long newestMs;

  SteadyTime(ClusterTime time) {
    this.time = time;
  }

  /** Returns whether the cluster's clock was set back. This time then stands still. */
  boolean isFarAhead() {
    return newestMs - time.nowMs() > SMALL_MS;
  }

  long nowMs() {
    newestMs = Math.max(newestMs, time.nowMs());
    return newestMs;
  }
}
