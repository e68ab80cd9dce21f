package parley.timelineservice.state.collections;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the sources of a relation by its target, such as the followers of a user. It derives from
 * the relation, and is neither stored nor hashed. Not thread-safe.
 */
public final class ReverseIndex {

  /** An array is smaller than a bitmap of scattered ids, but each change copies it. */
  public static final int ARRAY_MAX = 1_024;

  private static final int[] NOBODY = {};

  /** A restore sorts by blocks of so many bits of targets, which fit the processor's cache. */
  private static final int BLOCK_BITS_MAX = 11;

  /** It counts the pairs in smaller blocks, because more sources leave fewer bits of an int. */
  private static final int BLOCK_BITS_MIN = 5;

  /** By target: an ascending {@code int[]}, a {@link RoaringBitmap}, or null if as restored. */
  private Object[] sources = {};

  /** The restored sources of all targets in one array, and where those of each target end. */
  private int[] restored = NOBODY;

  private int[] restoredEnds = NOBODY;
  private int[] expected = NOBODY;

  private boolean isAsRestored(int target) {
    return target >= sources.length || sources[target] == null;
  }

  private int restoredEnd(int target) {
    return target < 0 ? 0 : target < restoredEnds.length ? restoredEnds[target] : restored.length;
  }

  private Object of(int target) {
    return isAsRestored(target)
        ? Arrays.copyOfRange(restored, restoredEnd(target - 1), restoredEnd(target))
        : sources[target];
  }

  /** Searches the restored sources of a target, as {@link Arrays#binarySearch} does. */
  private int findRestored(int source, int target) {
    return Arrays.binarySearch(restored, restoredEnd(target - 1), restoredEnd(target), source);
  }

  public int count(int target) {
    if (isAsRestored(target)) {
      return restoredEnd(target) - restoredEnd(target - 1);
    }
    return of(target) instanceof RoaringBitmap many
        ? many.getCardinality()
        : ((int[]) of(target)).length;
  }

  public boolean contains(int source, int target) {
    if (isAsRestored(target)) {
      return findRestored(source, target) >= 0;
    }
    return of(target) instanceof RoaringBitmap many
        ? many.contains(source)
        : Arrays.binarySearch((int[]) of(target), source) >= 0;
  }

  /** See {@link IdSet#ceiling}. */
  public int ceiling(int target, int from) {
    if (isAsRestored(target)) {
      int found = findRestored(from, target);
      int position = found >= 0 ? found : ~found;
      return position < restoredEnd(target) ? restored[position] : IdSet.END;
    }
    return of(target) instanceof RoaringBitmap many
        ? IdSet.of(many, this).ceiling(from)
        : IdSet.of((int[]) of(target)).ceiling(from);
  }

  /** Returns a target's sources, ascending. The caller must not change the array. */
  public int[] all(int target) {
    return of(target) instanceof RoaringBitmap many ? many.toArray() : (int[]) of(target);
  }

  /** Announces one pair that {@link #restore} will get. */
  public void expect(int target) {
    int block = target >> BLOCK_BITS_MIN;
    if (block >= expected.length) {
      expected = Arrays.copyOf(expected, block + block / 4 + 1);
    }
    expected[block]++;
  }

  /**
   * Fills the empty index by a radix sort, which is many times faster than adding the pairs.
   *
   * @param sourceCount all sources are lower; at most 2<sup>27</sup>
   * @param targetsOf passes on the targets of a source
   */
  public void restore(int sourceCount, ObjIntConsumer<IntConsumer> targetsOf) {
    // One int holds a source, and the target's position in its block.
    int bits = Math.min(BLOCK_BITS_MAX, Integer.numberOfLeadingZeros(sourceCount));
    int[] next = new int[(expected.length >> bits - BLOCK_BITS_MIN) + 2];
    for (int small = 0; small < expected.length; small++) {
      next[(small >> bits - BLOCK_BITS_MIN) + 1] += expected[small];
    }
    for (int block = 1; block < next.length; block++) {
      next[block] += next[block - 1];
    }
    int[] pairs = new int[next[next.length - 1]];
    int mask = (1 << bits) - 1;
    for (int source = 0; source < sourceCount; source++) {
      int shifted = source << bits;
      targetsOf.accept(target -> pairs[next[target >> bits]++] = shifted | target & mask, source);
    }
    restored = pairs;
    restoredEnds = new int[next.length - 1 << bits];
    for (int block = 0; block < next.length - 1; block++) {
      sortBlock(block << bits, bits, block == 0 ? 0 : next[block - 1], next[block]);
    }
  }

  private void sortBlock(int firstTarget, int bits, int from, int to) {
    int mask = (1 << bits) - 1;
    int[] pairs = Arrays.copyOfRange(restored, from, to);
    int[] next = new int[mask + 2];
    next[0] = from;
    for (int pair : pairs) {
      next[(pair & mask) + 1]++;
    }
    for (int position = 1; position <= mask; position++) {
      next[position] += next[position - 1];
    }
    for (int pair : pairs) {
      restored[next[pair & mask]++] = pair >>> bits;
    }
    System.arraycopy(next, 0, restoredEnds, firstTarget, mask + 1);
  }

  /** Replaces a target's sources, and takes ownership of the array. */
  private void set(int target, int[] ascending) {
    if (target >= sources.length) {
      sources = Arrays.copyOf(sources, target + target / 4 + 1);
    }
    sources[target] = ascending.length > ARRAY_MAX ? RoaringBitmap.bitmapOf(ascending) : ascending;
  }

  /** Adds a pair that is absent. */
  public void add(int source, int target) {
    if (of(target) instanceof RoaringBitmap many) {
      many.add(source);
      return;
    }
    int[] before = all(target);
    int at = ~Arrays.binarySearch(before, source);
    int[] after = Arrays.copyOf(before, before.length + 1);
    System.arraycopy(before, at, after, at + 1, before.length - at);
    after[at] = source;
    set(target, after);
  }

  /** Removes a pair that is present. */
  public void remove(int source, int target) {
    if (of(target) instanceof RoaringBitmap many) {
      many.remove(source);
      return;
    }
    int[] before = all(target);
    int at = Arrays.binarySearch(before, source);
    int[] after = Arrays.copyOf(before, before.length - 1);
    System.arraycopy(before, at + 1, after, at, after.length - at);
    set(target, after);
  }
}
