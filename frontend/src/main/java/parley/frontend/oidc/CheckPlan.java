package parley.frontend.oidc;

import com.google.common.hash.Hashing;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The signed-in accounts to check in each phase of one interval. Phases count from 1970. Not
 * thread-safe.
 *
 * <p>Above a limit, the accounts take turns: each is checked once in {@link #intervals} intervals.
 * That is a power of two, and only the name selects the turn. So hosts agree without stored state,
 * and a change of the number never makes an account wait longer than the larger one says.
 */
final class CheckPlan {
  /** Limits the memory of the plan. The threads that check could not do many more in an hour. */
  private static final int ACCOUNTS_MAX = 250_000;

  /** Limits the growth of the log, because each of these checks stores a new token. */
  private static final int ROTATIONS_PER_HOUR = 25_000;

  private final long firstPhase;
  private final int accountsMax;
  private final List<Set<String>> byPhase;
  private long listed;
  private int intervals = 1;

  CheckPlan(long firstPhase, int phases, int accountsMax) {
    this.firstPhase = firstPhase;
    this.accountsMax = accountsMax;
    byPhase = Stream.<Set<String>>generate(HashSet::new).limit(phases).toList();
  }

  /** Returns the limit for one interval. A shorter one than an hour has the limit of an hour. */
  static int accountsMax(int intervalSeconds, boolean rotates) {
    long rotations = ROTATIONS_PER_HOUR * Math.max(3_600L, intervalSeconds) / 3_600;
    return rotates ? (int) Math.min(ACCOUNTS_MAX, rotations) : ACCOUNTS_MAX;
  }

  /** Returns how many phases after this one an account's phase comes. */
  static int offset(String user, long phase, int phases) {
    return Math.floorMod(user.hashCode() - phase, phases);
  }

  /** Adds an account from the list of all, and counts it towards the limit. */
  void addListed(String user) {
    if (++listed > (long) accountsMax * intervals) {
      intervals *= 2;
      byPhase.forEach(users -> users.removeIf(other -> !hasTurn(other)));
    }
    add(user);
  }

  /** Adds an account that may have signed in since the list was read. */
  void add(String user) {
    if (hasTurn(user)) {
      byPhase.get(offset(user, firstPhase, byPhase.size())).add(user);
    }
  }

  private boolean hasTurn(String user) {
    long interval = (firstPhase + offset(user, firstPhase, byPhase.size())) / byPhase.size();
    return (interval - Hashing.murmur3_32_fixed().hashUnencodedChars(user).asInt()) % intervals
        == 0;
  }

  int intervals() {
    return intervals;
  }

  boolean covers(long first, long last) {
    return first >= firstPhase && last < firstPhase + byPhase.size();
  }

  /** Returns the accounts of phases that the plan {@link #covers}. Both ends are inclusive. */
  Stream<String> accounts(long first, long last) {
    return LongStream.rangeClosed(first, last)
        .mapToObj(phase -> byPhase.get((int) (phase - firstPhase)))
        .flatMap(Set::stream);
  }
}
