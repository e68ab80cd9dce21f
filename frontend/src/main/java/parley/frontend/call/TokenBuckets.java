package parley.frontend.call;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import parley.frontend.cache.LruMap;

/**
 * Keeps one token bucket for each key, for the 30,000 keys used last. Any other key starts with a
 * full bucket. For one thread.
 *
 * @param <K> the keys, such as users or addresses
 */
public final class TokenBuckets<K> {
  static final int REMEMBERED_MAX = 30_000;

  /** A key that was used within this time counts as active. */
  private static final long LATELY_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final long eachNanos;
  private final long atOnceNanos;

  /** When the bucket of each key will be full again. */
  private final Map<K, Long> evenNanos = new LruMap<>(REMEMBERED_MAX);

  /** The last key that took a token while its bucket was at least half full. */
  private K modest;

  private long modestNanos;

  /**
   * @param eachNanos the time in which one token comes back
   * @param atOnce the number of tokens in a full bucket
   */
  public TokenBuckets(long eachNanos, int atOnce) {
    this.eachNanos = eachNanos;
    this.atOnceNanos = atOnce * eachNanos;
  }

  /** Returns how long this key must wait for the next token; 0 or less if it has one. */
  public long waitNanos(K who, long nowNanos) {
    return owed(who, nowNanos) + eachNanos - atOnceNanos;
  }

  /**
   * Takes tokens, even if the bucket has none. A bucket can owe at most its own size. So nobody
   * waits for long after an hour in which nobody else was there.
   */
  public void take(K who, int number, long nowNanos) {
    if (isModest(takeUnnoticed(who, number, nowNanos))) {
      modest = who;
      modestNanos = nowNanos;
    }
  }

  /** Takes tokens, but does not make others give way. Returns how much the key owes. */
  long takeUnnoticed(K who, int number, long nowNanos) {
    long owed = Math.min(owed(who, nowNanos) + number * eachNanos, 2 * atOnceNanos);
    evenNanos.put(who, nowNanos + owed);
    return owed;
  }

  /** Returns how many tokens the bucket lacks, counting one that has partly come back. */
  public int missing(K who, long nowNanos) {
    return (int) ((owed(who, nowNanos) + eachNanos - 1) / eachNanos);
  }

  /** Puts back tokens. */
  public void giveBack(K who, int number) {
    evenNanos.computeIfPresent(who, (w, nanos) -> nanos - number * eachNanos);
  }

  /** Returns whether an active key has a bucket that is at least half full. */
  boolean isWantedByModest(long nowNanos) {
    return modest != null
        && nowNanos - modestNanos < LATELY_NANOS
        && isModest(owed(modest, nowNanos));
  }

  int remembered() {
    return evenNanos.size();
  }

  private boolean isModest(long owed) {
    return owed <= atOnceNanos / 2;
  }

  private long owed(K who, long nowNanos) {
    Long even = evenNanos.get(who);
    return even == null ? 0 : Math.max(0, even - nowNanos);
  }
}
