package parley.timelineservice.store.postings;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.Arrays;
import java.util.function.Function;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/**
 * Keeps the blocks of posting files that searches use most. Files never change, so it needs no
 * invalidation. Any thread may call it.
 */
final class BlockCache {
  private static final int HEAP_SHARE = 20;
  private static final long BYTES_MAX = 64L << 20;

  /** A block with its skip table. */
  private static final int ENTRY_BYTES = PostingFile.BLOCK * 5 / 4;

  /** A search skips to within about this many bytes of its list. */
  private static final int SKIP_BYTES = 64;

  /**
   * A block whose checksum was right.
   *
   * @param keys the keys of some of its lists, ascending; none in a block of the filter
   * @param offsets where the indexes of these lists begin
   */
  record Block(byte[] bytes, long[] keys, int[] offsets) {
    static Block ofFilter(byte[] bytes) {
      return new Block(bytes, new long[0], new int[0]);
    }

    static Block ofLists(byte[] bytes) {
      LongArrayList keys = new LongArrayList();
      IntArrayList offsets = new IntArrayList();
      PostingBlock lists = new PostingBlock(bytes, PostingFile.CHECKSUM, 1);
      for (int last = 0; lists.nextKey(); ) {
        if (lists.offset() - last >= SKIP_BYTES) {
          last = lists.offset();
          keys.addLong(lists.key);
          offsets.addInt(last);
        }
      }
      return new Block(bytes, keys.toLongArray(), offsets.toIntArray());
    }

    /**
     * Returns a reader at the list with this key, if the block has it, and else at another list.
     */
    PostingBlock seek(long key, long firstIndex) {
      PostingBlock lists = new PostingBlock(bytes, PostingFile.CHECKSUM, firstIndex);
      int found = Arrays.binarySearch(keys, key);
      int nearest = found >= 0 ? found : ~found - 1;
      if (nearest >= 0) {
        lists.skipTo(keys[nearest], offsets[nearest]);
      }
      boolean hasMore = true;
      while (lists.key < key && hasMore) {
        hasMore = lists.nextKey();
      }
      return lists;
    }
  }

  private final Cache<Long, Block> blocks =
      Caffeine.newBuilder()
          .executor(Runnable::run)
          .maximumSize(
              Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE) / ENTRY_BYTES)
          .build();

  /**
   * @param id identifies the block among those of all files that this process has opened
   */
  Block get(long id, Function<Long, Block> read) {
    return blocks.get(id, read);
  }
}
