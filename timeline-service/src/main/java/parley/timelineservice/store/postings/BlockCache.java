package parley.timelineservice.store.postings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/**
 * Keeps the blocks of posting files that searches use most. Files never change, so it needs no
 * invalidation. Any thread may call it.
 *
 * <p>A page of old posts looks up a thousand blocks, so a hit is only an array access, without a
 * hash table or a lock. The CLOCK algorithm evicts.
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

  /** The cached blocks of one file. Racy reads are safe, because a block is immutable. */
  static final class FileBlocks {
    private final Block[] blocks;
    private final boolean[] referenced;
    private final IntFunction<Block> read;

    /**
     * @param read reads a block by its number, from 0
     */
    FileBlocks(int count, IntFunction<Block> read) {
      blocks = new Block[count];
      referenced = new boolean[count];
      this.read = read;
    }
  }

  private record Slot(FileBlocks file, int number) {}

  private final Slot[] clock;
  private int hand;

  BlockCache() {
    this((int) (Math.min(BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_SHARE) / ENTRY_BYTES));
  }

  BlockCache(int blocksMax) {
    clock = new Slot[blocksMax];
  }

  Block get(FileBlocks file, int number) {
    Block block = file.blocks[number];
    if (block == null) {
      block = file.read.apply(number);
      add(file, number, block);
    } else if (!file.referenced[number]) { // Needless writes would contend for the cache line.
      file.referenced[number] = true;
    }
    return block;
  }

  private synchronized void add(FileBlocks file, int number, Block block) {
    if (file.blocks[number] != null) {
      return;
    }
    // One round at most, because readers may set the bits again.
    for (int left = clock.length; clock[hand] != null; left--) {
      Slot old = clock[hand];
      boolean stays = left > 0 && old.file.referenced[old.number];
      old.file.referenced[old.number] = false;
      if (!stays) {
        old.file.blocks[old.number] = null;
        break;
      }
      hand = (hand + 1) % clock.length;
    }
    file.blocks[number] = block;
    clock[hand] = new Slot(file, number);
    hand = (hand + 1) % clock.length;
  }

  /** Releases a file that no search uses any more. */
  synchronized void remove(FileBlocks file) {
    for (int i = 0; i < clock.length; i++) {
      if (clock[i] != null && clock[i].file == file) {
        clock[i] = null;
      }
    }
  }
}
