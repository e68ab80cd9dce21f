package parley.timelineservice.store.postings;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import org.agrona.collections.LongArrayList;
import parley.log.PostingKeys;
import parley.timelineservice.store.files.Folder;

/**
 * Writes a {@link PostingFile}. The file has another name until it is complete and durable. Each
 * piece is synced at once, so that the log never waits long behind it. For one thread.
 */
final class PostingWriter implements AutoCloseable {

  private static final int PIECE = 256 * PostingFile.BLOCK;

  /** The most bytes that one posting takes, with two zeros after it. */
  private static final int ROOM = 24;

  private static final long NO_KEY = -1;

  /** Ends the name of a file that is not complete. */
  static final String UNFINISHED = "-unfinished";

  private final Folder folder;
  private final long incarnation;
  private final long firstIndex;
  private final String unfinished;
  private final FileChannel file;
  private long written;
  private final ByteBuffer piece = ByteBuffer.allocate(PIECE);

  /** Where in the piece the present block begins. */
  private int blockAt;

  private final LongArrayList directory = new LongArrayList();
  private final PostingFilter filter;
  private long keys;
  private long postings;
  private long key = NO_KEY;
  private long index;

  /** How many indexes the present list has so far. */
  private int length;

  /**
   * @param incarnation the incarnation of the data folder
   * @param firstIndex the first index of this part of the timeline
   * @param keysMax at least as many as there will be lists
   */
  PostingWriter(Folder folder, long incarnation, long firstIndex, long keysMax) throws IOException {
    this.folder = folder;
    this.incarnation = incarnation;
    this.firstIndex = firstIndex;
    filter = new PostingFilter(keysMax);
    piece.position(PostingFile.CHECKSUM);
    unfinished = PostingFile.NAME + firstIndex + UNFINISHED;
    file = folder.open(unfinished);
  }

  /** Adds the next posting, by key and then by index. Returns whether a piece was written. */
  boolean add(long nextKey, long nextIndex) throws IOException {
    boolean isNew = nextKey != key;
    length = isNew ? 0 : length;
    boolean pieceWritten = room() < ROOM && endBlock();
    if (room() == PostingFile.PAYLOAD) {
      directory.addLong(nextKey);
      directory.addLong(nextIndex);
      putVarint(length);
      putVarint(nextKey);
      putVarint(nextIndex - firstIndex + 1);
    } else if (isNew) {
      piece.put((byte) 0);
      putVarint(nextKey - key);
      putVarint(nextIndex - firstIndex + 1);
    } else {
      putVarint(nextIndex - index);
    }
    if (isNew) {
      filter.add(nextKey);
      keys++;
    }
    key = nextKey;
    index = nextIndex;
    length++;
    postings++;
    return pieceWritten;
  }

  private int room() {
    return blockAt + PostingFile.BLOCK - piece.position();
  }

  private void putVarint(long value) {
    long rest = value;
    while (rest > 0x7F) {
      piece.put((byte) (rest & 0x7F | 0x80));
      rest >>>= 7;
    }
    piece.put((byte) rest);
  }

  /** Returns whether a piece was written. */
  private boolean endBlock() throws IOException {
    int blockEnd = blockAt + PostingFile.BLOCK;
    Arrays.fill(piece.array(), piece.position(), blockEnd, (byte) 0);
    piece.putInt(blockAt, PostingFile.sum(piece.array(), blockAt));
    blockAt = blockEnd;
    boolean isFull = blockAt == PIECE;
    if (isFull) {
      writePiece();
    }
    piece.position(blockAt + PostingFile.CHECKSUM);
    return isFull;
  }

  private void writePiece() throws IOException {
    Folder.writeAll(file, piece.position(0).limit(blockAt), written);
    file.force(false);
    written += blockAt;
    blockAt = 0;
    piece.clear();
  }

  /**
   * Completes the file, which replaces another one for the same part of the timeline.
   *
   * @param removals see {@link PostingFile.End}
   */
  PostingFile finish(long lastIndex, long removals) throws IOException {
    if (room() < PostingFile.PAYLOAD) {
      endBlock();
    }
    for (int block = 0; block < filter.blocks(); block++) {
      piece.put(filter.bytes(), block * PostingFile.PAYLOAD, PostingFile.PAYLOAD);
      endBlock();
    }
    for (int i = 0; i < directory.size(); i++) {
      piece.putLong(directory.getLong(i));
      if (i % 2 == 1 && (room() < 2 * Long.BYTES || i == directory.size() - 1)) {
        endBlock();
      }
    }
    new PostingFile.End(
            PostingKeys.VERSION,
            incarnation,
            firstIndex,
            lastIndex,
            removals,
            keys,
            postings,
            directory.size() / 2,
            filter.blocks())
        .write(piece);
    endBlock();
    writePiece();
    file.close();
    String complete = PostingFile.NAME + firstIndex + "-" + lastIndex;
    folder.rename(unfinished, complete);
    folder.sync();
    return new PostingFile(folder, complete, incarnation);
  }

  /** Deletes the file unless it is complete. */
  @Override
  public void close() throws IOException {
    if (file.isOpen()) {
      file.close();
      folder.delete(unfinished);
    }
  }
}
