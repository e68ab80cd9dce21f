package parley.timelineservice.store.postings;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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

  /** A count decodes at most this many indexes of a list. */
  private static final int MARK_INTERVAL = 256;

  /** A position in a long list: {@code count} indexes precede it, and the last is {@code index}. */
  record Mark(long key, int count, long index, int offset) {}

  /**
   * A block whose checksum was right.
   *
   * @param keys the keys of some of its lists, ascending; none in a block of the filter
   * @param offsets where the indexes of these lists begin
   */
  record Block(byte[] bytes, long[] keys, int[] offsets, List<Mark> marks) {
    static Block ofFilter(byte[] bytes) {
      return new Block(bytes, new long[0], new int[0], List.of());
    }

    static Block ofLists(byte[] bytes, long firstIndex) {
      LongArrayList keys = new LongArrayList();
      IntArrayList offsets = new IntArrayList();
      List<Mark> marks = new ArrayList<>();
      PostingBlock lists = new PostingBlock(bytes, PostingFile.CHECKSUM, firstIndex);
      int last = 0;
      for (boolean hasMore = true; hasMore; ) {
        long key = lists.key;
        int offset = lists.offset();
        if (offset - last >= SKIP_BYTES) {
          last = offset;
          keys.addLong(key);
          offsets.addInt(offset);
        }
        hasMore = lists.nextKey();
        if (lists.offset() - offset > MARK_INTERVAL) {
          PostingBlock list = new PostingBlock(bytes, PostingFile.CHECKSUM, firstIndex);
          list.skipTo(key, offset);
          addMarks(list, marks);
        }
      }
      return new Block(bytes, keys.toLongArray(), offsets.toIntArray(), List.copyOf(marks));
    }

    private static void addMarks(PostingBlock list, List<Mark> marks) {
      for (int count = 1; list.nextIndex(); count++) {
        if (count % MARK_INTERVAL == 0) {
          marks.add(new Mark(list.key, count, list.index, list.offset()));
        }
      }
    }

    /**
     * Counts a list's indexes up to one, in this block and in earlier ones.
     *
     * @param isFirstList whether the block begins with this list
     */
    int count(long key, long upToIndex, long firstIndex, boolean isFirstList) {
      PostingBlock list = seek(key, firstIndex);
      int count = 0;
      for (Mark mark : marks) {
        if (mark.key == key && mark.index <= upToIndex) {
          list.skipTo(key, mark.offset);
          list.index = mark.index;
          count = mark.count;
        }
      }
      while (list.key == key && list.nextIndex() && list.index <= upToIndex) {
        count++;
      }
      return count + (isFirstList ? list.before : 0);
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
