package parley.timelineservice.store.h2;

import java.io.IOException;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Postpones the checksum of an old chunk until one of its pages is read, so that a start need not
 * read the whole file. That is safe if all of these hold:
 *
 * <ol>
 *   <li>The chunk was synced, so a power cut cannot have torn it.
 *   <li>H2 has it in its list of chunks, and so reads its first line right before its footer. When
 *       H2 searches the file, the footer comes first. What it finds then may be partly overwritten,
 *       or a torn attempt with the number of a real chunk.
 *   <li>H2 has read none of its pages yet.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class H2DeferredChunks {
  interface Checksum {
    boolean matches() throws IOException;
  }

  private record Chunk(long end, Checksum checksum) {}

  private static final int BLOCK = 4096;

  private final NavigableMap<Long, Chunk> unverified = new ConcurrentSkipListMap<>();

  /** Where reads have begun: for each block, one bit for its first byte and one for the others. */
  private final BitSet reads = new BitSet();

  private long previousRead = Long.MIN_VALUE;
  private long previousChunk = Long.MIN_VALUE;

  /** Returns whether H2 may see the footer of the chunk at this position. */
  synchronized boolean onFooter(long at, int length, boolean isSynced, Checksum checksum)
      throws IOException {
    boolean isListed = previousRead == at && previousChunk != at;
    previousRead = Long.MIN_VALUE;
    previousChunk = at;
    if (isSynced && isListed && reads.get(bit(at) + 1, bit(at + length)).isEmpty()) {
      unverified.put(at, new Chunk(at + length, checksum));
      return true;
    }
    return checksum.matches();
  }

  /** Must follow each read but that of a footer. Fails if it has read from a damaged chunk. */
  void onRead(long position) throws IOException {
    synchronized (this) {
      previousRead = position;
      reads.set(bit(position));
    }
    Map.Entry<Long, Chunk> chunk = around(position);
    if (chunk == null) {
      return;
    }
    if (!chunk.getValue().checksum().matches()) {
      throw damaged(chunk.getKey());
    }
    unverified.remove(chunk.getKey());
  }

  static IOException damaged(long chunkAt) {
    return new IOException(
        StorageFailure.damagedState(
            "the database's chunk at byte %d differs from its checksum", chunkAt));
  }

  /** Forgets the chunks whose space is used again. */
  void onWrite(long position, int length) {
    Map.Entry<Long, Chunk> first = around(position);
    unverified.subMap(first == null ? position : first.getKey(), position + length).clear();
  }

  /** Leaves out a chunk that begins here, because its first line is no page. */
  private Map.Entry<Long, Chunk> around(long position) {
    Map.Entry<Long, Chunk> chunk = unverified.lowerEntry(position);
    return chunk != null && position < chunk.getValue().end() ? chunk : null;
  }

  private static int bit(long position) {
    return Math.toIntExact(2 * (position / BLOCK) + Long.signum(position % BLOCK));
  }
}
