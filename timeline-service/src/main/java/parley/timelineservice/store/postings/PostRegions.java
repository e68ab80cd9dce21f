package parley.timelineservice.store.postings;

import java.util.BitSet;
import parley.log.PostingKind;

/**
 * Marks the regions of the log that contain posts, so that a scan skips long runs of follows and
 * likes. It takes two bits for 64 commands. Thread-safe.
 */
public final class PostRegions {
  private static final int COMMANDS = 64;

  private final BitSet withPublicPosts = new BitSet();
  private final BitSet withAnyPosts = new BitSet();

  /** Marks a posting of the kind {@link PostingKind#POSTS}. */
  synchronized void add(long key, long index) {
    int region = Math.toIntExact(index / COMMANDS);
    withAnyPosts.set(region);
    if (!PostingKind.isGroupPosts(key)) {
      withPublicPosts.set(region);
    }
  }

  /**
   * Returns the nearest index, starting with this one, that may have a post; 0 if there is none.
   * The result is valid only if {@link PostingIndex#hasAllRegions}.
   *
   * @param up whether to look at higher indexes, not lower ones
   */
  public synchronized long nearest(long index, boolean up, boolean onlyPublic) {
    BitSet regions = onlyPublic ? withPublicPosts : withAnyPosts;
    int start = Math.toIntExact(index / COMMANDS);
    long region = up ? regions.nextSetBit(start) : regions.previousSetBit(start);
    if (region < 0) {
      return 0;
    }
    return up ? Math.max(index, region * COMMANDS) : Math.min(index, (region + 1) * COMMANDS - 1);
  }
}
