package parley.timelineservice.paxos;

import java.util.Arrays;
import java.util.Collection;

/**
 * The arithmetic of majorities.
 *
 * @param replicas how many replicas vote, at least 1
 */
record Quorum(int replicas) {

  /** Returns the size of a majority. Any two majorities share a replica. */
  int size() {
    return replicas / 2 + 1;
  }

  boolean reachedBy(int count) {
    return count >= size();
  }

  /**
   * Returns how many voters a newcomer must have asked, so that each majority contains one of them
   * (R15).
   */
  int answersForNewcomer() {
    return replicas - size() + 1;
  }

  /**
   * Returns the highest value that a majority has reached, or 0 if fewer than a majority are given.
   * Example: of 5, 7 and 9 it is 7.
   */
  long reached(Collection<Long> values) {
    if (values.size() < size()) {
      return 0;
    }
    long[] sorted = new long[values.size()];
    int count = 0;
    for (long value : values) {
      sorted[count++] = value;
    }
    Arrays.sort(sorted);
    return sorted[sorted.length - size()];
  }
}
