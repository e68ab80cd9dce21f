package parley.coordinator.ensemble;

import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import parley.common.Backoff;
import parley.coordinator.zookeeper.OutageTimer;

/**
 * Decides when a peer that looks for a majority needs help. After the network was cut and heals,
 * the election continues over old TCP connections. These wait longer and longer before they send
 * again. A new connection would succeed at once, and a restarted peer is back in about 2 s.
 *
 * <p>Plain state: the caller observes and acts. Not thread-safe.
 */
final class StuckElectionWatch {
  /** The action that the caller should take. */
  enum Remedy {
    NONE,
    /** Restart the peer, with new connections. */
    RESTART,
    /**
     * Restart the peer without its database. It copies that of the others, and has no vote before.
     */
    COPY,
    /**
     * Restart the peer with an empty database that may vote. Its leader may need that vote to stay
     * in office and send its own database.
     */
    REPLACE,
    /** Restart the peer and let it trust its empty database. */
    BEGIN_ANEW
  }

  /**
   * @param looking the peer takes part in no majority
   * @param someOther another peer's election port accepts connections
   * @param allOthers every other peer's election port accepts connections
   * @param majority other peers have a majority without this one
   * @param dataMissing this peer has lost its database, so it may not vote
   */
  record Observation(
      boolean looking,
      boolean someOther,
      boolean allOthers,
      boolean majority,
      boolean dataMissing) {}

  private static final long PATIENCE = TimeUnit.SECONDS.toNanos(3);
  private static final long RESTARTS_APART_FIRST_MS = 8_000;
  private static final long RESTARTS_APART_LONGEST_MS = 64_000;
  private static final long PATIENCE_WITHOUT_DATA = TimeUnit.SECONDS.toNanos(30);

  /** If two observations are further apart, this process itself was stopped. */
  private static final long OWN_PAUSE = TimeUnit.SECONDS.toNanos(5);

  private final Backoff backoff;
  private long observedAt;
  private boolean observedBefore;
  private final OutageTimer stuck = new OutageTimer();
  private final OutageTimer starved = new OutageTimer();
  private long patience = PATIENCE;
  private boolean restarted;

  StuckElectionWatch(RandomGenerator random) {
    backoff = new Backoff(RESTARTS_APART_FIRST_MS, RESTARTS_APART_LONGEST_MS, random);
  }

  /** Takes an observation. Must be called about once a second, with the monotonic clock. */
  Remedy observe(long nanos, Observation seen) {
    if (observedBefore && nanos - observedAt > OWN_PAUSE) {
      stuck.reset();
      starved.reset();
    }
    observedBefore = true;
    observedAt = nanos;
    long stuckNanos = stuck.observe(nanos, seen.looking() && seen.someOther());
    long starvedNanos =
        starved.observe(nanos, seen.looking() && seen.allOthers() && seen.dataMissing());
    if (!seen.looking()) {
      backoff.reset();
      patience = PATIENCE;
      restarted = false;
    }
    if (starvedNanos >= PATIENCE_WITHOUT_DATA) {
      starved.reset();
      stuck.reset();
      return Remedy.BEGIN_ANEW;
    }
    if (stuckNanos >= patience) {
      stuck.reset();
      // Two peers that look for each other must not restart in step.
      patience = TimeUnit.MILLISECONDS.toNanos(backoff.nextMs());
      // The others may have begun again with an empty database. Their epoch is then below that of
      // an older database, which therefore never fits theirs.
      boolean outdated = restarted && seen.majority() && !seen.dataMissing();
      restarted = true;
      return outdated ? Remedy.COPY : Remedy.RESTART;
    }
    return Remedy.NONE;
  }
}
