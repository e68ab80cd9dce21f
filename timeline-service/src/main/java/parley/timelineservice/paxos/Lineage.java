package parley.timelineservice.paxos;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives the identity of a log's history, to which frontends bind invitations, jobs and cursors.
 * Any thread may call it.
 *
 * <p>It equals the cluster's identity, unless the cluster has grown from a single host. Growing
 * loses no entry, so it keeps the history, although replicas see a new cluster (R17).
 *
 * <p>The founders' incarnations carry the old identity: {@code r}, {@code r ^ GROWN} and {@code r ^
 * history} for a random {@code r}. So every later replica learns it with the founders' record, and
 * a restore, which has new founders, drops it.
 */
public final class Lineage {
  /** Odd, so two ordinary incarnations, which are both odd, never differ by it. */
  private static final long GROWN = 0x67726F776E2D2D33L;

  private Lineage() {}

  /** Returns the incarnation of host 1, 2 or 3. Each attempt to grow needs a new random number. */
  public static long incarnation(int host, long random, long history) {
    return switch (host) {
      case 1 -> random;
      case 2 -> random ^ GROWN;
      case 3 -> random ^ history;
      default -> throw new IllegalArgumentException("host " + host + " is not 1, 2 or 3");
    };
  }

  /** Returns the identity of the history that these founders continue; 0 without founders. */
  public static long history(Map<Integer, Long> founders) {
    boolean hasGrown =
        founders.keySet().equals(Set.of(1, 2, 3)) && (founders.get(1) ^ founders.get(2)) == GROWN;
    return hasGrown
        ? founders.get(1) ^ founders.get(3)
        : Membership.digest(new TreeMap<>(founders));
  }
}
