package parley.timelineservice.store.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import parley.timelineservice.store.files.Folder;
import parley.timelineservice.store.files.StorageFailure;

/**
 * Makes writes durable at once. It appends each record to a file, with one write and one sync. The
 * record stays until it is flushed to the {@code ReplicaDatabase}. There are two files, which take
 * turns. A file is written again from its beginning once all its records have been flushed.
 *
 * <p>Records are numbered without a gap. A start takes each whole record that follows the one
 * before. Anything else in a file is older, or a last record that a power cut has torn. Files grow
 * in advance, by zeros, so that a sync has little to do.
 *
 * <p>A text must not stay here for long, since it may be removed. So {@link #eraseFlushed} now and
 * then overwrites the file that is not in use, and moves writing there.
 *
 * <p>One thread uses this class. Only {@link #flushed} and {@link #eraseFlushed} belong to the
 * thread that flushes.
 */
public final class WriteAheadLog implements AutoCloseable {

  /** The names of the two files. */
  public static final List<String> FILES = List.of("timeline.log1", "timeline.log2");

  /** Records begin at multiples of this, so that one can be found after a damaged one. */
  private static final int ALIGNMENT = 512;

  private static final int MARK = 0x5EA1ED10;

  /**
   * The mark, the length of the bytes, the record's number, and the checksum of number and bytes.
   */
  private static final int HEADER = 3 * Integer.BYTES + Long.BYTES;

  private static final int GROWTH = 256 << 10;

  /** The writes that one sync makes durable. The first record ever has number 1. */
  public record WalRecord(long number, byte[] bytes) {}

  private static final class WalFile {
    final FileChannel file;

    /** Where the next record begins. The file has room up to {@code size}. */
    long end;

    long size;

    /** The number of the last record in this file. */
    long last;

    /** From here on there are only zeros. */
    long written;

    WalFile(FileChannel file) throws IOException {
      this.file = file;
      size = file.size();
      written = size;
    }
  }

  private final List<WalFile> walFiles = new ArrayList<>();
  private final int turnBytes;
  private WalFile current;

  /**
   * Whether the file that is not current is being overwritten. Nothing may be appended to it then.
   */
  private boolean erasing;

  /** Records up to this number are no longer needed. */
  private volatile long flushedBefore;

  private long flushed;

  /**
   * Opens or creates the two files.
   *
   * @param turnBytes from this size on, writing moves to the other file, if all records there are
   *     flushed
   */
  public WriteAheadLog(Folder folder, int turnBytes) throws IOException {
    this.turnBytes = turnBytes;
    for (String name : FILES) {
      walFiles.add(new WalFile(folder.open(name)));
    }
    current = walFiles.get(0);
  }

  /**
   * Reads the records after this number, in order. This must be called first.
   *
   * @throws StorageFailure if a record that was durable is missing or damaged
   */
  public List<WalRecord> read(long behind) throws IOException {
    List<ByteBuffer> files = new ArrayList<>();
    List<List<WalRecord>> runs = new ArrayList<>();
    for (WalFile walFile : walFiles) {
      files.add(contents(walFile));
      runs.add(run(files.get(files.size() - 1)));
    }
    runs.removeIf(List::isEmpty);
    runs.sort(Comparator.comparingLong(run -> run.get(0).number()));
    List<WalRecord> records = new ArrayList<>();
    long last = behind;
    for (WalRecord walRecord : runs.stream().flatMap(List::stream).toList()) {
      if (walRecord.number() == last + 1) {
        records.add(walRecord);
        last++;
      }
    }
    for (ByteBuffer file : files) {
      requireNoneBehind(file, last + 1);
    }
    return records;
  }

  /** Returns the records that are still here and lead up to this number without a gap, in order. */
  public List<WalRecord> readUpTo(long last) throws IOException {
    Map<Long, WalRecord> all = new HashMap<>();
    for (WalFile walFile : walFiles) {
      run(contents(walFile)).forEach(walRecord -> all.put(walRecord.number(), walRecord));
    }
    Deque<WalRecord> records = new ArrayDeque<>();
    for (long number = last; all.containsKey(number); number--) {
      records.addFirst(all.get(number));
    }
    return List.copyOf(records);
  }

  /**
   * Refuses a file with a later record. A power cut can tear only the very last one, so the missing
   * record was durable.
   */
  private static void requireNoneBehind(ByteBuffer file, long number) {
    for (int at = 0; at < file.limit(); at += ALIGNMENT) {
      if (isMarked(file, at) && numberAt(file, at) > number && recordAt(file, at) != null) {
        throw StorageFailure.damagedState(
            "record %d is missing in its write-ahead log although it was durable", number);
      }
    }
  }

  private static ByteBuffer contents(WalFile walFile) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(walFile.size));
    Folder.readAll(walFile.file, bytes, 0);
    return bytes.flip();
  }

  /** Returns the whole records from the beginning on, as long as each follows the one before. */
  private static List<WalRecord> run(ByteBuffer file) {
    List<WalRecord> run = new ArrayList<>();
    int at = 0;
    for (WalRecord next = recordAt(file, at); next != null; next = recordAt(file, at)) {
      if (!run.isEmpty() && next.number() != run.get(run.size() - 1).number() + 1) {
        break;
      }
      run.add(next);
      at += aligned(next.bytes().length);
    }
    return run;
  }

  private static boolean isMarked(ByteBuffer file, int at) {
    return file.limit() - at >= HEADER && file.getInt(at) == MARK;
  }

  private static long numberAt(ByteBuffer file, int at) {
    return file.getLong(at + 2 * Integer.BYTES);
  }

  /** Returns the record that begins there; null if there is no whole one. */
  private static WalRecord recordAt(ByteBuffer file, int at) {
    if (!isMarked(file, at)) {
      return null;
    }
    int length = file.getInt(at + Integer.BYTES);
    if (length <= 0 || length > file.limit() - at - HEADER) {
      return null;
    }
    byte[] bytes = new byte[length];
    file.get(at + HEADER, bytes);
    long number = numberAt(file, at);
    return file.getInt(at + HEADER - Integer.BYTES) == sum(number, bytes)
        ? new WalRecord(number, bytes)
        : null;
  }

  private static int sum(long number, byte[] bytes) {
    CRC32C sum = new CRC32C();
    sum.update(ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    sum.update(bytes);
    return (int) sum.getValue();
  }

  private static int aligned(int length) {
    return (HEADER + length + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
  }

  private WalFile other() {
    return walFiles.get(current == walFiles.get(0) ? 1 : 0);
  }

  private void moveOn() {
    current = other();
    current.end = 0;
  }

  /** Makes a record durable before it returns. */
  public synchronized void append(WalRecord walRecord) throws IOException {
    if (current.end >= turnBytes && other().last <= flushedBefore && !erasing) {
      moveOn();
    }
    int length = aligned(walRecord.bytes().length);
    if (current.end + length > current.size) {
      grow(current, Math.max(length, GROWTH));
    }
    ByteBuffer record = ByteBuffer.allocate(length);
    record.putInt(MARK).putInt(walRecord.bytes().length).putLong(walRecord.number());
    record.putInt(sum(walRecord.number(), walRecord.bytes())).put(walRecord.bytes()).clear();
    Folder.writeAll(current.file, record, current.end);
    current.file.force(false);
    current.end += length;
    current.written = Math.max(current.written, current.end);
    current.last = walRecord.number();
  }

  private static void grow(WalFile walFile, int bytes) throws IOException {
    Folder.writeAll(walFile.file, ByteBuffer.allocate(bytes), walFile.size);
    walFile.file.force(true);
    walFile.size += bytes;
  }

  /**
   * Notes that all records up to this number are flushed and synced. The records of the last
   * transaction are kept all the same. If that transaction turns out to be damaged, nothing is
   * lost. Only the thread that flushes calls this.
   */
  public void flushed(long number) {
    flushedBefore = flushed;
    flushed = number;
  }

  /** Returns whether there is anything to erase. */
  public synchronized boolean holdsAnything() {
    return walFiles.stream().anyMatch(walFile -> walFile.written > 0);
  }

  /**
   * Overwrites the file that is not in use, if all of it is flushed, and moves writing there. So
   * each record is gone after at most three calls.
   *
   * @return false if a flush must come first
   */
  public boolean eraseFlushed() throws IOException {
    WalFile old;
    synchronized (this) {
      old = other();
      if (old.last > flushedBefore) {
        return false;
      }
      erasing = true;
    }
    Folder.writeAll(old.file, ByteBuffer.allocate(Math.toIntExact(old.written)), 0);
    old.file.force(false);
    synchronized (this) {
      erasing = false;
      old.written = 0;
      if (current.written > 0) {
        moveOn();
      }
    }
    return true;
  }

  @Override
  public void close() throws IOException {
    for (WalFile walFile : walFiles) {
      walFile.file.close();
    }
  }
}
