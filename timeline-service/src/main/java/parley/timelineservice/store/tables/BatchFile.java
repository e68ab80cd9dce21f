package parley.timelineservice.store.tables;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import parley.log.MalformedEntries;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Holds the batches of table {@code log}, one after another. They have a file of their own, because
 * the database does not promise to overwrite old data. A removed text could stay in the database's
 * file for ever.
 *
 * <p>Only the thread that writes the tables appends and erases. Any thread may read, unless it is
 * interrupted.
 */
final class BatchFile implements AutoCloseable {

  /**
   * The place of a slot's batch: a checksum, then the entries.
   *
   * @param length of the entries, without the checksum
   */
  record Extent(long at, int length) {

    /** Returns the extent that fills the space between two positions. */
    static Extent between(long at, long end) {
      return new Extent(at, Math.toIntExact(end - at - SUM));
    }

    long entriesAt() {
      return at + SUM;
    }

    long end() {
      return at + SUM + length;
    }
  }

  /** Hears of each write, after it. */
  interface Observer {
    Observer NONE = (from, to) -> {};

    void onWritten(long from, long to);
  }

  static final String NAME = "timeline.entries";

  private static final int SUM = Integer.BYTES;
  private static final int AHEAD_BYTES = 64 << 10;

  private final FileChannel file;
  private final LogDamage damage = new LogDamage();

  /** Keeps readers away from an extent while it is overwritten. */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private final ByteArrayOutputStream appended = new ByteArrayOutputStream();
  private long end;
  private volatile Observer observer = Observer.NONE;

  private BatchFile(FileChannel file) {
    this.file = file;
  }

  /**
   * Opens the file for writing. Cuts off what a crash has left after its end.
   *
   * @param end the value of {@link #end} when the tables were written last
   * @throws StorageFailure if the file is shorter
   */
  static BatchFile open(Folder folder, long end) throws IOException {
    BatchFile opened = new BatchFile(folder.open(NAME));
    if (opened.file.size() < end) {
      opened.close();
      throw lostEnd();
    }
    if (opened.file.size() > end) {
      opened.file.truncate(end);
    }
    opened.end = end;
    return opened;
  }

  /** Returns the size of the file in bytes; 0 if there is none. */
  static long size(Folder folder) throws IOException {
    if (!folder.names().contains(NAME)) {
      return 0;
    }
    try (FileChannel file = folder.openForReading(NAME)) {
      return file.size();
    }
  }

  static BatchFile openForReading(Folder folder) throws IOException {
    return new BatchFile(folder.openForReading(NAME));
  }

  /** Appends a slot's entries. They can be read after the next {@link #sync}. */
  Extent append(byte[] entries) {
    Extent extent = new Extent(end(), entries.length);
    appended.writeBytes(summed(entries).array());
    return extent;
  }

  /** Returns where the next extent begins. */
  long end() {
    return end + appended.size();
  }

  /** Makes the appended extents durable. */
  void sync() throws IOException {
    if (appended.size() > 0) {
      write(ByteBuffer.wrap(appended.toByteArray()), end);
      end = end();
      appended.reset();
      force();
    }
  }

  byte[] read(Extent extent) {
    return new Reader().read(extent);
  }

  /**
   * Reads extents for one thread. If they stand one after another, it reads many at a time. They
   * must have been written before the reader was created.
   */
  final class Reader {
    private ByteBuffer bytes = ByteBuffer.allocate(0);

    /** Where in the file the buffered bytes begin. */
    private long from;

    /** Where the last extent ended. */
    private long next = -1;

    byte[] read(Extent extent) {
      int length = SUM + extent.length();
      if (extent.at() < from || extent.at() + length > from + bytes.limit()) {
        bytes = load(extent, extent.at() == next ? AHEAD_BYTES : 0);
        from = extent.at();
      }
      next = extent.at() + length;
      bytes.position((int) (extent.at() - from));
      int sum = bytes.getInt();
      byte[] entries = new byte[extent.length()];
      bytes.get(entries);
      if (sum != sum(entries)) {
        throw damage.found(extent.at());
      }
      return entries;
    }

    private ByteBuffer load(Extent extent, int ahead) {
      lock.readLock().lock();
      try {
        return readAll(extent, ahead);
      } catch (IOException e) {
        throw unreadable(e);
      } finally {
        lock.readLock().unlock();
      }
    }
  }

  /**
   * Overwrites some texts. This is durable after the next {@link #force}. A crash before that may
   * leave the extent half written. It must then be erased again, in the same way, before anybody
   * reads it.
   *
   * @param sum the checksum of the entries that will be left
   */
  void erase(Extent extent, UnaryOperator<byte[]> withoutTexts, int sum) throws IOException {
    lock.writeLock().lock();
    try {
      byte[] entries = new byte[extent.length()];
      readAll(extent, 0).position(SUM).get(entries);
      byte[] left = withoutTexts.apply(entries);
      if (sum(left) != sum) {
        throw damage.found(extent.at());
      }
      write(summed(left), extent.at());
    } catch (MalformedEntries e) {
      StorageFailure damaged = damage.found(extent.at());
      damaged.addSuppressed(e);
      throw damaged;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /** Overwrites a whole extent, which nobody will read again. */
  void erase(Extent extent) throws IOException {
    write(ByteBuffer.allocate(SUM + extent.length()), extent.at());
  }

  private void write(ByteBuffer bytes, long at) throws IOException {
    long to = at + bytes.remaining();
    Folder.writeAll(file, bytes, at);
    observer.onWritten(at, to);
  }

  LogDamage damage() {
    return damage;
  }

  void observe(Observer only) {
    observer = only;
  }

  /** Reads any range, or less at the file's end. A write may be under way. */
  byte[] readRaw(long at, int length) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(length);
    return Folder.readAll(file, bytes, at)
        ? bytes.array()
        : Arrays.copyOf(bytes.array(), bytes.position());
  }

  void force() throws IOException {
    file.force(false);
  }

  /**
   * @param ahead how many bytes to read at once, if the file has so many
   */
  private ByteBuffer readAll(Extent extent, int ahead) throws IOException {
    if (extent.length() > AHEAD_BYTES && extent.end() > file.size()) {
      throw lostEnd(); // Before a damaged length can exhaust the heap.
    }
    int length = SUM + extent.length();
    ByteBuffer bytes = ByteBuffer.allocate(Math.max(length, ahead));
    while (bytes.position() < length) {
      if (file.read(bytes, extent.at() + bytes.position()) < 0) {
        throw lostEnd();
      }
    }
    return bytes.flip();
  }

  private static StorageFailure unreadable(IOException e) {
    return new StorageFailure(NAME + " cannot be read: " + e.getMessage(), e);
  }

  private static StorageFailure lostEnd() {
    return StorageFailure.damagedLog("%s has lost its end", NAME);
  }

  private static ByteBuffer summed(byte[] entries) {
    return ByteBuffer.allocate(SUM + entries.length).putInt(sum(entries)).put(entries).flip();
  }

  static int sum(byte[] entries) {
    CRC32C sum = new CRC32C();
    sum.update(entries);
    return (int) sum.getValue();
  }

  @Override
  public void close() {
    try {
      file.close();
    } catch (IOException e) {
      throw new StorageFailure(NAME + " cannot be closed: " + e.getMessage(), e);
    }
  }
}
