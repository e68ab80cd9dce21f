package parley.frontend.v1.push;

import parley.frontend.replicas.ClusterTime;

/** The cluster's time without the small steps back that late reports of a primary cause. */
final class SteadyTime {
  private final ClusterTime time;
  private long newestMs;

  SteadyTime(ClusterTime time) {
    this.time = time;
  }

  long nowMs() {
    newestMs = Math.max(newestMs, time.nowMs());
    return newestMs;
  }
}
