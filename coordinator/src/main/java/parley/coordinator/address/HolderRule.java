package parley.coordinator.address;

/**
 * Decides when a host takes, renews and releases the service address. It has no thread, clock or
 * socket. One thread calls {@link #next}, performs the action, and reports its result. Times are
 * monotonic milliseconds from 0.
 *
 * <ol>
 *   <li>A host takes the address only if nobody answers an ARP probe for it. This protects both a
 *       foreign machine and a holder that has lost ZooKeeper.
 *   <li>ZooKeeper chooses among the hosts that found it free.
 *   <li>The holder keeps it while it serves, unless ZooKeeper names another host.
 *   <li>Without ZooKeeper, a host waits for its turn before it takes a free address, or yields one
 *       that another machine answers for. Turns differ, so exactly one holder remains.
 * </ol>
 */
final class HolderRule {
  /**
   * The kernel removes the address after this time, which service_address.sh sets. It outlasts the
   * kill of a hung frontend, up to 4 s after the last renewal, so that its clients get a reset.
   */
  static final long LIFETIME_MS = 6_000;

  static final long RENEW_MS = 1_000;
  static final long TURN_MS = 3_000;

  /** A move takes less. A longer vacancy or conflict needs an operator. */
  static final long PATIENCE_MS = 10_000;

  private static final long PROBE_MS = 200;

  /** Other hosts probe too, so that a missing tool is reported before a failover needs it. */
  private static final long SELF_TEST_MS = 30_000;

  private static final long NEVER = Long.MIN_VALUE / 2;

  /** Whom ZooKeeper names as the holder. */
  enum Claim {
    OWN,
    OTHER,
    VACANT,
    UNKNOWN
  }

  enum Action {
    NONE,
    PROBE,
    HOLD,
    RELEASE
  }

  private final long turnMs;
  private Claim claim = Claim.UNKNOWN;
  private long claimSinceMs;
  private long nowMs;
  private long actedMs = NEVER;
  private long renewedMs = NEVER;
  private long foundFreeMs = NEVER;
  private long freeSinceMs;
  private long answeredSinceMs = NEVER;
  private boolean eligible;
  private boolean holds;
  private int failures;
  private String failure = "";

  /** Takes the host's position among all hosts, from 1. */
  HolderRule(int rank) {
    turnMs = rank * TURN_MS;
  }

  /**
   * Returns what to do now. A host without a certificate lets others go first, but still takes the
   * address: no certificate can be issued until somebody holds it.
   */
  Action next(long nowMs, boolean serves, boolean hasCertificate, Claim claim) {
    this.nowMs = nowMs;
    if (this.claim != claim) {
      this.claim = claim;
      claimSinceMs = nowMs;
    }
    boolean defers =
        !hasCertificate && !holds && claim == Claim.VACANT && nowMs - claimSinceMs < TURN_MS;
    eligible = serves && !defers && claim != Claim.OTHER;
    if (!eligible) {
      foundFreeMs = NEVER;
      answeredSinceMs = NEVER;
    }
    Action action = holds ? asHolder() : asCandidate();
    if (action != Action.NONE) {
      actedMs = nowMs;
    }
    return action;
  }

  private Action asHolder() {
    if (!eligible
        || nowMs - renewedMs >= LIFETIME_MS
        || (claim != Claim.OWN && isAnsweredFor(turnMs))) {
      holds = false;
      return Action.RELEASE;
    }
    return after(RENEW_MS, Action.HOLD);
  }

  private Action asCandidate() {
    if (!eligible) {
      return after(failures == 1 ? RENEW_MS : SELF_TEST_MS, Action.PROBE);
    }
    if (claim == Claim.UNKNOWN) {
      return isFree() && foundFreeMs - freeSinceMs >= turnMs
          ? Action.HOLD
          : after(RENEW_MS, Action.PROBE);
    }
    if (isFree()) {
      return claim == Claim.VACANT ? Action.NONE : Action.HOLD;
    }
    return after(failures > 1 || isAnsweredFor(PATIENCE_MS) ? turnMs : PROBE_MS, Action.PROBE);
  }

  private Action after(long pauseMs, Action action) {
    return nowMs - actedMs >= pauseMs ? action : Action.NONE;
  }

  /**
   * Records that the last action succeeded, and whether another machine answered for the address.
   */
  void onDone(Action action, boolean answered) {
    if (!isFree()) {
      freeSinceMs = nowMs;
    }
    foundFreeMs = eligible && action == Action.PROBE && !answered ? nowMs : NEVER;
    if (!answered) {
      answeredSinceMs = NEVER;
    } else if (answeredSinceMs == NEVER) {
      answeredSinceMs = nowMs;
    }
    if (action == Action.HOLD) {
      holds = true;
      renewedMs = nowMs;
    }
    if (action != Action.RELEASE) {
      failures = 0;
    }
  }

  /**
   * Records that the last action failed. A busy machine causes single failures, so only a repeated
   * one is a problem.
   */
  void onFailed(String reason) {
    foundFreeMs = NEVER;
    failures++;
    failure = reason;
  }

  boolean holds() {
    return holds;
  }

  /** Returns whether this host should have the claim in ZooKeeper. */
  boolean claims() {
    return holds || isFree();
  }

  /** Returns what an operator must correct; empty if nothing. */
  String problem() {
    if (failures > 1) {
      return failure;
    }
    // Without ZooKeeper, the answer is probably the holder's.
    return claim != Claim.UNKNOWN
            && nowMs - claimSinceMs >= PATIENCE_MS
            && isAnsweredFor(PATIENCE_MS)
        ? "another machine answers for it; choose an unused address, outside the DHCP range"
        : "";
  }

  private boolean isFree() {
    return nowMs - foundFreeMs < 2 * RENEW_MS;
  }

  private boolean isAnsweredFor(long ms) {
    return answeredSinceMs != NEVER && actedMs - answeredSinceMs >= ms;
  }
}
