package parley.frontend.mastodon.streams;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The indexes of the newest posts of a timeline. A deleted post has no text any more, so only these
 * tell whether the timeline had it.
 */
final class RecentPosts {
  static final int SIZE = 100;

  /** Ascending. */
  private long[] indexes = {};

  /** The timeline may have further posts below this index. */
  private long completeFrom;

  void add(LongStream more) {
    indexes = LongStream.concat(Arrays.stream(indexes), more).sorted().distinct().toArray();
    if (indexes.length > SIZE) {
      indexes = Arrays.copyOfRange(indexes, indexes.length - SIZE, indexes.length);
      skipBelow(indexes[0]);
    }
  }

  /** Notes that posts below this index were left out. */
  void skipBelow(long index) {
    completeFrom = Math.max(completeFrom, index);
  }

  boolean has(long index) {
    return Arrays.binarySearch(indexes, index) >= 0;
  }

  /** Returns true also for a post that is too old to tell. */
  boolean mayHave(long index) {
    return index < completeFrom || has(index);
  }
}
