package parley.frontend.timing;

/**
 * Names the causes of a call's delay, so that operators can see why it was slow. If a call waits
 * for several things at once, the first constant counts. The names are labels of a metric, which
 * {@code design/operators/monitoring.md} explains.
 */
public enum Wait {
  /** The loop was due, and did not run. {@link CallTimer} finds this by itself. */
  PAUSE("a pause of this JVM"),
  RATE_LIMIT("a rate limit"),
  /** Also replaces a wait that {@link #needsPrimary} while the primary is missing or silent. */
  PRIMARY("a primary"),
  READ_CONFIRMATION("a read confirmation"),
  /** This frontend has yet to get committed commands from its replica. */
  REPLICA_LAG("the replica to catch up"),
  REPLICA("the replica's answer"),
  COMMIT("the commit"),
  /** The rest, such as password hashes, pictures and the frontend's queues. */
  OTHER("this frontend's own work");

  /** Completes "waited for". */
  final String words;

  Wait(String words) {
    this.words = words;
  }

  boolean needsPrimary() {
    return this == READ_CONFIRMATION || this == REPLICA_LAG || this == COMMIT;
  }

  boolean dependsOnHosts() {
    return needsPrimary() || this == PRIMARY || this == REPLICA;
  }
}
