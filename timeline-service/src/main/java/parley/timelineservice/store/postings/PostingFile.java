package parley.timelineservice.store.postings;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import parley.log.PostingKeys;
import parley.log.PostingKind;
import parley.timelineservice.state.collections.TopIndexes;
import parley.timelineservice.state.reads.TimelineReads;
import parley.timelineservice.store.files.Folder;

/**
 * Holds the postings of a part of the timeline, in a file that never changes. {@link PostingWriter}
 * writes it. All blocks have one size, and each has a checksum. Any thread may read, unless it is
 * interrupted.
 *
 * <pre>
 * lists       each block: how many indexes its first list has in earlier blocks; then the lists.
 *             A list is its key, its indexes as differences, and 0. Further keys are differences.
 * filter      some bits for each key, since most lists that are looked for do not exist
 * directory   the first key and the first index of each block of lists
 * end         see {@link End}
 * </pre>
 */
final class PostingFile implements PostingPart {

  private static final Logger log = LoggerFactory.getLogger(PostingFile.class);

  /** Begins the name of each file. The first and the last index follow. */
  static final String NAME = "index.";

  static final int BLOCK = 4096;
  static final int CHECKSUM = Integer.BYTES;
  static final int PAYLOAD = BLOCK - CHECKSUM;

  /**
   * The last block.
   *
   * @param removals how many removals and edits concerned this part when the file was begun
   */
  record End(
      int keyRule,
      long incarnation,
      long firstIndex,
      long lastIndex,
      long removals,
      long keys,
      long postings,
      int listBlocks,
      int filterBlocks) {

    private static End read(ByteBuffer from) {
      return new End(
          from.getInt(),
          from.getLong(),
          from.getLong(),
          from.getLong(),
          from.getLong(),
          from.getLong(),
          from.getLong(),
          from.getInt(),
          from.getInt());
    }

    void write(ByteBuffer to) {
      to.putInt(keyRule).putLong(incarnation).putLong(firstIndex).putLong(lastIndex);
      to.putLong(removals).putLong(keys).putLong(postings).putInt(listBlocks).putInt(filterBlocks);
    }
  }

  private final BlockCache.FileBlocks cached;
  private final Folder folder;
  private final String name;
  private final FileChannel file;
  private final End end;

  /** The first key in each block of lists, and the first index. */
  private final long[] firstKeys;

  private final long[] firstIndexes;
  private volatile boolean damaged;

  /**
   * Opens all usable files, in the order of the timeline, and deletes the others. The opened files
   * do not overlap. After a crash, files that were merged may still stand beside the larger one.
   *
   * @param lastIndex a file that goes beyond this index is deleted
   */
  static List<PostingFile> openAll(Folder folder, long incarnation, long lastIndex)
      throws IOException {
    List<PostingFile> found = new ArrayList<>();
    for (String name : folder.names()) {
      if (name.endsWith(PostingWriter.UNFINISHED)) {
        folder.delete(name);
      } else if (name.startsWith(NAME)) {
        try {
          found.add(new PostingFile(folder, name, incarnation));
        } catch (IOException | RuntimeException e) {
          log.warn("{} cannot be used, and is made anew: {}", name, e.getMessage());
          folder.delete(name);
        }
      }
    }
    found.sort(
        Comparator.comparingLong(PostingFile::firstIndex).thenComparingLong(f -> -f.lastIndex()));
    List<PostingFile> used = new ArrayList<>();
    long next = 1;
    for (PostingFile file : found) {
      if (file.firstIndex() >= next && file.lastIndex() <= lastIndex) {
        used.add(file);
        next = file.lastIndex() + 1;
      } else {
        file.close();
        file.delete();
      }
    }
    return used;
  }

  /**
   * Opens a file.
   *
   * @throws IOException if it is damaged, belongs to another data folder, or has keys of another
   *     version
   */
  PostingFile(Folder folder, String name, long incarnation) throws IOException {
    this.folder = folder;
    this.name = name;
    file = folder.openForReading(name);
    try {
      int blocks = Math.toIntExact(file.size() / BLOCK);
      cached = new BlockCache.FileBlocks(blocks, this::load);
      end = End.read(read(blocks - 1, ByteBuffer.allocate(BLOCK)));
      if (end.keyRule() != PostingKeys.VERSION || end.incarnation() != incarnation) {
        throw new IOException("its last block is not of this release and this data folder");
      }
      firstKeys = new long[end.listBlocks()];
      firstIndexes = new long[end.listBlocks()];
      ByteBuffer directory = ByteBuffer.allocate(BLOCK).limit(0);
      int next = end.listBlocks() + end.filterBlocks();
      for (int i = 0; i < end.listBlocks(); i++) {
        if (directory.remaining() < 2 * Long.BYTES) {
          read(next++, directory);
        }
        firstKeys[i] = directory.getLong();
        firstIndexes[i] = directory.getLong();
      }
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  /** Reads a block. The returned buffer begins after the checksum. */
  private ByteBuffer read(int block, ByteBuffer bytes) throws IOException {
    if (block < 0 || !Folder.readAll(file, bytes.clear(), (long) block * BLOCK)) {
      throw new IOException("it has lost its end");
    }
    bytes.flip();
    if (bytes.getInt() != sum(bytes.array(), 0)) {
      throw new IOException("it is damaged");
    }
    return bytes;
  }

  /** Returns the checksum of the block that begins here. */
  static int sum(byte[] bytes, int at) {
    CRC32C sum = new CRC32C();
    sum.update(bytes, at + CHECKSUM, PAYLOAD);
    return (int) sum.getValue();
  }

  private void readOrReport(int block, ByteBuffer bytes) {
    try {
      read(block, bytes);
    } catch (IOException e) {
      damaged = true;
      throw new TimelineReads.Incomplete();
    }
  }

  @Override
  public boolean isWhole() {
    return !damaged;
  }

  @Override
  public long firstIndex() {
    return end.firstIndex();
  }

  @Override
  public long lastIndex() {
    return end.lastIndex();
  }

  @Override
  public long keysMax() {
    return end.keys();
  }

  long postings() {
    return end.postings();
  }

  long removals() {
    return end.removals();
  }

  void removeFrom(BlockCache cache) {
    cache.remove(cached);
  }

  void delete() throws IOException {
    folder.delete(name);
  }

  @Override
  public String toString() {
    return name;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }

  /** Returns the last block of lists that begins at or before this posting, or -1. */
  private int blockOf(long key, long index) {
    int low = 0;
    int high = firstKeys.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      boolean isBehind =
          firstKeys[middle] > key || firstKeys[middle] == key && firstIndexes[middle] > index;
      if (isBehind) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low - 1;
  }

  private PostingBlock readLists(int block, ByteBuffer bytes) {
    readOrReport(block, bytes);
    return new PostingBlock(bytes.array(), CHECKSUM, end.firstIndex());
  }

  @Override
  public Lists lists(BlockCache cache) {
    return new FileLists(cache);
  }

  @Override
  public Cursor cursor(long firstKey) {
    return new Cursor() {
      private final ByteBuffer bytes = ByteBuffer.allocate(BLOCK);
      private int next = Math.max(0, blockOf(firstKey, 0));
      private PostingBlock block;

      @Override
      public boolean next() {
        while (block == null || !block.nextIndex() && !(block.nextKey() && block.nextIndex())) {
          if (next == end.listBlocks()) {
            return false;
          }
          block = readLists(next++, bytes);
        }
        return true;
      }

      @Override
      public long key() {
        return block.key;
      }

      @Override
      public long index() {
        return block.index;
      }
    };
  }

  private BlockCache.Block load(int number) {
    ByteBuffer bytes = ByteBuffer.allocate(BLOCK);
    readOrReport(number, bytes);
    return number < end.listBlocks()
        ? BlockCache.Block.ofLists(bytes.array(), end.firstIndex())
        : BlockCache.Block.ofFilter(bytes.array());
  }

  private final class FileLists implements Lists {
    private final BlockCache cache;

    /** The indexes of one list in one block, ascending. */
    private long[] indexes = new long[16];

    private int count;

    /** The file has no list with a key from {@code gapStart} to just before {@code gapEnd}. */
    private long gapStart;

    private long gapEnd;

    FileLists(BlockCache cache) {
      this.cache = cache;
    }

    /**
     * Few reactions come much later than their post, and their lists are sorted by post. So one gap
     * between two such lists usually answers for a whole page, where the filter would cost a CPU
     * cache miss for each post.
     */
    private boolean mayHold(long key) {
      long post = PostingKind.behind(key);
      if (post == 0 || post >= end.firstIndex()) {
        return passesFilter(key);
      }
      if (key < gapStart || key >= gapEnd) {
        gapStart = key;
        gapEnd = ceilingKey(key);
      }
      return key == gapEnd;
    }

    /** Returns the lowest key in the file that is at least this one, or the highest long. */
    private long ceilingKey(long key) {
      int number = blockOf(key, Long.MAX_VALUE);
      if (number >= 0) {
        long found = cache.get(cached, number).seek(key, end.firstIndex()).key;
        if (found >= key) {
          return found;
        }
      }
      return number + 1 < firstKeys.length ? firstKeys[number + 1] : Long.MAX_VALUE;
    }

    private boolean passesFilter(long key) {
      int number = end.listBlocks() + PostingFilter.block(key, end.filterBlocks());
      return PostingFilter.mayHold(cache.get(cached, number).bytes(), CHECKSUM, key);
    }

    private void read(int number, long key, long upToIndex) {
      PostingBlock block = cache.get(cached, number).seek(key, end.firstIndex());
      count = 0;
      while (block.key == key && block.nextIndex() && block.index <= upToIndex) {
        if (count == indexes.length) {
          indexes = Arrays.copyOf(indexes, 4 * count);
        }
        indexes[count++] = block.index;
      }
    }

    @Override
    public void offer(long key, long behindIndex, long upToIndex, TopIndexes into) {
      if (!mayHold(key)) {
        return;
      }
      boolean up = into.isLowest();
      int number = Math.max(0, blockOf(key, up ? behindIndex + 1 : upToIndex));
      boolean goesOn = true;
      while (goesOn) {
        read(number, key, upToIndex);
        into.offer(indexes, count, behindIndex, upToIndex);
        // A long list continues in the next block, or began in the one before.
        int edge = up ? number + 1 : number;
        goesOn =
            edge > 0
                && edge < firstKeys.length
                && firstKeys[edge] == key
                && (up ? firstIndexes[edge] <= upToIndex : firstIndexes[edge] > behindIndex + 1)
                && into.wants(firstIndexes[edge]);
        number += up ? 1 : -1;
      }
    }

    @Override
    public int count(long key, long upToIndex) {
      int number = mayHold(key) ? blockOf(key, upToIndex) : -1;
      if (number < 0) {
        return 0;
      }
      return cache
          .get(cached, number)
          .count(key, upToIndex, end.firstIndex(), firstKeys[number] == key);
    }
  }
}
