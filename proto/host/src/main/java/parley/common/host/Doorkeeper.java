package parley.common.host;

/**
 * Admits a key to a cache only when it is missed a second time within a short while. Most old posts
 * are read once, and caching one costs more than reading it: an eviction, and work for the garbage
 * collector.
 *
 * <p>Any thread may call. Races and equal hash codes only admit a key a little earlier or later.
 */
public final class Doorkeeper {
  /** It remembers about as many misses as a cache of pages has entries. */
  private static final int SLOT_BITS = 14;

  private final int[] missed = new int[1 << SLOT_BITS];

  /** Notes a miss of the key with this hash code, and returns whether to cache its value. */
  public boolean admits(int hashCode) {
    // Fibonacci hashing spreads consecutive indexes.
    int slot = (hashCode * 0x9E3779B9) >>> (Integer.SIZE - SLOT_BITS);
    boolean isRepeated = missed[slot] == hashCode;
    missed[slot] = hashCode;
    return isRepeated;
  }
}
