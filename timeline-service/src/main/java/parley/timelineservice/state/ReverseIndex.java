package parley.timelineservice.state;

import java.util.Arrays;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the sources of a relation by its target, such as the followers of a user. It derives from
 * the relation, and is neither stored nor hashed. {@link SocialGraph} guards it.
 */
final class ReverseIndex {

  /** An array is smaller than a bitmap of scattered ids, but each change copies it. */
  static final int ARRAY_MAX = 1_024;

  private static final int[] NOBODY = {};

  /** By target: null, an ascending {@code int[]} or a {@link RoaringBitmap}. */
  private Object[] sources = {};

  private Object of(int target) {
    return target < sources.length && sources[target] != null ? sources[target] : NOBODY;
  }

  int count(int target) {
    return of(target) instanceof RoaringBitmap many
        ? many.getCardinality()
        : ((int[]) of(target)).length;
  }

  boolean contains(int source, int target) {
    return of(target) instanceof RoaringBitmap many
        ? many.contains(source)
        : Arrays.binarySearch((int[]) of(target), source) >= 0;
  }

  /** See {@link IdSet#ceiling}. */
  int ceiling(int target, int from) {
    return of(target) instanceof RoaringBitmap many
        ? IdSet.of(many, this).ceiling(from)
        : IdSet.of((int[]) of(target)).ceiling(from);
  }

  /** Returns a target's sources, ascending. The caller must not change the array. */
  int[] all(int target) {
    return of(target) instanceof RoaringBitmap many ? many.toArray() : (int[]) of(target);
  }

  /**
   * Sets the sources of a block of targets, from a range of pairs that descends by source.
   *
   * @param bits so many lower bits of a pair are the target's position in the block. The others are
   *     the source
   */
  void setBlock(int firstTarget, int bits, int[] pairs, int from, int to) {
    int mask = (1 << bits) - 1;
    int[] counts = new int[mask + 1];
    for (int i = from; i < to; i++) {
      counts[pairs[i] & mask]++;
    }
    int[][] lists = new int[mask + 1][];
    Arrays.setAll(lists, position -> counts[position] == 0 ? NOBODY : new int[counts[position]]);
    for (int i = from; i < to; i++) {
      int position = pairs[i] & mask;
      lists[position][--counts[position]] = pairs[i] >>> bits;
    }
    for (int position = 0; position <= mask; position++) {
      if (lists[position].length > 0) {
        set(firstTarget + position, lists[position]);
      }
    }
  }

  /** Replaces a target's sources, and takes ownership of the array. */
  private void set(int target, int[] ascending) {
    if (target >= sources.length) {
      sources = Arrays.copyOf(sources, target + target / 4 + 1);
    }
    sources[target] = ascending.length > ARRAY_MAX ? RoaringBitmap.bitmapOf(ascending) : ascending;
  }

  /** Adds a pair that is absent. */
  void add(int source, int target) {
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
  void remove(int source, int target) {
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
