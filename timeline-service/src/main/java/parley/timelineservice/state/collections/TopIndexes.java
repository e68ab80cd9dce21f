package parley.timelineservice.state.collections;

import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/** Collects the highest few, or the lowest few, of all indexes that are offered. */
public final class TopIndexes {

  /** The best first: the indexes, or their negations if the highest are wanted. */
  private long[] ranks = new long[1];

  private int size;
  private final int limit;
  private final boolean lowest;
  private final LongPredicate hidden;

  private TopIndexes(int limit, boolean lowest, LongPredicate hidden) {
    this.limit = limit;
    this.lowest = lowest;
    this.hidden = hidden;
  }

  /**
   * Collects the highest indexes.
   *
   * @param limit how many are wanted; at least 0
   * @param hidden tells which indexes do not count
   */
  public static TopIndexes highest(int limit, LongPredicate hidden) {
    return new TopIndexes(limit, false, hidden);
  }

  /** Collects the lowest indexes, otherwise like {@link #highest}. */
  public static TopIndexes lowest(int limit, LongPredicate hidden) {
    return new TopIndexes(limit, true, hidden);
  }

  public int limit() {
    return limit;
  }

  /** Returns whether the lowest ones are wanted. */
  public boolean isLowest() {
    return lowest;
  }

  /** Returns whether this index could still be among them. */
  public boolean wants(long index) {
    return size < limit || limit > 0 && rank(index) < ranks[size - 1];
  }

  /** Takes the index if it is among them so far. */
  public void offer(long index) {
    if (!wants(index) || hidden.test(index)) {
      return;
    }
    int at = ~Arrays.binarySearch(ranks, 0, size, rank(index));
    if (at >= 0) {
      size = Math.min(size + 1, limit);
      if (size > ranks.length) {
        ranks = Arrays.copyOf(ranks, 4 * ranks.length);
      }
      System.arraycopy(ranks, at, ranks, at + 1, size - 1 - at);
      ranks[at] = rank(index);
    }
  }

  /** Is its own inverse. */
  private long rank(long index) {
    return lowest ? index : -index;
  }

  /** Offers the indexes of a list that come after one index, up to another. */
  public void offer(long[] ascending, int length, long behindIndex, long upToIndex) {
    int first = countUpTo(behindIndex, ascending, length);
    int last = countUpTo(upToIndex, ascending, length) - 1;
    for (int i = lowest ? first : last; i >= first && i <= last; i += lowest ? 1 : -1) {
      if (!wants(ascending[i])) {
        return;
      }
      offer(ascending[i]);
    }
  }

  private static int countUpTo(long index, long[] ascending, int length) {
    int found = Arrays.binarySearch(ascending, 0, length, index);
    return found >= 0 ? found + 1 : ~found;
  }

  /** Returns all of them, lowest first. */
  public List<Long> ascending() {
    return list(!lowest);
  }

  /** Returns all of them: the highest first, or the lowest first if the lowest are wanted. */
  public List<Long> inOrder() {
    return list(false);
  }

  private List<Long> list(boolean worstFirst) {
    Long[] indexes = new Long[size];
    for (int i = 0; i < size; i++) {
      indexes[i] = rank(ranks[worstFirst ? size - 1 - i : i]);
    }
    return List.of(indexes);
  }
}
