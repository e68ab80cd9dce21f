package parley.frontend.v1.accounts;

import com.google.common.base.Ascii;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.TokenBuckets;

/**
 * Slows down password guessing. Owned by the loop.
 *
 * <p>One address has 10 attempts at one account, and all addresses together have 100. So a stranger
 * at one address cannot lock a user out. One address has 500 attempts at all accounts, because a
 * whole school may share it. Each limit regains one attempt every 20 s.
 */
final class PasswordAttemptLimit {
  private static final int PER_ACCOUNT_AND_ADDRESS = 10;
  private static final int PER_ACCOUNT = 100;
  private static final int PER_ADDRESS = 500;
  private static final long REFILL_NANOS = TimeUnit.SECONDS.toNanos(20);

  /**
   * The target of an attempt. A new password makes it a new target, so the count starts again at
   * every frontend.
   */
  record Account(String name, int passwordVersion) {
    /**
     * @param hash of the current password; empty if there is none, or no such user
     */
    static Account of(String name, String hash) {
      // Otherwise only the spellings of a name that exists would share a count, and so reveal it.
      return new Account(Ascii.toLowerCase(name), hash.hashCode());
    }
  }

  private record Key(Account account, String address) {}

  private final TokenBuckets<Key> byBoth =
      new TokenBuckets<>(REFILL_NANOS, PER_ACCOUNT_AND_ADDRESS);
  private final TokenBuckets<Account> byAccount = new TokenBuckets<>(REFILL_NANOS, PER_ACCOUNT);
  private final TokenBuckets<String> byAddress = new TokenBuckets<>(REFILL_NANOS, PER_ADDRESS);

  /**
   * Counts an attempt as wrong until {@link #wasRight} is called.
   *
   * @return how many seconds the attempt must wait; 0 if it may be made now
   */
  long begin(Account account, String address, long nowNanos) {
    Key key = new Key(account, address);
    long wait =
        Math.max(
            byBoth.waitNanos(key, nowNanos),
            Math.max(
                byAccount.waitNanos(account, nowNanos), byAddress.waitNanos(address, nowNanos)));
    if (wait > 0) {
      return 1 + TimeUnit.NANOSECONDS.toSeconds(wait - 1);
    }
    byBoth.take(key, 1, nowNanos);
    byAccount.take(account, 1, nowNanos);
    byAddress.take(address, 1, nowNanos);
    return 0;
  }

  /**
   * Refunds a right attempt. The address also gets back its recent typos at this account, but not
   * its attempts at other accounts: a guesser may own one.
   */
  void wasRight(Account account, String address, long nowNanos) {
    Key key = new Key(account, address);
    int attempts = byBoth.missing(key, nowNanos);
    byBoth.giveBack(key, attempts);
    byAddress.giveBack(address, attempts);
    byAccount.giveBack(account, 1);
  }
}
