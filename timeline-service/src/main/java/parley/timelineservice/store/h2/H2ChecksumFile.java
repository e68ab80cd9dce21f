package parley.timelineservice.store.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.h2.store.fs.FileBaseDefault;
import parley.timelineservice.store.files.Folder;

/**
 * Tells H2 which of its chunks are whole. A commit of H2 appends one chunk of several blocks. After
 * a crash, H2 trusts a chunk if its first and last lines are there. But a disk writes blocks in any
 * order until they are synced. After a power cut it may have the first and the last block, and lack
 * one between them. The newest version of the database would then contain old bytes.
 *
 * <p>So the last line of each chunk, its footer, gets a checksum over the whole chunk. It stands in
 * space that H2 leaves unused, and so the file stays an ordinary H2 file. If the checksum does not
 * match, H2 reads zeros in place of the footer. It then goes back to the chunk before, which was
 * synced before this one began.
 *
 * <p>H2 reads footers only when it opens a file. Most chunks then hold only history, and are {@link
 * H2DeferredChunks verified at their first use}.
 *
 * <p>A chunk may reuse space that the chunk before it has freed. So that chunk is synced first. H2
 * itself leaves this out when it writes a large transaction in parts.
 */
final class H2ChecksumFile extends FileBaseDefault {

  private static final int BLOCK = 4096;
  private static final int FOOTER = 128;
  private static final int PIECE = 64 << 10;
  private static final byte[] CHUNK_START = "chunk:".getBytes(StandardCharsets.ISO_8859_1);

  /** H2's part of a footer: at most 70 bytes, followed by spaces. */
  private static final Pattern FOOTER_TEXT =
      Pattern.compile(
          "^chunk:([0-9a-f]+),len:([0-9a-f]{1,5}),version:([0-9a-f]{1,15}),fletcher:[0-9a-f]+");

  /** Follows H2's part directly. H2 reads only up to the comma. */
  private static final String SUM = ",crc:%08x";

  private static final int SUM_LENGTH = 13;

  /**
   * The content of a footer.
   *
   * @param length of the chunk, in bytes
   * @param sumAt the position of the checksum in the chunk
   */
  private record Footer(String chunk, long version, int length, int sumAt) {

    H2FileHeader.Named named(long chunkAt) {
      return new H2FileHeader.Named(chunk, chunkAt / BLOCK, version);
    }
  }

  private final FileChannel file;
  private final H2FileHeader header;

  /** The newest whole chunk that H2 has read. H2 looks for it when it opens the file. */
  private H2FileHeader.Named newest;

  private final H2DeferredChunks deferred = new H2DeferredChunks();

  private boolean writing;

  /** Whether a chunk was written since the last sync. */
  private boolean unsynced;

  /** The only thread that may write; null for any. */
  private volatile Thread writer;

  H2ChecksumFile(FileChannel file) {
    this.file = file;
    header = new H2FileHeader(file);
  }

  void allowOnly(Thread thread) {
    writer = thread;
  }

  @Override
  public int read(ByteBuffer into, long position) throws IOException {
    int start = into.position();
    int count = file.read(into, position);
    Footer footer =
        count == FOOTER && (position + FOOTER) % BLOCK == 0 ? footer(into, into.position()) : null;
    if (footer == null) {
      deferred.onRead(position);
      if (count >= BLOCK && position % BLOCK == 0) {
        verifyIfChunk(into.slice(start, count), position);
      }
    } else if (!accepts(position + FOOTER - footer.length(), footer)) {
      into.put(start, new byte[FOOTER]);
    }
    return count;
  }

  /** H2 reads a whole chunk to move it. The copy gets a new checksum, which would hide damage. */
  private static void verifyIfChunk(ByteBuffer bytes, long position) throws IOException {
    if (!bytes.slice(0, CHUNK_START.length).equals(ByteBuffer.wrap(CHUNK_START))) {
      return;
    }
    Footer footer = footer(bytes, bytes.limit());
    if (footer == null
        || footer.length() != bytes.limit()
        || !hasSum(new CRC32C(), bytes, footer.sumAt())) {
      throw H2DeferredChunks.damaged(position);
    }
  }

  private boolean accepts(long chunkAt, Footer footer) throws IOException {
    boolean isSynced = footer.version() < header.syncedVersion();
    if (!deferred.onFooter(chunkAt, footer.length(), isSynced, () -> isWhole(chunkAt, footer))) {
      return false;
    }
    if (newest == null || newest.version() < footer.version()) {
      newest = footer.named(chunkAt);
    }
    return true;
  }

  @Override
  public int write(ByteBuffer from, long position) throws IOException {
    if (writer != null && writer != Thread.currentThread()) {
      throw new IOException(
          "thread %s tried to write the database, which only thread %s may do"
              .formatted(Thread.currentThread().getName(), writer.getName()));
    }
    int length = from.remaining();
    if (position == 0) {
      if (file.size() == 0) {
        Folder.writeAll(file, from, 0);
      }
      from.position(from.limit());
      return length;
    }
    Footer footer = length >= BLOCK ? footer(from, from.limit()) : null;
    if (footer == null || footer.length() != length || position % BLOCK != 0) {
      throw new IOException(
          "%d bytes to write at %d, which are no chunk of H2's".formatted(length, position));
    }
    if (!writing) {
      header.continueFrom(newest);
      writing = true;
    }
    if (unsynced) {
      force(false);
    }
    int start = from.position();
    from.put(start + footer.sumAt(), sum(new CRC32C(), from.slice(start, length), footer.sumAt()));
    deferred.onWrite(position, length);
    Folder.writeAll(file, from, position);
    header.name(footer.named(position));
    unsynced = true;
    return length;
  }

  /** Returns the footer that ends at this position of the buffer, or null. */
  private static Footer footer(ByteBuffer buffer, int end) {
    byte[] bytes = new byte[FOOTER];
    buffer.get(end - FOOTER, bytes);
    Matcher text = FOOTER_TEXT.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
    if (!text.find()) {
      return null;
    }
    int length = Integer.parseInt(text.group(2), 16) * BLOCK;
    return length <= 0
        ? null
        : new Footer(
            text.group(1), Long.parseLong(text.group(3), 16), length, length - FOOTER + text.end());
  }

  /** Reads in pieces, because some chunks have many megabytes. */
  private boolean isWhole(long position, Footer footer) throws IOException {
    if (position < 0) {
      return false;
    }
    CRC32C crc = new CRC32C();
    ByteBuffer piece = ByteBuffer.allocate(Math.min(PIECE, footer.length()));
    int last = footer.length() - BLOCK;
    for (int at = 0; at < last; at += piece.limit()) {
      if (!Folder.readAll(file, piece.clear().limit(Math.min(PIECE, last - at)), position + at)) {
        return false;
      }
      crc.update(piece.flip());
    }
    if (!Folder.readAll(file, piece.clear().limit(BLOCK), position + last)) {
      return false;
    }
    return hasSum(crc, piece.flip(), footer.sumAt() - last);
  }

  private static boolean hasSum(CRC32C crc, ByteBuffer end, int sumAt) {
    return end.slice(sumAt, SUM_LENGTH).equals(ByteBuffer.wrap(sum(crc, end, sumAt)));
  }

  /** Completes a chunk's checksum with its last bytes, leaving out the place of the checksum. */
  private static byte[] sum(CRC32C crc, ByteBuffer chunk, int sumAt) {
    crc.update(chunk.slice(0, sumAt));
    int behind = sumAt + SUM_LENGTH;
    crc.update(chunk.slice(behind, chunk.limit() - behind));
    return SUM.formatted(crc.getValue()).getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  protected void implTruncate(long size) throws IOException {
    file.truncate(size);
  }

  @Override
  public void force(boolean metaData) throws IOException {
    file.force(metaData);
    unsynced = false;
  }

  @Override
  public FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return file.tryLock(position, size, shared);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    file.close();
  }
}
