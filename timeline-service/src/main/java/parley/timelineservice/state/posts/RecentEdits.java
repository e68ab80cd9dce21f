package parley.timelineservice.state.posts;

/**
 * Tells whether a post may have been edited after an index, so that a delayed edit cannot undo a
 * newer one. Posts share a fixed number of buckets, which bounds the memory. An edit of another
 * post in the same bucket only makes the frontend read the post and send its edit again.
 */
public final class RecentEdits {

  /** Outcomes depend on this number, so it is a part of the log's format. */
  private static final int BUCKETS = 4_096;

  /** The index of the newest edit in each bucket. */
  private final long[] newest = new long[BUCKETS];

  RecentEdits() {}

  public boolean mayHaveEditAfter(long post, long index) {
    return newest[bucket(post)] > index;
  }

  /** Adds an edit. A restore may add them in any order. */
  public void add(long post, long editIndex) {
    newest[bucket(post)] = Math.max(newest[bucket(post)], editIndex);
  }

  /** Returns the bucket of a post. The number of a bucket is in that bucket itself. */
  public static int bucket(long post) {
    return Math.floorMod(post, BUCKETS);
  }
}
