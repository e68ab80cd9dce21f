package parley.timelineservice.store.h2;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.h2.mvstore.DataUtils;

/**
 * The header of an H2 file, which names the newest chunk. Its two copies are the first two blocks.
 *
 * <p>H2 itself writes both copies at once, and only now and then. In between, it finds the newest
 * chunk by going from one chunk to the next. A power cut can break this in two ways:
 *
 * <ol>
 *   <li>Both copies name a chunk that is not whole.
 *   <li>Both copies name an old chunk. On the way from there to the newest one, a chunk was being
 *       overwritten.
 * </ol>
 *
 * <p>So this class names each new chunk, and the two copies take turns. While one is written, the
 * other names the chunk before, which is synced.
 */
final class H2FileHeader {

  /**
   * A chunk as the header names it.
   *
   * @param id as H2 writes it
   */
  record Named(String id, long block, long version) {}

  private static final int BLOCK = 4096;
  private static final String SUM = ",fletcher:";

  private final FileChannel file;

  /** The fields of a readable copy; null before the first one was read. */
  private TreeMap<String, String> fields;

  /** The highest version that was named. */
  private long version;

  private int nextCopy;

  /** Negative until it is read. */
  private long syncedVersion = -1;

  H2FileHeader(FileChannel file) {
    this.file = file;
  }

  /**
   * Returns a version below which all chunks were synced when the file was opened; 0 if a copy is
   * torn.
   */
  long syncedVersion() throws IOException {
    if (syncedVersion < 0) {
      syncedVersion = Math.min(versionIn(0), versionIn(1));
    }
    return syncedVersion;
  }

  private long versionIn(int copy) throws IOException {
    TreeMap<String, String> read = read(copy);
    return read == null ? 0 : Long.parseLong(read.getOrDefault("version", "0"), 16);
  }

  /**
   * Prepares for the first chunk since the file was opened. Syncs the existing chunks, and makes
   * sure that one copy names the newest of them.
   *
   * @param newest the chunk that H2 found; null in a new file
   */
  void continueFrom(Named newest) throws IOException {
    boolean named = false;
    for (int copy = 0; copy < 2; copy++) {
      TreeMap<String, String> read = read(copy);
      if (read != null) {
        fields = read;
        if (newest != null && read.equals(naming(newest))) {
          nextCopy = 1 - copy;
          version = newest.version();
          named = true;
        }
      }
    }
    if (fields == null) {
      throw new IOException("neither copy of the file's header can be read");
    }
    if (newest != null && !named) {
      name(newest);
    }
    file.force(false);
  }

  /** Writes this chunk's name into the older copy. Does nothing if H2 only moves an old chunk. */
  void name(Named chunk) throws IOException {
    if (chunk.version() <= version) {
      return;
    }
    version = chunk.version();
    fields = naming(chunk);
    StringJoiner text = new StringJoiner(",");
    fields.forEach((name, value) -> text.add(name + ":" + value));
    ByteBuffer copy = ByteBuffer.allocate(BLOCK);
    copy.put(bytes(text + SUM + sum(text.toString()) + "\n")).clear();
    file.write(copy, (long) nextCopy * BLOCK);
    nextCopy = 1 - nextCopy;
  }

  private TreeMap<String, String> naming(Named chunk) {
    TreeMap<String, String> naming = new TreeMap<>(fields);
    naming.remove("clean");
    naming.put("block", Long.toHexString(chunk.block()));
    naming.put("chunk", chunk.id());
    naming.put("version", Long.toHexString(chunk.version()));
    return naming;
  }

  /** Returns the fields of a copy, or null if it is torn. */
  private TreeMap<String, String> read(int number) throws IOException {
    ByteBuffer copy = ByteBuffer.allocate(BLOCK);
    file.read(copy, (long) number * BLOCK);
    String all = new String(copy.array(), StandardCharsets.ISO_8859_1);
    int end = all.indexOf(SUM);
    if (end < 0 || !all.startsWith(sum(all.substring(0, end)) + "\n", end + SUM.length())) {
      return null;
    }
    TreeMap<String, String> read = new TreeMap<>();
    for (String field : all.substring(0, end).split(",")) {
      int colon = field.indexOf(':');
      read.put(field.substring(0, colon), field.substring(colon + 1));
    }
    return read;
  }

  private static String sum(String text) {
    byte[] bytes = bytes(text);
    return Integer.toHexString(DataUtils.getFletcher32(bytes, 0, bytes.length));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
