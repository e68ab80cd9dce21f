package parley.frontend.v1;

import com.google.common.base.Ascii;
import java.util.concurrent.TimeUnit;
import parley.frontend.call.TokenBuckets;

/**
 * Slows down guesses of passwords. After some wrong ones in a row, the next ones must wait. Owned
 * by the loop.
 *
 * <p>One address has 10 attempts for one name. All addresses together have 100 for it. So a
 * stranger at one address cannot keep a user out.
 */
final class PasswordAttemptLimit {
  private static final int BY_ONE_FOR_ONE = 10;
  private static final int BY_ALL_OR_FOR_ALL = 100;
  private static final long FORGIVEN_NANOS = TimeUnit.SECONDS.toNanos(20);

  private record Key(String name, String address) {}

  private final TokenBuckets<Key> byOneForOne = new TokenBuckets<>(FORGIVEN_NANOS, BY_ONE_FOR_ONE);
  private final TokenBuckets<String> forName =
      new TokenBuckets<>(FORGIVEN_NANOS, BY_ALL_OR_FOR_ALL);
  private final TokenBuckets<String> byAddress =
      new TokenBuckets<>(FORGIVEN_NANOS, BY_ALL_OR_FOR_ALL);

  /**
   * Counts an attempt as wrong until {@link #wasRight} is called.
   *
   * @return how many seconds the attempt must wait; 0 if it may be made now
   */
  long begin(String written, String address, long nowNanos) {
    // Otherwise only the spellings of a name that exists would share a count, and so reveal it.
    String name = Ascii.toLowerCase(written);
    Key key = new Key(name, address);
    long wait =
        Math.max(
            byOneForOne.waitNanos(key, nowNanos),
            Math.max(forName.waitNanos(name, nowNanos), byAddress.waitNanos(address, nowNanos)));
    if (wait > 0) {
      return 1 + TimeUnit.NANOSECONDS.toSeconds(wait);
    }
    byOneForOne.take(key, 1, nowNanos);
    forName.take(name, 1, nowNanos);
    byAddress.take(address, 1, nowNanos);
    return 0;
  }

  /** The attempt was right, so it does not count. */
  void wasRight(String written, String address) {
    String name = Ascii.toLowerCase(written);
    byOneForOne.giveBack(new Key(name, address));
    forName.giveBack(name);
    byAddress.giveBack(address);
  }
}
